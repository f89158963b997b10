import type { MessageLayout, StructValue } from "../../layout/index.ts";
import {
  type CodecParts,
  type FastReader,
  type FastWriter,
  type Input,
  type MessageCodec,
  makeCodec,
  plainBytes,
} from "../../wire/index.ts";
import { type DecodeOptions, decode } from "../decode.ts";
import { encode } from "../encode.ts";
import { emitReader, type Int64As } from "./emit-reader.ts";
import { emitWriter } from "./emit-writer.ts";
import { checkExact, isExact, withNumbers } from "./numbers.ts";
import { namedStructs } from "./source.ts";

/** Options for compiling a codec. */
export interface CompileOptions {
  /**
   * How int64 values are returned: `bigint` by default. With `number`, a value that isn't exact is an error. You can
   * always pass both to the encoder.
   */
  int64?: Int64As;
}

/**
 * Encodes and decodes the body of one message at one version. It is fast, and gives the same results as `decode` and
 * `encode`.
 */
export interface Codec extends MessageCodec<StructValue> {
  readonly layout: MessageLayout;
  /**
   * Whether the codec is compiled. False if the platform doesn't allow generated code, so the reference codec is used.
   */
  readonly compiled: boolean;
}

type Functions = Pick<CodecParts<StructValue>, "read" | "write">;

/**
 * Compiles a codec for a message at one version. Its functions don't use the layout, and don't track paths or errors.
 * If one fails, the reference decoder or encoder gets the same bytes or value and reports what is wrong and where.
 * @throws TypeError if `int64` isn't `bigint` or `number`
 */
export function compile(layout: MessageLayout, options: CompileOptions = {}): Codec {
  const { int64 = "bigint" } = options;
  if (int64 !== "bigint" && int64 !== "number")
    throw new TypeError(`int64: expected "bigint" or "number", got ${JSON.stringify(int64)}`);
  const functions = build(layout, int64);
  const codec = makeCodec<StructValue>(`${layout.name} v${layout.version}`, {
    read: functions?.read ?? refuse,
    write: functions?.write ?? refuse,
    readRefused: (bytes, start, end, maxElements) => decodeSlowly(layout, bytes, { start, end, maxElements }, int64),
    writeRefused: (value) => encode(layout, value as StructValue),
  });
  if (functions) return { ...codec, layout, compiled: true };
  const writeTo = (writer: FastWriter, value: Input<StructValue>): void =>
    writer.raw(encode(layout, value as StructValue));
  return { ...codec, layout, compiled: false, writeTo };
}

/** Compiles only a decoder, which takes a fraction of the time. Its int64 values are bigints. */
export function compileDecoder(layout: MessageLayout): Codec["decodeAt"] {
  return makeCodec<StructValue>(layout.name, {
    read: build(layout, "bigint", false)?.read ?? refuse,
    write: refuse,
    readRefused: (bytes, start, end, maxElements) => decodeSlowly(layout, bytes, { start, end, maxElements }, "bigint"),
  }).decodeAt;
}

function refuse(reader: FastReader | FastWriter): never {
  return reader.refuse();
}

function build(layout: MessageLayout, int64: Int64As, writes = true): Functions | undefined {
  const names = namedStructs(layout.struct);
  const name = names.get(layout.struct);
  const source = [
    '"use strict";',
    ...[...names.keys()].flatMap((struct) => [
      emitReader(struct, names, { int64 }),
      writes ? emitWriter(struct, names, {}) : "",
    ]),
    `return { read: read${name}, write: ${writes ? `write${name}` : "undefined"} };`,
  ].join("\n");
  try {
    return new Function(source)() as Functions;
  } catch (error) {
    // A content security policy forbids generated code.
    if (error instanceof EvalError) return undefined;
    throw error;
  }
}

function decodeSlowly(
  layout: MessageLayout,
  given: Uint8Array,
  options: Pick<DecodeOptions, "start" | "end" | "maxElements">,
  int64: Int64As,
): { value: StructValue; end: number } {
  // Compiled code doesn't return Buffers either.
  const bytes = plainBytes(given);
  const decoded = decode(layout, bytes, { ...options, trace: false });
  if (decoded.error) throw decoded.error;
  if (int64 === "bigint") return { value: decoded.value, end: decoded.end };
  // Only the trace has the positions of numbers.
  if (!isExact(decoded.value)) checkExact(layout, decode(layout, bytes, options));
  return { value: withNumbers(decoded.value) as StructValue, end: decoded.end };
}
