import type { Catalog } from "../../core/catalog/index.ts";
import { formatJson, type JsonValue } from "../../core/codec/index.ts";
import { decodeFrame, decodeMessage, messageToJson, recordsAsJson } from "../../core/protocol/index.ts";
import type { Doc } from "./doc.ts";

/** Returns a doc's values as the JSON that `kwire encode` turns into the same bytes. Each record batch is a document. */
export function formatDocJson(catalog: Catalog, doc: Doc): string {
  const texts = toDocuments(catalog, doc).map((json) => formatJson(json, 2));
  return texts.join("\n");
}

function toDocuments(catalog: Catalog, { subject, bytes }: Doc): readonly JsonValue[] {
  if (subject.kind === "records") return recordsAsJson().write(bytes) as JsonValue[];
  if (subject.kind === "message") {
    const { name, version, stored } = subject;
    const layout = catalog.layout(name, version);
    const { value: body, error } = decodeMessage(catalog, layout, bytes, { stored });
    return [messageToJson(catalog, bytes, { layout, header: undefined, body, sizePrefix: true, stored }, error)];
  }
  // The JSON can't name another header version, so the subject's is left out.
  const { direction, version, sizePrefix } = subject;
  const api = catalog.api(subject.api);
  const layout = catalog.layout(api[direction].name, version);
  const { header, body, error } = decodeFrame(catalog, api, direction, version, bytes, { sizePrefix });
  return [messageToJson(catalog, bytes, { layout, header, body, sizePrefix, stored: true }, error)];
}
