import type { Catalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import { decodeFrame, decodeMessage, encodeFrame, encodeMessage } from "../../core/protocol/index.ts";
import type { Doc, Subject } from "./doc.ts";

/** Returns the doc as Kafka would write it after reading it; undefined if that isn't known. */
export function rewritten(catalog: Catalog, doc: Doc): Doc | undefined {
  const { subject } = doc;
  if (subject.kind === "records") return undefined;
  // A header that is there by mistake would be lost.
  if (subject.kind === "frame" && subject.headerVersion !== undefined) return undefined;
  try {
    const { header, value } = decoded(catalog, doc);
    return { ...doc, bytes: bytesOf(catalog, subject, header, value) };
  } catch (error) {
    if (error instanceof KwireError) return undefined;
    throw error;
  }
}

/** Returns the values in a doc, as far as they can be decoded. */
export function decoded(catalog: Catalog, { subject, bytes }: Doc): { header: StructValue; value: StructValue } {
  if (subject.kind === "records") return { header: {}, value: {} };
  if (subject.kind === "frame") {
    // A size that is wrong on purpose would hide what follows.
    const whole = new Uint8Array(bytes);
    if (subject.sizePrefix && whole.length >= 4) new DataView(whole.buffer).setInt32(0, whole.length - 4);
    const { api, direction, version } = subject;
    const { header, body } = decodeFrame(catalog, catalog.api(api), direction, version, whole, subject);
    return { header, value: body };
  }
  const { value } = decodeMessage(catalog, catalog.layout(subject.name, subject.version), bytes, subject);
  return { header: {}, value };
}

/** Encodes a message with the framing of its subject. */
export function bytesOf(
  catalog: Catalog,
  subject: Exclude<Subject, { kind: "records" }>,
  header: StructValue,
  value: StructValue,
): Uint8Array {
  if (subject.kind === "message")
    return encodeMessage(catalog.layout(subject.name, subject.version), value, { stored: subject.stored });
  const { api, direction, version, sizePrefix } = subject;
  const frame = encodeFrame(catalog, { api: catalog.api(api), direction, version, header, body: value });
  return sizePrefix ? frame : frame.slice(4);
}

/** Returns the name of a subject's schema. */
export function messageName(catalog: Catalog, subject: Exclude<Subject, { kind: "records" }>): string {
  return subject.kind === "message" ? subject.name : catalog.api(subject.api)[subject.direction].name;
}
