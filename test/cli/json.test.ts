import { beforeAll, describe, expect, test } from "vitest";
import { loadCodecs } from "../../src/core/compression/index.ts";
import { encodeBatch } from "../../src/core/records/index.ts";
import { toHex } from "../../src/core/wire/index.ts";
import { readRecordsVectors } from "../core/records/vectors.ts";
import { kwire } from "./run.ts";

const text = (value: string): Uint8Array => new TextEncoder().encode(value);
const hexOf = (id: string): string => readRecordsVectors().find((vector) => vector.id === id)!.hex;

/** A Fetch response v4 without a size prefix: one topic "t" with one partition, which has these records. */
function fetchResponse(records: string): string {
  const partition = `00000000 0000 0000000000000000 0000000000000000 ffffffff ${int32(records.length / 2)}${records}`;
  const response = `00000007 00000000 00000001 0001 74 00000001 ${partition}`.replaceAll(" ", "");
  return int32(response.length / 2) + response;
}

function int32(value: number): string {
  return value.toString(16).padStart(8, "0");
}

const DECODE = ["decode", "Fetch", "4", "--response"];

beforeAll(() => loadCodecs());

describe("decode --json", () => {
  test("has the records of a Fetch response, opened and readable", async () => {
    const records = toHex(
      encodeBatch({
        compression: "gzip",
        baseOffset: 40,
        records: [
          {
            key: text("user-1"),
            value: Uint8Array.of(0xff, 0),
            timestamp: 5,
            headers: [{ key: "h", value: text("v") }],
          },
          { key: null, value: text("plain"), timestamp: 6 },
        ],
      }),
    );
    const { stdout } = await kwire([...DECODE, "--json"], fetchResponse(records));
    const [batch] = JSON.parse(stdout).response.responses[0].partitions[0].records;
    expect(batch).toMatchObject({ baseOffset: 40, magic: 2, compression: "gzip", lastOffset: 41, producerId: -1 });
    expect(batch.records).toEqual([
      { offset: 40, timestamp: 5, key: "user-1", value: { base64: "/wA=" }, headers: [{ key: "h", value: "v" }] },
      { offset: 41, timestamp: 6, key: null, value: "plain", headers: [] },
    ]);
  });

  test("can't be encoded as another version if the header keeps the old one", async () => {
    const { stdout } = await kwire(["decode", "--json"], "00000011 0003 0009 00000001 0001 61 00 01 00 00 00 00");
    const message = "Metadata request v8, header, requestApiVersion: expected 8, got 9";
    expect((await kwire(["encode", "Metadata", "8"], stdout)).stderr).toContain(message);
    expect((await kwire(["encode"], stdout.replace('"version": 9', '"version": 8'))).stderr).toContain(message);
    const json = JSON.parse(stdout);
    delete json.requestHeader.requestApiVersion;
    const { stdout: older } = await kwire(["encode", "Metadata", "8"], JSON.stringify(json));
    expect(older).toBe("000000120003000800000001000161" + "00000000000000\n");
  });

  test.each(["v2/gzip/create/3", "v1/snappy/create/3", "broken/crc", "broken/count"])(
    "goes through encode as the same bytes: %s",
    async (id) => {
      const frame = fetchResponse(hexOf(id));
      const { stdout } = await kwire([...DECODE, "--json"], frame);
      expect((await kwire(["encode", "--from-json", "-"], stdout)).stdout).toBe(`${frame}\n`);
      expect((await kwire(["encode", "Fetch", "4", "--from-json", "-"], stdout)).stdout).toBe(`${frame}\n`);
    },
  );

  test("what is edited in it is written, also inside compressed records", async () => {
    const records = toHex(
      encodeBatch({ baseTimestamp: -1, compression: "lz4", records: [{ key: null, value: text("before") }] }),
    );
    const { stdout } = await kwire([...DECODE, "--json"], fetchResponse(records));
    const json = JSON.parse(stdout);
    const batchOf = (message: typeof json) => message.response.responses[0].partitions[0].records[0];
    batchOf(json).records = [{ value: "after" }, { offset: 9, value: "added" }];
    const { stdout: frame } = await kwire(["encode"], JSON.stringify(json));
    const { valid = true, ...batch } = batchOf(JSON.parse((await kwire([...DECODE, "--json"], frame)).stdout));
    expect(valid).toBe(true);
    expect(batch).toMatchObject({
      compression: "lz4",
      lastOffset: 9,
      records: [{ value: "after" }, { value: "added" }],
    });
  });

  test("of damaged bytes has what could be read, the error, and the bytes", async () => {
    const cut = fetchResponse(hexOf("v2/none/create/3")).slice(0, 80);
    const { stdout, stderr, code } = await kwire([...DECODE, "--json"], cut);
    const json = JSON.parse(stdout);
    expect(json).toMatchObject({ message: "FetchResponse", responseHeader: { correlationId: 7 } });
    expect(stderr).toContain(json.error);
    expect(code).toBe(1);
    expect((await kwire(["encode"], stdout)).stdout).toBe(`${cut}\n`);
  });
});

/** The bytes by hand: what comes before the body, and the body. */
const PREFIXED: [prefix: string, body: string, args: string[]][] = [
  [
    "0003",
    "00000001000161ffffffff00000000ffffffffffff",
    ["ConsumerProtocolSubscription", "3", "--set", 'topics=["a"]'],
  ],
  ["0000", "0000000000000000", ["ConsumerProtocolAssignment", "0", "--set", 'userData=""']],
  ["0002", "000167", ["GroupMetadataKey", "2", "--set", "group=g"]],
  ["011400", "00", ["NoOpRecord", "0"]],
  // It has its version in a field of its own.
  ["", "0000000000000000000500", ["SnapshotHeaderRecord", "0", "--set", "lastContainedLogTimestamp=5"]],
];

test("a message's own version field follows from its version", async () => {
  const { stdout } = await kwire(["encode", "SubscriptionInfoData", "8"]);
  expect(stdout).toMatch(/^00000008/);
});

test.each(PREFIXED)("a message is written and read with its version: %s %s", async (prefix, body, args) => {
  const [name, version] = args as [string, string];
  for (const [bytes, ...options] of [[prefix + body], [body, "--body"]] as [string, ...string[]][]) {
    expect(await kwire(["encode", ...args, ...options])).toEqual({ stdout: `${bytes}\n`, stderr: "", code: 0 });
    const json = await kwire(["decode", name, version, "--json", ...options], bytes);
    expect(json).toMatchObject({ code: 0 });
    expect(JSON.parse(json.stdout).raw).toBeUndefined();
    expect((await kwire(["encode"], json.stdout)).stdout).toBe(`${bytes}\n`);
  }
});

test("bytes that fit with the version before them, or without it, point to --body", async () => {
  const decode = ["decode", "GroupMetadataKey", "2"];
  expect((await kwire(decode, "000167")).stderr).toMatch(/a body without its version: add --body/);
  expect((await kwire([...decode, "--body"], "0002000167")).stderr).toMatch(/leave out --body/);
});
