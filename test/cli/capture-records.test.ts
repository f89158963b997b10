import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { afterAll, describe, expect, test } from "vitest";
import { encodeBatch } from "../../src/core/records/index.ts";
import { encodeUtf8, fromHex } from "../../src/core/wire/index.ts";
import { Script } from "../troubleshoot/diagnosis/script.ts";
import { kwire } from "./run.ts";

const SCHEMAS = "examples/schemas";
const CAPTURE = "examples/orders.pcap.gz";
const REGISTRY = ["--registry", SCHEMAS];
const DUPLICATES = "test/troubleshoot/diagnosis/data/duplicates-java.pcap.gz";
const linesOf = (text: string) => text.trim().split("\n");
const cases = linesOf(readFileSync("test/core/payload/data/index.jsonl", "utf8")).map((line) => JSON.parse(line));

const folder = mkdtempSync(join(tmpdir(), "kwire-records-"));
afterAll(() => rmSync(folder, { recursive: true }));

function segmentOf(value: Uint8Array): string {
  const path = join(folder, "00000000000000000000.log");
  writeFileSync(path, encodeBatch({ records: [{ timestamp: 1n, key: null, value }] }));
  return path;
}

describe.each(cases)("the value in $topic", ({ topic, schema, value, must }) => {
  test.each([["--records"], ["--records", "--ndjson"], ["--key", "k0"], ["--key", "k0", "--json"]])(
    "is decoded by capture %s %s %s",
    async (...flags) => {
      const { stdout } = await kwire(["capture", CAPTURE, "--topic", topic, "--api", "Produce", ...REGISTRY, ...flags]);
      for (const text of [...must, schema.split(".")[0]]) expect(stdout).toContain(text);
    },
  );

  test("is decoded by log, decode and explain", async () => {
    const path = segmentOf(fromHex(value)!);
    // Without its header, a value has no ID.
    const type = topic === "orders-proto-header" ? ["--value-type", "Order"] : [];
    const flags = topic.endsWith("header") ? ["--value-schema", `${SCHEMAS}/${schema}`, ...type] : REGISTRY;
    for (const args of [
      ["log", path, "--records"],
      ["log", path, "--tree", "0"],
      ["decode", path],
      ["explain", value],
    ]) {
      const { stdout } = await kwire([...args, ...flags]);
      for (const text of must) expect(stdout, args[0]).toContain(text);
    }
  });
});

test("JSON lines keep today's keys, and have the ID also without its schema", async () => {
  const args = ["capture", CAPTURE, "--topic", "orders-avro", "--api", "Produce", "--ndjson", "--records"];
  const recordOf = (text: string) => JSON.parse(text).request.topicData[0].partitionData[0].records[0];
  const [bare, decoded] = [await kwire(args), await kwire([...args, ...REGISTRY])];
  const keys = ["offset", "timestamp", "sequence", "key", "value", "headers", "valueSchemaId"];
  expect(Object.keys(recordOf(bare.stdout))).toEqual(keys);
  expect(bare.stderr).toContain("add --registry");
  expect(recordOf(decoded.stdout)).toMatchObject({ ...recordOf(bare.stdout), valueDecoded: { amount: "-1234.56" } });
  expect(decoded.stdout).toContain('"serial":9007199254740993,');
});

test("a value that doesn't fit says where, and isn't a fault of the file", async () => {
  const path = segmentOf(fromHex(cases[0].value.slice(0, 40))!);
  const { stdout, code } = await kwire(["log", path, "--records", "--ndjson", ...REGISTRY]);
  expect([code, JSON.parse(stdout).records[0].valueError]).toEqual([0, expect.stringMatching(/^byte 1\d, \S*city: /)]);
});

test("a search looks into decoded values", async () => {
  const args = ["capture", CAPTURE, "--contains", "SEALED", "--key", "k0", "--json"];
  expect(JSON.parse((await kwire(args)).stdout).records).toEqual([]);
  expect(JSON.parse((await kwire([...args, ...REGISTRY])).stdout).records).toHaveLength(4);
});

test("the list has the offsets of the log, also for what is produced", async () => {
  const { stdout } = await kwire(["capture", DUPLICATES, "--records", "--key", "k60", "--topic", "refunds"]);
  expect(stdout.match(/^\S+ offset \d+, \w+ by \w+/gm)).toEqual([
    "refunds-0 offset 60, produced by support",
    "refunds-0 offset 60, fetched by bank",
    "refunds-0 offset 88, produced by support",
    "refunds-0 offset 88, fetched by bank",
  ]);
});

test("with another output, a search chooses exchanges", async () => {
  const { stdout } = await kwire(["capture", DUPLICATES, "--key", "k60", "--ndjson"]);
  expect(linesOf(stdout).map((line) => JSON.parse(line).number)).toEqual([28, 43, 82, 91, 97, 101]);
});

test("a story fits 80 columns, apart from a long string", async () => {
  const { stdout } = await kwire(["capture", DUPLICATES, "--key", "k60"], "", { isTTY: true, columns: 80 });
  const lines = linesOf(stripVTControlCharacters(stdout));
  expect(lines.filter((line) => line.length > 80 && !line.includes('"text": '))).toEqual([]);
  expect(lines).toContain("  11:31:52.267    +5.7 s     #97 The broker wrote it again at offset 88.");
});

