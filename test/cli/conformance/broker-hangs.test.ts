// A broker that stops responding, and keeps its connections open.
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { describe, expect, test } from "vitest";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import type { DecodedFrame } from "../../../src/core/protocol/index.ts";
import { makeApplicationBroker } from "../../conformance/broker/applications/application-broker.ts";
import { StoredBroker } from "../../conformance/broker/durability/stored-broker.ts";
import type { RoughFault } from "../../conformance/broker/rough-fault.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { longTest } from "../../long.ts";
import { flatten, runOnVirtualBroker } from "./virtual-command.ts";

const { file } = temporaryFiles();
const SERIES = "--only behaviour/lookup-*,behaviour/odd-group-id,behaviour/emptied-group";
const WHOLE = "The broker stopped responding.";
const OF_TOPICS = "The broker stopped responding to CreateTopics.";

type Trigger = (request: DecodedFrame & { body: Body }) => boolean;

const atApi =
  (name: string): Trigger =>
  ({ api }) =>
    api.name === name;
const atTopic =
  (pattern: RegExp): Trigger =>
  ({ api, body }) =>
    api.name === "CreateTopics" && pattern.test(body.topics[0].name);
const AT_DURABILITY = atTopic(/-d\d+-a/);

/** From its trigger on, the broker ignores the APIs that match. */
function hang(isTrigger: Trigger, apis = /^(?!ApiVersions)/, ms = Infinity): RoughFault {
  let endTime: number | undefined;
  return {
    intercept(request) {
      if (isTrigger(request)) endTime ??= Date.now() + ms;
      return Date.now() < (endTime ?? 0) && apis.test(request.api.name) && "silent";
    },
  };
}

/** From the durability checks on, the broker ignores the new requests of an API. It still responds to kwire's probes. */
function stall(name: string): RoughFault {
  const answeredBodies: Body[] = [];
  let hasBegun = false;
  return {
    intercept(request) {
      hasBegun ||= AT_DURABILITY(request);
      if (request.api.name !== name) return false;
      if (!hasBegun) answeredBodies.push(request.body);
      const isProbe =
        atTopic(/-probe\d+$/)(request) || answeredBodies.some((body) => isDeepStrictEqual(body, request.body));
      return !isProbe && "silent";
    },
  };
}

function run(flags: string, ...faults: RoughFault[]) {
  const words = `test broker 127.0.0.1:1 --allow-changes ${flags}`.split(" ");
  return runOnVirtualBroker(words, makeApplicationBroker(...faults));
}

async function runForJson(flags: string, ...faults: RoughFault[]) {
  const { code, stdout } = await run(`--json ${flags}`, ...faults);
  const report = JSON.parse(stdout);
  const failed = report.checks.flatMap(({ id, result }: Body) => (result === "fail" || result === "note" ? id : []));
  return { ...report, code, failed, titles: report.causes.map(({ title }: Body) => title) };
}

test("a hang is one thing to fix, with the last requests and no advice to skip", async () => {
  const { code, stdout } = await run(SERIES, hang(atApi("SyncGroup")));
  expect(code).toBe(3);
  expect(stdout).toMatchInlineSnapshot(`
    "The run ended early: the broker stopped responding

    127.0.0.1:1 has 1 thing that you must fix.
    12 checks passed, 1 failed, 10 skipped.

    behaviour: values and errors     12 passed
    manners: frames and connections  1 of 1 failed (1)

     1. The broker stopped responding. The first request without a response was
        SyncGroup v5, in behaviour/odd-group-id/sync. Before it came Metadata v12,
        FindCoordinator v6 and JoinGroup v3. Metadata v12 had worked, but now timed
        out on 3 new connections to 127.0.0.1:1.
        Fails manners/stays-up

    FAIL manners/stays-up
      the broker stopped responding. The first request without a response was
      SyncGroup v5, in behaviour/odd-group-id/sync. Before it came Metadata v12,
      FindCoordinator v6 and JoinGroup v3. Metadata v12 had worked, but now timed
      out on 3 new connections to 127.0.0.1:1.
      kwire test broker 127.0.0.1:1 --allow-changes --only 'behaviour/lookup-*,behaviour/odd-group-id,behaviour/emptied-group'

    10 skipped: the broker hangs
    "
  `);
});

