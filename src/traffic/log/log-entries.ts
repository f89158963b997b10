import { defaultCatalog } from "../../core/catalog/index.ts";
import { decode, parseJson, toJson } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { crc32c } from "../../core/wire/index.ts";
import type { LogName } from "./log-file.ts";
import { INDEX_FORMATS, readIndex } from "./log-index.ts";

/**
 * Reads the entries of a file that isn't a segment.
 * @throws KwireError after the entries that could be read
 */
export function readEntries({ base, kind }: LogName, bytes: Uint8Array): Iterable<object> {
  if (kind === "index")
    return readIndex(INDEX_FORMATS[base.split(".").at(-1)!]!, bytes, BigInt(/\d{20}/.exec(base)?.[0] ?? 0));
  if (kind === "producers") return readProducers(bytes);
  const text = new TextDecoder().decode(bytes);
  if (kind === "properties") return [text.startsWith("{") ? (parseJson(text) as object) : readProperties(text)];
  return readCheckpoint(
    text,
    base === "leader-epoch-checkpoint" ? ["epoch", "startOffset"] : ["topic", "partition", "offset"],
  );
}

/**
 * Reads a producer snapshot: version int16, the CRC-32C of the rest, and the entries.
 * @source Kafka 4.4.0, `ProducerStateManager`
 */
function* readProducers(bytes: Uint8Array): Iterable<object> {
  if (bytes[0] !== 0 || bytes[1] !== 1) throw damage("byte 0x0", "expected a producer snapshot of version 1");
  const layout = defaultCatalog().layout("ProducerSnapshot", 1);
  const { value, error } = decode(layout, bytes, { start: 2, trace: false });
  if (error) throw error;
  const { crc, producerEntries } = toJson(layout, value).json as { crc: number; producerEntries: object[] };
  yield* producerEntries;
  const computed = crc32c(bytes.subarray(6));
  if (Number(crc) !== computed) throw damage("byte 0x2", `expected the CRC ${computed}, got ${crc}`);
}

/**
 * Reads a checkpoint: a line with the version, one with the number of entries, and one for each entry.
 * @source Kafka 4.4.0, `CheckpointFile`
 */
function* readCheckpoint(text: string, columns: readonly string[]): Iterable<object> {
  if (text === "") return;
  const [version, count, ...lines] = text.trimEnd().split(/\r?\n/);
  if (version !== "0") throw damage("line 1", "expected a checkpoint of version 0");
  for (const [i, line] of lines.entries()) {
    const cells = line.split(" ");
    const isValid =
      cells.length === columns.length && cells.every((cell, j) => columns[j] === "topic" || /^-?\d{1,19}$/.test(cell));
    if (!isValid) throw damage(`line ${i + 3}`, `expected ${columns.join(", ")}`);
    yield Object.fromEntries(columns.map((name, j) => [name, name === "topic" ? cells[j] : BigInt(cells[j]!)]));
  }
  if (Number(count) !== lines.length) throw damage("line 2", `expected ${Number(count)} entries, got ${lines.length}`);
}

/** Reads lines like `node.id=1` and `version: 0`. All these files have a version. */
function readProperties(text: string): object {
  const properties = Object.fromEntries(
    Array.from(text.matchAll(/^([\w.]+)[=:] ?(.*)/gm), ([, name, value]) => [name, value]),
  );
  if (!("version" in properties)) throw damage("line 1", "expected properties with a version");
  return properties;
}

function damage(location: string, reason: string): KwireError {
  return new KwireError(reason, { code: "malformed", location });
}
