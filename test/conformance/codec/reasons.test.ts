import { isUtf8 } from "node:buffer";
import { beforeAll, expect, test } from "vitest";
import type { CodecReply } from "../../../src/conformance/codec/codec-adapter.ts";
import { ReplyJudge } from "../../../src/conformance/codec/reply-judge.ts";
import { chooseVectorSets, type VectorSample, type VectorSet } from "../../../src/conformance/vectors/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { encode } from "../../../src/core/codec/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import type { StructValue } from "../../../src/core/layout/index.ts";
import { encodeBatch, readBatches } from "../../../src/core/records/index.ts";
import { toHex } from "../../../src/core/wire/index.ts";

type Codec = (sample: VectorSample, set: VectorSet) => CodecReply;

/** Replaces the fields with these keys at any depth. A function gets the old value. */
function replace(value: unknown, changes: Record<string, unknown>): unknown {
  if (Array.isArray(value)) return value.map((element) => replace(element, changes));
  if (value?.constructor !== Object) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => {
      const change = key in changes ? changes[key] : replace(inner, changes);
      return [key, typeof change === "function" ? change(inner) : change];
    }),
  );
}

const echoes: Codec = ({ bytes }) => ({ hex: toHex(bytes) });
const rejects: Codec = () => ({ error: "bad byte 12" });
const edits =
  (edit: (hex: string) => string): Codec =>
  ({ bytes }) => ({ hex: edit(toHex(bytes)) });
const writes =
  (changes: Record<string, unknown>): Codec =>
  ({ value }, { schema, version }) => ({
    hex: toHex(encode(defaultCatalog().layout(schema, version), replace(value, changes) as StructValue)),
  });
const reads =
  (changes: Record<string, unknown> = {}): Codec =>
  ({ value }) => ({
    value: JSON.parse(
      JSON.stringify(replace(value, changes), (_, inner) =>
        typeof inner === "bigint" ? String(inner) : inner instanceof Uint8Array ? toHex(inner) : inner,
      ),
    ),
  });
const rebatch = (changes: object) => (bytes: Uint8Array) =>
  encodeBatch({
    baseTimestamp: -1,
    records: readBatches(bytes).batches[0]!.records!.map(({ key, value }) => ({ key, value, ...changes })),
  });

beforeAll(() => loadCodecs());

/** Judges the reply to one vector, after the reply to the plain one. Returns `RESULT (SYMPTOM) REASON`. */
function judge(name: string, codec: Codec, plainCodec = reads()): string {
  const [message, change] = name.split(" ");
  const set = chooseVectorSets(defaultCatalog(), { messages: [message!] })[0]!;
  const replyJudge = new ReplyJudge(set);
  const ask = (id: string, makeReply: Codec) => {
    const vector = set.vectors.find((candidate) => candidate.id === `${set.id}/${id}`)!;
    const sample = vector.makeSample();
    const reply = makeReply(sample, set);
    return replyJudge.judge(vector, sample, reply, reply.hex === toHex(sample.bytes));
  };
  if (change !== "plain") expect(ask("plain", plainCodec)?.result).not.toBe("fail");
  const deviation = ask(change!, codec);
  return deviation ? `${deviation.result} (${deviation.symptom}) ${deviation.reason}` : "pass";
}

