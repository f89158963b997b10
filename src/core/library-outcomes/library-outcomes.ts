import stored from "./recorded.json" with { type: "json" };

/** A kind of value that a library may not expect. */
export type Oddity = "null" | "empty" | "negative";

/** How a library ended a use. For `stops` and `wrongResult`, the field was odd in every response. */
export type LibraryOutcome = "finishes" | "wrongResult" | "stops" | "stopsAtOne";

/** What `scripts/record/library-outcomes.ts` wrote. A change is a path and an oddity: `Metadata.clusterId null`. */
interface Recording {
  libraries: Record<string, { name: string; release: string }>;
  /** The uses in which Kafka itself has sent such a value. */
  kafkaSends: Record<string, string[]>;
  /** For each change and library, the uses with each outcome. */
  outcomes: Record<string, Record<string, Partial<Record<LibraryOutcome, string[]>>>>;
}

const RECORDING: Recording = stored;

/** Whether Kafka has sent such a value to a library in any use. */
export function isSentByKafka(path: string, oddity: Oddity): boolean {
  return listChanges(path, oddity).some((change) => change in RECORDING.kafkaSends);
}

/** Returns what a library did with such a value in a use, if that was recorded. */
export function findLibraryOutcome(
  path: string,
  oddity: Oddity,
  library: string,
  use: string,
): LibraryOutcome | undefined {
  const outcomes = listChanges(path, oddity).flatMap((change) =>
    Object.entries(RECORDING.outcomes[change]?.[library] ?? {}),
  );
  return outcomes.find(([, uses]) => uses.includes(use))?.[0] as LibraryOutcome | undefined;
}

/** The recording has a library's newest versions. In two APIs, those have the old fields in a list. */
function listChanges(path: string, oddity: Oddity): string[] {
  const inList = path.replace(/^OffsetFetch/, "$&.groups").replace(/^FindCoordinator/, "$&.coordinators");
  return [`${path} ${oddity}`, `${inList} ${oddity}`];
}

/** Returns the libraries that such a value has stopped in any use, unless Kafka sends it too. */
export function listStoppedLibraries(path: string, oddity: Oddity): { name: string; release: string }[] {
  const outcomes = isSentByKafka(path, oddity) ? undefined : RECORDING.outcomes[`${path} ${oddity}`];
  return Object.entries(RECORDING.libraries).flatMap(([id, library]) =>
    outcomes?.[id]?.stops || outcomes?.[id]?.stopsAtOne ? library : [],
  );
}
