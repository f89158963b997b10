import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { strToU8, zipSync } from "fflate";
import { afterAll, describe, expect, test } from "vitest";
import { readVectors } from "../core/vectors/vectors.ts";
import { posixTest } from "../posix.ts";
import { kwire } from "./run.ts";

const golden = (name: string): string => readFileSync(new URL(`golden/${name}`, import.meta.url), "utf8");
const tree = (name: string): string => readFileSync(new URL(`../inspect/page/data/${name}`, import.meta.url), "utf8");
const directory = mkdtempSync(join(tmpdir(), "kwire-cli-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const VOTE_RESPONSE = "0000001c 00000000 00 0000 02 01 02 00000000 0000 00000000 00000000 00 00 00 00";

/** Its float64 is infinite. */
const QUOTA_LINE = '{"schema":"ClientQuotaRecord","version":0,"hex":"01017ff00000000000000000"}';

describe("whole output", () => {
  test.each([
    ["show-vote-2.txt", ["show", "Vote", "2"]],
    ["diff-fetch-12-13.txt", ["diff", "Fetch", "12", "13"]],
    ["diff-vote-1-2.txt", ["diff", "Vote", "1", "2"]],
    ["diff-vote.txt", ["diff", "Vote"]],
    ["diff-produce-6-7.txt", ["diff", "Produce", "6", "7", "--fields"]],
    ["diff-heartbeat-3.6-3.7.txt", ["diff", "68", "0", "--release", "3.6", "--to-release", "3.7", "--fields"]],
    ["list.txt", ["list"]],
    ["help.txt", ["--help"]],
    ["help-decode.txt", ["decode", "--help"]],
    ["help-encode.txt", ["encode", "--help"]],
    ["help-show.txt", ["show", "--help"]],
    ["help-diff.txt", ["diff", "--help"]],
    ["help-list.txt", ["list", "--help"]],
    ["help-compat.txt", ["compat", "--help"]],
    ["compat-2.8-4.4.txt", ["compat", "2.8", "4.4"]],
    ["help-catalog.txt", ["catalog", "--help"]],
    ["help-errors.txt", ["errors", "--help"]],
    ["errors-6.txt", ["errors", "6"]],
    ["errors-heartbeat.txt", ["errors", "--api", "Heartbeat"]],
    ["help-explain.txt", ["explain", "--help"]],
    ["explain-369295617.txt", ["explain", "369295617"]],
    ["explain-request.txt", ["explain", "0000001b001200030000000700096b61666b612d636c6900026b04312e3200"]],
    [
      "explain-repair.txt",
      [...["explain", "--as", "ApiVersions 4 response", "--no-tree"], "0000001200000000000002001200000004000000000000"],
    ],
    ["help-generate-ts.txt", ["generate", "ts", "--help"]],
    ["help-generate-runtime.txt", ["generate", "runtime", "--help"]],
    ["help-schema.txt", ["schema", "--help"]],
    ["help-schema-check.txt", ["schema", "check", "--help"]],
  ])("%s", async (name, args) => {
    const { stdout, code } = await kwire(args);
    expect(stdout).toBe(golden(name));
    expect(code).toBe(0);
  });

  test("show --tree is the page's tree", async () => {
    expect((await kwire(["show", "Vote", "2", "--request", "--tree"])).stdout).toBe(tree("vote-request-v2.tree.txt"));
    expect((await kwire(["show", "Vote", "2", "--response", "--tree"])).stdout).toBe(tree("vote-response-v2.tree.txt"));
  });
});

describe("explain", () => {
  test("reads a dump from standard input, and says where it differs from what it is said to be", async () => {
    const dump =
      "00000000: 0000 0013 0000 0007 0000 0200 1200 0000  ................\n00000010: 0400 0000 0000 00                        .......\n";
    const { stdout, code } = await kwire(["explain"], dump);
    expect(stdout).toContain("23 bytes, read from a hex dump");
    expect(stdout).toContain("ApiVersions response v3 to v5\n");
    expect(code).toBe(0);
  });

  test("--json has the verdicts, their readings and fixes", async () => {
    const { stdout } = await kwire(["explain", "--json", "--as", "Vote 2 request", "00"]);
    expect(JSON.parse(stdout).verdicts[0]).toMatchObject({
      kind: "request",
      certainty: "certain",
      error: { byteOffset: expect.any(Number) },
    });
  });

  test("--lines prints a line for each line, also for one that can't be read", async () => {
    const { stdout } = await kwire(["explain", "--lines"], '{"text":"369295617"}\n{"hex":"0"}\n[]\n');
    expect(
      stdout
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line)),
    ).toEqual([
      { readings: [{ title: expect.stringContaining("TLS ClientHello") }] },
      { error: expect.stringContaining('expected "hex"') },
      { error: "expected a JSON object" },
    ]);
  });

  test("text that nothing is found in has exit code 1", async () => {
    expect((await kwire(["explain", "please help"])).code).toBe(1);
  });

  test.each([
    [["--as", "Fetch 99", "00"], "got v99"],
    [["missing.bin"], "missing.bin"],
  ])("%j is an error", async (args, text) => {
    expect(await kwire(["explain", ...args])).toMatchObject({ stdout: "", stderr: expect.stringContaining(text) });
  });

  test("empty input has no bytes", async () => {
    expect((await kwire(["explain"], "")).stdout).toMatch(/^No bytes\n/);
  });
});