test.each<[string, string, Codec]>([
  ["HeartbeatResponse:4 plain", "the same bytes", echoes],
  ["HeartbeatResponse:4 invalid-truncated", "an error", rejects],
  ["HeartbeatResponse:4 unknown-tag", "no unknown tags", writes({ unknownTaggedFields: [] })],
  ["HeartbeatResponse:4 unknown-tag", "tags in order", edits((hex) => hex.toUpperCase())],
  ["ProduceRequest:3 null/topicData.partitionData.records", "the same bytes", echoes],
  ["ApiVersionsRequest:0 plain", "an empty value", reads()],
  ["ListGroupsRequest:3 unknown-tag", "an empty value", reads({ unknownTaggedFields: undefined })],
  ["ProduceRequest:3 plain", "a new batch", writes({ records: rebatch({}) })],
  ["ConsumerProtocolAssignment:3 newer-version", "its own version", edits((hex) => `0003${hex.slice(4)}`)],
  ["records:2 partial-batch", "a shorter rest", edits((hex) => hex.slice(0, -2))],
  ["FindCoordinatorResponse:0 negative/nodeId", "null for -1", reads({ nodeId: null })],
  ["ListOffsetsResponse:1 negative/topics.partitions.offset", "nothing for -1", reads({ offset: undefined })],
  [
    "FindCoordinatorResponse:0 error/errorCode",
    "no fields next to an error",
    reads({ host: null, port: 0, nodeId: -1 }),
  ],
  [
    "ListOffsetsResponse:0 two/topics.partitions.oldStyleOffsets",
    "one offset",
    reads({ oldStyleOffsets: ([first]: bigint[]) => first }),
  ],
  ...(["base64", "base64url", "latin1"] as const).map((encoding): [string, string, Codec] => [
    "records:2 binary",
    encoding,
    reads({ value: (bytes: Uint8Array) => Buffer.from(bytes).toString(encoding) }),
  ]),
  ["records:2 binary", "hex in capitals", reads({ value: (bytes: Uint8Array) => toHex(bytes).toUpperCase() })],
  ["EndTxnRequest:0 false/committed", "nothing for false", reads({ committed: undefined })],
  ["records:2 binary", "a Buffer", reads({ value: Buffer.from })],
  ["records:2 binary", "signed bytes", reads({ value: (bytes: Uint8Array) => [...new Int8Array(bytes)] })],
  ["EndTxnRequest:0 false/committed", "0 for false", reads({ committed: 0 })],
  ["EndTxnRequest:0 odd-bool/committed", "1 for true", reads({ committed: 1 })],
])("%s passes with %s", (name, _, codec) => {
  expect(judge(name, codec)).toBe("pass");
});