test("the entry for a hang names the requests that led to it", async () => {
  const entry = ` 1. The broker stopped responding. The first request without a response was SyncGroup v5, in
    behaviour/odd-group-id/sync. Before it came Metadata v12, FindCoordinator v6 and JoinGroup v3.
    Metadata v12 had worked, but now timed out on 3 new connections to 127.0.0.1:1.
    Fails manners/stays-up
`;
  const { stdout } = await run(SERIES, hang(atApi("SyncGroup")));
  expect(flatten(stdout)).toContain(flatten(entry));
});

// biome-ignore format: a table
test.each<[string, string, string, () => RoughFault]>([
  ["in the table", "--only uses,behaviour/lookup-none", WHOLE, () => hang(atApi("Heartbeat"))],
  ["while kwire creates a topic", SERIES, WHOLE, () => hang(atTopic(/./))],
  ["with four jobs", `${SERIES} --jobs 4`, WHOLE, () => hang(atApi("ListOffsets"))],
  ["of a broker that kwire runs", `${SERIES} -- broker`, WHOLE, () => hang(atApi("SyncGroup"))],
  ["in the clean-up", SERIES, WHOLE, () => hang(atApi("DeleteTopics"))],
  ["in durability", "--only durability/running", WHOLE, () => hang(AT_DURABILITY)],
  ["after a restart", "--only durability/uses/java/write -- broker", WHOLE, () => hang(atTopic(/restarted/))],
  ["of all APIs", SERIES, WHOLE, () => hang(atApi("SyncGroup"), /./)],
  ["of all but Metadata", SERIES, OF_TOPICS, () => hang(atApi("ListOffsets"), /^(?!ApiVersions|Metadata)/)],
  ["of CreateTopics", "--only uses/java/write,durability/running", OF_TOPICS, () => hang(AT_DURABILITY, /^CreateTopics$/)],
  ["of Produce", "--only uses/java/write,durability -- broker", "The broker stopped responding to Produce.", () => hang(AT_DURABILITY, /^Produce$/)],
  ["of groups and logs", "--only uses", expect.stringMatching(/^The broker stopped responding to /), () => hang(atApi("Heartbeat"), /^(?!ApiVersions|Metadata|CreateTopics)/)],
])("a hang %s only fails manners/stays-up", async (_, flags, title, makeFault) => {
  const { checks, ...report } = await runForJson(flags, makeFault());
  expect(report).toMatchObject({ code: 3, failed: ["manners/stays-up"], causes: [{ class: "must-fix", title }] });
  expect(checks.filter(({ reason = "" }: Body) => reason.includes("--skip"))).toEqual([]);
});

test.each([
  "--skip manners/stays-up",
  `--known-failures ${file("manners/stays-up")}`,
  `--baseline ${file("kwire-baseline 1 broker\n")}`,
])("%s doesn't excuse a hang", async (flags) => {
  expect(await runForJson(`${SERIES} ${flags}`, hang(atApi("SyncGroup")))).toMatchObject({ code: 3, titles: [WHOLE] });
});

describe("it is no hang, and each failure has its own entry,", () => {
  const slowMetadata = (): RoughFault => {
    let isSlow = false;
    return {
      plant({ script }) {
        script.before("SyncGroup", "each", () => {
          isSlow = true;
          return sleep(15_000);
        });
        script.before("Metadata", "each", () => isSlow && sleep(15_000));
      },
    };
  };
  const ignore = (isIgnored: Trigger): RoughFault => ({ intercept: (request) => isIgnored(request) && "silent" });

  // biome-ignore format: a table
  test.each<[string, string, () => RoughFault]>([
    ["if one API is ignored", "SyncGroup", () => ignore(atApi("SyncGroup"))],
    ["if one unusual request is ignored", "JoinGroup", () => ignore(({ api, body }) => api.name === "JoinGroup" && body.groupId.includes(":"))],
    ["if CreateTopics has never worked", "CreateTopics", () => ignore(atApi("CreateTopics"))],
    ["if Metadata only works with a topic", "SyncGroup", () => ignore(({ api, body }) => api.name === "SyncGroup" || (api.name === "Metadata" && !body.topics?.length))],
    ["if the third attempt gets a response", "SyncGroup", () => hang(atApi("SyncGroup"), undefined, 29_000)],
    ["if each response is late", "SyncGroup", slowMetadata],
  ])("%s", async (_, api, makeFault) => {
    const flags = "--only behaviour/lookup-none,behaviour/odd-group-id/sync,behaviour/default-partitions";
    const { titles, error } = await runForJson(flags, makeFault());
    expect([titles, error]).toEqual([[`${api} gets no response.`], null]);
  });
});