describe("records", () => {
  const empty =
    "0000000000000000000000310000000002ebe0020300000000000000000000000000000000000000000000ffffffffffffffffffffffffffff00000000";

  test("decode --records names every byte of a batch; --json has the values", async () => {
    expect((await kwire(["decode", "--records"], empty)).stdout).toContain("crc uint32 = 3957326339 (0xebe00203)");
    expect(JSON.parse((await kwire(["decode", "--records", "--json"], empty)).stdout)).toMatchObject({
      magic: 2,
      records: [],
    });
  });

  test("decode --lines answers for records, as for messages", async () => {
    const { stdout } = await kwire(["decode", "--lines"], `{"schema":"records","hex":"${empty}"}\n`);
    expect(JSON.parse(stdout)).toMatchObject({ sizeInBytes: 61, validBytes: 61, batches: [{ magic: 2, valid: true }] });
  });
});

describe("presets and bytes", () => {
  test("encode --preset fills a message; --print-json shows it", async () => {
    const { stdout } = await kwire(["encode", "FetchResponse", "12", "--preset", "realistic", "--print-json"]);
    expect(JSON.parse(stdout).body.responses[0].topic).toBe("orders");
  });

  test("diff --bytes compares two messages field by field, with exit code 1 if they differ", async () => {
    const a = (await kwire(["encode", "Vote", "2", "--sample", "--frame"])).stdout.trim();
    const b = (await kwire(["encode", "Vote", "2", "--sample", "--frame", "--set", "voterId=7"])).stdout.trim();
    const { stdout, code } = await kwire(["diff", "--bytes", a, b]);
    expect(stdout).toContain("VoterId int32 = 7");
    expect(code).toBe(1);
    expect((await kwire(["diff", "--bytes", a, a])).code).toBe(0);
  });

  test.each([
    [["decode", "Metadata", "0"], "0003000000000001000474657374 00000000", "without the int32 size: --no-size-prefix"],
    [
      ["decode"],
      "0003000000000001000474657374 00000000",
      "this is Metadata request v0 without the int32 size: --no-size-prefix",
    ],
    [
      ["decode", "FindCoordinator", "0", "--response"],
      "0000 00000001 0004 686f7374 00002384",
      "size and header: --body",
    ],
  ])("%j says which framing the bytes have", async (args, bytes, hint) => {
    const { stderr, code } = await kwire(args, bytes);
    expect(stderr).toContain(hint);
    expect(code).toBe(1);
  });

  test("decode names the nearest repair", async () => {
    const { stderr, code } = await kwire(
      ["decode", "ApiVersions", "4", "--response"],
      "00000016000000000000021200000004000000000000",
    );
    expect(stderr).toMatch(/Fix: Insert 00 at 0xb, and set the size to 19/);
    expect(code).toBe(1);
  });
});

