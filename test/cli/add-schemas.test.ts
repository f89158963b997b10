import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { startServer } from "../live/client/brokers.ts";
import { kwire } from "./run.ts";

const directory = mkdtempSync(join(tmpdir(), "kwire-fork-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

function writeFork(api: string, apiKey: number, endings: readonly string[] = ["Request", "Response"]): string {
  const folder = mkdtempSync(join(directory, api));
  for (const ending of endings) {
    const head = { apiKey, type: ending.toLowerCase(), name: api + ending, validVersions: "0", flexibleVersions: "0+" };
    const listeners = ending === "Request" ? ["broker"] : undefined;
    const fields = [{ name: "Link", type: "string", versions: "0+", about: "Link name." }];
    writeFileSync(join(folder, `${head.name}.json`), JSON.stringify({ ...head, listeners, fields }));
  }
  return folder;
}

const fork = writeFork("ListLinks", 10_001);
const CAPTURE = "examples/broker.pcap.gz";
const LATE = "test/troubleshoot/diagnosis/data/consumer-lag-java-late.pcap.gz";
const LIST_LINKS = "0000000e 2711 0000 00000001 ffff 00 0261 00";
const API_VERSIONS = "0000000e 0012 0000 00000001 0004 64656d6f";

test.each([
  "show Produce 2",
  `capture ${CAPTURE} --ndjson`,
  `diagnose ${CAPTURE} --json`,
  "log examples/kafka-logs/__consumer_offsets-0/00000000000000000000.log --ndjson --records",
])("--add-schemas leaves the result of %s as it is", async (line) => {
  const args = line.split(" ");
  expect(await kwire([...args, "--add-schemas", fork])).toEqual({ ...(await kwire(args)), code: 0 });
});

test("--add-schemas reads a fork's API next to a built-in one", async () => {
  const { stdout } = await kwire(["decode", "--add-schemas", fork], `${LIST_LINKS} ${API_VERSIONS}`);
  expect(stdout).toMatch(/Link string = "a".*ApiVersionsRequest/s);
});

test.each(["Vote", "ListLinks"])("an added API %s replaces the built-in one with its key", async (api) => {
  const { stdout } = await kwire(["list", "--json", "--add-schemas", writeFork(api, 52)]);
  expect(JSON.parse(stdout).filter(({ key }: { key: number }) => key === 52)).toMatchObject([
    { name: api, versions: "0" },
  ]);
});

test("an added message isn't labelled as a Kafka release's", async () => {
  const { stdout } = await kwire(["diff", "Vote", "0", "--to-release", "4.4", "--add-schemas", writeFork("Vote", 52)]);
  expect(stdout).toMatch(/^Vote v0 in your schemas → v0 in 4\.4\n/);
});

test("an added request without its response gets a warning", async () => {
  const { stderr } = await kwire(["list", "--add-schemas", writeFork("Lone", 52, ["Request"])]);
  expect(stderr).toContain("expected one request and one response with API key 52");
});

test.each([
  "decode",
  "explain",
  "show Vote",
  `capture ${CAPTURE} --summary`,
  `diagnose ${CAPTURE}`,
  `capture ${LATE}`,
  `diagnose ${LATE}`,
])("%s says that --schemas has replaced a message that it needs", async (line) => {
  const { stdout, stderr } = await kwire([...line.split(" "), "--schemas", fork], API_VERSIONS);
  expect(stdout + stderr).toMatch(/built-in.*--add-schemas/);
});

test("--schemas gets no hint if it has the message", async () => {
  expect(await kwire(["decode", "--schemas", fork], LIST_LINKS)).toMatchObject({ code: 0, stderr: "" });
});

test("a diagnosis of unreadable traffic doesn't say that there are no problems", async () => {
  expect(await kwire(["diagnose", CAPTURE, "--schemas", fork])).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/^Nothing was checked/),
  });
});

test("schema check takes a folder", async () => {
  expect(await kwire(["schema", "check", fork])).toMatchObject({ code: 0, stderr: "2 files checked, no errors\n" });
  expect(await kwire(["schema", "check", directory])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("no message schemas found"),
  });
});

test.each([
  ["ListLinks", 10_001],
  ["ListGroups", 16],
])("send needs --allow-changes for a fork's %s, and decodes its response", async (api, key) => {
  const response = Buffer.from("000000080000000100026200", "hex");
  using server = await startServer((socket) => socket.once("data", () => socket.write(response)));
  const args = [
    "send",
    api,
    "0",
    "--set",
    "link=a",
    "--values",
    "--add-schemas",
    writeFork(api, key),
    "--to",
    server.to,
  ];
  expect(await kwire(args)).toMatchObject({ code: 2, stdout: "" });
  expect((await kwire([...args, "--allow-changes"])).stdout).toContain(`${api} response v0\nLink "b"\n`);
});

test("explain says that an unknown API key may be a fork's", async () => {
  const { stderr } = await kwire(["explain", "0000001027100000000000000000000000000000"]);
  expect(stderr).toContain("fork's request with API key 10000");
});
