import type { Catalog } from "../../core/catalog/index.ts";
import { valuesEqual } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { type StructLayout, type StructValue, structOf } from "../../core/layout/index.ts";
import { decodeFrame, decodeMessage, encodeFrame, encodeMessage } from "../../core/protocol/index.ts";
import { joinPath } from "../../core/trace/index.ts";
import type { Doc, Subject } from "./doc.ts";

/** Returns the same message at another version. `dropped` has the names of fields that aren't in that version. */
export function atVersion(catalog: Catalog, doc: Doc, version: number): { doc: Doc; dropped: string[] } {
  const { subject } = doc;
  if (subject.kind === "records")
    throw new KwireError("record batches don't have a version to change", { code: "invalid-value" });
  const { header, value } = decoded(catalog, doc);
  const next: Subject = subject.kind === "frame" ? { ...subject, version } : { ...subject, version };
  if (next.kind === "frame") delete next.headerVersion;
  const dropped: string[] = [];
  dropAbsent(catalog.layout(messageName(catalog, next), version).struct, value, "", dropped);
  const { requestApiKey: _, requestApiVersion: __, ...own } = header;
  return { doc: { subject: next, bytes: bytesOf(catalog, next, own, value), locks: [] }, dropped };
}

/** Removes fields that aren't in a version, and returns the names of those that didn't have their default value. */
function dropAbsent(struct: StructLayout, value: StructValue, path: string, dropped: string[]): void {
  if (!struct.flexible) delete value.unknownTaggedFields;
  const known = new Set([...struct.fields, ...struct.taggedFields].map(({ key }) => key));
  for (const key of Object.keys(value)) {
    if (known.has(key) || key === "unknownTaggedFields") continue;
    const field = struct.absentFields.find((field) => field.key === key);
    if (!field || !valuesEqual(value[key], field.makeDefault())) dropped.push(joinPath(path, key));
    delete value[key];
  }
  for (const { key, type } of [...struct.fields, ...struct.taggedFields]) {
    const inner = structOf(type);
    const own = value[key];
    if (!inner || own === null || typeof own !== "object") continue;
    const list = Array.isArray(own) ? own : [own];
    for (const [i, item] of list.entries())
      dropAbsent(
        inner,
        item as StructValue,
        Array.isArray(own) ? `${joinPath(path, key)}[${i}]` : joinPath(path, key),
        dropped,
      );
  }
}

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

function decoded(catalog: Catalog, { subject, bytes }: Doc): { header: StructValue; value: StructValue } {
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
  const known = direction === "response" ? { correlationId: header.correlationId ?? 0 } : header;
  const frame = encodeFrame(catalog, { api: catalog.api(api), direction, version, header: known, body: value });
  return sizePrefix ? frame : frame.slice(4);
}

/** Returns the name of a subject's schema. */
export function messageName(catalog: Catalog, subject: Exclude<Subject, { kind: "records" }>): string {
  return subject.kind === "message" ? subject.name : catalog.api(subject.api)[subject.direction].name;
}