describe("gotchas", () => {
  test("are listed by group, and each is explained with its bytes", async () => {
    expect((await kwire(["gotchas"])).stdout).toContain(
      "\n  client-id                client_id is never a compact string\n",
    );
    const { stdout } = await kwire(["gotchas", "api-versions-fallback"]);
    expect(stdout).toContain("00 00 00 10 00 00 00 07 00 23 00 00 00 01 00 12 00 00 00 05");
    expect(stdout).toContain("Seen in: kwire show ApiVersions 0,");
  });

  test("of a page are what show --gotchas prints", async () => {
    const { stdout } = await kwire(["show", "ApiVersions", "4", "--gotchas"]);
    expect(stdout).toMatch(/^ApiVersions responses always use header v0\n/);
    expect((await kwire(["show", "Metadata", "8", "--gotchas"])).stdout).not.toContain(
      "client_id is never a compact string",
    );
  });

  test("an unknown ID is bad input", async () => {
    expect(await kwire(["gotchas", "nope"])).toMatchObject({ stdout: "", code: 1 });
  });
});

describe("decode", () => {
  test("a request names its own API and version, as hex or raw", async () => {
    const { stdout: hex } = await kwire(["encode", "Vote", "2", "--sample", "--frame"]);
    expect((await kwire(["decode"], hex)).stdout).toBe(tree("vote-request-v2.tree.txt"));
    expect((await kwire(["decode"], Buffer.from(hex.trim(), "hex"))).stdout).toBe(tree("vote-request-v2.tree.txt"));
  });

  test("a response's API and version are given", async () => {
    expect((await kwire(["decode", "Vote", "2", "--response"], VOTE_RESPONSE)).stdout).toBe(
      tree("vote-response-v2.tree.txt"),
    );
    expect((await kwire(["decode", "VoteResponse", "v2"], VOTE_RESPONSE)).stdout).toBe(
      tree("vote-response-v2.tree.txt"),
    );
  });

  test("--kafka-json has header and body under the names of Kafka's request log", async () => {
    const { stdout } = await kwire(["decode", "Vote", "2", "--response", "--kafka-json"], VOTE_RESPONSE);
    const partition = { partitionIndex: 0, errorCode: 0, leaderId: 0, leaderEpoch: 0, voteGranted: false };
    const response = { errorCode: 0, topics: [{ topicName: "", partitions: [partition] }] };
    expect(JSON.parse(stdout)).toEqual({ responseHeader: { correlationId: 0 }, response });
  });

  test("truncated bytes give the partial tree, the located error, and exit code 1", async () => {
    const { stdout, stderr, code } = await kwire(["decode", "Vote", "2", "--response"], VOTE_RESPONSE.slice(0, 26));
    expect(stdout).toContain("ErrorCode int16");
    expect(stderr).toMatch(/^Vote response v2, byte 0x/);
    expect(code).toBe(1);
  });

  test("a request of an unknown version keeps its header, and the error says where", async () => {
    const { stdout, stderr, code } = await kwire(["decode"], "0000000c 0012 0063 00000007 0002 6d65");
    expect(stdout).toContain("request_api_key int16 = 18 (ApiVersions) [0x0004, 2B]");
    expect(stdout).toContain('client_id nullable_string = "me" (int16 len=2)');
    expect(stderr).toMatch(
      /^request header, byte 0x6, requestApiVersion: expected ApiVersions v0-5, got v99\n.* newer Kafka/,
    );
    expect(code).toBe(1);
  });

  test("leftover bytes are shown, and are an error", async () => {
    const { stdout, stderr, code } = await kwire(["decode", "Vote", "2", "--response"], `${VOTE_RESPONSE} aabb`);
    expect(stdout).toContain("leftover [0x0020, 2B]");
    expect(stderr).toContain("2 bytes are left after the message");
    expect(code).toBe(1);
  });

  test("--lines answers line by line, and so does encode --lines", async () => {
    const vectors = [...readVectors()].filter(({ schema }) => schema === "VoteRequest");
    // Their strings hold U+2028 too, which ends no line.
    const questions = vectors.map(({ schema, version, body }) => JSON.stringify({ schema, version, hex: body }));
    const answers = await kwire(
      ["decode", "--lines"],
      `${questions.join("\n")}\n{"schema":"Nope","version":1,"hex":""}\n`,
    );
    const lines = answers.stdout.trim().split("\n");
    expect(lines.length).toBe(vectors.length + 1);
    expect(lines.at(-1)).toContain('"error":"unknown message');
    for (const line of lines.slice(0, -1)) expect(line).toContain('"remaining":0,"canonical":true');
    const back = lines
      .slice(0, -1)
      .map((line, i) => line.replace("{", `{"schema":"VoteRequest","version":${vectors[i]!.version},`));
    const hex = (await kwire(["encode", "--lines"], back.join("\n"))).stdout.trim().split("\n");
    // The answers carry unknown tags and records in the shape that encode takes.
    expect(hex.map((line) => JSON.parse(line).hex)).toEqual(vectors.map(({ body }) => body));
  });
});

