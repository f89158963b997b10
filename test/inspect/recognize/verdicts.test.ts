import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { crc32c, fromHex } from "../../../src/core/wire/index.ts";
import type { Verdict } from "../../../src/inspect/recognize/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { readVectors } from "../../core/vectors/vectors.ts";
import { randomOf } from "../../random.ts";

const catalog = defaultCatalog();
const first = (input: string | Uint8Array): Verdict => explain(catalog, input).verdicts[0]!;

test.each([64, 1000, 1_000_000])("%i random bytes are unknown", (length) => {
  const random = randomOf(length);
  expect(first(Uint8Array.from({ length }, () => 256 * random())).title).toBe(`${length} unknown bytes`);
});

test("a capture points to kwire capture, also in gzip", () => {
  const file = readFileSync(new URL("../../../examples/broker.pcap.gz", import.meta.url));
  for (const bytes of [file, gunzipSync(file)]) expect(first(bytes).advice[0]).toContain("kwire capture FILE");
});

test("Kafka's own frames have no fault if you name them, however odd their values are", () => {
  const vectors = [...readVectors()].filter(({ frame, release }, i) => frame && !release && i % 20 === 0);
  const faults = vectors.map(({ frame, schema, version }) =>
    explain(catalog, frame!, { as: { name: schema, version } }).verdicts[0]!.faults.join(),
  );
  expect(new Set(faults)).toEqual(new Set([""]));
});

/** A batch of two records without keys and values. */
function batch(lastOffsetDelta: number, leaderEpoch = "00000000"): string {
  const rest = `00000000000${lastOffsetDelta}${"00".repeat(16)}${"ff".repeat(14)}000000020c0000000101000c000002010100`;
  return `00000000000000000000003f${leaderEpoch}02${crc32c(fromHex(rest)!).toString(16).padStart(8, "0")}${rest}`;
}

const PRODUCE = "00000070 0000 0003 00000001 0000 ffff 0001 00007530 00000001 000174 00000001 00000000 0000004b ";

test.each([
  ["a right one passes", batch(1), /^$/],
  ["a lower one is a fault", batch(0), /^LastOffsetDelta doesn't match the last record/],
  ["a higher one is normal after compaction", batch(2), /^$/],
  [
    "a higher one is a fault if no leader has stored the batch",
    batch(2, "ffffffff"),
    /^LastOffsetDelta doesn't match the last record/,
  ],
  [
    "a higher one is a fault in a Produce request",
    PRODUCE + batch(2),
    /^LastOffsetDelta doesn't match the last record/,
  ],
])("last offset delta: %s", (_title, hex, fault) => expect(first(hex).faults.join()).toMatch(fault));

test.each([
  [batch(1).slice(0, 100), "Record batch", "truncated: 50 of 75 bytes"],
  ["0000000a 00000001 0023 00000000", "ApiVersions response v0", "UNSUPPORTED_VERSION (35)"],
  ["00000011 2710 0000 00000007 0004 74657374 000100", "Request with unknown API key 10000, v0", "Confluent"],
  ["00000000 00000007", "Response header without a body", "correlation ID 7"],
  ["16 03 01 00", "369295616: start of a TLS ClientHello", "16 03 01 00"],
  ["00000013 00000007 0020 02 0012 0000 0004 00 00000000 00", "ApiVersions response v3 to v5", "INVALID_TIMESTAMP"],
  ["550e8400-e29b-41d4-a716-446655440000", "UUID", "VQ6EAOKbQdSnFkRmVUQAAA"],
  ["Invalid receive (size = -720899)", "-720899: start of a telnet interrupt", "Ctrl-C"],
  [
    "RecordTooLargeException: 2000088 bytes when serialized which is larger than 1048576",
    "The producer refused a record that is too large",
    "never reached",
  ],
  ["1700000000000", "The number 1700000000000", "2023-11-14"],
])("%s is: %s", (text, title, more) => {
  const verdict = first(text);
  expect(verdict.title).toBe(title);
  expect([...verdict.faults, ...verdict.why].join()).toContain(more);
});

test("the tree of a frame with a size of 0 has that size, and the whole body", () => {
  const [frame, , body] = first("00000000 0a95c1bf 0000 02 0012 0000 0004 00 00000000 00").decoded!.root.children;
  expect([frame!.children[0]!.value, body!.start, body!.end]).toEqual([0, 8, 23]);
});

test("a fix leaves no error that the API never returns, and the expected size is that of the fix", () => {
  const { mistakes, fix } = first("00000012 00000000 0000 0020 02 0012 0000 0004 00 00000000 00");
  expect(fix!.text).toBe("Remove 00 20 at 0xa, and set the size to 19");
  expect(mistakes!.map(({ text }) => text)).toEqual([
    "The message has 2 extra bytes after ErrorCode.",
    "The size is wrong: expected 19, got 18.",
  ]);
});

test("a response whose IDs are most of its information is valid in its own version, not broken in the next", () => {
  // Kafka 4.4 sent this for Metadata v12.
  const { title, faults } = first(
    "0000008e00000001000000000002000000010a3132372e302e302e3100004a9c0000174141414141414141414141414141414141414141415100000001020000067472792d61a9a0c7479d9e44f4989876d881b45e54000300000000000000000001000000000200000001020000000101000000000000010000000100000000020000000102000000010100800000000000",
  );
  expect([title, faults]).toEqual(["Metadata response v11, v12", []]);
});
