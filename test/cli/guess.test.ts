import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { searchMeanings } from "../../src/cli/guess/find-meanings.ts";
import { identify } from "../../src/cli/guess/identify.ts";
import { findMissingFeature } from "../../src/cli/guess/missing-features.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { kwire } from "./run.ts";

/** ApiVersions v0 from client `demo`, written by hand. */
const HEX = "0000000e0012000000000001000464656d6f";
const SPACED = HEX.replace(/..(?!$)/g, "$& ");
const CAPTURE = "examples/rebalances.pcap.gz";
const BROKER = "127.0.0.1:25001";
const hasShell = process.platform !== "win32";

function listSuggestions(stderr: string): string[] {
  return stderr.split("\nTry ")[1]?.match(/(?<=^ {2})[a-z].*/gm) ?? [];
}

/** Lets a real shell split a suggestion, and runs the result. */
function runSuggestion(line: string): ReturnType<typeof kwire> {
  const script = `kwire() { cat; printf '\\0%s' "$@"; }; ${line}`;
  const [input, ...args] = execFileSync("sh", ["-c", script], { input: "", encoding: "utf8" }).split("\0");
  return kwire(args, input);
}

const SAME_OUTPUTS = [
  ["show fetch-request", "show FetchRequest"],
  ["show Fetch latest --response", "show Fetch --response"],
  ["show Fetch v12 response --tree", "show FetchResponse 12 --tree"],
  ["show api versions 0", "show ApiVersions 0"],
  ["show NOT_LEADER_OR_FOLLOWER", "errors 6"],
  ["show error -1", "errors UNKNOWN_SERVER_ERROR"],
  ["show gotcha client-id", "gotchas client-id"],
  ["show error 6 --release 3.0", "errors 6"],
  ["help test broker", "test broker --help"],
  ["help show Fetch", "show --help"],
  ["show 3.9", "compat --release 3.9 --ranges"],
  [`decode ${HEX}`, "decode"],
  [`decode ApiVersions 0 ${HEX} --json`, "decode --json"],
  ["decode AAAADgASAAAAAAABAARkZW1v", "decode"],
] as const;

test.each(SAME_OUTPUTS)("%s prints the same as %s", async (guess, known) => {
  expect(await kwire(guess.split(" "))).toEqual({ ...(await kwire(known.split(" "), HEX)), code: 0 });
});