test("--lines answers every line, whatever is wrong with one", async () => {
  const decoded = await kwire(
    ["decode", "--lines"],
    ["[]", "{", '{"schema":"VoteRequest","version":1e999}', QUOTA_LINE].join("\n"),
  );
  const answers = decoded.stdout.trim().split("\n");
  expect(answers.map((line) => Object.keys(JSON.parse(line))[0])).toEqual(["error", "error", "error", "json"]);
  const [unplaced, last] = (
    await kwire(
      ["encode", "--lines"],
      [
        '{"schema":"VoteRequest","version":2,"json":5,"records":[{"path":"a","hex":""}]}',
        '{"schema":"VoteRequest","version":0,"json":{}}',
      ].join("\n"),
    )
  ).stdout.split("\n");
  expect(JSON.parse(unplaced!)).toEqual({ error: "no such struct in the JSON" });
  expect(JSON.parse(last!)).toEqual({ hex: "000100" });
});

describe("diff", () => {
  const firstLine = async (args: readonly string[]): Promise<string> =>
    (await kwire(["diff", ...args])).stdout.split("\n")[0]!;

  test.each([
    ["two versions", ["Fetch", "4", "18", "--fields"], "Fetch v4 → v18"],
    ["two versions backwards", ["Fetch", "13", "12", "--fields"], "Fetch v13 → v12"],
    ["one version and the one before it", ["FetchRequest", "v13", "--fields"], "Fetch v12 → v13"],
    [
      "the newest versions of two releases",
      ["Vote", "--release", "3.8", "--to-release", "4.4"],
      "Vote v0 in 3.8 → v2 in 4.4",
    ],
    [
      "an API that has another name in one of the releases",
      ["AlterPartition", "0", "--release", "3.0", "--to-release", "3.9"],
      "AlterPartition v0 in 3.0 → v0 in 3.9",
    ],
    ["a message without header", ["RegisterBrokerRecord", "0", "3"], "RegisterBrokerRecord v0 → v3"],
  ])("%s", async (_title, args, line) => {
    expect(await firstLine(args)).toBe(line);
  });

  test("--json has what changed and the bytes of both, of one message where it is asked for", async () => {
    const [request, ...others] = JSON.parse((await kwire(["diff", "Vote", "1", "2", "--request", "--json"])).stdout);
    expect(others).toEqual([]);
    expect(request).toMatchObject({
      message: "VoteRequest",
      older: { version: 1, size: 82 },
      newer: { version: 2, size: 83 },
      fields: [{ kind: "added", path: "Topics.Partitions.PreVote", facts: { type: "bool", nullable: false } }],
    });
    expect(request.bytes).toContainEqual({
      kind: "added",
      newer: { name: "Topics[0].Partitions[0].PreVote", type: "bool", value: "false", start: 79, end: 80, hex: "00" },
    });
    const steps = JSON.parse((await kwire(["diff", "Vote", "--json"])).stdout);
    expect(steps.map(({ version }: { version: number }) => version)).toEqual([0, 1, 2]);
  });
});

