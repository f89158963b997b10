import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { formatJson, type JsonValue, toJson } from "../../../src/core/codec/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { decodeFrame, decodeMessage, decodeRecords } from "../../../src/core/protocol/index.ts";
import { LEFTOVER } from "../../../src/core/trace/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import { type Explanation, nameAssumedFraming, type Verdict } from "../../../src/inspect/recognize/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { type ByteCase, isMeant } from "./cases.ts";

const catalog = defaultCatalog();

await loadCodecs();

/** Everything that an explanation says. */
function words({ verdicts, notes }: Explanation): string {
  const of = ({ title, faults, fix, why, advice, assumedFraming }: Verdict): string[] => [
    ...[title, ...faults, fix ? `Fix: ${fix.text}` : "", nameAssumedFraming({ assumedFraming }) ?? ""],
    ...[...why, ...advice],
  ];
  return [...notes, ...verdicts.flatMap(of)].join("\n");
}

/** Kafka's JSON of the cases gives the size of records, ours is empty there. */
function comparable(json: JsonValue): string {
  const step = (value: JsonValue): JsonValue => {
    if (Array.isArray(value)) return value.map(step);
    if (typeof value !== "object" || value === null)
      return typeof value === "number" ? BigInt(Math.trunc(value)) : value;
    return Object.fromEntries(
      Object.entries(value)
        .map(
          ([key, item]) =>
            [
              key.replace(/SizeInBytes$/, ""),
              /SizeInBytes$|^(?:records|unalignedRecords)$/.test(key) ? "" : step(item),
            ] as const,
        )
        .sort(([a], [b]) => (a < b ? -1 : 1)),
    );
  };
  return formatJson(step(json) as never);
}

interface Told {
  json: JsonValue | undefined;
  error: string | undefined;
  left: number;
}

/** Decodes a case as the message that it names. */
function decodeAsTold({
  api: name,
  kind,
  version,
  hasSizePrefix,
  hasHeader,
  dataClass,
  hasVersionPrefix,
  hex,
}: ByteCase): Told {
  const bytes = fromHex(hex)!;
  const leftOf = (error: { code: string } | undefined, end: number): number =>
    error?.code === "leftover" ? bytes.length - end : 0;
  if (kind === "data") {
    const start = hasVersionPrefix ? 2 : 0;
    const layout = catalog.layout(dataClass!, version);
    const { value, error, end } = decodeMessage(catalog, layout, bytes.subarray(start));
    return {
      json: toJson(layout, value).json,
      error: error && error.code !== "leftover" ? error.message : undefined,
      left: leftOf(error, start + end),
    };
  }
  const api = catalog.api(name!);
  const direction = kind as "request" | "response";
  const layout = catalog.layout((direction === "request" ? api.request : api.response).name, version);
  if (!hasHeader) {
    const { value, error, end } = decodeMessage(catalog, layout, bytes);
    return {
      json: toJson(layout, value).json,
      error: error && error.code !== "leftover" ? error.message : undefined,
      left: leftOf(error, end),
    };
  }
  const { body, error, root } = decodeFrame(catalog, api, direction, version, bytes, { sizePrefix: hasSizePrefix });
  const last = root.children.at(-1);
  const left = last?.of === LEFTOVER ? last.end - last.start : 0;
  return {
    json: toJson(layout, body).json,
    error: error && error.code !== "leftover" ? error.message : undefined,
    left,
  };
}

/** Tests decoding and `explain` on cases. `counts` has their number, that of the intact ones, and that of the rules that apply. */
export function testCases(cases: ByteCase[], counts: { all: number; whole: number; rules: number }): void {
  test("all cases are there", () => expect(cases.length).toBe(counts.all));
  describe("decoded as a known message", () => testDecoding(cases));
  describe("recognized without a hint", () => testRecognition(cases, counts.whole));
  describe("the explanation names the fault", () => testFaults(cases, counts.rules));
}