test("a broker that ignores one version of Produce in the table has no hang", async () => {
  const ignoreV7: RoughFault = { intercept: ({ api, version }) => api.name === "Produce" && version === 7 && "silent" };
  const { titles, error } = await runForJson("--only uses/*/write", ignoreV7);
  expect([titles, error]).toEqual([["Produce v7 gets no response within 30 s."], null]);
});

longTest("a restart doesn't clear an API that had stopped responding", async () => {
  const broker = makeApplicationBroker();
  const stalling = stall("EndTxn");
  broker.faults.push({ intercept: (request) => broker.receivedSignals.length === 0 && stalling.intercept!(request) });
  const flags = "--only uses/java/transaction,durability/kill -- broker";
  const { stdout } = await runOnVirtualBroker(`test broker 127.0.0.1:1 --allow-changes ${flags}`.split(" "), broker);
  expect([broker.receivedSignals.length, stdout]).toEqual([3, expect.stringMatching(/^Your broker may hang: EndTxn/)]);
});

test("a broker that refuses the probe's connection doesn't hang", async () => {
  const broker = makeApplicationBroker();
  const refuseConnections = (): boolean => {
    broker.openChannel = (address) => new StoredBroker().openChannel(address);
    return true;
  };
  broker.faults.push(hang((request) => atApi("SyncGroup")(request) && refuseConnections()));
  const words = `test broker 127.0.0.1:1 --allow-changes ${SERIES} --json`.split(" ");
  const { causes } = JSON.parse((await runOnVirtualBroker(words, broker)).stdout);
  expect(causes.map(({ title }: Body) => title)).toEqual(["SyncGroup gets no response."]);
});

test("the topics of the probes are removed", async () => {
  const names = { CreateTopics: [] as string[], DeleteTopics: [] as string[] };
  const noteTopics: RoughFault = {
    intercept({ api, body }) {
      if (api.name === "CreateTopics") names.CreateTopics.push(body.topics[0].name);
      if (api.name === "DeleteTopics")
        names.DeleteTopics = body.topicNames ?? body.topics.map(({ name }: Body) => name);
      return api.name === "SyncGroup" && "silent";
    },
  };
  await run("--only behaviour/odd-group-id", noteTopics);
  expect(names.CreateTopics).toContainEqual(expect.stringMatching(/-probe1$/));
  expect(names.DeleteTopics).toEqual(expect.arrayContaining(names.CreateTopics));
});

describe("there is no all-clear", () => {
  const flags =
    "--skip manners,behaviour,bytes/A*,bytes/C*,bytes/D*,bytes/E*,bytes/F*,bytes/I*,bytes/J*,bytes/L*,bytes/M*,bytes/OffsetF*,bytes/P*,bytes/S*,bytes/T*";
  const difference: RoughFault = {
    intercept: ({ api, version }) => api.name === "OffsetCommit" && version === 1 && "closed",
  };
  const readAnswer = async (...faults: RoughFault[]) =>
    (await run(flags, difference, ...faults)).stdout.replaceAll("\n", " ");

  test.each(["CreateTopics", "Produce"])("if %s stops getting responses", async (api) => {
    expect(await readAnswer()).toContain("has nothing that you must fix");
    const answer = await readAnswer(stall(api));
    expect(answer).not.toContain("nothing that you must fix");
    expect(answer).toMatch(new RegExp(`^Your broker may hang: ${api} worked at first`));
    expect(answer).toMatch(
      new RegExp(`kwire can't tell whether you must fix \\w+, because ${api} stopped getting responses`),
    );
  });
});
