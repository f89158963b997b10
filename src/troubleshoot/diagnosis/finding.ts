import type { Picture } from "./picture.ts";
import type { DiagnosisResult } from "./result.ts";

/** Something that is wrong, or worth knowing. */
export interface Finding {
  /** The kind, such as `rebalance-storm`. */
  id: string;
  /** A problem does harm: it loses or repeats records, stops a client, or lets it fall behind. */
  severity: "problem" | "note";
  /** The topics, groups, client IDs, transactional IDs and addresses that it is about. */
  subjects: string[];
  /** In this and the other texts, names from the traffic are in backticks. */
  summary: string;
  /** What the traffic shows, and what followed from it. */
  details: string[];
  fix: string;
  /** Commands for Kafka's tools that belong to the fix, for a POSIX shell. Replace the words in capitals. */
  commands?: string[];
  /** Lines for the client's file of settings that belong to the fix. Only a failed connection has them. */
  settings?: string[];
  /** The ID of a known problem of the client's library, if the requests match it. `kwire show LIBRARY` has it. */
  knownProblem?: string;
  /** Numbers of exchanges. Empty if the evidence isn't a Kafka message, as with a TLS handshake. */
  evidence: number[];
}

/** A finding with what the command prints of it. */
export interface WrittenFinding extends Finding {
  commands: string[];
  /** The page that explains it, from the site's root. */
  page: string;
  /** What the command can show in addition. */
  hint?: string;
  /** Whether you need the unchanged bytes of the records to see the evidence. */
  isEvidenceInRecords?: boolean | undefined;
  /** The first record that it is about. */
  record?: RecordPlace | undefined;
}

/** The result of one part of a cluster's diagnosis. */
export interface Status {
  part: "Connection" | "Brokers" | "Access" | "Settings";
  /** `ok` means that kwire looked at all of it. */
  result: "ok" | "failed" | "unknown";
  text: string;
}

/** Where a record is. The topic is its name, or its ID if no name is known. */
export interface RecordPlace {
  topic: string;
  partition: number;
  offset: number;
}

/** A finding with what the workbench shows of it. */
export interface ShownFinding extends WrittenFinding {
  picture: Picture;
  /** The keys of the fields that prove it in the evidence, the likeliest first. */
  fields: string[];
  /** Its subjects, and the names of its causes and consequences. Filters look at them. */
  related: string[];
  /** Its start and end, in seconds since 1970. */
  during: readonly [number, number];
  /** Whether healthy traffic looks like this for a while. A live view doesn't print it. */
  isEarly: boolean;
  /** The best result of a diagnosis that has it. */
  allows: DiagnosisResult;
}
