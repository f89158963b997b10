// @isolated: the command must load its compression codecs itself.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { readRecordsVectors } from "../core/records/vectors.ts";
import { kwire } from "./run.ts";

const directory = mkdtempSync(join(tmpdir(), "kwire-input-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

function fileOf(name: string, hex: string): string {
  const path = join(directory, name);
  writeFileSync(path, Buffer.from(hex.replaceAll(" ", ""), "hex"));
  return path;
}

/** ApiVersions v0 with correlation ID 1, and a response that has error 35 and no APIs. */
const REQUEST = "0000000c 0012 0000 00000001 0002 6d65";
const RESPONSE = "0000000a 00000001 0023 00000000";
/** Heartbeat v0 with correlation ID 2: a group "g", generation 5, a member "m". */
const OTHER = "00000016 000c 0000 00000002 0002 6d65 0001 67 00000005 0001 6d";

describe("decode reads every frame of its input", () => {
  test("requests, each by its own header", async () => {
    const { stdout, code } = await kwire(["decode"], `${REQUEST} ${OTHER}`);
    const titles = stdout.split("\n").filter((line) => /^\w/.test(line));
    expect(titles).toEqual([
      "frame 1, bytes 0x0 to 0x10",
      "ApiVersionsRequest message v0 [0x0000, 16B]",
      "frame 2, bytes 0x10 to 0x2a",
      "HeartbeatRequest message v0 [0x0000, 26B]",
    ]);
    expect(code).toBe(0);
  });

  test("responses of one API", async () => {
    const { stdout } = await kwire(["decode", "ApiVersions", "0", "--response"], `${RESPONSE} ${RESPONSE}`);
    expect(stdout.match(/ErrorCode int16 = 35/g)).toHaveLength(2);
    expect((await kwire(["decode", "ApiVersionsResponse", "0"], `${RESPONSE} ${RESPONSE}`)).stdout).toBe(stdout);
  });

  test("responses after the requests that they answer", async () => {
    const { stdout } = await kwire(["decode", "--json"], `${REQUEST} ${OTHER} ${RESPONSE}`);
    expect(stdout.match(/"message": "\w+"/g)).toEqual([
      '"message": "ApiVersionsRequest"',
      '"message": "HeartbeatRequest"',
      '"message": "ApiVersionsResponse"',
    ]);
    const { stdout: hex } = await kwire(["encode"], stdout);
    expect(hex.replaceAll("\n", "")).toBe(`${REQUEST}${OTHER}${RESPONSE}`.replaceAll(" ", ""));
  });

  test("and goes on after one that is damaged, with exit code 1", async () => {
    const unknown = "0000000c 0012 0063 00000001 0002 6d65";
    const { stdout, stderr, code } = await kwire(["decode"], `${unknown} ${REQUEST}`);
    expect(stderr).toMatch(/^frame 1, request header, byte 0x6, requestApiVersion: /);
    expect(stdout).toContain("ApiVersionsRequest message v0");
    expect(code).toBe(1);
  });
});

describe("a file as argument", () => {
  const request = fileOf("request.bin", REQUEST);
  const response = fileOf("response.bin", RESPONSE);

  test.each([
    ["a request", ["decode", request], "ApiVersionsRequest message v0"],
    [
      "what the name and version before it say",
      ["decode", "ApiVersionsResponse", "0", response],
      "ErrorCode int16 = 35",
    ],
    ["any bytes", ["explain", request], "ApiVersions request v0"],
  ])("is read as %s", async (_title, args, text) => {
    expect((await kwire(args)).stdout).toContain(text);
  });

  test("is not looked for if the name is a message's", async () => {
    expect((await kwire(["decode", "Vote"])).stderr).toMatch(/^VoteRequest needs a version/);
  });

  test.each([
    [["decode", "Vot"], /unknown API "Vot"\n {2}similar names: Vote/],
    [["decode", "./Vot"], /^\.\/Vot: no such file/],
    [["decode", "dump.bin"], /^dump\.bin: no such file/],
  ])("that is missing has another error than a misspelled name: %j", async (args, reason) => {
    const { stderr, code } = await kwire(args);
    expect(stderr).toMatch(reason);
    expect(code).toBe(1);
  });
});

describe("a log segment", () => {
  const [first, second] = ["v2/gzip/create/3", "v2/control/commit"].map(
    (id) => readRecordsVectors().find((vector) => vector.id === id)!.hex,
  );
  const segment = fileOf("00000000000000000000.log", `${first}${second}`);

  test("is recognized by its first batch", async () => {
    const { stdout, code } = await kwire(["decode", segment]);
    expect(stdout).toMatch(/^Records records .*2 batches\n/);
    expect(stdout).toContain("COMMIT");
    expect(code).toBe(0);
  });

  test("is a JSON document per batch, which encode to the same segment", async () => {
    const { stdout } = await kwire(["decode", segment, "--json"]);
    expect(stdout).toContain('"control": "COMMIT"');
    expect((await kwire(["encode"], stdout)).stdout).toBe(`${first}\n${second}\n`);
  });
});

describe("encode starts with JSON that is piped in", () => {
  const vote = "00000012 0034 0002 00000000 0000 00 00 00000003 01 00".replaceAll(" ", "");

  test("a message's value, whose message is named", async () => {
    expect((await kwire(["encode", "Vote", "2", "--frame"], '{"voterId": 3}')).stdout).toBe(`${vote}\n`);
  });

  test("nothing means the defaults", async () => {
    expect((await kwire(["encode", "Vote", "2", "--frame", "--set", "voterId=3"], " \n")).stdout).toBe(`${vote}\n`);
  });

  test.each([
    [["encode", "Vote", "2"], "3 4\n", /^standard input, line 1, column 3: invalid JSON/],
    [["encode", "Vote", "2"], "{} x", /^standard input, .*invalid JSON/],
    [["encode", "Vote", "2"], "[1]", /^standard input: expected a JSON object\n {2}.*<\/dev\/null/],
    [["encode"], "", /^standard input, line 1, column 1: invalid JSON/],
    [["encode"], '{"voterId": 3}', /expected "message" \(its name\) and "version"/],
  ])("%j refuses %j", async (args, input, reason) => {
    const { stderr, code } = await kwire(args, input);
    expect(stderr).toMatch(reason);
    expect(code).toBe(1);
  });
});