describe("wrong use", () => {
  test.each([
    ["half an error's name with a slip in it", ["errors", "not_leadr"], 1, /similar names: .*NOT_LEADER_OR_FOLLOWER/],
    ["an unknown API names what is close", ["show", "Vot"], 1, /unknown API "Vot"\n {2}similar names: Vote/],
    ["an unknown version names what there is", ["show", "Vote", "9"], 1, /^expected Vote v0-2, got v9/],
    [
      "an unknown version of a gone API names what there was",
      ["show", "LeaderAndIsr", "8"],
      1,
      /^expected LeaderAndIsr v0-7, got v8/,
    ],
    ["more than two versions", ["diff", "Fetch", "1", "2", "3"], 2, /^expected at most 2 versions, got 3/],
    ["the oldest version alone", ["diff", "Fetch", "0"], 2, /^v0 is the oldest version of Fetch: name the version/],
    ["an unknown version to compare with", ["diff", "Fetch", "12", "99"], 1, /^expected Fetch v0-18, got v99/],
    [
      "a message that the other release has no more",
      ["diff", "LeaderAndIsr", "7", "--to-release", "4.4"],
      1,
      /^LeaderAndIsr has no versions in Kafka 4.4/,
    ],
    [
      "an unknown release to compare with",
      ["diff", "Fetch", "12", "--to-release", "1.0"],
      1,
      /^no schemas for Kafka 1.0/,
    ],
    [
      "an unknown release says which there are",
      ["list", "--release", "2.2"],
      1,
      /^no schemas for Kafka 2.2\n.*2.3 to 4.4/,
    ],
    ["a version that isn't a number", ["show", "Vote", "two"], 2, /expected a version: 2 or v2/],
    ["an unknown option", ["show", "Vote", "--nope"], 2, /unknown option/],
    ["a missing name points to the command's help", ["show"], 2, /\(see kwire show --help\)/],
    ["so does a missing option", ["generate", "ts"], 2, /\(see kwire generate ts --help\)/],
    ["an unknown command points to the help of all", ["frobnicate"], 2, /\(see kwire --help\)/],
    ["two parts at once", ["show", "Vote", "2", "--tree", "--json"], 2, /cannot be used with/],
    [
      "a value that does not fit",
      ["encode", "VoteRequest", "2", "--set", "voterId=x"],
      1,
      /^VoteRequest v2, voterId: expected an integer/,
    ],
    [
      "a path that leads nowhere",
      ["encode", "VoteRequest", "2", "--set", "nope=1"],
      1,
      /^nope: VoteRequest has no field "nope"/,
    ],
    ["a file that is not there", ["schema", "check", "/nonexistent.json"], 1, /no such file/],
  ])("%s", async (_title, args, code, stderr) => {
    const run = await kwire(args);
    expect(run.stderr).toMatch(stderr);
    expect(run.stdout).toBe("");
    expect(run.code).toBe(code);
  });
});

describe("schemas of one's own", () => {
  const schema = (extra: string): string =>
    `// mine\n{ "apiKey": 900, "type": "data", "name": "Mine", "validVersions": "0", "flexibleVersions": "0+",\n  "fields": [ { "name": "A", "type": "int8", "versions": "0+"${extra} } ] }`;

  test("schema check prints file:line:col: /path: text", async () => {
    const file = join(directory, "broken.json");
    writeFileSync(file, schema(', "nope": 1'));
    const { stdout, code } = await kwire(["schema", "check", file]);
    expect(stdout).toMatch(/broken\.json:3:\d+: \/fields\/0\/nope: /);
    expect(code).toBe(1);
  });

  posixTest("schema check stops reading a file that has no end", async () => {
    expect(await kwire(["schema", "check", "/dev/zero"])).toMatchObject({
      code: 1,
      stderr: "/dev/zero: expected at most 1048576 bytes\n",
    });
  });

  test("--schemas reads a file or a jar", async () => {
    const file = join(directory, "Mine.json");
    writeFileSync(file, schema(""));
    const jar = join(directory, "mine.jar");
    writeFileSync(jar, zipSync({ "common/message/Mine.json": strToU8(schema("")) }));
    for (const path of [file, jar])
      expect((await kwire(["show", "Mine", "0", "--tree", "--schemas", path])).stdout).toContain(
        "A int8 = 0 [0x0002, 1B]",
      );
    expect((await kwire(["list", "--schemas", join(directory, "none")])).stderr).toContain("no such file or directory");
  });
});

