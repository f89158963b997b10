// A consumer adds up a part of everything that it reads, so a compiler can't skip the work.
import type { Form, InputRecord } from "./workloads.ts";

/** Each consumer reads this byte or character of each value. */
export const SAMPLED_BYTE = 14;

/** Returns the checksum that a consumer must get. */
export function sumRecords(records: InputRecord[], form: Form): number {
  let sum = 0;
  for (const { key, value, headers } of records) {
    if (form === "bytes") sum += key.length + value.length + value[SAMPLED_BYTE]!;
    else sum += key.toString().length + (form === "text" ? sumText : sumJson)(value.toString());
    sum += sumHeaders(headers);
  }
  return sum;
}

/** Adds the length and the sampled character. */
export function sumText(value: string): number {
  return value.length + value.charCodeAt(SAMPLED_BYTE);
}

/** Parses a click or an order, and returns the ID of its user. */
export function sumJson(value: string): number {
  const event = JSON.parse(value);
  return event.user ?? event.customer.id;
}

/** Adds the lengths of all names and values. */
export function sumHeaders(headers: readonly { key: string; value: Uint8Array | null }[]): number {
  let sum = 0;
  for (let i = 0; i < headers.length; i++) sum += headers[i]!.key.length + headers[i]!.value!.length;
  return sum;
}
