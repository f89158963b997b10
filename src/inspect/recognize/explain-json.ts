import type { Catalog } from "../../core/catalog/index.ts";
import { type JsonObject, parseDocuments, valuesEqual } from "../../core/codec/index.ts";
import { COMPRESSION_TYPES, codecOf } from "../../core/compression/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { encodeJson, HIDDEN } from "../../core/protocol/index.ts";
import { joinBytes } from "../../core/wire/index.ts";
import { type Expected, type Explanation, type Reading, type Verdict, verdictOf } from "../explanation/index.ts";
import { findFraming } from "./compare-framings.ts";
import { decodeReading, decodingFaults } from "./decode-reading.ts";
import type { Budget } from "./examiner.ts";
import { holdToExpected } from "./expectation.ts";
import { explainBytes } from "./explain-bytes.ts";
import { createBudget } from "./explain-pieces.ts";
import { framesVerdict, MAX_FRAMES } from "./frames.ts";
import { findJsonMessages, type JsonMessage, listEntries, readingOfJson } from "./json-messages.ts";
import { findRowVerdict } from "./json-rows.ts";

/** The `format` of bytes that were encoded from JSON. That names their framing, so it isn't a guess. */
export const JSON_FORMAT = "JSON";
/** How `kwire decode --json` begins a message or a batch. */
const OWN_START =
  /^\s*\{\s*"(?:message":\s*"\w+",\s*"version":\s*\d|baseOffset":\s*-?\d+,\s*"(?:partitionLeaderEpoch|magic)")/;
/** A request log only has the size of records. */
const RECORDS_SIZE = /"(record|unalignedRecord)s?SizeInBytes"\s*:\s*-?\d+/g;
const FROM_KAFKA = "These bytes were encoded from JSON that doesn't include records or unknown tagged fields.";
const HAS_HIDDEN = `The JSON has "${HIDDEN}" in place of a value, so it doesn't give the original bytes.`;
const NAME_IT = `This JSON doesn't name its message. Name the one that you expect, as in --as "Fetch 12 response".`;

/** One message of the input. It only has `bytes` if they are the original ones. */
interface Part {
  verdicts: Verdict[];
  bytes?: Uint8Array;
}

/** Whether a text begins like JSON that `kwire encode` reads without a name. */
export function beginsOwnJson(text: string): boolean {
  return OWN_START.test(text);
}

/**
 * Encodes the messages in JSON documents as `kwire encode` does, and explains their bytes.
 * @returns undefined if the text doesn't begin with a message or a row in JSON
 */
export function explainJson(catalog: Catalog, text: string, expected: Expected | undefined): Explanation | undefined {
  if (!/^\s*\{/.test(text)) return undefined;
  const budget = createBudget();
  const parts: Part[] = [];
  const notes: string[] = [];
  const only = (verdicts: Verdict[]): Explanation => ({
    format: undefined,
    notes,
    bytes: undefined,
    verdicts,
    frames: [],
  });
  let isTooLong = false;
  try {
    for (const json of parseDocuments(text.replace(RECORDS_SIZE, '"$1s":""'))) {
      const row = findRowVerdict(json);
      const messages = row ? [] : findJsonMessages(catalog, json, expected);
      if (parts.length === 0 && messages.length === 0) {
        const verdict = row ?? findUnnamedVerdict(json);
        return verdict && only([verdict]);
      }
      if (messages.length === 0) throw new KwireError("expected another message, got other JSON", { code: "syntax" });
      isTooLong = parts.length >= MAX_FRAMES || budget.left < 0 || budget.steps < 0;
      for (const message of messages) {
        const part = explainMessage(catalog, message, budget);
        if (message.source === "JSON" && !part.bytes) {
          if (parts.length > 0) notes.push(`This is message ${parts.length + 1} of the JSON.`);
          const missingCodecs = COMPRESSION_TYPES.filter(
            (type) => type !== "none" && !codecOf(type) && text.includes(`"${type}"`),
          );
          return only([{ ...part.verdicts[0]!, ...(missingCodecs.length > 0 && { missingCodecs }) }]);
        }
        parts.push(part);
      }
      if (isTooLong) break;
    }
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    const unread = { ...verdictOf("unknown", "unknown", "JSON that can't be read"), faults: [error.message] };
    if (parts.length === 0) return beginsOwnJson(text) ? only([unread]) : undefined;
    notes.push(`${error.message}. Only the messages before it are explained.`);
  }
  if (isTooLong) notes.push("The JSON is too long, so only its first messages are explained.");
  if (parts.some(({ bytes }) => !bytes)) return only(parts.map(({ verdicts }) => verdicts[0]!));
  const whole = { format: JSON_FORMAT, notes, bytes: joinBytes(parts.map(({ bytes }) => bytes!)) };
  if (parts.length === 1) {
    const verdicts = parts[0]!.verdicts.map((verdict) => holdToExpected(verdict, { ...expected, trust: 1 }));
    return { ...whole, verdicts, frames: [] };
  }
  let end = 0;
  const frames = parts.map(({ verdicts, bytes }) => {
    end += bytes!.length;
    return { start: end - bytes!.length, end, verdicts };
  });
  // Bytes after the last frame tell callers that the answer is incomplete.
  if (isTooLong) frames.pop();
  return { ...whole, verdicts: [framesVerdict(frames)], frames };
}

/** `--kafka-json` prints a response without its API. */
function findUnnamedVerdict(json: JsonObject): Verdict | undefined {
  if (json.responseHeader === undefined || json.response === undefined) return undefined;
  return verdictOf("unknown", "unknown", "Response in Kafka's JSON", [], [NAME_IT]);
}

function explainMessage(catalog: Catalog, { json, source }: JsonMessage, budget: Budget): Part {
  const hidden = listEntries(json).some(([, value]) => value === HIDDEN) ? [HAS_HIDDEN] : [];
  let bytes: Uint8Array;
  try {
    bytes = encodeJson(catalog, json);
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    const name = typeof json.message === "string" ? `${json.message} v${json.version}` : "Record batch";
    const verdict = verdictOf("unknown", "certain", `${name}, from ${source}`);
    return { verdicts: [{ ...verdict, faults: hidden.length > 0 ? hidden : [error.message] }] };
  }
  const reading = readingOfJson(catalog, json);
  if (!reading) return { verdicts: explainBytes(catalog, bytes, budget, { trust: 0 }), bytes };
  const named = nameReading(catalog, reading);
  if (source === "JSON" && hidden.length === 0) return { verdicts: [checkBytes(catalog, named, bytes, budget)], bytes };
  const decoded = decodeReading(catalog, reading, bytes, budget);
  const verdict = {
    ...named,
    title: `${named.title}, from ${source}`,
    why: source === "JSON" ? [] : [FROM_KAFKA],
    decoded,
  };
  // Without a reading, the workbench doesn't open the message, so nobody can copy or send it.
  return { verdicts: [hidden.length > 0 ? { ...verdict, faults: hidden, reading: undefined } : verdict] };
}

/** Returns a verdict that only names a message. */
function nameReading(catalog: Catalog, reading: Reading): Verdict {
  if (reading.kind === "records") return { ...verdictOf("records", "certain", "Record batch"), reading };
  const { version } = reading;
  const schema = catalog.message(
    reading.kind === "frame" ? catalog.api(reading.api)[reading.direction].name : reading.name,
  );
  const api = catalog.apiOf(schema);
  const kind = api ? (schema.type as "request" | "response") : "message";
  const title = `${api ? `${api.name} ${kind}` : schema.name} v${version}`;
  return { ...verdictOf(kind, "certain", title), reading, names: [(api ?? schema).name], versions: [version] };
}

/** Finds the faults in the bytes of a message. JSON names its message, so no other one is an answer. */
function checkBytes(catalog: Catalog, named: Verdict, bytes: Uint8Array, budget: Budget): Verdict {
  const { kind, names, versions } = named;
  const reading = named.reading!;
  if (reading.kind === "records") return explainBytes(catalog, bytes, budget, { trust: 1, framing: "records" })[0]!;
  const direction = kind === "request" || kind === "response" ? kind : undefined;
  const framing = findFraming(named) ?? (reading.kind === "message" && !reading.stored ? "body" : undefined);
  const hint = { name: names![0], version: versions![0], direction, framing, trust: 1 };
  const isSame = (other: Verdict): boolean => valuesEqual(other.reading, reading);
  const found = bytes.length > 0 ? explainBytes(catalog, bytes, budget, hint).find(isSame) : undefined;
  if (found) return { ...found, title: named.title, certainty: "certain", names: names!, versions: versions! };
  const decoded = decodeReading(catalog, reading, bytes, budget);
  return { ...named, faults: decodingFaults(decoded), decoded };
}
