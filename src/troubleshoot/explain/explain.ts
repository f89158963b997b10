import type { Catalog } from "../../core/catalog/index.ts";
import type { PayloadOptions } from "../../core/protocol/index.ts";
import { decodeStrictly } from "../../core/text/index.ts";
import { decodeUtf8, encodeUtf8 } from "../../core/wire/index.ts";
import {
  type Expected,
  type ExplainOptions,
  type Explanation,
  explainNumber,
  printable,
  type Verdict,
  verdictOf,
  withoutSecrets,
} from "../../inspect/explanation/index.ts";
import { damagedText, findExpectedBytes, MAX_TEXT_LENGTH, readInput, textOfBytes } from "../../inspect/input/index.ts";
import {
  addPayloads,
  explainJson,
  explainPieces,
  foreignVerdict,
  recognizeScramText,
} from "../../inspect/recognize/index.ts";
import {
  explainText,
  hasStamps,
  isLog,
  LONG_TEXT,
  type LogResult,
  logExplanation,
  MAX_LOG_WITH_BYTES,
} from "../error-texts/index.ts";
import { isOnlyNoise, withoutSecretBytes, withoutSourceLines } from "./bytes-in-text.ts";

const FEW_BYTES = 16;
/** The bytes of an int64. */
const LONGEST_NUMBER = 8;
/** Another protocol shows in its first line. A secret in that can be long. */
const SIGNATURE_LENGTH = 2_000;

/**
 * Says what an input is: bytes in any format, a log line, a number, a message in JSON. The likeliest verdict comes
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
  const explanation =
    as.name || as.direction || as.framing
      ? explainExpected(catalog, input, as)
      : explainInput(catalog, input, undefined);
  return printable(options.payloads ? addPayloads(explanation, options.payloads) : explanation);
}

/** A hint must not hide what kwire is sure of without it, such as a bare record batch. */
function explainExpected(catalog: Catalog, input: string | Uint8Array, expected: Expected): Explanation {
  const hinted = explainInput(catalog, input, expected);
  const { certainty, fix, faults } = hinted.verdicts[0]!;
  const isUnexplained = certainty === "unknown" || (certainty === "possible" && !fix && faults.length > 0);
  if (!isUnexplained || (expected.framing && certainty !== "unknown")) return hinted;
  const unhinted = explainInput(catalog, input, undefined);
  const [best, ...others] = unhinted.verdicts;
  // The hinted answer already compares the same bytes with other messages.
  const isCompared =
    best!.names !== undefined && certainty !== "unknown" && unhinted.bytes?.length === hinted.bytes?.length;
  if (best!.certainty !== "certain" || isCompared) return hinted;
  const mismatch = "The input doesn't fit the message that you expected, so kwire read it without that hint.";
  return { ...unhinted, verdicts: [{ ...best!, faults: [...best!.faults, mismatch] }, ...others] };
}

function explainInput(catalog: Catalog, input: string | Uint8Array, expected: Expected | undefined): Explanation {
  const written = typeof input === "string" ? input : (textOfBytes(input) ?? damagedText(input) ?? "");
  let log: LogResult | undefined;
  const readLog = (): LogResult => (log ??= explainText(catalog, written));
  const readJson = (text: string): Explanation | undefined => {
    const explanation = text.length > MAX_TEXT_LENGTH ? undefined : explainJson(catalog, text, expected);
    // The workbench can send such a message, so its strings must be exact.
    if (explanation && typeof input !== "string") decodeStrictly(input);
    return explanation;
  };
  // The values in JSON can look like a log, a dump or Markdown.
  const ofJson = readJson(written);
  if (ofJson) return ofJson;
  // Looking for bytes takes much longer than looking for errors.
  const isLongLog = !expected && written.length > LONG_TEXT && isLog(written);
  if (isLongLog && written.length > MAX_LOG_WITH_BYTES) return logExplanation(readLog());
  if ((isLongLog || written.length > MAX_TEXT_LENGTH) && readLog().verdicts.length > 0)
    return logExplanation(readLog());
  const withoutCode = expected ? written : withoutSourceLines(written);
  const found = readInput(withoutCode === written ? input : withoutCode);
  const ofInnerJson = found.text === written ? undefined : readJson(found.text ?? "");
  if (ofInnerJson) return ofInnerJson;
  // A program may print raw bytes into a log that also has their dump.
  const inText =
    found.text === undefined && written !== "" && written.length <= MAX_LOG_WITH_BYTES && readInput(written);
  if (inText && inText.kind === "bytes" && (hasStamps(written) || inText.format === "a hex dump"))
    return explainInput(catalog, written, expected);
  const isDamagedText = !expected && found.text === undefined && written !== "";
  if (isDamagedText && (hasStamps(written) || readLog().verdicts[0]?.certainty === "certain"))
    return logExplanation(readLog());
  const { text = "" } = found;
  const withBody = expected ? findExpectedBytes(found) : found;
  // An error message can have an offset or an ID that looks like a short body.
  const mayBeNumber = withBody !== found && withBody.kind === "bytes" && withBody.bytes.length <= LONGEST_NUMBER;
  if (mayBeNumber && readLog().verdicts.length > 0) return logExplanation(readLog());
  const reading = expected ? withBody : withoutSecretBytes(found);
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
  const explanation = explainPieces(catalog, reading, expected);
  const hasWords = !expected && /[g-z]{3}/i.test(text);
  const lines = hasWords ? readLog().verdicts : [];
  if (hasWords && isOnlyNoise(reading, explanation.verdicts[0]!, readLog())) return logExplanation(readLog());
  const sure = lines.filter(({ certainty }) => certainty !== "possible");
  // If a known log line has only a few bytes, they are a value that it quotes.
  const isQuoted = bytes.length < FEW_BYTES || explanation.verdicts[0]!.certainty !== "certain";
  const { verdicts } = explanation;
  return { ...explanation, verdicts: isQuoted ? [...sure, ...verdicts] : [...verdicts, ...sure] };
}
