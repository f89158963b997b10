import { isObject, parseJson } from "../../core/codec/index.ts";
import { damageAt, type LogName } from "./log-file.ts";
import { readIndex, readProducers } from "./log-index.ts";

/** A value's name in errors, and its test. */
type Form = readonly [name: string, fits: (text: string) => boolean];

const integer = (bits: number, pattern: RegExp) => (text: string) =>
  pattern.test(text) && BigInt.asIntN(bits, BigInt(text)) === BigInt(text);
const INT32: Form = ["an int32", integer(32, /^-?\d{1,10}$/)];
const INT64: Form = ["an int64", integer(64, /^-?\d{1,19}$/)];
const COUNT: Form = ["an int32 of 0 or more", integer(32, /^\d{1,10}$/)];
const OFFSET: Form = ["an int64 of 0 or more", integer(64, /^\d{1,19}$/)];
const NAME: Form = ["a name", (text) => /^[\w.-]+$/.test(text)];
const TEXT: Form = ["a text", (text) => text !== ""];
const UUID: Form = ["an ID of 22 characters", (text) => /^(?!A{21}[A-P])[\w-]{22}$/.test(text)];
const VERSION: Form = ["0 or 1", (text) => /^[01]$/.test(text)];

/**
 * Reads the entries of a file that has no batches. It accepts only what brokers write.
 * @throws KwireError after the entries that could be read
 */
export function* readEntries({ kind, baseOffset }: LogName, bytes: Uint8Array): Iterable<object> {
  if (kind === "index" || kind === "timeindex" || kind === "txnindex") return yield* readIndex(kind, bytes, baseOffset);
  if (kind === "producers") return yield* readProducers(bytes);
  const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
  if (kind === "epochs") return yield* readCheckpoint(text, { epoch: COUNT, startOffset: OFFSET });
  if (kind === "offsets") return yield* readCheckpoint(text, { topic: NAME, partition: INT32, offset: INT64 });
  // Before Kafka 3.7, the file that marks a clean shutdown is empty.
  if (kind === "shutdown" && text === "") return;
  if (text.length > 1 << 16) throw damageAt(undefined, `expected a few lines, got ${bytes.length} bytes`);
  const values = kind === "node" || kind === "topic" ? readProperties(text, kind) : parseJson(text);
  if (!isObject(values)) throw damageAt("line 1", "expected a JSON object");
  yield values;
  for (const [name, form] of Object.entries(requiredIn(kind, values))) expectForm(undefined, name, form, values[name]);
}

/** @source Kafka 4.4.0, `MetaProperties`, `PartitionMetadataFile`, `FileQuorumStateStore`, `CleanShutdownFileHandler` */
function requiredIn(kind: LogName["kind"], values: object): Record<string, Form> {
  const optional = (name: string, form: Form): Record<string, Form> => (name in values ? { [name]: form } : {});
  if (kind === "topic") return { version: COUNT, topic_id: UUID };
  if (kind === "shutdown") return { version: COUNT, brokerEpoch: INT64 };
  if (kind === "quorum") {
    const key: Record<string, Form> =
      "currentVoters" in values ? {} : { votedDirectoryId: ["an ID", (text) => /^[\w-]{22}$/.test(text)] as Form };
    return { data_version: VERSION, leaderId: INT32, leaderEpoch: INT32, votedId: INT32, ...key };
  }
  const isKraft = "version" in values && values.version === "1";
  const ids = isKraft ? { "node.id": INT32, "cluster.id": TEXT } : optional("broker.id", INT32);
  return { version: VERSION, ...ids, ...optional("directory.id", UUID) };
}

function expectForm(location: string | undefined, name: string, [what, fits]: Form, value: unknown): void {
  const text = typeof value === "object" || value === undefined ? undefined : String(value);
  if (text !== undefined && fits(text)) return;
  const found = text === undefined ? "none" : JSON.stringify(text.slice(0, 40));
  throw damageAt(location, `expected ${what} as ${name}, got ${found}`);
}

function* linesOf(text: string): Generator<string, undefined> {
  for (const [line] of text.matchAll(/[^\n]*\n|[^\n]+/g)) yield line.replace(/\r?\n$/, "");
}

/**
 * Reads a checkpoint: a line with the version, one with the number of entries, and one for each entry.
 * @source Kafka 4.4.0, `CheckpointFile`
 */
function* readCheckpoint(text: string, forms: Record<string, Form>): Iterable<object> {
  if (text === "") return;
  const lines = linesOf(text);
  const columns = Object.entries(forms);
  if (lines.next().value !== "0") throw damageAt("line 1", "expected a checkpoint of version 0");
  const expected = lines.next().value;
  expectForm("line 2", "the number of entries", COUNT, expected);
  let count = 0;
  for (const line of lines) {
    const place = `line ${++count + 2}`;
    const cells = line.split(" ", 4);
    if (cells.length !== columns.length) throw damageAt(place, `expected ${Object.keys(forms).join(", ")}`);
    for (const [i, [name, form]] of columns.entries()) expectForm(place, name, form, cells[i]);
    yield Object.fromEntries(columns.map(([name, form], i) => [name, form === NAME ? cells[i] : BigInt(cells[i]!)]));
  }
  if (Number(expected) !== count) throw damageAt("line 2", `expected ${expected} entries, got ${count}`);
}

/** Reads lines like `node.id=1`, or in a partition's file `version: 0` and `topic_id: …` in this order. */
function readProperties(text: string, kind: "node" | "topic"): Record<string, string> {
  const entries = Array.from(linesOf(text)).flatMap((line, i) => {
    if (kind === "node" && /^\s*(?:[#!]|$)/.test(line)) return [];
    const start = ["version: ", "topic_id: "][i];
    const [, name, value] = /^([\w.]+) ?[=:] ?([ -~]*)$/.exec(line) ?? [];
    if (name !== undefined && (kind === "node" || !start || line.startsWith(start))) return [[name, value]];
    throw damageAt(`line ${i + 1}`, kind === "topic" && start ? `expected "${start}…"` : "expected NAME=VALUE");
  });
  return Object.fromEntries(entries);
}
