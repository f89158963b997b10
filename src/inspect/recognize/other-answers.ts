import type { Catalog } from "../../core/catalog/index.ts";
import { saidSize } from "../../core/mistakes/index.ts";
import { FRAME_SIZE, hasOwnSize, readSaslToken, traceRequestHeader } from "../../core/protocol/index.ts";
import { BATCH, TRUNCATED_BATCH } from "../../core/records/index.ts";
import { createNode, formatPart, isFault } from "../../core/trace/index.ts";
import { formatUuid, formatUuidHex } from "../../core/wire/index.ts";
import { type Answer, type Certainty, keyReasons, type Verdict, verdictOf } from "../explanation/index.ts";
import { counted, findingText } from "../render/index.ts";
import { correctBatches } from "./batches/correct-batches.ts";
import { findSuspectBatch } from "./batches/suspect-batch.ts";
import { decodeReading, decodingFaults } from "./decode-reading.ts";
import { envelopeAnswers } from "./envelope-answers.ts";
import type { Budget } from "./examiner.ts";
import { findMistakes } from "./find-mistakes.ts";
import { applyFix } from "./fix.ts";
import { formatAnswers, pointToFormat } from "./format-answers.ts";
import type { PricedBytes } from "./priced-bytes.ts";

/** Prices in bits. Those of the bytes are added. */
const UNKNOWN_API = 15;
const ONLY_HEADER = 5;
const ONLY_UUID = 10;
/** Batches after unexplained bytes save so little that any likely message around them wins. */
const BATCH_AFTER_BYTES = 15;

/** Returns what bytes may be besides a known message: records, a SASL token, a header, a UUID, a value with a schema ID. */
export function otherAnswers(catalog: Catalog, priced: PricedBytes, bytes: Uint8Array, budget: Budget): Answer[] {
  const answers: Answer[] = [];
  const add = (bits: number, describe: Answer["describe"]): unknown => answers.push({ bits, describe });
  const batch = priced.batchBits(0, bytes.length);
  if (batch < 0) add(batch + priced.rawBits(), (certainty) => recordsVerdict(catalog, bytes, budget, certainty));
  else if (priced.provenStart)
    add(priced.rawBits() - BATCH_AFTER_BYTES, (certainty) =>
      laterRecordsVerdict(catalog, bytes, priced.provenStart!, budget, certainty),
    );
  const start = bytes.length > 4 && hasOwnSize(bytes) ? 4 : 0;
  const token = saslVerdict(bytes, start);
  if (token) add(priced.rawBits(start), (certainty) => ({ ...token, certainty }));
  const key = priced.int(4, 2);
  const version = priced.int(6, 2);
  const clientEnd = 14 + priced.int(12, 2);
  if (start > 0 && !catalog.findApi(key) && version >= 0 && clientEnd > 14 && clientEnd <= bytes.length)
    add(
      UNKNOWN_API + priced.rawBits(6, 12) + priced.textBits(14, clientEnd) + priced.rawBits(clientEnd),
      (certainty) => ({
        ...verdictOf("message", certainty, `Request with unknown API key ${key}, v${version}`, keyReasons(key)),
        decoded: { bytes, root: traceRequestHeader(catalog, bytes), findings: [], error: undefined },
      }),
    );
  if (bytes.length === 8 && [0, 4, 8].includes(priced.int(0, 4)))
    add(ONLY_HEADER + priced.rawBits(4), (certainty) =>
      verdictOf("message", certainty, "Response header without a body", [
        `Size ${priced.int(0, 4)}, correlation ID ${priced.int(4, 4)}.`,
      ]),
    );
  if (bytes.length === 16)
    add(ONLY_UUID + priced.uuidBits(0), (certainty) =>
      verdictOf("number", certainty, "UUID", [
        `Kafka prints it as ${formatUuid(bytes)}. In hex, it is ${formatUuidHex(bytes)}.`,
      ]),
    );
  return [...answers, ...envelopeAnswers(priced, bytes), ...formatAnswers(priced, bytes)];
}