test.each<[string, string | RegExp, Codec]>([
  ["ProduceRequest:3 plain", "fail (bad byte N) The codec rejects valid bytes: bad byte 12", rejects],
  ["ProduceRequest:3 null/topicData.partitionData.records", "note (no-records) The codec rejects that.", rejects],
  ["FetchResponse:4 empty/responses.partitions.records", "fail (bad byte N)", rejects],
  [
    "HeartbeatResponse:4 plain",
    "fail (no) The codec rejects a valid value: no",
    () => ({ needsValue: true, error: "no" }),
  ],
  [
    "HeartbeatResponse:4 plain",
    /^skipped .* The codec refuses to write the value: no$/,
    () => ({ needsValue: true, encodeError: "no" }),
  ],
  [
    "ProduceRequest:3 plain",
    /^fail \(changes Records\) Expected [\da-f]{40}… in/,
    writes({ records: rebatch({ key: null }) }),
  ],
  [
    "ProduceRequest:3 plain",
    "fail (changes Records)",
    writes({ records: (bytes: Uint8Array) => Uint8Array.of(...bytes, 0) }),
  ],
  ["HeartbeatResponse:4 invalid-truncated", "fail (echo) The adapter returned the truncated bytes unchanged.", echoes],
  [
    "AlterUserScramCredentialsRequest:0 empty/upsertions.saltedPassword",
    "fail (changes SaltedPassword)",
    reads({ saltedPassword: "01" }),
  ],
  ["ProduceRequest:3 plain", "fail (changes Records)", writes({ records: null })],
  ["records:2 invalid-count", "fail (echo)", echoes],
  ["records:2 invalid-crc", "note (invalid-crc) The codec accepts bytes that Kafka rejects.", echoes],
  ["HeartbeatResponse:4 invalid-truncated", "note (invalid-truncated)", edits((hex) => `${hex}00`)],
  [
    "HeartbeatResponse:4 plain",
    "fail (unreadable) Kafka can't read what the codec wrote: ",
    edits((hex) => hex.slice(0, -2)),
  ],
  [
    "HeartbeatResponse:4 plain",
    "fail (surplus) The codec wrote 1 byte after the end of the message.",
    edits((hex) => `${hex}00`),
  ],
  [
    "HeartbeatResponse:4 unknown-tag",
    "fail (tag-order) The codec wrote a tag that is lower",
    edits((hex) => `${hex.slice(0, 12)}0209000800`),
  ],
  [
    "HeartbeatResponse:4 plain",
    /^skipped \(.*byte N\) .*refuses to write them: byte 12$/,
    () => ({ encodeError: "byte 12" }),
  ],
  ["HeartbeatResponse:4 plain", /^note .*refuses to write/, ({ value }) => ({ value, encodeError: "no" })],
  ["HeartbeatResponse:4 plain", "skipped (not-shown) kwire can't find the field", () => ({ value: {} })],
  [
    "FindCoordinatorResponse:0 plain",
    "note (not-shown FindCoordinatorResponse host) kwire can't find this value.",
    reads({ host: null }),
  ],
  ["FindCoordinatorResponse:0 plain", "note (not-shown FindCoordinatorResponse port)", reads({ port: "http" })],
  ["FindCoordinatorResponse:0 plain", /^fail \(changes Host\) .* got "x"/, reads({ host: "x" })],
  [
    "FindCoordinatorResponse:0 plain",
    "fail (changes NodeId)",
    ({ value }) => ({ value: { host: value!.host, port: value!.port, node: 77 } }),
  ],
  [
    "FindCoordinatorResponse:0 negative/nodeId",
    "fail (changes NodeId) Expected -1 in the codec's value, got 0.",
    reads({ nodeId: 0 }),
  ],
  ["FindCoordinatorResponse:0 max/nodeId", /^fail .* got nothing\.$/, reads({ nodeId: undefined })],
  ["FindCoordinatorResponse:0 error/errorCode", "fail (changes ErrorCode)", reads({ errorCode: 0 })],
  ["FindCoordinatorResponse:0 error/errorCode", "fail (changes Port)", writes({ port: 0 })],
  [
    "EndTxnRequest:0 false/committed",
    "fail (changes Committed) Expected false in the codec's value, got true.",
    reads({ committed: true }),
  ],
  [
    "EndTxnRequest:0 odd-bool/committed",
    "note (odd-bool) The codec doesn't read it as true.",
    writes({ committed: false }),
  ],
  [
    "AlterUserScramCredentialsRequest:0 plain",
    "note (computed) The codec writes another SaltedPassword.",
    writes({ saltedPassword: new Uint8Array(1) }),
  ],
  [
    "AlterUserScramCredentialsRequest:0 plain",
    "fail (changes Salt)",
    writes({ saltedPassword: new Uint8Array(1), salt: new Uint8Array(1) }),
  ],
  [
    "ApiVersionsResponse:3 tagged/zkMigrationReady",
    /^note \(drops-tag\) .* may ignore a tagged field/,
    writes({ zkMigrationReady: false }),
  ],
  ...["FetchRequest:4", "ListOffsetsRequest:1", "OffsetForLeaderEpochRequest:3"].map(
    (name): [string, RegExp, Codec] => [
      `${name} plain`,
      /^note \(client-default\) .* needn't set/,
      writes({ replicaId: -1 }),
    ],
  ),
  ["ListOffsetsRequest:1 plain", "fail (changes ReplicaId)", writes({ replicaId: 5 })],
  ["DeleteTopicsRequest:6 plain", "note (client-default)", writes({ topicId: "A".repeat(22) })],
  [
    "MetadataRequest:12 null/topics.name",
    /^note \(drops-empty\) .* if topics\[0\].name is null/,
    writes({ topics: [] }),
  ],
  ["ListOffsetsRequest:1 empty/topics.partitions", "note (drops-empty)", writes({ topics: [] })],
  [
    "ListOffsetsRequest:1 empty/topics.name",
    "fail (changes Topics) Expected 1 element in the bytes that the codec wrote, got 0 elements.",
    writes({ topics: [] }),
  ],
  ["MetadataRequest:1 empty/topics", /^fail \(null-or-empty: null\) .* different things/, writes({ topics: null })],
  ["DescribeLogDirsRequest:1 null/topics", "fail (null-or-empty: empty)", writes({ topics: [] })],
  ["DescribeLogDirsRequest:1 empty/topics", /^note \(null-or-empty: null array\) .* apart/, writes({ topics: null })],
  ["CreatePartitionsRequest:0 empty/topics.assignments", "note (null-or-empty", writes({ assignments: null })],
  [
    "DescribeConfigsRequest:1 null/resources.configurationKeys",
    "note (null-or-empty",
    writes({ configurationKeys: [] }),
  ],
  ["DescribeUserScramCredentialsRequest:0 null/users", "note (null-or-empty", writes({ users: [] })],
  ["ProduceRequest:3 null/transactionalId", "note (null-or-empty: empty string)", writes({ transactionalId: "" })],
  [
    "FetchResponse:4 null/responses.partitions.abortedTransactions",
    "note (null-or-empty",
    writes({ abortedTransactions: [] }),
  ],
  ["records:2 tombstone", "fail (null-or-empty: empty)", reads({ value: (bytes: Uint8Array | null) => bytes ?? "" })],
  [
    "records:2 empty-record",
    "fail (null-or-empty: null) Expected empty bytes",
    reads({ key: (bytes: Uint8Array) => (bytes.length > 0 ? bytes : null) }),
  ],
])("%s: %s", (name, expected, codec) => {
  expect(judge(name, codec)).toMatch(expected);
});

