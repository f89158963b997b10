// What the command prints about a broker. Kafka's side is from the real recordings.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { failureDetails } from "../../../src/cli/commands/conformance/broker/failure-text.ts";
import { formatBody } from "../../../src/cli/commands/conformance/broker/obstacle-text.ts";
import { type CheckFailure, listChecks } from "../../../src/conformance/broker/index.ts";
import { readBatches } from "../../../src/core/records/index.ts";
import { listRules } from "../../../src/core/rules/index.ts";
// The command loads these later, which would count as the time of the first test.
import "../../../src/cli/commands/conformance/broker/broker-command.ts";
import "../../../src/conformance/broker/model/recorded.json" with { type: "json" };
import { kwire } from "../../cli/run.ts";
import { ADDRESS, MadeUpBroker } from "./made-up-broker.ts";

const folder = mkdtempSync(join(tmpdir(), "kwire-report-"));
afterAll(() => rmSync(folder, { recursive: true }));
const [KNOWN, JUNIT] = [join(folder, "known.txt"), join(folder, "junit.xml")];
const TOPICS = "Metadata CreateTopics DeleteTopics Produce:3-9 ListOffsets:1-1";

/** Returns the exit code and both outputs, with a fixed word for the prefix. */
async function check(only: string, flags: string[] = [], options?: { columns: number; isTTY?: boolean }) {
  const { code, stdout, stderr } = await kwire(["test", "broker", ADDRESS, "--only", only, ...flags], "", options);
  const mask = (text: string): string => text.replaceAll(/kwire-conformance-\w{8}/g, "PREFIX");
  return { code, stdout: mask(stdout), stderr: mask(stderr) };
}

/** ListGroups v0 works, v1 and v2 lack the throttle time, and v3 lacks a permission. */
function startFaultyBroker(): MadeUpBroker {
  const broker = new MadeUpBroker("ListGroups:0-3");
  broker.replies.ListGroups = ({ version }) => [{}, new Uint8Array(6), new Uint8Array(6), { errorCode: 31 }][version];
  return broker;
}

const FAULTY = "bytes/ListGroups,bytes/Produce,manners/split-frame";

