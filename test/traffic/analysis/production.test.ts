import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { listFolder } from "../../../src/live/folders/index.ts";
import { kwire } from "../../cli/run.ts";
import { packetsOf } from "../../e2e/tools/wireshark/pcap.ts";
import { readData } from "../dissect/data.ts";

const DATA = "test/traffic/analysis/data";
const pathOf = (name: string) => (name.includes("/") ? name : `${DATA}/${name}.pcap.gz`);
const capture = (name: string, ...options: string[]) => kwire(["capture", pathOf(name), ...options]);
const parse = (text: string) =>
  text
    .split("\n")
    .filter(Boolean)
    .map((line) => JSON.parse(line));
const rows = async (name: string, ...options: string[]) => parse((await capture(name, "--ndjson", ...options)).stdout);
const summary = async (name: string) => JSON.parse((await capture(name, "--summary", "--json")).stdout);

test.each([
  ["ring", 30],
  ["rotated", 1200],
])("the files of %s are read in the order of their first packets", async (name, exchanges) => {
  const files = listFolder(DATA)
    .filter((file) => file.startsWith(name))
    .map((file) => `${DATA}/${file}`);
  for (const order of [files, files.toReversed()]) {
    const { stdout, code } = await kwire(["capture", ...order, "--summary", "--json"]);
    expect([JSON.parse(stdout).outcomes, code]).toEqual([{ response: exchanges }, 0]);
  }
});

describe("the end of a request", () => {
  test.each([
    ["healthy", { response: 9, waiting: 1 }, 0, 0],
    ["broker-closes", { "closed-by-broker": 1 }, 1, 0],
    ["response-not-captured", { response: 2, "not-captured": 1 }, 0, 1],
    ["stray-rst", { response: 3 }, 0, 0],
    ["extra-bytes-no-handshake", { response: 2 }, 0, 0],
    ["test/traffic/capture/data/one-direction.pcap.gz", { "not-captured": 24 }, 0, 1],
  ])("%s", async (name, outcomes, failed, exitCode) => {
    const { stdout, code } = await capture(name, "--summary", "--json");
    expect([JSON.parse(stdout).outcomes, JSON.parse(stdout).failed, code]).toEqual([outcomes, failed, exitCode]);
  });

  test("bytes that the client confirmed are missing, but a broker that closes isn't a wrong filter", async () => {
    expect((await capture("response-not-captured")).stderr).toContain("The capture is missing 58 bytes");
    expect((await capture("broker-closes")).stderr).not.toContain("filter");
  });

  test.each(["kafkajs-none", "kcat-group", "../../capture/data/mss536"])(
    "%s exits with 0 wherever it begins and ends",
    async (name) => {
      const file = readData(`${name}.pcap`);
      const packets = packetsOf(file);
      for (let start = 0; start < packets.length; start += 2) {
        const { code, stderr } = await kwire(
          ["capture", "-"],
          Buffer.concat([file.subarray(0, 24), ...packets.slice(start, start + 41)]),
        );
        expect(code, `from packet ${start}: ${stderr}`).toBe(0);
      }
    },
  );
});

describe("topics", () => {
  test("a name counts although it comes later in the file, and no exchange comes twice", async () => {
    expect(await rows("java-mid-stream", "--api", "Produce", "--topic", "java-none")).toHaveLength(2);
    const piped = await kwire(["capture", "-", "--ndjson"], readFileSync(pathOf("java-mid-stream")));
    const withoutTopics = (all: object[]) => all.map((row) => ({ ...row, topics: [] }));
    expect(withoutTopics(await rows("java-mid-stream"))).toEqual(withoutTopics(parse(piped.stdout)));
    expect(piped.stderr).toContain("1 topic ID had no name, in 2 exchanges");
  });

  test("IDs without a name are listed", async () => {
    expect((await capture("healthy", "--topic", "orders")).stderr).toMatch(/in 6 exchanges.*N4gBbtrPQKyacB4UIurH5g/s);
  });

  test("a fetch is for the topics of its session", async () => {
    const fetches = await rows("test/traffic/dissect/data/java-group.pcap.gz", "--api", "Fetch");
    expect(fetches.map(({ topics }) => topics)).toContainEqual([]);
    expect(
      await rows("test/traffic/dissect/data/java-group.pcap.gz", "--api", "Fetch", "--topic", fetches[0].topics[0]),
    ).toEqual(fetches);
  });

  test.each([
    ["topic-config", "orders"],
    ["metadata-fetch", "__cluster_metadata"],
  ])("%s names %s", async (name, topic) => {
    expect((await rows(name)).at(-1).topics).toEqual([topic]);
  });
});

