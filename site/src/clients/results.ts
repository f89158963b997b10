/** What a failure does to an application: the key `harm` of `test client --json`. */
export type Harm = "lost" | "duplicated" | "reordered" | "stalled" | "stopped" | "other";

/** What `bench/clients.ts` writes to `results.json`. */
export interface ClientResults {
  libraries: TestedLibrary[];
  checks: TestedCheck[];
}

/** A library, and its last run. */
export interface TestedLibrary {
  name: string;
  version: string;
  date: string;
  /** The commands that save its shipped adapter and install it. */
  setup: string[];
  /** The command that starts that adapter. */
  adapter: string;
}

/** A check, with each library's result by its name. */
export interface TestedCheck {
  id: string;
  ruleId: string;
  story: string;
  latent: boolean;
  results: Record<string, "pass" | Outcome>;
}

/** A result other than a pass. */
export interface Outcome {
  result: "note" | "fail" | "timeout" | "absent" | "skipped";
  reason: string;
  /** The feature that the check needs, if the adapter lacks it. */
  lackedFeature?: string | undefined;
  /** Whether the client never met one of the check's faults. */
  hasMissedFault?: true | undefined;
  /** Only if the reason is about another rule than the check's. */
  ruleId?: string;
  /** Only for a failure or a timeout. */
  harm?: Harm;
  exchanges?: string[];
}

/** A cause in a library's source. */
export interface Confirmation {
  /** What a user of the library sees. */
  title: string;
  /** The harm that real Kafka showed, if the checks only report `other`. */
  harm?: Harm;
  place: string;
  cause: string;
  /** The checks that fail or time out because of it. Of those with the worst harm, the first is its example. */
  checks: string[];
  /** Only if real Kafka has confirmed it: the name of its files in `reports/` and `trials/`. */
  id?: string;
  /** The Kafka releases that it affects, if it is known that some are safe. */
  releases?: string;
  /** What a search of the library's tracker found. */
  upstream?: { url: string; name: string; match: "cause" | "symptom" | "related"; says: string }[];
  /** The address of our own report, once it has been sent. */
  reportedAt?: string;
}

/** `confirmations.json`. Its keys are a library and the version that was read: `kafkajs 2.2.4`. */
export type Confirmations = Record<string, Confirmation[]>;

/** Returns the causes that were found in this version of a library. */
export function listConfirmations(confirmations: Confirmations, { name, version }: TestedLibrary): Confirmation[] {
  return confirmations[`${name} ${version}`] ?? [];
}

/** Returns whether a result is a failure or a timeout. */
export function needsConfirmation(outcome: "pass" | Outcome | undefined): outcome is Outcome {
  return typeof outcome === "object" && (outcome.result === "fail" || outcome.result === "timeout");
}

/** Names the results that must not be published, because their cause hasn't been found in the source. */
export function listUnconfirmed({ libraries, checks }: ClientResults, confirmations: Confirmations): string[] {
  return libraries.flatMap((library) => {
    const confirmed = listConfirmations(confirmations, library).flatMap((confirmation) => confirmation.checks);
    return checks
      .filter(({ id, results }) => needsConfirmation(results[library.name]) && !confirmed.includes(id))
      .map(({ id }) => `${library.name} ${library.version}: ${id}`);
  });
}
