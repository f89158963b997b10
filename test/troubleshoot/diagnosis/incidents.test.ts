import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { requests, responses } from "../../../src/core/messages/index.ts";
import { listFolder } from "../../../src/live/folders/index.ts";
import { diagnose } from "../../../src/public/traffic.ts";
import { kwire } from "../../cli/run.ts";
import { packetsOf, writePcap } from "../../e2e/tools/wireshark/pcap.ts";
import { sample } from "../../long.ts";
import { damaged, randomOf, SEED } from "../../random.ts";
import { DATA, isLarge, problemsIn, RECORDINGS, read } from "./recorded.ts";

test.each(RECORDINGS.filter(({ finding }) => finding))(
  "$file has $finding, and no bystander is blamed",
  async ({ file, finding, severity = "problem", also, notes = [], subject }) => {
    const { findings } = await diagnose(read(file));
    expect(findings.filter(({ id }) => !also.includes(id))).toMatchObject([
      { id: finding, severity, subjects: expect.arrayContaining([subject]) },
      ...notes.map((id) => ({ id, severity: "note" })),
    ]);
    const names = findings.flatMap(({ subjects }) => subjects);
    expect(names.filter((name) => name === "web" || name === "stats")).toEqual([]);
  },
);

test.each(
  sample(
    RECORDINGS.filter(({ file }) => file.endsWith(".pcap.gz") && !isLarge(file)),
    30,
  ),
)("with damaged packets, $file has no missing value in its diagnosis", async ({ file }) => {
  const bytes = read(file);
  const random = randomOf(SEED + bytes.length);
  for (const packet of packetsOf(bytes))
    if (random() < 0.2) Buffer.from(damaged(Uint8Array.from(packet.subarray(82)), random)).copy(packet.subarray(82));
  expect(JSON.stringify(await diagnose(bytes))).not.toMatch(/undefined|NaN|Infinity/);
});

test("index.jsonl has each capture", () => {
  const files = listFolder(DATA).filter((file) => file.endsWith(".gz"));
  expect(new Set(RECORDINGS.map(({ file }) => file))).toEqual(new Set(files));
});

test("a retry with a new timestamp is a duplicate, also of a partition's first batch", async () => {
  expect(
    await problemsIn(readFileSync("test/troubleshoot/diagnosis/advice/duplicates-first-batch.pcapng.gz")),
  ).toMatchObject([{ id: "duplicates", summary: "Client `checkout` may have written duplicates to topic `orders`" }]);
});

test("a consequence is listed under its cause", async () => {
  const [cause, ...others] = await problemsIn(read("open-transaction-java.pcap.gz"));
  expect([cause!.details.at(-1), others]).toEqual([
    "As a result: Group `balances` falls behind on topic `transfers`.",
    [],
  ]);
});

test("a fix has the settings of the client's library", async () => {
  expect((await problemsIn(read("rebalance-storm-kafkajs.pcap.gz")))[0]!.fix).toContain("sessionTimeout (now 6,000)");
  expect((await problemsIn(read("rebalance-storm-java.pcap.gz")))[0]!.fix).toContain(
    "max.poll.interval.ms (now 4,000)",
  );
});

test("a Python client gets its own names of settings", async () => {
  const capture = read("auth-failed-franz.pcap.gz")
    .toString("latin1")
    .replaceAll("\x04kgo\x08v1.22.3", "\x09aiokafka\x0312");
  expect((await problemsIn(Buffer.from(capture, "latin1")))[0]!.fix).toContain("sasl_plain_password");
});

test("a client that gives up on one request after the other doesn't prove a stall", async () => {
  // The broker never responds to AddPartitionsToTxn v4 and v5 here. Nobody else sends anything meanwhile.
  const problems = await problemsIn(readFileSync("test/traffic/dissect/data/sweep-min.pcap.gz"));
  expect(problems.map(({ id }) => id)).toEqual(["auth-failed"]);
});

test.each([
  [3, []],
  [12, ["persistent-error"]],
])("another error that lasts %i s: %j", async (seconds, ids) => {
  const frames = Array.from({ length: seconds + 1 }, (_, correlationId) => [
    requests
      .ListOffsets(1)
      .encodeFrame({ correlationId, clientId: "app" }, { topics: [{ name: "orders", partitions: [{}] }] }),
    responses
      .ListOffsets(1)
      .encodeFrame({ correlationId }, { topics: [{ name: "orders", partitions: [{ errorCode: 6 }] }] }),
  ]);
  const capture = writePcap(frames.flat().map((bytes, i) => ({ stream: 0, isFromClient: i % 2 === 0, bytes })));
  for (const [i, packet] of packetsOf(capture).entries()) packet.writeUInt32LE(1_700_000_000 + (i >> 1));
  expect(await problemsIn(capture)).toMatchObject(
    ids.map((id) => ({ id, subjects: ["orders", "app"], fix: expect.stringMatching(/metadata/i) })),
  );
});

test("a diagnosis says that it left out clients", async () => {
  const frames = Array.from({ length: 20_001 }, (_, i) =>
    requests.Produce(3).encodeFrame({ correlationId: i, clientId: `c${i}` }, { acks: 0, topicData: [{ name: "t" }] }),
  );
  const { notChecked } = await diagnose(writePcap([{ stream: 0, isFromClient: true, bytes: Buffer.concat(frames) }]));
  expect(notChecked).toContainEqual(expect.stringContaining("too many clients"));
});

test("a damaged capture is diagnosed as far as it goes", async () => {
  const { findings, notChecked } = await diagnose(read("unknown-topic-java.pcap.gz").subarray(0, -1001));
  expect([findings.map(({ id }) => id), notChecked[0]]).toEqual([
    ["unknown-topic"],
    expect.stringContaining("ends inside a packet"),
  ]);
});

describe("the command", () => {
  test("exits with 3, and its evidence is a command that shows the cause", async () => {
    const { stdout, code } = await kwire(["diagnose", `${DATA}/rebalance-storm-java-late.pcap.gz`]);
    expect([stdout.split(" in ")[0], code]).toEqual(["1 problem", 3]);
    expect((await kwire(/Evidence: kwire (.*)/.exec(stdout)![1]!.split(" "))).stdout).toContain(
      "consumer poll timeout has expired.",
    );
  });

  test("says what it couldn't check", async () => {
    expect(await kwire(["diagnose", "test/traffic/dissect/data/kcat-acks0.pcap.gz"])).toMatchObject({
      stdout: expect.stringMatching(/^No problems found.*too short/s),
      code: 0,
    });
    expect(await kwire(["diagnose", "test/traffic/dissect/data/kcat-tls.pcap.gz"])).toMatchObject({
      stdout: expect.stringMatching(/^Nothing was checked.*TLS/s),
      code: 1,
    });
  });

  test("prints JSON, also for a pipe", async () => {
    const json = JSON.parse((await kwire(["diagnose", "-", "--json"], read("throttled-java.pcap.gz"))).stdout);
    expect([Object.keys(json), Object.keys(json.findings[0])]).toEqual([
      ["result", "findings", "notChecked", "flows", "clients"],
      ["id", "severity", "subjects", "summary", "details", "fix", "commands", "evidence"],
    ]);
  });
});

test("a share consumer isn't called no consumer", async () => {
  const notChecked = (await diagnose("test/traffic/dissect/data/java-share.pcap.gz")).notChecked.join("\n");
  expect(notChecked).toContain("share groups");
  expect(notChecked).not.toContain("has no consumer");
});