describe("the text", () => {
  test("of a run without failures has its counts", async () => {
    new MadeUpBroker("ListGroups:0-1");
    expect(await check("bytes/ListGroups")).toMatchInlineSnapshot(`
      {
        "code": 0,
        "stderr": "",
        "stdout": "127.0.0.1:1 has no failure.
      2 checks passed.
      ",
      }
    `);
  });

  test("of bytes that don't decode shows them once, with a command that sends the request", async () => {
    startFaultyBroker();
    const { code, stdout } = await check(FAULTY, [], { columns: 80 });
    expect(code).toBe(3);
    expect(stdout).toMatchInlineSnapshot(`
      "127.0.0.1:1 has 1 thing that you must fix.
      2 checks passed, 2 failed, 1 skipped, 1 not applicable.

      bytes: responses decode          2 of 3 failed (1)
      manners: frames and connections  1 passed

       1. ListGroups returns bytes that don't decode. That happens in v1 and v2, but
          not in v0. The request is v1, but the response is v0. The message lacks
          ThrottleTimeMs, an int32 before ErrorCode (new in v1). The fix makes up a
          value: 0. Or, about as likely: The message lacks Groups, an…
          Kafka handles this request. To do without it, add --skip
          'bytes/ListGroups/v1,bytes/ListGroups/v2'
          Fails bytes/ListGroups/v1 and 1 more

      FAIL bytes/ListGroups/v1
        Sent ListGroups v1. Kafka responds to each version that it advertises, with
        the request's correlation ID and exactly that version's fields.
        Request: {}
        ListGroups v1, byte 0xe, groups: needs 4 bytes, 0 left
        0x0006  00 03 00 00 00 00 00 00 [end]
        ListGroups response v1: 1 likely mistake
          The request is v1, but the response is v0.
          The message lacks ThrottleTimeMs, an int32 before ErrorCode (new in v1). The
          fix makes up a value: 0.
          Or, about as likely: The message lacks Groups, an array after ErrorCode.
        kwire send --to 127.0.0.1:1 --bytes 0000000f001000010000000300056b77697265
        Guide (run kwire serve): http://127.0.0.1:4321/guides/messages/
        Similar failures: bytes/ListGroups/v2

      1 skipped: no permission: CLUSTER_AUTHORIZATION_FAILED
      1 not applicable: the broker doesn't advertise Produce
      "
    `);
  });

  test("of several causes numbers those to fix, and shows the rows around each wrong one", async () => {
    const broker = new MadeUpBroker(TOPICS);
    broker.replies.Produce = ({ body }) => ({
      responses: [{ name: body.topicData[0].name, partitionResponses: [{ logAppendTimeMs: -1, logStartOffset: 7 }] }],
    });
    broker.replies.ListOffsets = () => "closed";
    const only = "behaviour/lookups/produce,behaviour/lookups/time-in-empty-log";
    const { stdout } = await check(only, ["--allow-changes"], { columns: 60 });
    expect(stdout.replace(/(?<=^ {2}0x0\w+ ).*/m, "…").replace(/\d{13}/, "TIME")).toMatchInlineSnapshot(`
      "127.0.0.1:1 has 1 thing that you must fix, and 1 other
      difference from Kafka.
      0 checks passed, 2 failed.

       1. ListOffsets closes the connection. Programs that send it
          fail or stall. Expected: In an empty partition, any time
          returns offset -1.
          Kafka handles this request. To do without it, add --skip
          'behaviour/lookups/time-in-empty-log'
          Fails behaviour/lookups/time-in-empty-log

      Other differences from Kafka:
        - Produce returns the wrong logStartOffset. Expected 0,
          got 7.
          Fails behaviour/lookups/produce

      1. FAIL behaviour/lookups/time-in-empty-log
        Sent ListOffsets v1. In an empty partition, any time
        returns offset -1.
        Request: {replicaId: -1, topics: [{name: "<name>",
        partitions: [{partitionIndex: 0, timestamp:
        TIME}]}]}
        ListOffsets v1: expected a response, got a closed
        connection
                                   Kafka 4.4   yours
        > (outcome)                a response  a closed connection
        > topics.length            1           -
        > topics[0].name           "<name>"    -
        > …s[0].partitions.length  1           -
        > …ions[0].partitionIndex  0           -
        > …artitions[0].errorCode  NONE (0)    -
        > …artitions[0].timestamp  -1          -
        > …].partitions[0].offset  -1          -
        kwire test broker 127.0.0.1:1 --allow-changes --only behaviour/lookups/time-in-empty-log
        Guide (run kwire serve): http://127.0.0.1:4321/guides/read-records/#where

      FAIL behaviour/lookups/produce
        Sent Produce v9. Kafka gives a batch the next offsets of
        its partition.
        Request: {transactionalId: null, acks: -1, timeoutMs:
        10000, topicData: [{name: "<name>", partitionData:
        [{index: 0, records: <110 bytes>}]}]}
        Produce v9, byte 0x3f,
        responses[0].partitionResponses[0].logStartOffset:
        expected 0, got 7
        0x0037 …
                                               Kafka 4.4  yours
          …onses[0].partitionResponses.length  1          1
          …ses[0].partitionResponses[0].index  0          0
          …0].partitionResponses[0].errorCode  NONE (0)   NONE (0)
          …].partitionResponses[0].baseOffset  0          0
        > …rtitionResponses[0].logStartOffset  0          7
        kwire test broker 127.0.0.1:1 --allow-changes --only behaviour/lookups/produce
        Guide (run kwire serve): http://127.0.0.1:4321/guides/build-a-broker/#store
        Clients that send Produce v9 include sarama.
      "
    `);
  });

  test("of a compression type that no passed request has names it, and --json has who sends it", async () => {
    const broker = new MadeUpBroker(TOPICS);
    broker.replies.Produce = ({ body }) => {
      const [{ name, partitionData }] = body.topicData;
      const isCompressed = readBatches(partitionData[0].records).batches[0]!.compression !== "none";
      return { responses: [{ name, partitionResponses: [{ errorCode: isCompressed ? 2 : 0, logStartOffset: 0 }] }] };
    };
    const only = "behaviour/compression-none/produce,behaviour/compression-gzip/produce";
    const { stdout } = await check(only, ["--allow-changes"], { columns: 100 });
    expect(stdout).toContain("That happens with gzip, but not with uncompressed batches.");
    const json = await check(only, ["--allow-changes", "--json"]);
    expect(JSON.parse(json.stdout).causes).toMatchObject([{ clients: ["sarama"] }]);
  });

  test("of an API that no client of the census uses names none", async () => {
    new MadeUpBroker("PushTelemetry:0-0").replies.PushTelemetry = () => "closed";
    const { stdout } = await check("bytes/PushTelemetry", ["--allow-changes"]);
    expect(stdout).toMatch(/\n {2}kwire send .*\n {2}Guide .*\n$/);
  });

  test("has the check's command instead of a long request", async () => {
    new MadeUpBroker(TOPICS).replies.Produce = () => "closed";
    const { stdout } = await check("bytes/Produce/v9", ["--allow-changes"]);
    expect(stdout).toContain(`\n  kwire test broker ${ADDRESS} --allow-changes --only bytes/Produce/v9\n`);
  });

  test("counts known failures apart", async () => {
    startFaultyBroker();
    writeFileSync(KNOWN, "bytes/ListGroups/v1");
    const run = () => check(FAULTY, ["--known-failures", KNOWN]);
    expect((await run()).stdout).toMatch(
      /^\S+ has 1 thing that you must fix\.\n2 checks passed, 1 failed, 1 known failure, .* {4}Fails bytes\/ListGroups\/v2\n/s,
    );
    writeFileSync(KNOWN, "bytes/ListGroups");
    const { code, stdout } = await run();
    expect([code, stdout]).toEqual([
      0,
      expect.stringMatching(/^\S+ has no new failure\.\n2 checks passed, 2 known failures, /),
    ]);
  });

  test.each([
    ["bytes/ListGroups/v0", [], "\x1b[32m", "has no failure."],
    ["bytes/ListGroups/v0,bytes/ListGroups/v3", ["--skip", "bytes/ListGroups/v3"], "\x1b[32m", "has no failure."],
    ["bytes/ListGroups/v0,bytes/ListGroups/v3", [], "\x1b[31m", "wasn't checked completely."],
    ["bytes/ListGroups/v1", [], "\x1b[31m", "has 1 thing that you must fix."],
  ])("of %s with %j has the colour %j and says that it %s", async (only, flags, colour, verdict) => {
    startFaultyBroker();
    expect((await check(only, flags, { columns: 200, isTTY: true })).stdout).toContain(
      `${colour}${ADDRESS} ${verdict}`,
    );
  });

  test("of a crash says that the run ended early", async () => {
    const broker = new MadeUpBroker("ListGroups:0-1");
    broker.isDead = true;
    broker.replies.ListGroups = () => "closed";
    const { code, stdout, stderr } = await check("bytes/ListGroups");
    expect([code, stderr]).toEqual([
      1,
      "FAIL bytes/ListGroups/v0: ListGroups was the last request before the broker stopped.\n\n" +
        `${ADDRESS}: the broker stopped responding after bytes/ListGroups/v0: refused\n`,
    ]);
    expect(stdout).toMatch(
      /^The run ended early: the broker stopped [^:]+: refused\n\n\S+ has 1 thing that you must fix\.\n0 checks passed, 1 failed, 1 skipped\.\n\n 1\. ListGroups was the last request/,
    );
  });

  test("of a run that sent nothing has no verdict", async () => {
    startFaultyBroker();
    const { code, stdout, stderr } = await check("bytes/Produce");
    expect([code, stdout.split("\n")[0], stderr]).toEqual([
      1,
      "The run has no result.",
      `${ADDRESS}: no check could run, so there is no result. bytes/Produce: the broker doesn't advertise Produce\n`,
    ]);
  });

  test("names a controller, which isn't asked for a broker's behaviour", async () => {
    new MadeUpBroker("Vote Fetch");
    const { code, stdout } = await check("behaviour,bytes/ApiVersions/v0", ["--allow-changes"]);
    expect(code).toBe(0);
    expect(stdout).toMatch(
      /\n1 check passed, \d+ not applicable\..*\n\nThis port is a KRaft controller's\. kwire only checks its/s,
    );
  });
});