function testDecoding(cases: ByteCase[]): void {
  const messages = cases.filter(
    ({ kind, api, dataClass, expect: { result } }) =>
      result !== "not-a-kafka-message" &&
      (kind === "data" ? dataClass : api) !== undefined &&
      !/^(?:record|message|sasl)/.test(kind),
  );
  /** Whose version no release has: nothing can be decoded, and explain says so below. */
  const known = messages.filter(
    ({ kind, api, version }) => kind === "data" || catalog.versions(catalog.api(api!).request.name).includes(version),
  );

  test.each(known)("$id", (item) => {
    const { expect: expected } = item;
    const { json, error, left } = decodeAsTold(item);
    // Where the size is too large, Kafka reads what there is; so do we, and say so.
    const cutFrame = error?.includes("the size is");
    if (expected.result === "error" && !expected.javaError?.includes("outside"))
      expect(error ?? (left > 0 ? "left" : undefined), item.id).toBeDefined();
    else if (expected.result === "decodes") {
      if (!cutFrame) expect(error).toBeUndefined();
      expect(left).toBe(expected.leftoverBytes ?? 0);
      if (expected.body !== undefined) expect(comparable(json!)).toBe(comparable(expected.body));
    }
    if (error) expect(error).toMatch(/byte 0x[0-9a-f]+|size/);
  });

  test.each(cases.filter(({ kind }) => kind === "record-batch" || kind === "message-set"))(
    "$id",
    ({ id, hex, expect: expected }) => {
      const bytes = fromHex(hex)!;
      const { batches, validBytes, error } = decodeRecords(catalog, bytes);
      const failing =
        JSON.stringify(expected.batches ?? []).includes('"error"') || /Exception/.test(JSON.stringify(expected));
      if (!failing) expect([validBytes, error]).toEqual([expected.validBytes, undefined]);
      else expect(error?.message).toMatch(/byte 0x/);
      const wanted = (expected.batches ?? []).map(({ magic, crcValid }) =>
        crcValid === undefined ? { magic } : { magic, valid: crcValid },
      );
      // An old message that can't be decompressed has only its position.
      expect(batches).toMatchObject(id === "ms-v1-lz4-broken-hc" ? [{ position: 0 }] : wanted);
    },
  );
}

/** Cases whose bytes are something more common, too. This list should only get shorter. */
const MISSED: readonly string[] = [
  "ambig-listoffsets-v1-vs-saslhandshake",
  "compact-string-empty",
  "kafkajs-fetch-v0_request",
  "kafkajs-fetch-v1_request",
  "kafkajs-fetch-v2_request",
  "kafkajs-heartbeat-v0_response",
  "kafkajs-heartbeat-v3_request",
  "kafkajs-leaveGroup-v0_response",
  "kafkajs-saslAuthenticate-v0_request_plain",
  "kafkajs-saslAuthenticate-v0_request_scram256",
  "kafkajs-syncGroup-v0_response_empty_member_assignment",
  "md-req-v0-empty-array",
  "tagged-null-as-00",
];

function testRecognition(cases: ByteCase[], count: number): void {
  const whole = cases.filter(
    ({ expect: { result, leftoverBytes }, bytes }) => result === "decodes" && !leftoverBytes && bytes > 0,
  );
  const explained = whole.map((item) => ({ item, verdicts: explain(catalog, item.fullHex ?? item.hex).verdicts }));

  test("the first verdict is right, except for known cases", () => {
    const missed = explained.filter(({ item, verdicts }) => !isMeant(verdicts[0]!, item));
    expect(whole.length).toBe(count);
    expect(missed.map(({ item }) => item.id).sort()).toEqual(
      MISSED.filter((id) => cases.some((item) => item.id === id)),
    );
  });
}

