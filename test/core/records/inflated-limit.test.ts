import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decode } from "../../../src/core/codec/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { recordsOpener } from "../../../src/core/protocol/open-records.ts";
import { recordsAsJson } from "../../../src/core/protocol/records-json.ts";
import { encodeBatch, readBatches } from "../../../src/core/records/index.ts";
import { faultsIn } from "../../../src/core/trace/index.ts";

await loadCodecs();

const LIMITS = { maxInflatedBytes: 1000 };
const REASON = "the decompressed data exceeds the limit of 1000 bytes";

test.each(["gzip", "snappy", "lz4", "zstd"] as const)(
  "%s batches that share a limit quote all of it",
  (compression) => {
    const records = encodeBatch({ compression, records: [{ value: new Uint8Array(600) }] });
    const both = Buffer.concat([records, records]);
    expect(readBatches(both, 0, both.length, LIMITS).error).toMatchObject({ reason: REASON, path: "[1].records" });
    expect(recordsAsJson(LIMITS).write(both)).toMatchObject([{ records: [{}] }, { error: REASON }]);

    const catalog = defaultCatalog();
    const partitionData = [0, 1].map((index) => ({ index, records }));
    const body = requests.Produce(9).encode({ topicData: [{ name: "orders", partitionData }] });
    const openRecords = recordsOpener(catalog, new Set(), LIMITS);
    const { root } = decode(catalog.layout("ProduceRequest", 9), body, { openRecords });
    expect(faultsIn(root)).toMatchObject([{ finding: { error: { reason: REASON } } }]);
  },
);