test("--json has the evidence of a failure", async () => {
  startFaultyBroker();
  const { stdout, stderr } = await check("bytes/ListGroups/v0,bytes/ListGroups/v1,bytes/Produce", ["--json"]);
  expect(stderr).toBe("FAIL bytes/ListGroups/v1: ListGroups returns bytes that don't decode.\n\n");
  expect(JSON.parse(stdout)).toMatchInlineSnapshot(`
    {
      "broker": "127.0.0.1:1",
      "causes": [
        {
          "applications": [],
          "blocked": [],
          "checks": [
            "bytes/ListGroups/v1",
          ],
          "class": "must-fix",
          "clients": [],
          "command": "kwire test broker 127.0.0.1:1 --only bytes/ListGroups/v1",
          "compression": null,
          "effect": "Programs that get this response fail.",
          "harm": "unreadable",
          "losesData": false,
          "otherFields": [],
          "request": "0000000f001000010000000300056b77697265",
          "response": "0000000a00000003000000000000",
          "shapes": [],
          "summary": "ListGroups returns bytes that don't decode, in bytes/ListGroups/v1.",
          "title": "ListGroups returns bytes that don't decode.",
          "uses": [],
          "versions": {
            "failed": [
              1,
            ],
            "passed": [
              0,
            ],
          },
        },
      ],
      "checks": [
        {
          "api": "Produce",
          "id": "bytes/Produce",
          "reason": "the broker doesn't advertise Produce",
          "result": "absent",
        },
        {
          "api": "ListGroups",
          "id": "bytes/ListGroups/v0",
          "result": "pass",
          "version": 0,
        },
        {
          "api": "ListGroups",
          "byteOffset": 14,
          "command": "kwire send --to 127.0.0.1:1 --bytes 0000000f001000010000000300056b77697265",
          "field": "groups",
          "id": "bytes/ListGroups/v1",
          "kafka": {
            "release": "4.4",
            "values": {
              "(outcome)": "a response",
              "errorCode": "NONE (0)",
              "groups.length": "1",
              "groups[0].groupId": ""<name>"",
              "groups[0].protocolType": """",
            },
          },
          "known": false,
          "mistakes": {
            "headline": "ListGroups response v1: 1 likely mistake",
            "lines": [
              "The request is v1, but the response is v0.",
              "The message lacks ThrottleTimeMs, an int32 before ErrorCode (new in v1). The fix makes up a value: 0.",
              "Or, about as likely: The message lacks Groups, an array after ErrorCode.",
            ],
          },
          "page": "guides/messages/",
          "reason": "needs 4 bytes, 0 left",
          "result": "fail",
          "rule": "Kafka responds to each version that it advertises, with the request's correlation ID and exactly that version's fields.",
          "ruleId": "response-version",
          "sent": "ListGroups v1",
          "version": 1,
          "yours": {
            "hex": "0000000a00000003000000000000",
            "values": {
              "(outcome)": "a response",
              "errorCode": "NONE (0)",
            },
          },
        },
      ],
      "controller": false,
      "counts": {
        "absent": 1,
        "fail": 1,
        "note": 0,
        "pass": 1,
        "skipped": 0,
      },
      "error": null,
      "leftovers": [],
      "prefix": "PREFIX",
      "uncompared": [],
      "uses": [],
    }
  `);
});

