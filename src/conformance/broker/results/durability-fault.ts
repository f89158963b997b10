import type { StopSignal } from "../process/managed-broker.ts";

/** What a broker has done wrong, in words. */
export interface FaultFacts {
  /** It follows "After SIGKILL, ", and has no offsets or names. */
  title: string;
  /** Faults with the same key share an entry. By default, it is the title. */
  key?: string;
  /** What the broker returns, as a sentence. */
  found: string;
  /** What Kafka returns, as a sentence. */
  expected: string;
  /** How long a correct broker may need to catch up. Without it, one response proves the fault, as it does on one node with `inCluster`. */
  wait?: "usual" | "long" | "inCluster";
  /** Whether `found` only adds the version to the title. */
  repeatsTitle?: boolean;
  /** Whether a lost transaction marker would explain it. */
  needsMarker?: boolean;
  /** Whether a request has failed, so that applications hear of it. */
  isRefusal?: boolean;
  /** The API of that request. */
  failedApi?: string | undefined;
}

/** A response that the model rules out. */
export class DurabilityFault extends Error {
  readonly facts: FaultFacts;

  constructor(facts: FaultFacts) {
    super(facts.found);
    this.facts = facts;
  }
}

/** How a durability check has failed. */
export interface DurabilityStory extends FaultFacts {
  /** What happened before, as sentences. */
  steps: readonly string[];
  /** The restarts among those steps. */
  signals: readonly StopSignal[];
  /** The topics of the check, by the names that the steps give them. */
  topics: Readonly<Record<string, string>>;
  /** The client whose versions kwire has sent. */
  client: string;
  /** Begins the title if there was no restart. */
  occasion?: string | undefined;
  /** Whether the check only writes a few ordinary records. */
  hasPlainWrites?: true | undefined;
  /** Another check whose restarts the failure may need. */
  repeatWith?: string;
}

/** The key of topics and records that a restart has lost. A broker that saves now and then loses both. */
export const LOST = "lost";
/** The key of all failures of a broker that starts empty. */
export const KEEPS_NOTHING = "keeps nothing";
/** The key of a broker that SIGTERM doesn't end. That says nothing about its data. */
export const IGNORES_SIGTERM = "ignores SIGTERM";
/** The title and the key for a log that goes on at an offset that is taken. */
export const REUSED_OFFSET = "two records get the same offset";
