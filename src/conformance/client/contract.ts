/** The compression types of a job. Each is also a feature. */
export const COMPRESSIONS = ["gzip", "snappy", "lz4", "zstd"] as const;

/** Something that a library may lack. `docs/adapters-reference.md` defines each. */
export type Feature =
  | "produce"
  | "consume"
  | (typeof COMPRESSIONS)[number]
  | "binary"
  | "headers"
  | "null-headers"
  | "repeated-headers"
  | "sasl-plain"
  | "idempotence"
  | "transactions"
  | "pipelining"
  | "read-committed"
  | "message-sets"
  | "classic-groups"
  | "consumer-groups"
  | "bootstrap-list"
  | "short-timeouts"
  | "new-partitions"
  | "slow-processing"
  | "commit"
  | "seek"
  | "close"
  | "sticky-assignor"
  | "cooperative-assignor"
  | "static-membership"
  | "rack"
  | "latest"
  | "calls";

/** Where a consumer with the feature `seek` goes back. */
export const SEEK = { topic: "a", partition: 0, after: "4", to: "1" } as const;

/** The keys that a job has if it needs a feature. */
export const FEATURE_SETTINGS: Readonly<Partial<Record<Feature, object>>> = {
  "short-timeouts": { requestTimeoutMs: 3000 },
  "new-partitions": { metadataMaxAgeMs: 1000 },
  "slow-processing": { processingMs: 100 },
  seek: { seek: SEEK },
  "sticky-assignor": { assignor: "sticky" },
  "cooperative-assignor": { assignor: "cooperative-sticky" },
  "static-membership": { instanceId: "instance-1" },
  rack: { rack: "rack-3" },
  latest: { offsetReset: "latest" },
};

/** The features that no job lists, with the rules that need them. An adapter without one prints `lacks`. */
export const ASSUMED_FEATURES: Readonly<Record<"timestamps" | "partitioner", readonly string[]>> = {
  timestamps: ["timestamp-delta", "max-timestamp", "append-time"],
  partitioner: ["key-partition"],
};

/** What a record holds, with its bytes as hex. */
export interface AdapterRecord {
  timestamp: number;
  key: string | null;
  value: string | null;
  headers: { key: string; value: string | null }[];
}

/** A partition in a job or an event. */
export interface AdapterPartition {
  topic: string;
  partition: number;
}

/** Returns a partition's name in a case: `a-0`. */
export function namePartition({ topic, partition }: AdapterPartition): string {
  return `${topic.slice(0, 100)}-${partition}`;
}

/** What a job with the feature `calls` tells the application to do. */
export type ConsumerCall =
  | { call: "subscribe"; topics: string[] }
  | { call: "assign"; partitions: AdapterPartition[] }
  | { call: "poll"; timeoutMs: number; limit: number; workMs: number }
  | ({ call: "pause" | "resume" | "position" | "committed" | "seek-to-start" | "seek-to-end" } & AdapterPartition)
  | ({ call: "seek"; offset: string } & AdapterPartition)
  | { call: "commit" | "close" };

/** The library that an adapter has loaded, and the settings that it has passed. */
export interface AdapterLibrary {
  name: string;
  version: string;
  settings: Record<string, unknown>;
}

/** A line that an adapter prints. */
export type AdapterEvent =
  | ({ event: "library" } & AdapterLibrary)
  | { event: "absent"; feature: string }
  | { event: "lacks"; feature: keyof typeof ASSUMED_FEATURES }
  | { event: "confirmed"; id: number; offset: string | null }
  | { event: "failed"; id: number; message: string }
  | { event: "transaction"; round: number; committed: boolean }
  | ({ event: "record"; topic: string; partition: number; offset: string } & AdapterRecord)
  | { event: "committed"; topic: string; partition: number; offset: string }
  | { event: "returned"; offset?: string | null; error?: string }
  | { event: "assigned" | "revoked"; partitions: AdapterPartition[] }
  | { event: "seeked" }
  | { event: "closed" }
  | { event: "error"; message: string };

/** The version of `docs/adapters-reference.md`. */
export const CONTRACT = 1;

type ValueType = readonly [name: string, accepts: (value: unknown) => boolean];

const isText = (value: unknown): value is string => typeof value === "string";
const isOffset = (value: unknown): boolean => isText(value) && /^-?\d{1,20}$/.test(value);
const isBytes = (value: unknown): boolean =>
  value === null || (isText(value) && value.length % 2 === 0 && !/[^\da-f]/i.test(value));

const TEXT: ValueType = ["a string", isText];
const NAME: ValueType = ["1 to 100 characters", (value) => isText(value) && value !== "" && value.length <= 100];
const SETTINGS: ValueType = [
  "an object of at most 4000 characters",
  (value) => value instanceof Object && !Array.isArray(value) && fitsInJson(value, 4000),
];
const INTEGER: ValueType = ["an integer", Number.isInteger];
const BYTES: ValueType = ["hex or null", isBytes];
const HEADERS: ValueType = [
  'a list of {"key": text, "value": hex or null}',
  (value) => Array.isArray(value) && value.every((header) => isText(header?.key) && isBytes(header.value)),
];
const PARTITIONS: ValueType = [
  'a list of {"topic": text, "partition": integer}',
  (value) => Array.isArray(value) && value.every((entry) => isText(entry?.topic) && Number.isInteger(entry.partition)),
];

const EVENT_KEYS: ReadonlyMap<unknown, Record<string, ValueType>> = new Map<
  AdapterEvent["event"],
  Record<string, ValueType>
>([
  ["absent", { feature: TEXT }],
  ["confirmed", { id: INTEGER, offset: ["a decimal string or null", (value) => value === null || isOffset(value)] }],
  ["failed", { id: INTEGER, message: TEXT }],
  ["transaction", { round: INTEGER, committed: ["true or false", (value) => typeof value === "boolean"] }],
  [
    "record",
    {
      topic: TEXT,
      partition: INTEGER,
      offset: ["a decimal string", isOffset],
      timestamp: INTEGER,
      key: BYTES,
      value: BYTES,
      headers: HEADERS,
    },
  ],
  ["error", { message: TEXT }],
  [
    "lacks",
    { feature: ["timestamps or partitioner", (value) => isText(value) && Object.hasOwn(ASSUMED_FEATURES, value)] },
  ],
  ["committed", { topic: TEXT, partition: INTEGER, offset: ["a decimal string", isOffset] }],
  [
    "returned",
    {
      offset: ["a decimal string or null", (value) => value === undefined || value === null || isOffset(value)],
      error: ["a string", (value) => value === undefined || isText(value)],
    },
  ],
  ["assigned", { partitions: PARTITIONS }],
  ["revoked", { partitions: PARTITIONS }],
  ["seeked", {}],
  ["closed", {}],
  ["library", { name: NAME, version: NAME, settings: SETTINGS }],
]);

function fitsInJson(value: object, maxLength: number): boolean {
  try {
    return JSON.stringify(value).length <= maxLength;
  } catch {
    // It is nested too deeply for the stack.
    return false;
  }
}

/** Says why a line isn't an {@link AdapterEvent}. */
export function findContractBreach(line: object): string | undefined {
  const values = line as Record<string, unknown>;
  const keys = EVENT_KEYS.get(values.event);
  if (!keys) return `"event": expected one of ${[...EVENT_KEYS.keys()].join(", ")}`;
  const wrong = Object.entries(keys).find(([key, [, accepts]]) => !accepts(values[key]));
  return wrong && `"${wrong[0]}": expected ${wrong[1][0]}`;
}