test("--junit has a case for each check", async () => {
  startFaultyBroker();
  writeFileSync(KNOWN, "bytes/ListGroups/v2");
  await check(FAULTY, ["--junit", JUNIT, "--known-failures", KNOWN]);
  expect(readFileSync(JUNIT, "utf8")).toMatchInlineSnapshot(`
    "<?xml version="1.0" encoding="UTF-8"?>
    <testsuites><testsuite name="kwire test broker" tests="6" failures="1" errors="0" skipped="3">
    <testcase classname="bytes" name="bytes/Produce"><skipped message="absent: the broker doesn&#39;t advertise Produce"/></testcase>
    <testcase classname="bytes" name="bytes/ListGroups/v0"></testcase>
    <testcase classname="bytes" name="bytes/ListGroups/v1"><failure message="Sent ListGroups v1. Kafka responds to each version that it advertises, with the request&#39;s correlation ID and exactly that version&#39;s fields. ListGroups v1, byte 0xe, groups: needs 4 bytes, 0 left">Sent ListGroups v1. Kafka responds to each version that it advertises, with the request&#39;s correlation ID and exactly that version&#39;s fields.
    ListGroups v1, byte 0xe, groups: needs 4 bytes, 0 left
    0x0006  00 03 00 00 00 00 00 00 [end]
    ListGroups response v1: 1 likely mistake
      The request is v1, but the response is v0.
      The message lacks ThrottleTimeMs, an int32 before ErrorCode (new in v1). The fix makes up a value: 0.
      Or, about as likely: The message lacks Groups, an array after ErrorCode.
    kwire send --to 127.0.0.1:1 --bytes 0000000f001000010000000300056b77697265</failure></testcase>
    <testcase classname="bytes" name="bytes/ListGroups/v2"><skipped message="known failure: needs 4 bytes, 0 left"/></testcase>
    <testcase classname="bytes" name="bytes/ListGroups/v3"><skipped message="skipped: no permission: CLUSTER_AUTHORIZATION_FAILED"/></testcase>
    <testcase classname="manners" name="manners/split-frame"></testcase>
    </testsuite></testsuites>
    "
  `);
});

