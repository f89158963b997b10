import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { ListedFile } from "../../site/src/workbench/listing/listed-file.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { COMPRESSION_TYPES, loadCodecs } from "../../src/core/compression/index.ts";
import { message, requests, responses } from "../../src/core/messages/index.ts";
import { encodeBatch, encodeMessageSet } from "../../src/core/records/index.ts";
import { blankSecrets, openDoc } from "../../src/inspect/edit/index.ts";
import { writePcap } from "../e2e/tools/wireshark/pcap.ts";
import { sampleSize } from "../long.ts";
import { damaged, randomOf, SEED } from "../random.ts";
import { type Chunk, record } from "../troubleshoot/tap/record.ts";
import { readParquet } from "./parquet/read-parquet.ts";
import { kwire } from "./run.ts";
import { copyOf } from "./written-copy.ts";

const PASSWORD = "hunter2-Tr0ub4dor.horse";
const BYTES = Buffer.from(PASSWORD);
const DAMAGED_COPIES = sampleSize({ slow: 50, long: 150 });
const header = { correlationId: 7, clientId: "admin" };
const catalog = defaultCatalog();
const folder = mkdtempSync(join(tmpdir(), "kwire-secrets-"));
afterAll(() => rmSync(folder, { recursive: true }));

const configs = [
  { name: "ssl.key.password", value: PASSWORD },
  { name: "retention.ms", value: "1000" },
];
const resources = [{ resourceType: 2, resourceName: "orders", configs }];
const refusal = { errorCode: 40, errorMessage: `Invalid value ${PASSWORD}` };
const subscription = message("ConsumerProtocolSubscription", 1).encode({
  topics: ["orders"],
  userData: BYTES,
  ownedPartitions: [{ topic: "orders", partitions: [3] }],
});

const EXCHANGES: Record<string, Uint8Array[]> = {
  "AlterConfigs v0": [
    requests.AlterConfigs(0).encodeFrame(header, { resources }),
    responses
      .AlterConfigs(0)
      .encodeFrame(header, { responses: [{ ...refusal, resourceType: 2, resourceName: "orders" }] }),
  ],
  "IncrementalAlterConfigs v1": [requests.IncrementalAlterConfigs(1).encodeFrame(header, { resources })],
  "CreateTopics v7": [
    requests.CreateTopics(7).encodeFrame(header, { topics: [{ name: "orders", configs }, { name: "b" }] }),
    responses.CreateTopics(7).encodeFrame(header, { topics: [{ name: "orders", ...refusal }] }),
  ],
  "SaslAuthenticate v1": [
    requests.SaslAuthenticate(1).encodeFrame(header, { authBytes: Buffer.from(`\0alice\0${PASSWORD}`) }),
    responses.SaslAuthenticate(1).encodeFrame(header, refusal),
  ],
  "AlterUserScramCredentials v0": [
    requests
      .AlterUserScramCredentials(0)
      .encodeFrame(header, { upsertions: [{ name: "alice", salt: BYTES, saltedPassword: BYTES }] }),
  ],
  "JoinGroup v9": [
    requests.JoinGroup(9).encodeFrame(header, {
      groupId: "billing",
      protocolType: "consumer",
      protocols: [{ name: "range", metadata: subscription }],
      reason: "poll timeout",
    }),
  ],
};

/** Each exchange gets a connection, which begins with an intact request. */
function captureOf(...exchanges: Uint8Array[][]): Buffer {
  const first = requests.Produce(3).encodeFrame(header, { acks: 0, topicData: [{ name: "t" }] });
  return writePcap(
    exchanges.flatMap((frames, stream) =>
      [first, ...frames].map((bytes, i) => ({ stream, isFromClient: i < 2, bytes })),
    ),
  );
}

/** Any 9 bytes of the password, as text, base64 or hex, and 8 of them as a number. */
const TRACES = Array.from({ length: BYTES.length - 8 }, (_, i) => BYTES.subarray(i, i + 9)).flatMap((piece) => [
  piece.toString(),
  piece.toString("base64"),
  piece.toString("hex"),
  piece.toString("hex").replace(/..\B/g, "$& "),
  String(piece.readBigInt64BE()),
]);
const leaksIn = (text: string) => text.split("\n").filter((line) => TRACES.some((trace) => line.includes(trace)));

async function printed(capture: Buffer, ...options: string[]): Promise<string> {
  const { stdout, stderr } = await kwire(["capture", "-", ...options], capture);
  expect(stderr).not.toContain("bug in kwire");
  return stdout + stderr;
}

/** Returns an exchange, and copies of it with one damaged message each. */
function variantsOf(frames: Uint8Array[]): Uint8Array[][] {
  const random = randomOf(SEED);
  const damage = (bytes: Uint8Array): Uint8Array => {
    if (random() < 0.4) return damaged(Uint8Array.from(bytes), random);
    // A length or a count that is a little wrong.
    return Uint8Array.from(bytes, (byte, at) =>
      at > 3 && byte > 0 && byte < 32 && random() < 0.15 ? random() * 60 : byte,
    );
  };
  return [
    frames,
    ...Array.from({ length: DAMAGED_COPIES }, (_, n) =>
      frames.map((bytes, i) => (i === n % frames.length ? damage(bytes) : bytes)),
    ),
  ];
}

