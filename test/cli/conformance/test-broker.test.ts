import { stripVTControlCharacters } from "node:util";
import { describe, expect, test } from "vitest";
// The command loads these later, which would count as the time of the first test.
import "../../../src/cli/commands/conformance/test-command.ts";
import "../../../src/cli/commands/conformance/broker/broker-command.ts";
import "../../../src/conformance/broker/model/recorded.json" with { type: "json" };
import { ADDRESS, MadeUpBroker } from "../../conformance/broker/made-up-broker.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { kwire, type RunOptions } from "../run.ts";
import { formatRun } from "./with-model.ts";

const { file } = temporaryFiles();
const BROKEN_APIS = [
  "ListGroups",
  "DescribeGroups",
  "DescribeAcls",
  "DescribeLogDirs",
  "ListTransactions",
  "DescribeCluster",
] as const;

async function testBroker(flags: string, input = "", options: RunOptions = {}) {
  const run = await kwire(["test", "broker", ADDRESS, ...flags.split(" ")], input, { columns: 80, ...options });
  const stderr = stripVTControlCharacters(run.stderr).replaceAll(/^\d+ of \d+ checks, .*\n/gm, "");
  return { code: run.code, stdout: stripVTControlCharacters(run.stdout), stderr };
}

/** Six APIs close the connection in v1 and v2. */
function startBroker(): MadeUpBroker {
  const broker = new MadeUpBroker(`DeleteGroups:0-0 ${BROKEN_APIS.map((api) => `${api}:1-2`).join(" ")}`);
  for (const api of BROKEN_APIS) broker.replies[api] = () => "closed";
  return broker;
}