describe("the command of a failure", () => {
  test.each([
    ["manners/split-frame", "ApiVersions", /^kwire send --to \S+ --timeout 3 --split 1 --bytes 0000/],
    ["bytes/Heartbeat/v0", "Heartbeat", /^kwire send --to \S+ --timeout 3 --allow-changes --bytes 0000/],
    [
      "behaviour/login/request-before-handshake",
      undefined,
      /^kwire test broker \S+ --user a .* --timeout 3 --allow-changes --only behaviour\/login\/request-before-handshake$/,
    ],
  ] as const)("of %s repeats what matters", async (id, closingApi, command) => {
    const broker = new MadeUpBroker(`${TOPICS} Heartbeat`);
    if (closingApi)
      broker.replies[closingApi] = (_, count) => (closingApi === "Heartbeat" || count > 1 ? "closed" : {});
    writeFileSync(KNOWN, "secret");
    const login = closingApi ? [] : ["--user", "a", "--password-file", KNOWN];
    const { stdout } = await check(id, ["--json", "--allow-changes", "--timeout", "3", ...login]);
    expect(JSON.parse(stdout).checks).toMatchObject([{ result: "fail", command: expect.stringMatching(command) }]);
  });
});

test("a step that fails in its rerun is listed once, in the order of --list", async () => {
  const broker = new MadeUpBroker(TOPICS);
  broker.replies.Produce = ({ body }, count) =>
    count > 1
      ? "closed"
      : { responses: [{ name: body.topicData[0].name, partitionResponses: [{ logStartOffset: 0 }] }] };
  const only = "behaviour/lookups/produce,behaviour/lookups/unknown-timestamp,manners/unknown-api-key";
  const { checks } = JSON.parse((await check(only, ["--json", "--allow-changes"])).stdout);
  expect(checks).toMatchObject([
    { id: "manners/unknown-api-key" },
    { result: "fail", reason: expect.stringContaining("It passed at first") },
    { result: "skipped" },
  ]);
});

describe("what is left in the cluster", () => {
  const ONLY = "bytes/ListOffsets,behaviour/two-topics/second-is-empty";
  const FLAGS = ["--allow-changes"];

  test.each([
    [FLAGS, ""],
    [[...FLAGS, "--keep"], "Kept the topics and groups that start with PREFIX.\n"],
    [["--keep"], ""],
  ])("with %j gets the note %j", async (flags, stderr) => {
    const broker = new MadeUpBroker(TOPICS);
    expect((await check(ONLY, flags)).stderr).toBe(stderr);
    expect(broker.topics.size).toBe(stderr ? 1 : 0);
  });

  test("is named with --verbose if kwire can't delete it", async () => {
    new MadeUpBroker("Metadata CreateTopics Produce Fetch");
    expect((await check("behaviour/two-topics/second-is-empty", [...FLAGS, "--verbose"])).stderr).toMatch(
      /\nwarning: could not remove 2 of the topics and groups that start with PREFIX\. The broker lacks DeleteTopics\n {2}topic PREFIX-(\d+), -\1-second\n\n$/,
    );
  });
});

