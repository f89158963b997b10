import { type Catalog, headerVersionOf } from "../../core/catalog/index.ts";
import { valuesEqual } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { type StructLayout, type StructValue, structOf } from "../../core/layout/index.ts";
import { headerLayout, withOwnVersion } from "../../core/protocol/index.ts";
import { joinPath } from "../../core/trace/index.ts";
import { type Doc, openDoc, type Subject } from "./doc.ts";
import { excuseHiddenRecords } from "./hidden-records.ts";
import { bytesOf, decoded, messageName } from "./new-doc.ts";

/** The names of what a version has no place for. */
interface Dropped {
  tags: string[];
  fields: string[];
}

/**
 * Returns the same message at another version. `dropped` names the unknown tags that this version can't carry, and then
 * the fields that it lacks, unless they had their default value.
 * @throws KwireError `invalid-value` if the message has a mistake; WireError if a value doesn't fit that version
 */
export function atVersion(catalog: Catalog, doc: Doc, version: number): { doc: Doc; dropped: string[] } {
  const { subject } = doc;
  if (subject.kind === "records")
    throw new KwireError("record batches don't have a version to change", { code: "invalid-value" });
  const { header, value } = decoded(catalog, doc);
  const mistake = findMistake(catalog, doc, header);
  if (mistake)
    throw new KwireError(`can't convert a message with a mistake: fix ${mistake} first`, { code: "invalid-value" });
  const next = { ...subject, version };
  const { requestApiKey: _, requestApiVersion: __, ...own } = header;
  const dropped: Dropped = { tags: [], fields: [] };
  if (next.kind === "frame") {
    delete next.headerVersion;
    dropAbsent(headerLayout(catalog, { ...next, api: catalog.api(next.api) }).struct, own, "header", dropped);
  }
  const layout = catalog.layout(messageName(catalog, next), version);
  if (layout.name === "MetadataRequest") convertAllTopics(value, subject.version, version, dropped);
  dropAbsent(layout.struct, value, "", dropped);
  const bytes = bytesOf(catalog, next, own, withOwnVersion(layout, value));
  return { doc: { subject: next, bytes, locks: [] }, dropped: [...dropped.tags, ...dropped.fields] };
}

/** Names the first place that is wrong. Encoding the message again would hide that mistake, or lose what comes after it. */
function findMistake(catalog: Catalog, doc: Doc, header: StructValue): string | undefined {
  const { error, findings } = excuseHiddenRecords(openDoc(catalog, doc));
  if (error) return error.path || `byte 0x${(error.byteOffset ?? 0).toString(16)}`;
  if (findings[0]) return findings[0].path || "its tagged fields";
  return doc.subject.kind === "frame" && !fitsHeader(catalog, doc.subject, header) ? "its header" : undefined;
}

function fitsHeader(catalog: Catalog, subject: Extract<Subject, { kind: "frame" }>, header: StructValue): boolean {
  const { direction, version, headerVersion } = subject;
  const api = catalog.api(subject.api);
  if (headerVersion !== undefined && headerVersion !== headerVersionOf(catalog, api, direction, version)) return false;
  return direction === "response" || (header.requestApiKey === api.apiKey && header.requestApiVersion === version);
}

/** Metadata v0 asks for all topics with an empty list. Later versions do that with null, and an empty list asks for none. */
function convertAllTopics(request: StructValue, from: number, to: number, dropped: Dropped): void {
  if ((from === 0) === (to === 0)) return;
  const isEmpty = Array.isArray(request.topics) && request.topics.length === 0;
  if (request.topics === null) request.topics = [];
  else if (isEmpty && from === 0) request.topics = null;
  else if (isEmpty) dropped.fields.push("the request for no topics (in v0, an empty list means all)");
}

/** Removes what a version has no place for. */
function dropAbsent(struct: StructLayout, value: StructValue, path: string, dropped: Dropped): void {
  if (!struct.flexible) {
    for (const { tag } of value.unknownTaggedFields ?? [])
      dropped.tags.push(`unknown tag ${tag}${path && ` in ${path}`}`);
    delete value.unknownTaggedFields;
  }
  const known = new Set([...struct.fields, ...struct.taggedFields].map(({ key }) => key));
  for (const key of Object.keys(value)) {
    if (known.has(key) || key === "unknownTaggedFields") continue;
    const field = struct.absentFields.find((field) => field.key === key);
    if (!field || !valuesEqual(value[key], field.makeDefault())) dropped.fields.push(joinPath(path, key));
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
