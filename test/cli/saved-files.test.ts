import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { describe, expect, test } from "vitest";
import { Terminal } from "../../src/cli/io/terminal.ts";
import { run } from "../../src/cli/run.ts";
import { parseSchema } from "../../src/core/schema/index.ts";
import { kwire } from "./run.ts";

const DATA = "test/cli/data";
const read = (name: string): Buffer => readFileSync(`${DATA}/${name}`);
const textOf = (name: string): string => read(name).toString("utf16le").slice(1);
const VOTE = '"schema":"VoteRequest","version":0';

describe.each<[string, (text: string) => Buffer]>([
  ["UTF-8 with a mark", (text) => Buffer.from(`\ufeff${text}`)],
  ["UTF-16LE", (text) => Buffer.from(`\ufeff${text}`, "utf16le")],
  ["UTF-16BE", (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16()],
])("%s", (_, save) => {
  test.each([
    ["encode", textOf("message-utf16.json")],
    ["encode --lines", textOf("lines-utf16.jsonl")],
    ["compat --response -", textOf("api-versions-utf16.json")],
    ["decode", "0000000e 0012 0000 00000001 0004 64656d6f"],
  ])("%s gives the same result as for UTF-8", async (command, text) => {
    const { stdout } = await kwire(command.split(" "), text);
    expect(await kwire(command.split(" "), save(text))).toEqual({ stdout, stderr: "", code: 0 });
  });

  test("lines can arrive byte by byte, and a character can contain the byte of a line feed", async () => {
    const bytes = save(`{${VOTE},"json":{"clusterId":"\u0100\u0a05\u0100"}}\r\n`.repeat(2));
    let text = "";
    const stdout = {
      write(content: unknown, done?: () => void): void {
        text += content;
        done?.();
      },
    };
    const stdin = Readable.from(Array.from(bytes, (byte) => Buffer.of(byte)));
    await run(["encode", "--lines"], new Terminal({ stdin, stdout, stderr: stdout, colours: false }));
    expect(text).toBe('{"hex":"08c480e0a885c4800100"}\n'.repeat(2));
  });
});

describe("Windows-1252", () => {
  const save = (text: string): Buffer => Buffer.from(text, "latin1");
  const HEADER = '"requestHeader":{"requestApiKey":18,"requestApiVersion":0,"correlationId":1,"clientId":"café"}';
  const JSON_REQUEST = `{"message":"ApiVersionsRequest","version":0,${HEADER},"request":{}}`;
  const LITERAL = String.raw`b'\x00\x00\x00\x0e\x00\x12\x00\x00\x00\x00\x00\x01\x00\x04café'`;

  test.each([
    ["explain --brief", "René: org.apache.kafka.common.errors.RecordTooLargeException"],
    ["explain --brief", '{"user": "René", "error": "org.apache.kafka.common.errors.RecordTooLargeException"}'],
    ["decode", "00000000: 0000 000e 0012 0000 0000 00e9 0004 6465  ...........é..de\n00000010: 6d6f  mo\n"],
  ])("%s reads %j as in UTF-8", async (command, text) => {
    const { stdout } = await kwire(command.split(" "), text);
    expect(await kwire(command.split(" "), save(text))).toMatchObject({ stdout, code: 0 });
  });

  test.each([
    ["encode", JSON_REQUEST],
    ["explain", JSON_REQUEST],
    ["send --to 127.0.0.1:1", JSON_REQUEST],
    ["send --to 127.0.0.1:1", LITERAL],
    ["explain", LITERAL],
    ["decode", LITERAL],
  ])("%s refuses %s, because it is for the wire", async (command, text) => {
    const stderr = expect.stringContaining("expected UTF-8, got invalid bytes\n  save the file as UTF-8");
    expect(await kwire(command.split(" "), save(text))).toEqual({ stdout: "", stderr, code: 1 });
  });

  test("send reads a dump with such a letter in its column of characters", async () => {
    const dump = "00000000: 0000 000e 0012 0000 0000 00e9 0004 6465  ...........é..de\n00000010: 6d6f  mo\n";
    expect((await kwire(["send", "--to", "127.0.0.1:1"], save(dump))).stderr).toMatch(/^cannot connect/);
  });
});

test("a schema can be UTF-16", async () => {
  expect((await kwire(["schema", "check", `${DATA}/schema-utf16.json`])).stderr).toBe("1 file checked, no errors\n");
});

test("validVersions that end before they start fail the check", () => {
  const text = '{"name":"A","type":"data","validVersions":"2-0","flexibleVersions":"none"}';
  expect(parseSchema(text, "A.json").problems).toMatchObject([{ severity: "error", path: "/validVersions" }]);
});

const SEGMENT = "test/cli/logdir/java-txn-0/00000000000000000002.log";

test.each([
  [`encode ${DATA}/misspelled-request.json`, 'unknown key "Request" (did you mean "request"?)'],
  [`encode ${DATA}/misspelled-header.json`, 'unknown key "header" (did you mean "requestHeader"?)'],
  ["encode Vote 2 --set voter_id=1", 'did you mean "voterId"?'],
  [`encode Vote 2 ${DATA}/vote-windows-1252.json`, "expected UTF-8, got invalid bytes"],
  [`decode ${DATA}/request-redirected.bin`, "saved as UTF-16 text"],
  ...["decode", "log", "encode", "schema check", "compat --response"].map((command) => [
    `${command} examples/broker.pcap.gz`,
    "run kwire capture examples/broker.pcap.gz",
  ]),
  [`capture ${SEGMENT}`, `run kwire log ${SEGMENT}`],
  [`log ${DATA}/message-utf16.json`, "run kwire encode"],
  [`encode ${DATA}/schema-utf16.json`, "run kwire schema check"],
])("%s fails with: %s", async (command, reason) => {
  expect(await kwire(command.split(" "))).toEqual({ stdout: "", stderr: expect.stringContaining(reason), code: 1 });
});

const vote = { message: "VoteRequest", version: 2 };

test.each([
  [{ Message: "VoteRequest", version: 2 }, 'mean "message"'],
  [{ ...vote, response: {} }, 'unknown key "response"'],
  [{ ...vote, request: {}, body: {} }, "got both"],
  [{ ...vote, request: {}, sizePrefx: false }, 'mean "sizePrefix"'],
  [{ ...vote, request: {}, voterId: 3 }, 'unknown key "voterId"'],
  [{ ...vote, fields: { voterId: 3 } }, 'unknown key "fields"'],
  [{ ...vote, sizePrefix: "false" }, "sizePrefix: expected true or false"],
  [{ ...vote, requestHeader: { client_id: "a" } }, 'mean "clientId"'],
  [{ ...vote, body: { topics: [{ name: "a" }] } }, 'mean "topicName"'],
  [{ ...vote, body: { unknownTaggedFields: [{ tag: 1, Data: "" }] } }, 'mean "data"'],
  [{ magic: 2, records: [{ vaule: "a" }] }, 'mean "value"'],
  [{ magic: 2, records: [{ value: { base64: "", hex: "00" } }] }, 'unknown key "hex"'],
])("encode refuses %j", async (json, reason) => {
  expect(await kwire(["encode"], JSON.stringify(json))).toEqual({
    stdout: "",
    stderr: expect.stringContaining(reason),
    code: 1,
  });
});

test.each(["0000000b00120000000000070001 63", "0000000c00120000000000070001 63 ff"])(
  "a key of your own in the JSON of %s gets a warning, and changes no byte",
  async (hex) => {
    const json = JSON.parse((await kwire(["decode", "--json"], hex)).stdout);
    expect(await kwire(["encode"], JSON.stringify({ ...json, note: "from staging" }))).toEqual({
      stdout: `${hex.replaceAll(" ", "")}\n`,
      stderr: 'warning: ignoring unknown keys: "note"\n',
      code: 0,
    });
  },
);

test("a syntax error names its line in the whole input", async () => {
  const input = read("lines-error-in-line-2.jsonl");
  const { stdout, stderr } = await kwire(["encode", "--lines"], input);
  expect(stdout).toContain('{"error":"line 2, column');
  expect(stderr).toBe("1 line failed: line 2\n");
  expect((await kwire(["encode"], input)).stderr).toContain("line 2, column");
});

test("--lines refuses a misspelled key and other encodings, and warns of a program's own key", async () => {
  const lines = ['"json":{},"unknowntags":[]', '"json":{"clusterId":"é"}', '"json":{},"id":7'];
  const input = Buffer.from(lines.map((line) => `{${VOTE},${line}}\n`).join(""), "latin1");
  const { stdout, stderr } = await kwire(["encode", "--lines"], input);
  expect(stdout).toMatch(/did you mean.*\n.*expected UTF-8.*\n\{"hex":"000100"\}\n$/);
  expect(stderr).toBe("warning: line 3: ignoring unknown keys: id\n2 lines failed, the first is line 1\n");
});
