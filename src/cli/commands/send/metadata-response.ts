import type { Catalog } from "../../../core/catalog/index.ts";
import { type AnyRecord, METADATA_TOPIC, readRecords } from "../../../core/protocol/index.ts";
import type { Node } from "../../../core/trace/index.ts";

/** Returns a function that reads a batch in a response, and gives its records as `kwire log` shows them. */
export async function metadataReader(
  catalog: Catalog,
  bytes: Uint8Array,
  showSecrets = false,
): Promise<(batch: Node) => AnyRecord[]> {
  const { MetadataView } = await import("../../../troubleshoot/story/index.ts");
  const metadata = new MetadataView(catalog, showSecrets);
  return ({ start, end }) => {
    const records: AnyRecord[] = [];
    readRecords(catalog, bytes.subarray(start, end), (record) => records.push(metadata.show(record, METADATA_TOPIC)));
    return records;
  };
}