test("a key that isn't there gets one line", async () => {
  expect(await kwire(["capture", DUPLICATES, "--key", "k6000"])).toMatchObject({
    code: 0,
    stdout: "",
    stderr: expect.stringMatching(/^No record matches\. The capture has .* UTC\.\n/),
  });
});

test("--tree shows keys with --records, and says so without it", async () => {
  const args = ["capture", DUPLICATES, "--tree", "82"];
  expect((await kwire(args)).stderr).toContain("the CRCs aren't those that were sent. Add --records");
  expect((await kwire([...args, "--records"])).stdout).toMatch(/0x57ecbbd5.*"k60"/s);
});

test.each([["--records"], ["--contains", "x"], ["--contains", "x", "--json"]])(
  "text from the wire stays text: %s",
  async (...flags) => {
    const evil = "x\u001b[2J\n\u202eforged-0 offset 1";
    const bytes = encodeUtf8(evil);
    const records = encodeBatch({
      records: [{ timestamp: 1n, key: bytes, value: bytes, headers: [{ key: evil, value: bytes }] }],
    });
    const script = new Script();
    script.connect(evil).ask(1, "Produce", { acks: 1, topicData: [{ name: evil, partitionData: [{ records }] }] }, {});
    const { stdout } = await kwire(["capture", "-", ...flags], script.bytes());
    expect(stdout).toContain("forged");
    expect([stdout.includes("\u001b"), stdout.includes("\u202e"), /^\S*forged-0 offset 1$/m.test(stdout)]).toEqual([
      false,
      false,
      false,
    ]);
  },
);

test.each([
  [["--records", "--registry", "no-such-folder"], 1, "no-such-folder: no such folder"],
  [["--records", "--registry", "localhost:8081"], 1, "a URL begins with http://"],
  [["--records", "--registry", `${SCHEMAS}/1.avsc`], 1, "use --value-schema"],
  [["--records", "--value-schema", `${SCHEMAS}/3.proto`, "--value-type", "Ordr"], 1, "expected one of the messages"],
  [["--records", "--registry", "http://127.0.0.1:1/secret@127.0.0.1"], 2, "write / as %2F"],
  [["--records", "--schemas", SCHEMAS], 1, "use --registry FOLDER"],
  [["--write", "ticket.pcap.gz"], 2, "--write doesn't compress"],
  [REGISTRY, 2, "need --records, --key, --contains, --offset or --tree"],
  [["--contains", ""], 2, "--contains needs a text"],
])("%j is refused", async (flags, code, text) => {
  expect(await kwire(["capture", CAPTURE, ...flags])).toMatchObject({
    code,
    stdout: "",
    stderr: expect.stringContaining(text),
  });
});

test("a search of encrypted traffic isn't complete", async () => {
  const { stdout } = await kwire(["capture", "test/traffic/dissect/data/java-tls.pcap.gz", "--key", "x", "--json"]);
  expect(JSON.parse(stdout)).toEqual({ isComplete: false, records: [] });
});

test("a search of a copy says that its keys were overwritten", async () => {
  const copy = join(folder, "copy.pcapng");
  await kwire(["capture", DUPLICATES, "--write", copy]);
  const { stdout, stderr } = await kwire(["capture", copy, "--key", "k60", "--json"]);
  expect([JSON.parse(stdout).isComplete, stderr]).toEqual([
    false,
    expect.stringContaining("keys and values were overwritten"),
  ]);
});

test("--tree names the filter for its connection", async () => {
  const [, address] = /--address (\S+)/.exec((await kwire(["capture", DUPLICATES, "--tree", "82"])).stderr)!;
  expect((await kwire(["capture", DUPLICATES, "--address", address!])).stdout).toMatch(/^ +82 /m);
});

test.each([
  ['{"id": 9007199254740993, "to": "Z\\u00fcrich\u009b"}', '{"id": 9007199254740993, "to": "Z\\u00fcrich\\u009b"}'],
  ['\ufeff{\r\n  "a": [1]\r\n}', '{"a":[1]}'],
  ['{"a": 1,}', undefined],
  [`${"[".repeat(101)}${"]".repeat(101)}`, undefined],
])("a line has JSON as valueDecoded, if it is valid and within the limits (%#)", async (value, decoded) => {
  const { stdout } = await kwire(["log", segmentOf(encodeUtf8(value)), "--records", "--ndjson"]);
  expect(JSON.parse(stdout).records[0].value).toBe(value);
  expect(/"valueDecoded":(.*)\}\]\}$/m.exec(stdout)?.[1]).toBe(decoded);
});

test.each([
  ["0119b287b16147447da0ca490d4686ee04", "19b287b1-6147-447d-a0ca-490d4686ee04"],
  ["010cbe1b86cdec49e3afb459d6936f61ba0202", "0cbe1b86-cdec-49e3-afb4-59d6936f61ba"],
])("explain knows the header value %s", async (hex, guid) => {
  expect((await kwire(["explain", "--brief", hex])).stdout).toContain(`Schema GUID ${guid}`);
});