test("a null in a field that can't have one is malformed", async () => {
  expect(await capture("null")).toMatchObject({ stdout: expect.stringContaining("malformed request"), code: 1 });
});

test("bytes after a message don't hide its client ID", async () => {
  expect((await capture("all-topics", "--tree", "1")).stdout).toContain('"lister"');
});

test("the time behind a long poll isn't latency", async () => {
  expect((await capture("behind-poll")).stdout).toMatch(/long poll of 500 ms.*\n.*queued behind a long poll/);
  expect(await summary("behind-poll")).toMatchObject({ latencyMs: { max: 1 }, longPollMs: { max: 501 } });
});

test("a summary says who makes a group rebalance, in 80 columns", async () => {
  const { groups, steps } = await summary("rebalance");
  expect([groups[0].group, groups[0].rebalances, groups[0].leaves[0]]).toEqual([
    "billing",
    6,
    { clientId: "flaky", count: 3 },
  ]);
  expect(steps).toContainEqual(expect.objectContaining({ name: "MEMBER_ID_REQUIRED", places: ["billing"] }));
  const { stdout } = await capture("test/traffic/dissect/data/java-admin.pcap.gz", "--summary");
  expect(stdout.split("\n").filter((line) => line.length > 80)).toEqual([]);
});

test.each([
  [
    ["--address", "127.0.0.1:49356"],
    [2, 4, 6, 8, 9, 10],
  ],
  [
    ["--address", ":49356", "--since", "11:25:04.112"],
    [8, 9, 10],
  ],
  [
    ["--address", "127.0.0.1", "--until", "2026-12-25T12:25:03+01:00"],
    [1, 2],
  ],
  [["--address", "127.0.0.10"], []],
  [
    ["--since", "23:00", "--until", "11:25:03"],
    [1, 2],
  ],
  [["--since", "2026-12-26"], []],
  [["--group", "nobody"], []],
])("the filter %j", async (options, numbers) => {
  expect((await rows("healthy", ...options)).map(({ number }) => number)).toEqual(numbers);
});

test("--group finds the exchanges of a group's members", async () => {
  const apis = (await rows("rebalance", "--group", "billing")).map(({ apiName }) => apiName);
  expect(apis).toEqual(
    expect.arrayContaining(["FindCoordinator", "JoinGroup", "SyncGroup", "Heartbeat", "LeaveGroup"]),
  );
  expect(apis).not.toContain("Metadata");
});

test.each([
  ["--since", "noon"],
  ["--until", "25:00"],
  ["--address", "9092"],
])("%s %s is refused", async (option, value) => {
  expect(await capture("healthy", option, value)).toMatchObject({
    stderr: expect.stringContaining(`got "${value}"`),
    code: 2,
  });
});

test.each([
  ["gssapi-no-handshake", "4.4", ["breaks"], 3],
  ["gssapi-no-handshake", "3.9", [], 0],
  ["old-broker", "4.4", ["cant-tell"], 1],
  ["join-v1", "4.0.0", ["breaks"], 3],
  ["join-v1", "4.0", [], 0],
  ["test/traffic/dissect/data/java-none.pcap.gz", "4.0", ["will-negotiate", "will-negotiate"], 0],
  ["test/traffic/dissect/data/java-tls.pcap.gz", "4.0", [], 1],
])("%s with Kafka %s: %j", async (name, release, verdicts, exitCode) => {
  const { stdout, code } = await capture(name, "--upgrade-to", release, "--json");
  expect([stdout.match(/(?<=^ {6}"verdict": ")(?!works)[\w-]+/gm) ?? [], code]).toEqual([verdicts, exitCode]);
});

test("requests after a Kerberos login without a handshake are read", async () => {
  const { stdout, code } = await capture("gssapi-no-handshake", "--upgrade-to", "4.4");
  expect(stdout).toMatch(/old-go.*\n {2}Kerberos login without SaslHandshake.*\n {2}Fetch v3/);
  expect(code).toBe(3);
});