test.each([
  ["bytes/ListGroups/v0", ["--to", ADDRESS], "name the broker only once: as an argument, or with --to"],
  ["bytes/ListGroups/v0", ["--skip", "bytes/ListGroup"], '--skip: no check matches "bytes/ListGroup"'],
  ["bytes/ListGroups/v0,bytes/ListGroup", [], '--only: no check matches "bytes/ListGroup"'],
])("--only %s with %j is a wrong use", async (only, flags, error) => {
  startFaultyBroker();
  expect(await check(only, flags)).toMatchObject({ code: 2, stderr: expect.stringContaining(error) });
});

test("--skip leaves a check out, and ignores an empty pattern", async () => {
  startFaultyBroker();
  const { code, stdout } = await check("bytes/ListGroups", ["--skip", "*/*/v1,*/*/v2,*/*/v3,"]);
  expect([code, stdout]).toEqual([0, expect.stringContaining("\n3 skipped: left out with --skip\n")]);
});

describe("--list", () => {
  const list = (...flags: string[]) => kwire(["test", "broker", "--list", ...flags]);

  test("has each check's rule and page", async () => {
    const { stdout, stderr } = await list("--json", "--only", "*/rebalance/second*,*/lookups/produce");
    expect([stderr, ...JSON.parse(stdout)]).toEqual([
      "",
      expect.objectContaining({
        id: "behaviour/rebalance/second-member-id",
        page: "guides/consumer-groups/#member",
      }),
      {
        id: "behaviour/lookups/produce",
        rule: "Kafka gives a batch the next offsets of its partition.",
        ruleId: "assign-offsets",
        page: "guides/build-a-broker/#store",
      },
    ]);
  });

  test("counts the rules that have no check, unless it is filtered", async () => {
    const ruleIds = new Set(listChecks().flatMap(({ rule }) => rule.ruleId));
    const rules = listRules().filter(({ who }) => who !== "sender");
    const unchecked = rules.filter(({ id }) => !ruleIds.has(id));
    expect((await list()).stderr).toBe(
      `${unchecked.length} of the ${rules.length} rules for brokers and controllers have no check of their own.\n`,
    );
    expect(await list("--only", "manners/null*")).toEqual({
      code: 0,
      stdout: "manners/null-client-id  Kafka accepts a client ID that is null.\n",
      stderr: "",
    });
  });
});

describe("the table of a failure", () => {
  const createRows = (value: string) => Object.fromEntries(Array.from("abcdefghijk", (key) => [key, value]));
  const failure = { kafka: { release: "4.4", rows: createRows("1") }, rows: createRows("x".repeat(15)), row: "f" };
  const format = (more: Partial<CheckFailure>, width: number) =>
    failureDetails({ ...failure, ...more } as CheckFailure, width);

  test("has four rows on each side of the wrong one", () => {
    const keys = format({}, 80).flatMap((line) => /([> ] \w) +1 /.exec(line)?.[1]?.trim() ?? []);
    expect(keys).toEqual([..."bcde", "> f", ..."ghij"]);
  });

  test("counts the differences that it has no room for", () => {
    expect(format({ differingRows: [..."fgk"] }, 80).at(-1)).toBe("  … and 1 more difference, which --json has");
    expect(format({ differingRows: [..."fg"] }, 80).at(-1)).toMatch(/^ {2}j /);
  });

  test("says if its path isn't the field's, also for JUnit", () => {
    expect(format({ field: "g" }, 80).at(-1)).toContain("its paths differ");
    expect(format({ field: "f" }, 80).join()).not.toContain("its paths differ");
  });

  test.each([
    [43, "x".repeat(15)],
    [42, `${"x".repeat(13)}…`],
    [20, `${"x".repeat(11)}…`],
  ])("in %i columns shows a value as %s", (width, value) => {
    expect(format({}, width)[1]!.split(" ").at(-1)).toBe(value);
  });

  test.each<Partial<CheckFailure>>([{ fault: "order" }, { kafka: undefined }])("is left out for %j", (more) => {
    expect(format(more, 80)).toEqual([]);
  });
});

test("a request's list is only shortened by more than one entry", () => {
  expect([formatBody([1, 2, 3, 4]), formatBody([1, 2, 3, 4, 5])]).toEqual(["[1, 2, 3, 4]", "[1, 2, 3, 2 more]"]);
});
