import type { Payload, PayloadSchemas } from "../../core/payload/index.ts";
import { hasOwnSize } from "../../core/protocol/index.ts";
import { type Explanation, type Verdict, verdictOf } from "../explanation/index.ts";
import { REGISTRY_VALUE } from "./envelope-answers.ts";
import { AVRO_CONTAINER } from "./foreign.ts";

const FORMAT_NAMES: Partial<Record<Payload["format"], string>> = { json: "JSON", avro: "Avro", protobuf: "Protobuf" };

/** Opens the keys and values in the trees of an explanation. If the bytes are a value that fits its schema, that comes first. */
export function addPayloads(explanation: Explanation, payloads: PayloadSchemas): Explanation {
  const { bytes, verdicts, frames } = explanation;
  const all = [...verdicts, ...frames.flatMap((frame) => frame.verdicts)];
  payloads.openRecords(all.flatMap(({ decoded }) => decoded?.root ?? []));
  const [best] = verdicts;
  if (!bytes || !best || frames.length > 0) return explanation;
  const isValue = ({ identity }: Verdict): boolean => identity === "registry-value";
  const isIntact = best.decoded !== undefined && best.faults.length === 0;
  // A frame's size also starts with zeros, and looking up a schema can take a request.
  if (!isValue(best) && (hasOwnSize(bytes) || (isIntact && best.certainty === "certain"))) return explanation;
  const payload = payloads.decodeValue(bytes, { isQuiet: !isValue(best) });
  const isMisfit = payload.error !== undefined && payload.schemaId === undefined;
  if (!isValue(best) && !isMisfit) {
    if (payload.json === undefined && !isIntact && !verdicts.some(isValue))
      return payload.schemaId === undefined ? explanation : withAlternative(explanation, payload);
    if (payload.json === undefined || (payload.isGuess && isIntact)) return explanation;
  }
  const verdict = valueVerdict(payload);
  if (!verdict) return explanation;
  if (payload.envelope && !(isMisfit && isIntact)) return { ...explanation, verdicts: [verdict] };
  if (isMisfit) return withMisfit(explanation, verdict);
  const bits = verdicts.find(isValue)?.bits;
  const others = verdicts.filter((other) => !isValue(other) && other.kind !== "unknown");
  return { ...explanation, verdicts: [bits === undefined ? verdict : { ...verdict, bits }, ...others] };
}

/** Bytes that don't fit the user's schema aren't identified, so they stay as certain as they were. */
function withMisfit(explanation: Explanation, misfit: Verdict): Explanation {
  const [best, ...others] = explanation.verdicts;
  if (best!.kind === "unknown")
    return { ...explanation, verdicts: [{ ...misfit, kind: "unknown", certainty: "unknown" }] };
  return { ...explanation, verdicts: [best!, { ...misfit, certainty: "possible" }, ...others] };
}

/** Avro can be any bytes, so a broken message may be cheaper than a value that nothing can check. */
function withAlternative(explanation: Explanation, { schemaId }: Payload): Explanation {
  const [best, ...others] = explanation.verdicts;
  const isOnlyFramingOpen = best!.fix !== undefined && others[0]?.title === best!.title;
  if (best!.certainty !== "possible" || isOnlyFramingOpen) return explanation;
  const verdict = verdictOf("foreign", "possible", `${REGISTRY_VALUE} with schema ID ${schemaId}`, []);
  const kept = others.filter(
    ({ kind, assumedFraming }, i) => i === 0 || kind !== best!.kind || assumedFraming !== best!.assumedFraming,
  );
  return { ...explanation, verdicts: [best!, verdict, ...kept] };
}

function valueVerdict(payload: Payload): Verdict | undefined {
  const { format, schemaId, envelope, isGuess, error, json } = payload;
  const name = FORMAT_NAMES[format];
  // Without an ID, only a schema makes bytes a value. Any JSON or Protobuf could be something else.
  if (!name || (schemaId === undefined && error === undefined && (isGuess || format === "json"))) return undefined;
  const title = titleOf(payload, name);
  if (error !== undefined) {
    const text = envelope ? `It can't be read: ${error}.` : `It doesn't fit its ${name} schema: ${error}.`;
    if (schemaId !== undefined) return verdictOf("foreign", "likely", title, [text]);
    return { ...verdictOf("foreign", "likely", title), faults: [text] };
  }
  if (envelope === "container")
    return verdictOf("foreign", "certain", title, [`It has its own schema, and these records: ${json}`]);
  const why = isGuess
    ? `It is the key or value of a record. Its schema isn't available, so this ${name} is a guess: ${json}`
    : `It is the key or value of a record, in ${name}: ${json}`;
  return verdictOf("foreign", isGuess || (schemaId ?? envelope) === undefined ? "likely" : "certain", title, [why]);
}

function titleOf({ schemaId, envelope }: Payload, formatName: string): string {
  if (envelope) return envelope === "container" ? AVRO_CONTAINER : "Avro value in the single-object encoding";
  return schemaId === undefined ? `${formatName} value` : `${REGISTRY_VALUE} with schema ID ${schemaId}`;
}
