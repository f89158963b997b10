import { type Direction, defaultCatalog } from "../../core/catalog/index.ts";
import { encodeValue } from "../../core/codec/index.ts";
import type { StructValue, Value } from "../../core/layout/index.ts";
import { encodeFrame, encodeMessage } from "../../core/protocol/index.ts";
import { spacedHex, Writer } from "../../core/wire/index.ts";
import type { GotchaExample } from "./gotcha.ts";

/** Returns bytes as an example shows them: `00 07`. */
export function example(what: string, bytes: Uint8Array): GotchaExample {
  return { what, code: spacedHex(bytes) };
}

/** Returns the bytes that `write` writes, as an example. */
export function written(what: string, write: (writer: Writer) => unknown): GotchaExample {
  const writer = new Writer(64);
  write(writer);
  return example(what, writer.finish());
}

/** Returns a message's bytes without frame and header. Fields that `value` leaves out have their defaults. */
export function messageBytes(name: string, version: number, value: StructValue): Uint8Array {
  return encodeMessage(defaultCatalog().layout(name, version), value);
}

/** Returns a message's bytes as an example. */
export function message(what: string, name: string, version: number, value: StructValue): GotchaExample {
  return example(what, messageBytes(name, version, value));
}

/** Returns a whole request or response as an example: size, header with correlation ID 7, body. */
export function frame(
  what: string,
  apiName: string,
  direction: Direction,
  version: number,
  body: StructValue,
): GotchaExample {
  const catalog = defaultCatalog();
  const api = catalog.api(apiName);
  return example(what, encodeFrame(catalog, { api, direction, version, header: { correlationId: 7 }, body }));
}

/** Returns the bytes of one field of a message. */
export function field(what: string, name: string, version: number, given: StructValue): GotchaExample {
  const [[key, value]] = Object.entries(given) as [[string, Value]];
  const { fields } = defaultCatalog().layout(name, version).struct;
  return example(what, encodeValue(fields.find((field) => field.key === key)!.type, value));
}
