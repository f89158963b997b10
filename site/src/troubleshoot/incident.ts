/** A situation that has a real capture, which its page shows. Its texts have the same marks as those of a guide. */
export interface Incident {
  /** The ID of its situation, and of its finding in `kwire diagnose`. */
  id: string;
  /** What programs log, and then what else you notice. */
  logs: readonly (readonly [program: string, line: string])[];
  symptom: string;
  /** A recording of a real broker in `test/troubleshoot/diagnosis/data/`, without its extension. By default, `captures/ID`. */
  capture?: string;
  proofs: readonly Proof[];
  /** Healthy traffic that looks alike. */
  normal: string;
}

/** A message of the capture that shows the incident. */
interface Proof {
  title: string;
  /** Its index in the evidence of the finding. */
  evidence: number;
  direction: "request" | "response";
  /** The ends of the paths of the fields to show. */
  fields: readonly string[];
  text: string;
}
