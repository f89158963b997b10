import type { Catalog } from "../../core/catalog/index.ts";
import { hasOwnSize, type PayloadOptions } from "../../core/protocol/index.ts";
import { decodeUtf8, encodeUtf8, joinBytes } from "../../core/wire/index.ts";
import {
  type Expected,
  type ExplainOptions,
  type Explanation,
  explainNumber,
  printable,
  type Verdict,
  verdictOf,
  withoutSecrets,
} from "../explanation/index.ts";
import {
  type BytesReading,
  damagedText,
  isShortened,
  MAX_TEXT_LENGTH,
  readInput,
  textOfBytes,
} from "../input/index.ts";
import type { LogResult } from "../troubleshoot/index.ts";
import { explainText, hasStamps, isLog, LONG_TEXT, logExplanation, MAX_LOG_WITH_BYTES } from "../troubleshoot/index.ts";
import { isOnlyNoise, withoutSecretBytes, withoutSourceLines } from "./bytes-in-text.ts";
import type { Hint } from "./candidates.ts";
import { explainBytes } from "./explain-bytes.ts";
import { foreignVerdict } from "./foreign.ts";
import { recognizeScramText } from "./format-answers.ts";
import { explainFrames, framesVerdict, splitFrames } from "./frames.ts";
import { addPayloads } from "./payloads.ts";
import { explainRequestLog } from "./request-log.ts";

/** Maximum work for an explanation. A node takes about 100 bytes. */
const MAX_NODES = 500_000;
const MAX_STEPS = 4_000_000;
/** Words around the bytes may be about something else. */
const TRUST_IN_WORDS = 0.35;
const FEW_BYTES = 16;
const MAX_WORDS = 500;
/** Another protocol shows in its first line. A secret in that can be long. */
const SIGNATURE_LENGTH = 2_000;

/**
 * Says what an input is: bytes in any format, a log line, a number, a line of a request log. The likeliest verdict comes
 * first. The work for one input is limited. A note says what was left out.
 * @throws KwireError `limit` for text beyond `readInput`'s limit, `unknown-message` for a name that doesn't exist
 */
export function explain(
  catalog: Catalog,
  input: string | Uint8Array,
  options: ExplainOptions & PayloadOptions = {},
): Explanation {
  const as = { ...options.as };
  if (as.name !== undefined) {
    const schema = catalog.findApi(as.name) ? undefined : catalog.message(as.name);
    const api = schema ? catalog.apiOf(schema) : catalog.api(as.name);
    as.name = (api ? catalog.api(api.apiKey) : schema!).name;
    if (schema?.type === "request" || schema?.type === "response") as.direction = schema.type;
  }
  const explanation = explainInput(catalog, input, as.name || as.direction ? as : undefined);
  return printable(options.payloads ? addPayloads(explanation, options.payloads) : explanation);
}