/** Explains bytes as record batches or a message set. */
export function recordsVerdict(catalog: Catalog, bytes: Uint8Array, budget: Budget, certainty: Certainty): Verdict {
  const reading = { kind: "records" } as const;
  const decoded = decodeReading(catalog, reading, bytes, budget);
  const count = Number(decoded.root.value);
  const batches = count > 1 ? `${count} record batches` : "Record batch";
  const remarks =
    decoded.root.children
      .at(-1)
      ?.notes?.findings.filter((finding) => !isFault(finding))
      .map(findingText) ?? [];
  // Brokers truncate the last batch of a response, but never the only one.
  const why =
    count > 0
      ? remarks.map((text) => `At the end: ${text}, which is normal in a Fetch response, but not in a segment.`)
      : [];
  const cut = count > 0 ? [] : remarks.map((text) => `The input is ${text}. Or the length at byte 0x8 is too high.`);
  const suspect = findSuspectBatch(decoded.root.children);
  // A truncated batch is checked on its own, so that the valid ones before it aren't read again.
  const isValid =
    !suspect ||
    (suspect.of === TRUNCATED_BATCH &&
      correctBatches(bytes, { start: suspect.start, end: suspect.end, isProduced: false }, budget.search).length === 0);
  const report = isValid
    ? undefined
    : findMistakes(catalog, reading, bytes, { source: undefined, budget: budget.search, decoded });
  const magic = (report?.fix ? applyFix(bytes, report.fix) : bytes)[BATCH.magic.at]!;
  const title = magic < 2 ? `Message set of magic ${magic}` : batches;
  if (report) {
    const { faults, mistakes, fix } = report;
    return { ...verdictOf("records", certainty, title), faults, mistakes, fix, reading, decoded };
  }
  return {
    ...verdictOf("records", certainty, title, why),
    faults: [...cut, ...decodingFaults(decoded)],
    reading,
    decoded,
  };
}

function laterRecordsVerdict(
  catalog: Catalog,
  bytes: Uint8Array,
  start: number,
  budget: Budget,
  certainty: Certainty,
): Verdict {
  // A batch with a wrong magic still leads to the next one.
  if (saidSize(bytes, 0) === start) return recordsVerdict(catalog, bytes, budget, certainty);
  const verdict = recordsVerdict(catalog, bytes.subarray(start), budget, certainty);
  const fault = `kwire can't explain the ${counted(start, "byte")} before the first batch with a right CRC. Positions count from that batch.`;
  // A fix would drop those bytes.
  return { ...verdict, faults: [fault, ...verdict.faults], mistakes: undefined, fix: undefined };
}

/** A SASL token on its own, or after an int32 length, as brokers before ApiVersions had it. */
function saslVerdict(bytes: Uint8Array, start: number): Verdict | undefined {
  const token = readSaslToken({ bytes, start, end: bytes.length });
  if (!token) return undefined;
  const facts = token.nodes
    .flatMap(({ of, value }) => ("secret" in of && !of.secret && value ? [`${of.name}=${String(value)}`] : []))
    .join(" ");
  const title = `SASL/${token.mechanism} token`;
  const root = createNode(formatPart("bytes", title, ""), 0, bytes.length);
  root.children = [...(start > 0 ? [createNode(FRAME_SIZE, 0, 4, bytes.length - 4)] : []), ...token.nodes];
  const why = `It has ${start > 0 ? "an int32 length" : "no length"} and no Kafka header${facts ? `: ${facts}` : ""}.`;
  const advice = "Send it inside a SaslAuthenticate request. Brokers only read a bare token after SaslHandshake v0.";
  const pointers = token.mechanism === "GSSAPI" ? [] : [pointToFormat(token.mechanism.toLowerCase())];
  return {
    ...verdictOf("sasl", "possible", title, [why], [advice, ...pointers]),
    decoded: { bytes, root, findings: [], error: undefined },
  };
}