const MEANINGS = [
  ["Fetch.maxWaitMs", /^FetchRequest.MaxWaitMs: int32, v0-/],
  ["Produce 9 acks --request", /^ProduceRequest.Acks: int16.*\nAcks\n/s],
  ["Fetch errorCode", /Partitions.ErrorCode: int16.*FetchResponse.ErrorCode: int16, v7-/s],
  ["kip 482", /^KIP-482: .*Tagged Fields.*\nMetadata v9\n/s],
  ["rule min-in-sync", /^A rule of Produce\n.*NOT_ENOUGH_REPLICAS/s],
  ["linger.ms", /Java +linger.ms +5 ms.*franz-go +ProducerLinger +10 ms/s],
  ["min.insync.replicas", /topic setting.*Default +1\n.*#min-in-sync.*kwire explain/s],
  ["share.auto.offset.reset", /share group setting.*Default +latest\n.*starts\s+at\s+the\s+end/s],
  ["share.isolation.level", /Default +read_uncommitted\n.*aborted/s],
  ["socket.request.max.bytes", /A broker setting. Default: 104857600 bytes/],
  ["RecordBatch", /^RecordBatch \(magic 2\).*\nAttributes\n.*guides\/record-batches\//s],
  ["rules", /^kwire show rule min-in-sync$/m],
] as const;

test.each(MEANINGS)("show finds %s", async (name, text) => {
  expect(await kwire(["show", ...name.split(" ")])).toEqual({
    code: 0,
    stderr: "",
    stdout: expect.stringMatching(text),
  });
});

test("a part of any name finds its meaning", () => {
  expect(searchMeanings(defaultCatalog(), ["Kafka", "3.9"]).map(({ names }) => names[0])).toContain("3.9");
});

const SUGGESTIONS = [
  ["Vote", 2, "kwire show Vote"],
  ["shwo Vote 2", 2, "kwire show Vote 2"],
  ["lst", 2, "kwire list"],
  ["lookup --api-key 18", 2, "kwire show ApiVersions"],
  ["show Fetch --version 12", 0, "kwire show Fetch 12"],
  ["explain Fetch 12", 1, "kwire show Fetch 12"],
  ["error 6", 2, "kwire errors NOT_LEADER_OR_FOLLOWER"],
  ["errors Fetch", 1, "kwire errors --api Fetch"],
  ["show NOT_CONTROLLER --json", 1, "kwire errors NOT_CONTROLLER --json"],
  ["search compact_str", 2, "kwire show COMPACT_STRING"],
  ["apis", 2, "kwire list"],
  ["versions", 2, "kwire compat"],
  ["rules", 2, "kwire show rules"],
  ["schema Fetch", 2, "kwire show Fetch --schema"],
  ["list messages", 2, "kwire list --messages"],
  ["compare Fetch 12 13", 2, "kwire diff Fetch 12 13"],
  ["diff Produce v12..v13", 2, "kwire diff Produce 12 13"],
  ["diff Produce 12-13 --fields", 2, "kwire diff Produce 12 13 --fields"],
  ["diff Fetch 3.9...4.0", 2, "kwire diff Fetch --release 3.9 --to-release 4.0"],
  ["diff 3.9..4.0", 1, "kwire diff 3.9 4.0"],
  [`parse ${HEX}`, 2, `kwire explain ${HEX}`],
  [`decode request ${HEX}`, 1, `kwire decode ${HEX}`],
  [`decode ${SPACED}`, 2, `kwire decode '${SPACED}'`],
  ['encode Metadata 12 {"topics":null}', 1, `echo '{"topics":null}' | kwire encode Metadata 12`],
  ['encode Metadata 12 --from-json {"topics":null}', 1, `echo '{"topics":null}' | kwire encode Metadata 12`],
] as const;

test.runIf(hasShell).each(SUGGESTIONS)(
  "%s keeps exit code %i, and suggests %s, which works",
  async (guess, code, first) => {
    const run = await kwire(guess.split(" "));
    const suggestions = listSuggestions(run.stderr);
    expect([run.code, suggestions[0]]).toEqual([code, first]);
    for (const line of suggestions) expect((await runSuggestion(line)).code, line).toBe(0);
  },
);

test.each([
  [`send ${BROKER} Metadata --tls`, `send Metadata --to ${BROKER} --tls`],
  [`send ApiVersions --bootstrap-server=${BROKER}`, `send ApiVersions --to ${BROKER}`],
  ["metadata --host localhost --port 25001", "send Metadata --to localhost:25001"],
  [`check ${BROKER}`, `test broker ${BROKER}`],
  ["verify -- ./adapter -x", "test client -- ./adapter -x"],
  ["tap", "tap --to localhost:9092"],
  ["send Metadata", "send Metadata --to localhost:9092"],
  ["proxy", "tap --to localhost:9092"],
  ["docs", "serve"],
  [CAPTURE, `capture ${CAPTURE}`],
])("%s suggests %s", async (guess, first) => {
  expect(listSuggestions((await kwire(guess.split(" "))).stderr)[0]).toBe(`kwire ${first}`);
});

test.each(["0000", "0x001b", "00 1b"])("decode takes the short hex %s after a version", async (hex) => {
  const { code, stdout } = await kwire(["decode", "Heartbeat", "0", "--body", "--response", hex, "--json"]);
  expect([code, JSON.parse(stdout).body]).toEqual([0, { errorCode: hex === "0000" ? 0 : 27 }]);
});

test("a number with leading zeros isn't a version", () => {
  const kinds = identify(defaultCatalog(), ["Heartbeat", "0", "0000"]).map(({ kind }) => kind);
  expect(kinds).toEqual(["name", "version", "bytes"]);
});

test("a file wins over the hex that its name spells", async () => {
  const [before, folder] = [process.cwd(), mkdtempSync(join(tmpdir(), "kwire-"))];
  writeFileSync(join(folder, "0000"), Uint8Array.of(0, 27));
  process.chdir(folder);
  try {
    expect((await kwire("decode Heartbeat 0 --body --response 0000".split(" "))).stdout).toContain(
      "REBALANCE_IN_PROGRESS",
    );
  } finally {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  }
});

test.each([
  [`decode ${HEX.slice(1)}`, 1, "odd number of digits: 35"],
  [`decode ApiVersions ${HEX.slice(1)}`, 2, "odd number of digits: 35"],
  ["decode Heartbeat 0 000", 1, "odd number of digits: 3"],
  ["show SHARE_SESSION_NOT_FOUND --release 3.0", 1, "Kafka 3.0 doesn't have the error SHARE_SESSION_NOT_FOUND"],
  ["show linger.ms --release 3.0", 1, "--release doesn't apply to the setting"],
])("%s exits with %i, and says: %s", async (guess, code, reason) => {
  expect(await kwire(guess.split(" "))).toEqual({ code, stdout: "", stderr: expect.stringContaining(reason) });
});

test.each([
  ["KIP-500", 'KIP "500"', "kips"],
  ["log.retention.hours", 'setting "log.retention.hours"', "settings"],
  ["error 999", 'error "999"', "errors"],
])("show %s names the kind, and the command that lists it", async (name, unknown, plural) => {
  const { code, stderr } = await kwire(["show", ...name.split(" ")]);
  expect(code).toBe(1);
  expect(stderr).toContain(`doesn't know the ${unknown}`);
  expect(stderr).toContain(`kwire show ${plural}\n`);
  expect((await kwire(["show", plural])).code).toBe(0);
});

test.runIf(hasShell)("JSON with a mistake gets the pipe, which names the mistake", async () => {
  const { code, stderr } = await kwire(["encode", "Metadata", "1", '{"topic":null}']);
  const suggestions = listSuggestions(stderr);
  expect([code, suggestions]).toEqual([1, [`echo '{"topic":null}' | kwire encode Metadata 1`]]);
  expect((await runSuggestion(suggestions[0]!)).stderr).toContain("topics");
});

test("a name with several meanings lists them, and shows none", async () => {
  const { code, stdout, stderr } = await kwire(["show", "acks"]);
  expect([code, stdout]).toEqual([1, ""]);
  expect(listSuggestions(stderr)).toEqual([
    "kwire show setting acks",
    "kwire show value Acks",
    "kwire show field ProduceRequest.Acks",
  ]);
  expect(listSuggestions((await kwire(["show", "partial-batch"])).stderr)).toEqual(
    expect.arrayContaining(["kwire gotchas partial-batch", "kwire show rule partial-batch"]),
  );
  expect((await kwire(["show", "ErrorCode"])).stderr).toMatch(/:\n(?: {2}kwire show .*\n){12} {2}… and \d+ more/);
});

const WITHOUT_ANSWER = [
  ["frobnicate", 2],
  ["show 9.9", 1],
  ["show Vote abc", 2],
  ["show Vote --release 2.4", 1],
  ["show Fetch --feilds", 2],
  ["lookup Vote 99", 2],
  ["decode missing.bin", 1],
  [`decode missing.bin ${HEX}`, 2],
  ["show Fetch -1", 2],
  ["show Fetch v-1", 2],
  ["show Fetch:-1", 1],
  ["show Fetch --release", 2],
  ["show Fetch 12 --tree --hex", 2],
  ['encode Vote 2 {"clusterId":"\u202e"}', 1],
  ["send Metadata --config missing.properties --nothing", 2],
] as const;

test.each(WITHOUT_ANSWER)("%s has no answer, and gets no suggestion", async (guess, code) => {
  const run = await kwire(guess.split(" "));
  expect([run.code, run.stdout, listSuggestions(run.stderr)]).toEqual([code, "", []]);
});

test.each(["Fetch 4 SessionId", "Produce acks --response"])(
  "show %s doesn't show a field that isn't there",
  async (name) => {
    expect(await kwire(["show", ...name.split(" ")])).toMatchObject({ code: 2, stdout: "" });
  },
);

test.runIf(hasShell)("a shell runs nothing of the user's text", async () => {
  const json = JSON.stringify({ clusterId: "it's $(echo a) `echo b`; \\ \n" });
  const [line] = listSuggestions((await kwire(["encode", "Vote", "2", json], "", { columns: 40 })).stderr);
  expect(await runSuggestion(line!)).toEqual(await kwire(["encode", "Vote", "2"], json));
});

test("a suggestion names the flags that it drops, and repeats no password", async () => {
  const { stderr } = await kwire(["send", BROKER, "Metadata", "--password", HEX]);
  expect(stderr).toContain("This leaves out --password.");
  expect(stderr).not.toContain(HEX);
});

test("a guess connects to nothing", async () => {
  let connections = 0;
  const server = createServer((socket) => {
    connections++;
    socket.destroy();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  for (const guess of [[], ["compat"], ["show"], ["send", "Metadata"], ["ping", "-b"]])
    expect((await kwire([...guess, address])).stderr).toContain(`--to ${address}`);
  server.close();
  expect(connections).toBe(0);
});

test.each([
  [["ApiVersions 0 response"], "kwire decode ApiVersions 0 --response"],
  [["ApiVersions 0", HEX], `kwire decode ApiVersions 0 ${HEX}`],
])("decode --as %j suggests %s", async (words, command) => {
  expect(listSuggestions((await kwire(["decode", "--as", ...words])).stderr)).toEqual([command]);
});

test("decode --as suggests no version that doesn't exist", async () => {
  expect(listSuggestions((await kwire(["decode", "--as", "ApiVersions 99"])).stderr)).toEqual([]);
});

test.each(["ApiVersions 99", "18 99", "ApiVersionsResponse 99", "apiversionsresponse 0"])(
  "decode %s suggests no other spelling of itself for wrong bytes",
  async (words) => {
    const { code, stderr } = await kwire(["decode", ...words.split(" ")], "00");
    expect([code, listSuggestions(stderr)]).toEqual([1, []]);
  },
);

test.runIf(hasShell).each([
  ["generate go", "only generates codecs in TypeScript", "generate ts --help"],
  ["generate python --messages Fetch", "only generates codecs in TypeScript", "generate ts --help"],
  ["codegen --lang=Rust", "only generates codecs in TypeScript", "generate ts --help"],
  ["mock", "no command that starts a mock broker", "test client --help"],
  ["varint 300", "no command that converts a single varint", "show UNSIGNED_VARINT"],
  ["crc32c 313233343536373839", "no command that computes the checksum", "gotchas crc-range"],
  ["errors --retriable", "no filter for retriable errors", "errors"],
])("%s says what kwire lacks, and names commands that work", async (guess, lack, first) => {
  const { code, stderr } = await kwire(guess.split(" "));
  const suggestions = listSuggestions(stderr);
  expect([code, stderr, suggestions[0]]).toEqual([2, expect.stringContaining(lack), `kwire ${first}`]);
  for (const line of suggestions) expect((await runSuggestion(line)).code, line).toBe(0);
});

test("a call for bytes as source code points to the site", async () => {
  const { code, stderr } = await kwire("encode ApiVersions 3 --lang go".split(" "));
  expect([code, stderr, listSuggestions(stderr)]).toEqual([2, expect.stringContaining('"Copy as"'), ["kwire serve"]]);
});

test.each(["generate codec", "generate ts --out go --nothing", "check mock", "varint"])(
  "%s asks for nothing that kwire lacks",
  (guess) => {
    expect(findMissingFeature(guess.split(" "))).toBeUndefined();
  },
);