function explainInput(catalog: Catalog, input: string | Uint8Array, expected: Expected | undefined): Explanation {
  const written = typeof input === "string" ? input : (textOfBytes(input) ?? damagedText(input) ?? "");
  let log: LogResult | undefined;
  const readLog = (): LogResult => (log ??= explainText(catalog, written));
  // Looking for bytes takes much longer than looking for errors.
  const isLongLog = !expected && written.length > LONG_TEXT && isLog(written);
  if (isLongLog && written.length > MAX_LOG_WITH_BYTES) return logExplanation(readLog());
  if ((isLongLog || written.length > MAX_TEXT_LENGTH) && readLog().verdicts.length > 0)
    return logExplanation(readLog());
  const withoutCode = expected ? written : withoutSourceLines(written);
  const found = readInput(withoutCode === written ? input : withoutCode);
  const isDamagedText = !expected && found.text === undefined && written !== "";
  if (isDamagedText && (hasStamps(written) || readLog().verdicts[0]?.certainty === "certain"))
    return logExplanation(readLog());
  const { text = "" } = found;
  const reading = expected ? found : withoutSecretBytes(found);
  const only = (verdicts: Verdict[]): Explanation => ({
    format: undefined,
    notes: [],
    bytes: undefined,
    verdicts,
    frames: [],
  });
  // A nonce or a proof can look like hex or base64.
  const scram = expected ? undefined : recognizeScramText(written);
  if (scram) return only([scram]);
  // Hex can have digits only.
  const isBytes = reading.kind === "bytes" && (expected || (reading.bytes.length > 5 && foreignVerdict(reading.bytes)));
  const number = isBytes ? undefined : explainNumber(catalog, text);
  if (number) return only([number]);
  if (reading.kind !== "bytes") {
    if (text.trim() === "") return only([verdictOf("unknown", "unknown", "No bytes", ["The input is empty."])]);
    const logged = explainRequestLog(catalog, text);
    if (logged) return only(logged);
    const result = readLog();
    const foreign =
      result.verdicts.length === 0 && foreignVerdict(encodeUtf8(withoutSecrets(text.slice(0, SIGNATURE_LENGTH))));
    return foreign ? only([foreign]) : logExplanation(result);
  }
  const { bytes, error, more } = reading;
  if (bytes.length === 0)
    return only([verdictOf("unknown", "unknown", "Bytes that can't be read", error && [error.message])]);
  if (
    more.length === 0 &&
    bytes.length >= FEW_BYTES &&
    bytes.every((byte) => /[\s0-9a-f]/i.test(String.fromCharCode(byte)))
  ) {
    const again = explainInput(catalog, decodeUtf8(bytes).text, expected);
    return { ...again, notes: ["The bytes are hex text, so they were decoded twice.", ...again.notes] };
  }
  const hint = expected ? { ...expected, trust: 1 } : { ...namedIn(catalog, text), trust: TRUST_IN_WORDS };
  const explanation = explainPieces(catalog, reading, { ...hint, isShortened: isShortened(reading) });
  const hasWords = !expected && /[g-z]{3}/i.test(text);
  const lines = hasWords ? readLog().verdicts : [];
  if (hasWords && isOnlyNoise(reading, explanation.verdicts[0]!, readLog())) return logExplanation(readLog());
  const sure = lines.filter(({ certainty }) => certainty !== "possible");
  // If a known log line has only a few bytes, they are a value that it quotes.
  const isQuoted = bytes.length < FEW_BYTES || explanation.verdicts[0]!.certainty !== "certain";
  const { verdicts } = explanation;
  return { ...explanation, verdicts: isQuoted ? [...sure, ...verdicts] : [...verdicts, ...sure] };
}

/** Explains one piece of bytes, or several frames or dumps. */
function explainPieces(catalog: Catalog, reading: BytesReading, hint: Hint): Explanation {
  const { format, error, others } = reading;
  const notes = [...reading.notes, ...others.map((other) => `Read as ${format}; it could also be ${other.format}.`)];
  if (error) notes.push(`${error.message}. Only the bytes before it are explained.`);
  const budget = { left: MAX_NODES, steps: MAX_STEPS };
  const dumps = [reading.bytes, ...reading.more].filter(({ length }) => length > 0);
  const pieces = dumps.flatMap((dump) => {
    const [first, ...rest] = splitFrames(dump);
    // Many bodies start with a number that could be a size. It is one if a second size fits, or a whole request.
    const isRequest = ({ kind, faults }: Verdict): boolean => kind === "request" && faults.length === 0;
    const isStream =
      rest.length > 0 &&
      (hasOwnSize(rest[0]!) || !hasOwnSize(first!) || isRequest(explainBytes(catalog, first!, budget, hint)[0]!));
    return isStream ? [first!, ...rest] : [dump];
  });
  const bytes = dumps.length > 1 ? joinBytes(dumps) : reading.bytes;
  if (pieces.length === 1)
    return { format, notes, bytes, verdicts: explainBytes(catalog, bytes, budget, hint), frames: [] };
  const frames = explainFrames(catalog, pieces, budget, hint);
  if (frames.length < pieces.length)
    notes.push(`Explained only the first ${frames.at(-1)!.end} of ${bytes.length} bytes.`);
  return { format, notes, bytes, verdicts: [framesVerdict(frames)], frames };
}

/** The message that a text names, as logs do: `Response Fetch(key: 1, version: 11)`. */
function namedIn(catalog: Catalog, text: string): Expected | undefined {
  const words = text.match(/\b[A-Z][A-Za-z]{3,60}/g)?.slice(0, MAX_WORDS) ?? [];
  const api = words.map((word) => catalog.findApi(word.replace(/Re(?:quest|sponse)$/, ""))).find(Boolean);
  const version = /(?:version\W{1,3}|[\W_]v)(\d{1,2})\b/i.exec(text)?.[1];
  const direction = /response/i.test(text) ? "response" : /request/i.test(text) ? "request" : undefined;
  return api && { name: catalog.api(api.apiKey).name, version: version ? Number(version) : undefined, direction };
}