describe("the report", () => {
  const ALL = "--allow-changes --skip manners,behaviour";

  test("has the result, the table, what you must fix and the command for the first", async () => {
    startBroker();
    await expect(formatRun(await testBroker(ALL))).toMatchFileSnapshot("golden/test-broker.txt");
  });

  test("has details with --only, and everything with --verbose", async () => {
    startBroker();
    const listDetails = async (flags: string) => (await testBroker(flags)).stdout.match(/^(?:\d\. )?FAIL(?= \S+$)/gm);
    expect([await listDetails(ALL), await listDetails("--only bytes"), await listDetails(`${ALL} --verbose`)]).toEqual([
      null,
      ["1. FAIL", "2. FAIL", "3. FAIL", "4. FAIL", "5. FAIL"],
      ["1. FAIL", "2. FAIL", "3. FAIL", "4. FAIL", "5. FAIL", "6. FAIL", "7. FAIL"],
    ]);
  });

  test("is complete in JSON, with a command for each cause", async () => {
    startBroker();
    const { causes } = JSON.parse((await testBroker("--only bytes --json")).stdout);
    expect(causes).toHaveLength(6);
    expect(causes[0].command).toMatch(/^kwire test broker \S+ --only bytes\//);
  });

  test.each([
    ["127.0.0.1:2", "127.0.0.1:2"],
    ["broker.invalid:1", "broker.invalid:1"],
    ["127.0.0.2:1", "127.0.0.2:1"],
    ["localhost:1", undefined],
    ["0.0.0.0:1", undefined],
    ["127.0.0.1:2 127.0.0.1:1", undefined],
  ])("of a broker that advertises %s says that clients go to %s", async (addresses, detour) => {
    const brokers = addresses.split(" ").map((address, nodeId) => {
      const [host, port] = address.split(":");
      return { nodeId, host, port: Number(port) };
    });
    new MadeUpBroker("Metadata").replies.Metadata = () => ({ brokers });
    const flags = "--only bytes/ApiVersions/v0";
    expect(/advertises (\S+), so clients/.exec((await testBroker(flags)).stdout)?.[1]).toBe(detour);
    expect(JSON.parse((await testBroker(`${flags} --json`)).stdout).advertised).toBe(detour);
  });

  test("of a crash with several jobs blames no single check", async () => {
    const broker = new MadeUpBroker("JoinGroup:0-3");
    broker.replies.JoinGroup = () => {
      broker.isDead = true;
      return "closed";
    };
    const { stdout } = await testBroker("--allow-changes --jobs 4 --only behaviour/join-v*");
    expect(stdout).toMatch(/leave out --jobs\n\n\S+ has 1 thing that you must fix.* was among the last requests/s);
  });
});

describe("consent", () => {
  const ONLY = "--only bytes/DeleteGroups,bytes/ApiVersions";
  const TERMINAL = { isTTY: true, isTyped: true };

  test.each<[string, string, RunOptions, boolean, boolean]>([
    [ONLY, "y\n", TERMINAL, true, true],
    [ONLY, " YES\r\n", TERMINAL, true, true],
    [ONLY, "\n", TERMINAL, true, false],
    [ONLY, "yesterday\n", TERMINAL, true, false],
    [ONLY, "", TERMINAL, true, false],
    [ONLY, "y\n", { isTTY: true }, false, false],
    [ONLY, "y\n", { isTyped: true }, false, false],
    [`${ONLY} --allow-changes`, "n\n", TERMINAL, false, true],
    [`${ONLY} --list`, "y\n", TERMINAL, false, false],
  ])("with %s, %j and %j, kwire asks: %s, and changes the broker: %s", async (flags, input, options, asks, changes) => {
    const broker = startBroker();
    const { stderr } = await testBroker(flags, input, options);
    expect([stderr.includes(`Allow changes to ${ADDRESS}? [y/N] `), broker.list("DeleteGroups").length > 0]).toEqual([
      asks,
      changes,
    ]);
  });

  test("that is missing comes first, with the whole command", async () => {
    startBroker();
    const command = `\n  kwire test broker ${ADDRESS} --only 'bytes/DeleteGroups,bytes/ApiVersions'`;
    const { code, stdout } = await testBroker(ONLY);
    expect([code, stdout]).toEqual([1, expect.stringMatching(/^kwire left out 1 check /)]);
    expect(stdout).toContain(`${command} --allow-changes\n\n${ADDRESS} wasn't checked completely.`);
    expect((await testBroker(`${ONLY} --json`)).stderr).toContain(`${command} --json --allow-changes\n`);
  });
});

test.each([
  ["a:19 --allow-changes", "broker a:19 --allow-changes"],
  ["server a:19", "broker a:19"],
  ["producer", "client -- ./adapter"],
  ["-- node a.js", "codec -- node a.js"],
  ["--client -- node a.js", "client -- node a.js"],
  ["broker --verbose", "broker localhost:9092 --verbose"],
  ["broker a 19", "broker a:19"],
  ["client --verbose", "client --verbose -- ./adapter"],
  ["broker 127.0.0.1 uses --allow-changes", "broker 127.0.0.1:9092 --allow-changes"],
  ["broker --allow-changes", "broker localhost:9092"],
  ["--to a:19 --tls --skip manners", "broker --to a:19 --tls --skip manners"],
  ["--config a.properties", "broker --config a.properties"],
  ["--client --only producer -- a", "client --only producer -- a"],
  ["producer node a.js", "client -- node a.js"],
  ["client node a.js --only producer", "client --only producer -- node a.js"],
  ["client kafkajs -- node a.js", "client -- node a.js"],
  ["client a.case b.case go run go", "client --case a.case --case b.case -- go run go"],
  ["client --", "client -- ./adapter"],
  ["codec --verbose python3 -u a.py", "codec --verbose -- python3 -u a.py"],
  ["client cargo run -- fast", "client -- cargo run -- fast"],
  ["client a.case -- a", "client --case a.case -- a"],
  ["client a:19 -- a", "client -- a"],
  ["client kafkajs", "client --print-adapter kafkajs > adapter.mjs"],
  ["client $(date);`a`", "client -- '$(date);`a`'"],
])("kwire test %s gets the command %s", async (wrong, right) => {
  const { code, stderr } = await kwire(["test", ...wrong.split(" ")], "", { columns: 30 });
  expect([code, stderr]).toEqual([2, expect.stringContaining(`\n  kwire test ${right}\n`)]);
});

test("a misspelt flag isn't taken for an adapter", async () => {
  expect((await kwire(["test", "client", "--onyl", "a", "--", "b"])).stderr).toContain("Did you mean --only?");
});

test("a lost check comes before the report, in the report's words", async () => {
  startBroker().replies.ListGroups = () => ({ throttleTimeMs: -1 });
  const baseline = file("kwire-baseline 1 broker\nbytes/ListGroups/v1\n");
  const { code, stdout } = await testBroker(`--only bytes --baseline ${baseline}`);
  expect([code, stdout]).toEqual([
    3,
    expect.stringMatching(
      /\nLOST bytes\/ListGroups\/v1\n {2}failed: .* no longer passes 1 check of its baseline.*\n {2}- ListGroups returns the wrong/s,
    ),
  ]);
});

test.each([
  ["test c", /^client\t.*\ncodec\t/],
  ["test broker --tls-i", /^--tls-insecure\t/],
  ["test codec --print-adapter km", /^kmsg\n/],
  ["test client -- ./", /^:0\n$/],
])("a shell completes kwire %s", async (words, expected) => {
  expect((await kwire(["completion", "complete", "--", ...words.split(" ")])).stdout).toMatch(expected);
});

test.each(
  [
    [
      `--only bytes/ApiVersions --baseline ${file(`kwire-baseline 1 broker\nbytes/ApiVersions/v4\n`)}`,
      3,
      "no longer passes 1 check of its baseline",
    ],
    ["--only uses", 1, "wasn't checked"],
    ["--only uses,bytes/ApiVersions", 1, "wasn't checked completely"],
  ].map(([flags, code, answer]) => ({ flags: String(flags), code, answer })),
)("a run without a failure can say that the broker $answer", async ({ flags, code, answer }) => {
  startBroker();
  expect(await testBroker(flags)).toMatchObject({
    code,
    stdout: expect.stringContaining(`${ADDRESS} ${answer}.`),
  });
});

test("the details have the request's values and the broker's error message", async () => {
  new MadeUpBroker("CreateTopics:4-4").replies.CreateTopics = ({ body }) => ({
    topics: [{ name: body.topics[0].name, errorCode: -1, errorMessage: "no disk" }],
  });
  const { stdout } = await testBroker("--allow-changes --only behaviour/topics/create");
  expect(stdout).toMatch(
    /Request: \{topics: \[\{name: "<name>",.*validateOnly:\s+false\}\n {2}Your error message: "no disk"\n/s,
  );
});

test("Ctrl-C prints the report so far, and says so once", async () => {
  const { replies } = startBroker();
  replies.DescribeGroups = () => ({ throttleTimeMs: -1 });
  replies.ListGroups = () => void process.listeners("SIGINT").at(-1)!("SIGINT");
  const { code, stdout, stderr } = await testBroker("--only bytes");
  expect([code, stderr.includes("interrupted")]).toEqual([1, false]);
  expect(stdout).toMatch(
    /^The run ended early: interrupted\n\n\S+ has 1 difference from Kafka.*\n.* because the run ended early\./,
  );
});

test("an entry names the encoder's mistake", async () => {
  new MadeUpBroker("ListGroups:1-1").replies.ListGroups = () => new Uint8Array(6);
  const { stdout } = await testBroker("--skip uses,manners,behaviour");
  expect(stdout.slice(stdout.indexOf(" 1. "), stdout.indexOf("Kafka handles")).trim()).toMatchInlineSnapshot(`
    "1. ListGroups returns bytes that don't decode. The request is v1, but the
        response is v0. The message lacks ThrottleTimeMs, an int32 before ErrorCode
        (new in v1). The fix makes up a value: 0. Or, about as likely: The message
        lacks Groups, an array after ErrorCode."
  `);
});

test.each([
  [
    "./broker --data d",
    "expected -- before the broker's command:\n  kwire test broker 127.0.0.1:19092 -- ./broker --data d",
  ],
  ["--", "expected the broker's command after --"],
  ["--alow-changes -- ./broker", "Did you mean --allow-changes?"],
])("the words %j after a broker's address are a wrong call", async (words, message) => {
  const { stderr } = await kwire(["test", "broker", "127.0.0.1:19092", ...words.split(" ")]);
  expect(stderr).toContain(message);
});
