import {
  type PayloadLine,
  type PayloadSchemas,
  payloadLines,
  type RecordContent,
  type Side,
} from "../../core/payload/index.ts";
import { amountOf } from "../../core/text/index.ts";
import type { ValueLine } from "./value-line.ts";

/** A longer line becomes several, because the tree draws only some lines at a time. */
const MAX_LINE = 2000;
const FORMAT_NAMES = { json: "JSON", avro: "Avro", protobuf: "Protobuf", text: "text", bytes: "binary" };

/**
 * Returns the line for a key or a value, with its indented content inside it.
 * @param targetOf gets a range in the key or value
 */
export function payloadLine<Target>(
  record: RecordContent,
  side: Side,
  payloads: PayloadSchemas | undefined,
  targetOf: (start: number, end: number) => Target,
): ValueLine<Target> {
  const size = record[side]?.length ?? 0;
  const payload = payloadLines(record, side, payloads);
  const whole = { target: targetOf(0, size), name: side };
  if (!payload || size === 0) return { ...whole, text: payload ? '""' : "null" };
  const { schemaId, isGuess, lines, flaw } = payload;
  // The flaw of broken text says more than the error of its JSON.
  const { format, error } = flaw === undefined ? payload : ({ format: "text", error: undefined } as const);
  const isWrong = (error ?? flaw) !== undefined;
  const only = lines.length === 1 && !error && lines[0]!.text.length <= MAX_LINE ? lines[0]!.text : undefined;
  if (format === "text" && only !== undefined && !isWrong) return { ...whole, text: only };
  const facts = [FORMAT_NAMES[format] + (isGuess ? " (a guess)" : ""), schemaId !== undefined && `schema ${schemaId}`];
  const remark = [...facts.filter(Boolean), amountOf(size, "byte"), ...(flaw ? [flaw] : [])].join(", ");
  if (only !== undefined) return { ...whole, text: only, remark, isWrong };
  const parts = (): ValueLine<Target>[] => [
    ...lines.flatMap((line) => piecesOf(line, format !== "text", targetOf(line.start, line.end))),
    ...(error
      ? [{ target: targetOf(lines.at(-1)?.start ?? 0, size), text: `Doesn't fit at ${error}`, isWrong: true }]
      : []),
  ];
  return { ...whole, text: "", remark, isWrong, parts };
}

/** Like `payloadLine`, for a header. */
export function headerLine<Target>(
  { key: name, value }: RecordContent["headers"][number],
  payloads: PayloadSchemas | undefined,
  targetOf: (start: number, end: number) => Target,
): ValueLine<Target> {
  // As a key, it isn't read with the schema for values without an ID.
  return { ...payloadLine({ key: value, value: null, headers: [] }, "key", payloads, targetOf), name };
}

function piecesOf<Target>({ depth, text }: PayloadLine, mayHaveName: boolean, target: Target): ValueLine<Target>[] {
  const name = mayHaveName ? /^"(?:[^"\\]|\\.){0,1000}":(?= )/s.exec(text)?.[0] : undefined;
  const rest = name === undefined ? text : text.slice(name.length + 1);
  const pieces = rest.length <= MAX_LINE ? [rest] : rest.match(new RegExp(`.{1,${MAX_LINE}}`, "gsu"))!;
  return pieces.map((piece, i) => ({ target, name: i === 0 ? name : undefined, text: piece, indent: depth }));
}