test.each(Object.entries(EXCHANGES))(
  "a password in %s is in no output, however the message is damaged",
  async (name, frames) => {
    expect(leaksIn(await printed(captureOf(frames), "--ndjson", "--show-secrets"))).toHaveLength(1);
    const variants = variantsOf(frames);
    const capture = captureOf(...variants);
    const outputs: string[] = [];
    for (const options of [
      [],
      ["--ndjson", "--records"],
      ["--summary"],
      ["--summary", "--json"],
      ["--upgrade-to", "0.10.0"],
      ["--parquet", folder],
    ])
      outputs.push(await printed(capture, ...options));
    for (const row of await readParquet(readFileSync(join(folder, "capture.parquet"))))
      outputs.push(Object.values(row).join());
    for (const variant of variants) outputs.push(await printed(captureOf(variant), "--tree", "2"));
    const file = new ListedFile(new File([new Uint8Array(capture)], "file"), () => {});
    for (const entry of (await file.list())!.entries) {
      outputs.push(JSON.stringify(entry));
      // If the damage has changed its API, the page shows the message as it is.
      for (const { subject, bytes } of await file.messagesOf(entry.number))
        if (subject?.kind === "frame" && name.startsWith(`${subject.api} `))
          outputs.push(Buffer.from(bytes).toString());
      // The bytes of a share link.
      for (const { subject, bytes } of await file.messagesOf(entry.number, true))
        if (subject)
          outputs.push(
            Buffer.from(blankSecrets(catalog, openDoc(catalog, { subject, bytes, locks: [] })).doc.bytes).toString(),
          );
    }
    const chunks = variants.map((frames) => frames.map((bytes, i): Chunk => [i ? "response" : "request", bytes]));
    expect(leaksIn(record(chunks, { showSecrets: true }).toString())).not.toEqual([]);
    outputs.push(record(chunks).toString());
    outputs.push((await copyOf(capture)).toString(), (await copyOf(capture, "--records")).toString());
    expect(outputs.flatMap(leaksIn), `seed ${SEED}`).toEqual([]);
  },
);

describe.each(COMPRESSION_TYPES)("--write with %s", (compression) => {
  const planted = { key: BYTES, value: Buffer.from(`{"password":"${PASSWORD}"}`) };
  const batchesOf = (magic: 0 | 1 | 2): Uint8Array =>
    magic === 2
      ? encodeBatch({ compression, records: [planted, { ...planted, headers: [{ key: "token", value: BYTES }] }] })
      : encodeMessageSet({ magic, compression: compression as "none", records: [planted, planted] });

  test.each(compression === "zstd" ? ([2] as const) : ([0, 1, 2] as const))(
    "keeps no key, value or header value of magic %i, however the message is damaged",
    async (magic) => {
      await loadCodecs();
      const records = batchesOf(magic);
      // A broker ends a Fetch response in the middle of a batch.
      const fetched = Buffer.concat([records, records.subarray(0, -3)]);
      const produce = requests
        .Produce(9)
        .encodeFrame(header, { acks: 1, topicData: [{ name: "t", partitionData: [{ records }] }] });
      const fetch = [
        requests.Fetch(4).encodeFrame(header, {}),
        responses.Fetch(4).encodeFrame(header, { responses: [{ topic: "t", partitions: [{ records: fetched }] }] }),
      ];
      const truncated = Array.from({ length: 40 }, (_, i) => [fetch[0]!, fetch[1]!.subarray(0, -1 - 7 * i)]);
      const capture = captureOf(...variantsOf([produce]), ...variantsOf(fetch), ...truncated);
      // The bytes of a file, and what is compressed in it.
      const leaksOf = async (file: Buffer) =>
        leaksIn(`${file}\n${await printed(file, "--ndjson", "--records", "--show-secrets")}`);
      expect(await leaksOf(await copyOf(capture, "--records"))).not.toEqual([]);
      expect(await leaksOf(await copyOf(capture)), `seed ${SEED}`).toEqual([]);
    },
  );
});

test("--write --records keeps no record of the cluster's metadata, because those have passwords", async () => {
  const partitions = [{ records: encodeBatch({ records: [{ key: null, value: BYTES }] }) }];
  const response = responses.Fetch(4).encodeFrame(header, { responses: [{ topic: "__cluster_metadata", partitions }] });
  const capture = captureOf([requests.Fetch(4).encodeFrame(header, {}), response]);
  expect([capture.includes(BYTES), (await copyOf(capture, "--records")).includes(BYTES)]).toEqual([true, false]);
});

describe.each([[["--ndjson"]], [["--tree", "2"]]])("%j", (options) => {
  test("a name that has run into a password is hidden", async () => {
    const text = await printed(readFileSync("test/traffic/analysis/data/secret.pcap.gz"), ...options);
    expect(text).toContain("AlterConfigs");
    expect(text).not.toContain("hunter2");
  });

  test("the reason, topics and partitions of a member are shown", async () => {
    const text = await printed(captureOf(EXCHANGES["JoinGroup v9"]!), ...options);
    expect(text).toContain('"poll timeout"');
    expect(text).toMatch(/owned_?partitions.*"orders".*(?:\[3\]|= 3 )/is);
  });

  test("an error message is shown if its request had no secret", async () => {
    const request = requests
      .CreateTopics(7)
      .encodeFrame(header, { topics: [{ name: "orders", configs: [configs[1]!] }] });
    const response = responses
      .CreateTopics(7)
      .encodeFrame(header, { topics: [{ name: "orders", errorCode: 36, errorMessage: "Topic already exists" }] });
    expect(await printed(captureOf([request, response]), ...options)).toContain("Topic already exists");
  });
});