test("a note of the plain vector is only repeated by the vectors of its field", () => {
  const codec = writes({ replicaId: 0 });
  expect(judge("ListOffsetsRequest:1 utf8/topics.name", codec, codec)).toBe("pass");
  expect(judge("ListOffsetsRequest:1 max/replicaId", codec, codec)).toMatch("note (client-default)");
  expect(judge("ListOffsetsRequest:1 utf8/topics.name", writes({ replicaId: 5 }), codec)).toMatch(
    "fail (changes ReplicaId)",
  );
});

test.each([
  ["keeps", {}, "fail (changes FinalizedFeaturesEpoch)"],
  ["ignores", { finalizedFeaturesEpoch: -1n }, "note (drops-tag)"],
])("a codec that %s a tagged field loses its highest value", (_, changes, start) => {
  const set = chooseVectorSets(defaultCatalog(), { messages: ["ApiVersionsResponse:3"] })[0]!;
  const replyJudge = new ReplyJudge(set);
  const ask = (change: string, codec: Codec) => {
    const vector = set.vectors.find(({ id }) => id === `${set.id}/${change}/finalizedFeaturesEpoch`)!;
    const sample = vector.makeSample();
    return replyJudge.judge(vector, sample, codec(sample, set), false);
  };
  ask("tagged", writes(changes));
  const { result, symptom } = ask("max", writes({ finalizedFeaturesEpoch: -1n }))!;
  expect(`${result} (${symptom})`).toBe(start);
});

test.each([
  ["00000000 00", 4],
  ["00000000 0000 00 ff", 7],
  ["00000000 0000 02 0900 0800", 9],
])("in the written bytes %s, the first wrong one is at %i", (spaced, byteOffset) => {
  const set = chooseVectorSets(defaultCatalog(), { messages: ["HeartbeatResponse:4"] })[0]!;
  const vector = set.vectors.find(({ change }) => change === "unknown-tag")!;
  const sample = { ...vector.makeSample(), value: { throttleTimeMs: 0, errorCode: 0 } };
  const hex = spaced.replaceAll(" ", "");
  expect(new ReplyJudge(set).judge(vector, sample, { hex }, false)?.written).toEqual({
    bytes: Buffer.from(hex, "hex"),
    byteOffset,
  });
});

const toText = (bytes: Uint8Array) => Buffer.from(bytes).toString();
const toTextOrHex = (bytes: Uint8Array) => (isUtf8(bytes) ? toText(bytes) : toHex(bytes));
const readsText = reads({ value: toText, authBytes: toText });
const PARTIAL = "FetchResponse:4 real-partial-batch";
const FALLBACK = "ApiVersionsResponse:3 real-fallback";

test.each<[string, string, Codec, string]>([
  ["records:2 binary", "text", readsText, "fail (damaged-text)"],
  ["records:2 binary", "text only for UTF-8", reads({ value: toTextOrHex }), "pass"],
  ["SaslAuthenticateResponse:0 plain", "text", readsText, "fail (damaged-text)"],
  [
    "records:2 binary",
    "text and the right bytes",
    (...args) => ({ ...readsText(...args), ...echoes(...args) }),
    "note (damaged-text)",
  ],
  ["records:2 real-lz4/java", "all blocks", reads(), "pass"],
  ["records:2 real-lz4/java", "one block", reads({ value: (bytes: Uint8Array) => bytes.subarray(0, 65_536) }), "fail"],
  [PARTIAL, "only the whole batch", writes({ records: rebatch({}) }), "pass"],
  [PARTIAL, "no batch", writes({ records: new Uint8Array() }), "fail"],
  ["OffsetFetchResponse:1 real-unknown-group", "offset 0", reads({ committedOffset: 0 }), "fail"],
  [FALLBACK, "its value in v3", writes({}), "pass"],
  [FALLBACK, "an error", rejects, "note (real-fallback)"],
  ["MetadataResponse:1 real-error", "no name", reads({ name: undefined }), "pass"],
  ["MetadataResponse:1 real-error", "no error", reads({ errorCode: 0 }), "fail"],
])("%s, returned as %s", (name, _, codec, start) => {
  expect(judge(name, codec).slice(0, start.length)).toBe(start);
});
