import type { PayloadError } from "./item-reader.ts";
import { jsonText } from "./json-text.ts";
import { mergedValue, type PayloadFormat, type PayloadReading } from "./read-payload.ts";
import type { SchemaId } from "./schema-id.ts";

/** A decoded key or value. */
export interface Payload {
  format: PayloadFormat;
  schemaId: SchemaId | undefined;
  /** Set for the forms of Avro that name their schema themselves. A container's JSON is an array of its records. */
  envelope?: PayloadReading["envelope"];
  /** Whether the bytes only look like this format, or were read with another schema than the one they name. */
  isGuess: boolean;
  /** Where it stops fitting its schema: `byte 12, order.city: expected X, got Y`. Bytes count from its start. */
  error: string | undefined;
  /** The value as one line of JSON. Undefined for text, bytes and errors. */
  json: string | undefined;
}

/** Returns the facts of a reading, and its value as JSON. */
export function payloadOf(reading: PayloadReading): Payload {
  const { format, reference, envelope, isGuess, error } = reading;
  const value = error ? undefined : mergedValue(reading);
  return {
    format,
    schemaId: reference?.id,
    envelope,
    isGuess,
    error: error && errorText(error),
    json: value && jsonText(value),
  };
}

/** Returns an error as one line, with its place first. */
export function errorText({ byteOffset, path, reason }: PayloadError): string {
  return `byte ${byteOffset}${path && `, ${path}`}: ${reason}`;
}
