// What `catalog/clients/` says about a client library. `kwire show LIBRARY --json` prints these objects.
import type { RealTrial } from "./trials.ts";

/** What a problem does to an application, the worst first. */
export const PROBLEM_HARMS = ["lost", "duplicated", "reordered", "stalled", "stopped", "other"] as const;

/** A client library that kwire has tested. */
export interface KnownLibrary {
  name: string;
  title: string;
  /** The release that the checks ran with, and whose source was read. */
  release: string;
  /** Its other names. */
  aliases: string[];
  /** Libraries and tools that are built on it. */
  wrappers: string[];
  /** The wrapper that the tests used. */
  testedWrapper?: string;
  /** The languages whose users may look for it. */
  languages: string[];
  /** A way to lose or repeat records that its checks didn't look for. */
  caveat?: string;
  tracker: string;
  /** Its last run of `kwire test client`, on the simulated cluster. */
  checks: { date: string; total: number; tested: number };
  /** What it does without any setting. */
  defaults: LibraryDefault[];
  /** The worst first. */
  problems: KnownProblem[];
  /** The wrapper that was asked for. `defaults` and `problems` are then those of that wrapper. */
  wrapper?: Pick<KnownWrapper, "name" | "release" | "wasRun" | "isInChecks">;
}

/** One default of a library or a wrapper, such as its acks. */
export interface LibraryDefault {
  id: "acks" | "idempotence" | "send" | "exit" | "commits" | "start" | "slow";
  text: string;
  /** Missing if the default is safe. */
  harm?: "lost" | "duplicated";
  remedy?: string;
  /** Its file and line. */
  source: string;
  /** The library or the wrapper that was read, with its release: `kafkajs 2.2.4`. */
  readIn: string;
  /** One run on real Kafka without the remedy, and one with it. */
  run?: { how: string; release: string; records: number; lostWithout: number; lostWith: number };
}

/** A library or tool that is built on a known library. It only lists what differs. */
export interface KnownWrapper {
  name: string;
  library: string;
  aliases: string[];
  languages: string[];
  /** The release whose source was read. */
  release: string;
  wasRun: boolean;
  /** Whether it's the one that the checks of its library use. */
  isInChecks?: boolean;
  tracker?: string;
  defaults: LibraryDefault[];
  /** By the ID of a problem of its library. */
  problems: Record<string, WrapperFinding>;
}

/** What a wrapper's source, or a run with it, shows about a problem of its library. */
export interface WrapperFinding {
  /** False if the wrapper's defaults avoid the problem. */
  applies: boolean;
  finding: string;
  source: string;
  /** Replaces the main condition. */
  mainCondition?: string;
  /** Replaces the library's remedies. Empty if the wrapper allows none of them. */
  remedy?: string;
  runs: { label: string; without: RealTrial; with?: RealTrial }[];
}

/** A cause in a library's source, with what it does to an application. */
export interface KnownProblem {
  id: string;
  title: string;
  harm: (typeof PROBLEM_HARMS)[number];
  /** Together, these are enough to cause it. Without `realKafka`, this is the story of its check. */
  conditions: string[];
  /** The one that tells users whether they're exposed. Only for confirmed losses and duplicates. */
  mainCondition?: string;
  /** What its run on real Kafka injected or changed. Begins with `None` if it needs no fault. Each loss has it. */
  fault?: string;
  /** Only if the library's manual describes it. `says` continues "Its manual". */
  documented?: { url: string; says: string };
  /** Only if its cause is in this wrapper. */
  wrapper?: string;
  /** The ID of a problem of the library that it includes. */
  replaces?: string;
  /** Only if the wrapper that was asked for differs from its library here. */
  inWrapper?: WrapperFinding;
  /** Those that were tried on real Kafka, the best first. */
  remedies: Remedy[];
  /** The tries without a remedy, in each release that was tried. */
  releases: RealTrial[];
  /** How real Kafka confirmed it. Missing if it only happened on the simulated cluster. */
  realKafka?: string;
  /** Its file and line. */
  place: string;
  cause: string;
  /** Repeats it on the simulated cluster. Empty if only its program shows it. */
  commands: string[];
  /** A file in `examples/losses/` that repeats it on real Kafka, with only the library. */
  program?: string;
  /** Missing if nobody has searched. */
  upstream?: UpstreamThread[];
  /** The address of our own report. Missing until it has been sent. */
  reportedAt?: string;
  /** Its address, from the site's root. */
  page: string;
}

/** A change that should avoid a problem, and its tries on real Kafka. */
export interface Remedy {
  id: string;
  text: string;
  cost: string;
  /** `unproven` means that it never failed, but that the program failed too rarely without it. */
  result: "proven" | "unproven" | "failed";
  release: string;
  without: Pick<RealTrial, "tries" | "failures">;
  with: Pick<RealTrial, "tries" | "failures">;
}

/** An issue or a pull request in a library's tracker. */
export interface UpstreamThread {
  url: string;
  name: string;
  /** What it shares with the problem. */
  match: "cause" | "symptom" | "related";
  /** Continues `name` as a sentence. */
  says: string;
}

/** What a finding needs of a confirmed problem. */
export interface ProblemAdvice {
  library: string;
  title: string;
  /** Only a proven one. */
  remedy?: string;
}
