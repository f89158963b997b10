import type { Catalog } from "../../../core/catalog/index.ts";
import { decodeRecords } from "../../../core/protocol/index.ts";
import { faultsIn } from "../../../core/trace/index.ts";
import { renderTree } from "../../../inspect/render/index.ts";
import { METADATA_TOPIC, RecordDecoder } from "../../../traffic/log/index.ts";

/** Describes every byte of a batch of a topic, unless that would show what `--records` hides. */
export function batchTree(
  catalog: Catalog,
  topic: string | undefined,
  bytes: Uint8Array,
  showSecrets = false,
): { text: string; error: string | undefined } {
  const { nodes, batches, error } = decodeRecords(catalog, bytes, 0, bytes.length, {}, topic);
  const decoder = new RecordDecoder(catalog, topic);
  const decoded = (batches[0]?.records ?? []).flatMap((record) => decoder.decode(record) ?? []);
  // Of Kafka's own records, only metadata has no key.
  const isMetadata = topic === METADATA_TOPIC || decoded.some(({ key }) => key === null);
  const isUnsure = error !== undefined || decoder.unknownOffset !== undefined || faultsIn(nodes[0]!).length > 0;
  const isHidden = isMetadata && !showSecrets && (isUnsure || decoder.hasHidden);
  const text = isHidden
    ? "This batch may contain secrets. Add --show-secrets to see it."
    : renderTree(nodes[0]!, { catalog });
  return { text: `${text}\n`, error: error?.reason };
}