describe("generate ts", () => {
  const out = join(directory, "generated");
  test("--messages can be repeated, but needs a name", async () => {
    const { stderr, code } = await kwire([
      ...["generate", "ts", "--out", out, "--messages", "Vote:2", "--messages", "Heartbeat:4"],
    ]);
    expect(stderr).toContain("4 messages in 4 versions");
    expect(code).toBe(0);
    for (const names of ["", " , "])
      expect((await kwire(["generate", "ts", "--out", out, "--messages", names])).code).toBe(2);
  });

  test("the error names a path that can't be written", async () => {
    const file = join(directory, "no-directory");
    writeFileSync(file, "");
    const { stderr, code } = await kwire(["generate", "ts", "--out", file, "--messages", "Vote:2"]);
    expect(stderr).toContain(`${file}: a file already has this name`);
    expect(code).toBe(1);
  });
});

describe("options that would do nothing are refused, with exit code 2", () => {
  test.each<[string[], RegExp]>([
    [["encode", "Vote", "2", "--frame", "--body"], /'--body' cannot be used with option '--frame'/],
    [["encode", "Vote", "2", "--print-json", "--binary"], /'--print-json' cannot be used with option '--binary'/],
    [
      ["encode", "Vote", "2", "--from-json", "-", "--sample"],
      /'--from-json <file>' cannot be used with option '--sample'/,
    ],
    [["encode", "Vote", "2", "--lines"], /--lines needs no name/],
    [["encode", "VoteRequest", "2", "--response"], /--response needs an API name, got VoteRequest/],
    [["decode", "--lines", "--json"], /'--lines' cannot be used with option '--json'/],
    [["decode", "--records", "--no-size-prefix"], /'--records' cannot be used with option '--no-size-prefix'/],
    [["decode", "--body"], /--body needs a message name/],
    [["encode", "--sample"], /--sample needs a message name/],
    [["list", "--messages", "--listener", "broker"], /'--listener <name>' cannot be used with option '--messages'/],
    [["errors", "35", "--api", "Vote"], /--api lists errors/],
    [["diff", "Vote", "--as", "Vote 2"], /--as needs --bytes/],
    [["diff", "--bytes", "00", "00", "--fields"], /'--bytes' cannot be used with option '--fields'/],
  ])("%j", async (args, reason) => {
    const { stderr, stdout, code } = await kwire(args);
    expect(stderr).toMatch(reason);
    expect(stderr).toMatch(/see kwire \w+ --help/);
    expect({ stdout, code }).toEqual({ stdout: "", code: 2 });
  });
});

test("a file that cannot be read is named in the same words by every command, with exit code 1", async () => {
  const commands = (file: string): string[][] => [
    ["encode", "Vote", "2", "--from-json", file],
    ["compat", "--response", file],
    ["schema", "check", file],
  ];
  const missing = join(directory, "missing");
  for (const args of commands(missing))
    expect(await kwire(args)).toEqual({ stdout: "", stderr: `${missing}: no such file\n`, code: 1 });
  for (const args of [
    ...commands(directory).filter(([name]) => name !== "schema"),
    ["diff", "--bytes", directory, directory],
  ])
    expect(await kwire(args)).toEqual({ stdout: "", stderr: `${directory}: it is a directory\n`, code: 1 });
  const broken = join(directory, "broken.json");
  writeFileSync(broken, "{");
  expect((await kwire(["encode", "Vote", "2", "--from-json", broken])).stderr).toContain(
    `${broken}, line 1, column 2: invalid JSON`,
  );
});

test("names that every object inherits aren't fields of JSON", async () => {
  for (const name of ["__proto__", "constructor", "toString"]) {
    const { stderr, code } = await kwire(["encode", "Vote", "2", "--from-json", "-"], `{"${name}": {"voterId": 5}}`);
    expect({ stderr, code }).toMatchObject({ stderr: expect.stringContaining(`no field "${name}"`), code: 1 });
  }
});