/** Text that the explanation of each matching case must have. */
const SAYS: readonly (readonly [ids: RegExp, what: RegExp, hinted?: boolean])[] = [
  [
    /^kafkajs-(?:alter|list)PartitionReassignments-v0_request.*(?<!stripped)$/,
    /an extra 00 before [\s\S]*Remove 00 at 0x0/,
    true,
  ],
  // The extra 00 is among zeros, so its place is a tie.
  [
    /^kafkajs-(?:alter|list)PartitionReassignments-v0_response.*(?<!stripped)$/,
    /as likely: The message has an extra 00 before ThrottleTimeMs[\s\S]*Remove 00 at 0x[46]\na body without size and header/,
    true,
  ],
  [/missing_throttle_time$/, /lacks ThrottleTimeMs.*\nFix: Insert 00 00 00 00 at 0xd2/, true],
  [/malformed_response-2-/, /0xf \(apiKeys\[0\]\.maxVersion\): needs 2 bytes, 1 left/, true],
  [/missing_tag_buffer/, /The message lacks its tag buffer[\s\S]*Insert 00 at 0x16, and set the size to 19/, true],
  [/pass-3-ApiVersions-request/, /The header says v1698, but ApiVersions has versions 0-5/],
  [/base-pass-4-ApiVersions-response$/, /^ApiVersions response v0$/m, true],
  [/wrong_array_length/, /The count of ApiKeys is one too small[\s\S]*Replace 01 with 02 at 0xa/, true],
  [/wrong_message_length_pv1/, /expected 4, got \d\.\nAt byte 0x8 \(errorCode\)/, true],
  [/zero_message_length/, /expected 4, got \d\.\nAt byte 0x8 \(errorCode\)/, true],
  [/cc-fetch-pass-1[02]|checksum_fail-2-/, /The count of Headers is -1/],
  [/checksum_fail-2-/, /The CRC lacks the final inversion/],
  [/incorrect_size/, /length of Records doesn't match[\s\S]* at 0x48/, true],
  [/^cc-log-/, /record batch/i],
  [/plus4zero$/, /truncated: 4 bytes of a batch, which is normal/],
  [/extra-batch-beyond-length/, /v4\nThe length of Records doesn't match/, true],
  [/request-header-only/, /lacks ClientSoftwareName[\s\S]* at 0x18/, true],
  [/recordbatch_zstd$/, /the records start like zstd data/],
  [/memberMetadata$|assignerMetadata$|kafkajs-1449-subscription/, /lacks OwnedPartitions[\s\S]*Insert 00 00 00 00/],
  [/perl-05_protocol-155/, /length of Records doesn't match.*\n.* at 0x27/, true],
  [/perl-05_protocol-(?:166|171|177|182)/, /the size is 110, but only (?:64|95|70|109) bytes follow/, true],
  [/md-req-v9-compact-count/, /2147483646 elements, but only 1 byte left/, true],
  [/^kafkago-1149/, /ConsumerProtocolAssignment v1/],
  [/^nk-tls-clienthello/, /TLS ClientHello[\s\S]*The client speaks TLS/],
  [/^nk-tls-alert/, /TLS alert[\s\S]*TLS 1\.2[\s\S]*The server speaks TLS/],
  [/^nk-http-response/, /^HTTP response/m],
  [/^sasl-raw-plain-sarama/, /SASL\/PLAIN token[\s\S]*authzid=iamtheclient authcid=iamtheclient[\s\S]*SaslHandshake/],
  [/^sasl-raw-plain-as-request/, /SASL\/PLAIN token[\s\S]*authcid=test_app\/data/],
  [/^av-response-v3-with-header-v1/, /ApiVersions responses never have one there\.\nFix: Remove 00 at 0x8/, true],
  [/^dtp-response-header-v0/, /The header lacks its tag buffer.*\nFix: Insert 00 at 0x8/],
  [/^md-req-v0-empty-array/, /API key of Produce/],
  [/^md-req-v0-bomb/, /^Metadata request/m, true],
  [/^md-req-v0-int-max/, /2147483647/, true],
  [/^md-req-v9-bomb/, /Metadata request v9/, true],
  [/^tags-known-wrong-size-short/, /FinalizedFeaturesEpoch is an int32\. It must be an int64/, true],
  [/^tags-size-beyond-end/, /ApiVersions response v3/, true],
  [/^tags-count-doc-error/, /^ApiVersions response v3\nAt byte 0x12: unexpected end/m, true],
  [/^tags-missing-section/, /Insert 00 at 0x7/, true],
  [/^compact-string-null-nonnullable/, /Replace 00 with 01 at 0x0/, true],
  [/^string-neg2/, /\(groupId\): expected a value, got null \(length -2\)/, true],
  [/^int32-prefix-for-empty-string/, /Replace 00 00 00 00 with 00 00 at 0x0/, true],
  [/^rb-crc32-instead/, /The CRC is a CRC-32 \(IEEE\)/],
  [/^rb-crc-over/, /The CRC starts at PartitionLeaderEpoch/],
  [/^rb-crc-bad/, /the CRC is wrong/],
  [/^rb-header-null-key/, /A header's key is null/],
  [/^rb-header-count-huge/, /1073741824 headers/],
  [/^rb-count-negative/, /The count of Records in the batch doesn't match/],
  [/^rb-codec5/, /unknown compression type 5/],
  [/^rb-record-length-negative/, /The length of a record is compact/],
  [/^rb-record-length-beyond/, /The length of a record doesn't match/],
  [/^rb-varint-notzigzag/, /The length of a record is a varint without zigzag/],
  [/^rb-lz4-content-checksum-bad/, /the lz4 checksum is/],
  [/^ms-v1-lz4-broken-hc/, /expected header checksum/],
];

function testFaults(cases: ByteCase[], count: number): void {
  const said = SAYS.flatMap(([ids, what, hinted]) =>
    cases.filter(({ id }) => ids.test(id)).map((item) => ({ ...item, what, hinted: hinted ?? false })),
  );
  test("each rule is about a case", () => {
    expect(SAYS.filter(([ids]) => cases.some(({ id }) => ids.test(id)))).toHaveLength(count);
  });

  test.each(said)("$id", ({ hex, api, apiKey, version, kind, what, hinted }) => {
    const name = api ?? (apiKey === undefined ? undefined : catalog.findApi(apiKey)?.name);
    const as = hinted ? { name, version, direction: kind as "request" | "response" } : undefined;
    expect(words(explain(catalog, hex, { as }))).toMatch(what);
  });
}
