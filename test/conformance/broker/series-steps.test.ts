// What each key of a step and of a series does.
import { describe, expect, test } from "vitest";
import { AWAITED, IN_BACKGROUND, sendFrames } from "../../../src/conformance/broker/checks/connections.ts";
import { hasNoError } from "../../../src/conformance/broker/checks/responses.ts";
import { Cluster } from "../../../src/conformance/broker/connections/cluster.ts";
import { Links } from "../../../src/conformance/broker/connections/links.ts";
import type { Body, CheckSeries, CheckStep, Rows } from "../../../src/conformance/broker/model/check.ts";
import { HangWatch } from "../../../src/conformance/broker/preparation/hang-watch.ts";
import type { RunContext } from "../../../src/conformance/broker/preparation/run-context.ts";
import { RunRelations } from "../../../src/conformance/broker/relations/run-relations.ts";
import { SeriesRun } from "../../../src/conformance/broker/series/series-run.ts";
import { targetOf } from "../../../src/live/client/index.ts";
import {
  ADDRESS,
  expectOwnRows,
  MadeUpBroker,
  type MadeUpReply,
  type MadeUpRequest,
  withoutWaiting,
} from "./made-up-broker.ts";

type OwnSeries = Partial<Omit<CheckSeries, "steps">> & { steps?: Partial<CheckStep>[] };

interface Setup {
  write?: boolean;
  hasLogin?: boolean;
  /** Kafka's rows, where they aren't the broker's. */
  kafka?: Rows;
  isFull?: boolean;
}

const APIS = "Metadata CreateTopics FindCoordinator Heartbeat:0-3 ListGroups Fetch";
const HEARTBEAT: CheckStep = { name: "beat", rule: "own", text: "Beats.", api: "Heartbeat", body: () => ({}) };
const NO_ERROR: Rows = { "(outcome)": "a response", errorCode: "NONE (0)" };
const LOADING = 14;
const SKIP_LOGIN = { kind: "login", insteadOfLogin: async () => ({ "(login)": "left out" }) } as const;

/** Runs series of heartbeats, and returns the results of the last one. */
function runSeries(allSeries: OwnSeries | OwnSeries[], { write = true, hasLogin, kafka, isFull }: Setup = {}) {
  return withoutWaiting(async () => {
    const login = hasLogin ? { sasl: { username: "a", password: "b" } } : {};
    const links = new Links(targetOf({ to: ADDRESS, write, ...login }));
    await links.start();
    const relations = new RunRelations(links);
    if (isFull) Object.defineProperty(relations, "isFull", { value: true });
    const cluster = new Cluster(links, undefined);
    await cluster.describe().catch(() => {});
    const expectations = expectOwnRows(() => kafka);
    const context: RunContext = {
      links,
      cluster,
      relations,
      hangs: new HangWatch(links, { prefix: "own", allTraces: [] }),
      expectations,
      versionsBack: 0,
      silences: new Map(),
    };
    const outcomes = [];
    for (const own of [allSeries].flat()) {
      const steps = (own.steps ?? [{}]).map((step) => ({ ...HEARTBEAT, ...step }));
      const run = new SeriesRun(context, { id: "behaviour/a", kind: "behaviour", page: "page", ...own, steps }, "own");
      await run.prepare();
      const results = [];
      for (const step of steps) results.push(await run.run(step));
      const lines = results.map(({ result, reason }) => (reason ? `${result}: ${reason}` : result));
      outcomes.push({ results, lines, traces: run.traces, state: run.traces.state });
    }
    return outcomes.at(-1)!;
  });
}

/** The made-up broker creates the topics that the request still has. */
function refuseTopic({ body }: MadeUpRequest): MadeUpReply {
  body.topics.pop();
  return { topics: [{ errorCode: 40 }] };
}

/** Returns a broker that responds to heartbeats with each of these in turn, and then without an error. */
function startBroker(...replies: (number | MadeUpReply)[]): MadeUpBroker {
  const broker = new MadeUpBroker(APIS);
  broker.replies.Heartbeat = (_, count) => {
    const reply = replies[count - 1];
    return typeof reply === "number" ? { errorCode: reply } : reply;
  };
  return broker;
}

// biome-ignore format: a case is a line
test.each<[string, number, number, OwnSeries, Setup?]>([
  ["a coordinator that is loading", 2, LOADING, {}],
  ["another error", 1, 25, {}],
  ["an error that the step waits out", 2, 25, { steps: [{ until: hasNoError }] }],
  ["a missing permission", 1, 30, { steps: [{ until: hasNoError }] }],
  ["a refusal that the step expects", 1, LOADING, { steps: [{ expectsRefusal: true }] }],
  ["any error at the level `bytes`", 1, LOADING, { id: "bytes", kind: "bytes" }],
  ["an error in a run that only reads", 1, LOADING, { id: "manners", kind: "manners", steps: [{ connection: sendFrames(undefined, { isProbe: true }) }] }, { write: false }],
  ["an error on a connection with its own frames", 2, LOADING, { steps: [{ connection: sendFrames() }] }],
  ["an error without a login", 1, LOADING, { steps: [{ connection: SKIP_LOGIN }] }],
  ["an awaited error", 1, LOADING, { steps: [{ connection: IN_BACKGROUND }, { connection: AWAITED }] }],
])("after %s, the broker has %i requests", async (_, count, errorCode, series, setup) => {
  const broker = startBroker(errorCode);
  await runSeries(series, setup);
  expect(broker.list("Heartbeat")).toHaveLength(count);
});

test.each(["Produce", "InitProducerId", "OffsetCommit", "OffsetFetch"] as const)(
  "the level `bytes` waits until %s succeeds",
  async (api) => {
    const broker = new MadeUpBroker(`${api}:3-3`);
    const error = { errorCode: LOADING, partitions: [{ errorCode: LOADING }], partitionResponses: [{ errorCode: 6 }] };
    broker.replies[api] = (_, count) => (count === 1 ? { ...error, topics: [error], responses: [error] } : {});
    await runSeries({ id: "bytes", kind: "bytes", steps: [{ api, body: () => ({ acks: -1 }) }] });
    expect(broker.list(api)).toHaveLength(2);
  },
);

test.each([
  [0, 20_060],
  [1000, 21_060],
])("a step with %i extra ms gives up after %i ms, and has then not done its work", async (extraMs, duration) => {
  const broker = startBroker();
  const steps = [{ until: () => false, wait: { pauseMs: 1, extraMs }, stopsSeries: true }, {}];
  const { results, lines } = await runSeries({ steps }, { kafka: { "(fact)": "true" } });
  const times = broker.list("Heartbeat").map(({ time }) => time - broker.requests[0]!.time);
  expect([...times.slice(0, 7), times.at(-1)]).toEqual([0, 10, 30, 70, 150, 310, 560, duration]);
  expect(results[0]!.failure).toMatchObject({ isOverdue: true, hasDoneItsWork: false });
  expect(lines[1]).toBe("skipped: behaviour/a/beat failed");
});

// biome-ignore format: a case is a line
test.each<[string, OwnSeries, Setup?]>([
  ["skipped: needs --allow-changes", { steps: [{ api: "ListGroups" }] }, { write: false }],
  ["skipped: needs --allow-changes", { id: "manners", kind: "manners", topic: "needed", steps: [{ api: "ListGroups" }] }, { write: false }],
  ["skipped: needs --allow-changes", { id: "manners", kind: "manners" }, { write: false }],
  ["skipped: needs --allow-changes", { id: "manners", kind: "manners", steps: [{ connection: sendFrames() }] }, { write: false }],
  ["pass", { id: "manners", kind: "manners", topic: "wanted", steps: [{ api: "ListGroups" }] }, { write: false }],
  ["absent: the broker doesn't advertise Produce", { steps: [{ api: "Produce" }] }],
  ["absent: the broker doesn't advertise Heartbeat v4 or later", { steps: [{ versions: [4] }] }],
  ["absent: the broker doesn't advertise Heartbeat v4 to v5", { steps: [{ versions: [4, 5] }] }],
  ["absent: the feature f is below 1", { feature: ["f", 1] }],
  ["absent: needs a port with a SASL login", { needsLogin: true }],
  ["pass", { needsLogin: true }, { hasLogin: true }],
  ["absent: needs a second broker", { needsSecondBroker: true }],
  ["absent: needs a second broker", { steps: [{ sendTo: "wrong-broker" }] }],
  ["absent: no sessions", { steps: [{ findMissingFeature: () => "no sessions" }] }],
  ["absent: legal", { steps: [{ findExemption: () => "legal" }] }],
  ["skipped: its request wasn't sent", { steps: [{ connection: AWAITED }] }],
  ["skipped: the broker sent too many values to compare", {}, { isFull: true }],
])("a step ends with %j: case %#", async (line, series, setup) => {
  const broker = startBroker();
  expect((await runSeries(series, setup)).lines).toEqual([line]);
  expect(broker.topics.size).toBe(0);
});

// biome-ignore format: a case is a line
test.each<[string, Partial<CheckStep>, string, string[]]>([
  ["a request that reads", { api: "ListGroups" }, "pass", ["ListGroups"]],
  ["a request that writes", {}, "skipped: needs --allow-changes", []],
  ["two frames that read", { api: "ListGroups", connection: sendFrames((make) => [make(), make()]) }, "pass", ["ListGroups", "ListGroups"]],
  ["a frame that writes after one that reads", { api: "ListGroups", connection: sendFrames((make) => [make(), make({ api: "Heartbeat" })]) }, "skipped: needs --allow-changes", []],
  ["a write in the background", { connection: IN_BACKGROUND }, "skipped: needs --allow-changes", []],
  ["a write without a login", { connection: SKIP_LOGIN }, "skipped: needs --allow-changes", []],
  ["a probe", { connection: sendFrames(undefined, { isProbe: true }) }, "pass", ["Heartbeat"]],
])("a run that only reads sends nothing that writes, except a probe: %s", async (_, step, line, sentApis) => {
  const broker = startBroker();
  const { lines } = await runSeries({ id: "manners", kind: "manners", steps: [step] }, { write: false });
  const apis = broker.requests.map(({ api }) => api).filter((api) => api !== "ApiVersions" && api !== "Metadata");
  expect([lines, apis]).toEqual([[line], sentApis]);
});

test.each([
  [30, "skipped: no permission: GROUP_AUTHORIZATION_FAILED"],
  [35, "absent: Heartbeat is turned off"],
  [25, "pass"],
  ["closed", "pass"],
] as const)("an optional API that returns %s ends with %j", async (reply, line) => {
  startBroker(reply);
  expect((await runSeries({ optional: true })).lines).toEqual([line]);
});

test("a step that stops its series and is absent makes the later ones absent", async () => {
  startBroker();
  const { lines } = await runSeries({ steps: [{ findExemption: () => "legal", stopsSeries: true }, {}] });
  expect(lines).toEqual(["absent: legal", "absent: legal"]);
});

test.each([
  ["Vote Heartbeat", { id: "behaviour/a" }, "absent: needs a broker, not a controller"],
  ["Vote Heartbeat", { id: "manners", kind: "manners", topic: "needed" }, "absent: needs a broker, not a controller"],
  ["Vote Heartbeat CreateTopics Metadata", { id: "bytes", kind: "bytes", topic: "wanted" }, "pass"],
  ["Vote Heartbeat Produce", {}, "pass"],
  ["Heartbeat", { settings: { a: "1" } }, "absent: the broker doesn't advertise CreateTopics"],
] as const)("with the APIs %s, the series %j ends with %j", async (apis, series, line) => {
  const broker = new MadeUpBroker(apis);
  expect([(await runSeries(series)).lines, broker.topics.size]).toEqual([[line], 0]);
});

describe("the topic of a series", () => {
  const REFUSAL = "skipped: cannot create a topic: CreateTopics returns INVALID_CONFIG";

  function refuseFirstTopic(): MadeUpBroker {
    const broker = startBroker();
    broker.replies.CreateTopics = (request, count) => (count <= 2 ? refuseTopic(request) : {});
    return broker;
  }

  test("has its settings, and is noted for the clean-up", async () => {
    const broker = startBroker();
    const { state, traces } = await runSeries({ topic: "needed", settings: { a: "1" }, needsSecondTopic: true });
    expect(broker.list("CreateTopics").map(({ body }) => body.topics)).toMatchObject([
      [{ name: "own", configs: [{ name: "a", value: "1" }] }],
      [{ name: "own-second", numPartitions: 1, configs: [] }],
    ]);
    expect(Buffer.from(state.topicId, "base64url").toString()).toBe("_____________own");
    expect(state.secondTopic?.name).toBe("own-second");
    expect([...traces.created]).toEqual(["own", "own-second"]);
    expect([...traces.topics]).toEqual(["own", "own-missing", "own-second"]);
  });

  test.each<Partial<CheckStep>>([{ api: "Produce" }, { outcome: { result: "skipped", reason: "" } }])(
    "isn't created for %j alone",
    async (step) => {
      const broker = startBroker();
      await runSeries({ topic: "needed", steps: [step] });
      expect(broker.topics.size).toBe(0);
      await runSeries({ topic: "needed", steps: [step, {}] });
      expect(broker.topics.size).toBe(1);
    },
  );

  test.each([
    ["Metadata CreateTopics", 3],
    ["Metadata", 5],
  ])("is waited for: with %s, and the error %i in ten responses", async (apis, errorCode) => {
    const broker = new MadeUpBroker(`${apis} Heartbeat`);
    broker.topics.add("own");
    broker.replies.Metadata = (_, count) => (count <= 10 ? { topics: [{ name: "own", errorCode }] } : {});
    expect((await runSeries({ topic: "needed" })).lines).toEqual(["pass"]);
  });

  test("can't be used without a leader", async () => {
    startBroker().replies.Metadata = () => ({ topics: [{ name: "own" }] });
    const { lines, traces } = await runSeries({ topic: "needed" });
    expect([...lines, ...traces.created]).toEqual([
      "skipped: cannot create a topic: Metadata returns no leader",
      "own",
    ]);
  });

  test("is only missed by the steps that need it", async () => {
    refuseFirstTopic();
    const { lines, traces } = await runSeries({ topic: "needed", steps: [{}, { needsNoTopic: true }] });
    expect([lines, traces.apis.has("CreateTopics")]).toEqual([[REFUSAL, "pass"], true]);
  });

  test.each<[OwnSeries[], string, number]>([
    [[{ topic: "needed" }, { topic: "needed" }], REFUSAL, 2],
    [[{ topic: "needed" }, { topic: "wanted" }], "pass", 2],
    [[{ topic: "needed", settings: { a: "1" } }], REFUSAL, 2],
    [[{ topic: "needed", settings: { a: "1" } }, { topic: "needed" }], "pass", 3],
  ])("can be refused: the series %j end with %j after %i tries", async (allSeries, line, count) => {
    const broker = refuseFirstTopic();
    expect([(await runSeries(allSeries)).lines, broker.list("CreateTopics").length]).toEqual([[line], count]);
  });

  test.each([
    ["needed", 9, 12],
    ["needed", 10, 13],
    ["wanted", 9, 13],
  ] as const)("that is %s, with Metadata v%i, is fetched with v%i", async (topic, last, version) => {
    new MadeUpBroker(`Metadata:0-${last} CreateTopics Fetch:4-13`);
    expect((await runSeries({ topic, steps: [{ api: "Fetch" }] })).results).toMatchObject([{ version }]);
  });
});

describe("in a cluster of two brokers", () => {
  function startCluster(): MadeUpBroker {
    return Object.assign(startBroker(), { nodeIds: [1, 2] });
  }

  test.each<[CheckStep["sendTo"], number]>([
    [undefined, 2],
    ["wrong-broker", 1],
    [() => 1, 1],
  ])("a request for %s goes to node %i", async (sendTo, nodeId) => {
    const broker = startCluster();
    await runSeries({ needsSecondBroker: true, steps: [sendTo ? { sendTo } : {}] });
    expect(broker.list("Heartbeat")).toMatchObject([{ nodeId }]);
  });

  test("the wrong broker is the one that was named, if possible", async () => {
    const broker = Object.assign(startBroker(), { nodeIds: [3, 1, 2] });
    await runSeries({ steps: [{ sendTo: "wrong-broker" }] });
    broker.nodeIds = [3, 2, 1];
    await runSeries({ steps: [{ sendTo: "wrong-broker" }] });
    expect(broker.list("Heartbeat").map(({ nodeId }) => nodeId)).toEqual([1, 3]);
  });

  test("only a step for the new leader looks for it again", async () => {
    const broker = startCluster();
    const moveLeader = (): Body => ({ sessionEpoch: broker.nodeIds.reverse().length });
    await runSeries({
      topic: "needed",
      steps: [
        { api: "Fetch", body: moveLeader },
        { api: "Fetch", sendTo: "new-leader" },
      ],
    });
    expect(broker.list("Fetch").map(({ nodeId }) => nodeId)).toEqual([2, 1]);
  });

  test.each([
    [/^own$|\.[13]$/, ["own-neighbour1.1", "own-neighbour2.3"], "pass"],
    [/^own$|\.1$/, [], "skipped: kwire found no other names with the same coordinator"],
  ])("the neighbours have the same coordinator: %s", async (sameCoordinator, neighbours, line) => {
    startCluster().replies.FindCoordinator = ({ body }) => ({
      coordinators: [{ nodeId: sameCoordinator.test(body.coordinatorKeys[0]) ? 2 : 1 }],
    });
    const { state, lines } = await runSeries({ neighbours: "group" });
    expect([state.neighbours, lines]).toEqual([neighbours, [line]]);
  });

  test("the second topic is assigned to the first one's leader", async () => {
    const broker = startCluster();
    await runSeries({ topic: "needed", needsSecondTopic: true });
    expect(broker.list("CreateTopics")[1]!.body.topics).toMatchObject([
      { numPartitions: -1, replicationFactor: -1, assignments: [{ brokerIds: [2] }] },
    ]);
  });

  test.each([
    [2, "own-second.1", "pass", 3],
    [3, "own-second", "pass", 5],
    [4, undefined, "skipped: cannot create a topic: CreateTopics returns INVALID_CONFIG", 4],
  ])("if requests 2 to %i for a topic are refused, the second is %s", async (last, name, line, requestCount) => {
    const broker = startCluster();
    broker.replies.CreateTopics = (request, count) => (count >= 2 && count <= last ? refuseTopic(request) : {});
    const { state, lines } = await runSeries({ topic: "needed", needsSecondTopic: true });
    expect([state.secondTopic?.name, lines, broker.list("CreateTopics").length]).toEqual([name, [line], requestCount]);
  });

  test("a series is absent if 16 more topics all get another leader", async () => {
    const broker = startCluster();
    broker.replies.CreateTopics = (_, count) => void (count === 2 && broker.nodeIds.reverse());
    const { lines } = await runSeries({ topic: "needed", needsSecondTopic: true });
    expect([lines, broker.topics.size]).toEqual([["absent: needs two topics with the same leader"], 17]);
  });
});

describe("a connection of its own", () => {
  test("sends its frames in pieces, and names no API in its result", async () => {
    const broker = startBroker();
    const connection = sendFrames((make) => [make({ api: "ListGroups" }), make({ version: 1 }), make()], { split: 5 });
    const { results } = await runSeries({ steps: [{ connection }] });
    expect(broker.requests.slice(-3).map(({ version }) => version)).toEqual([0, 1, 3]);
    expect(broker.connections.slice(1)).toEqual([{ hasLogin: true, isOpen: false, splits: [5] }]);
    expect(Object.keys(results[0]!)).toEqual(["id", "result", "request"]);
  });

  test("can send unknown tagged fields", async () => {
    const broker = startBroker();
    const unknownTaggedFields = [{ tag: 9, data: Uint8Array.of(1) }];
    const connection = sendFrames((make) => [make({ body: { unknownTaggedFields } })]);
    await runSeries({ steps: [{ api: "ListGroups", connection }] });
    expect(broker.list("ListGroups")[0]!.body.unknownTaggedFields).toMatchObject([{ tag: 9 }]);
  });

  test("names the API and the version of the last response if it fails", async () => {
    startBroker(25);
    const connection = sendFrames((make) => [make({ api: "ListGroups" }), make({ version: 1 })]);
    const { results } = await runSeries({ steps: [{ connection }] }, { kafka: NO_ERROR });
    expect(results).toMatchObject([{ result: "fail", api: "Heartbeat", version: 1 }]);
  });

  test("names no API if it fails without a response", async () => {
    startBroker("closed");
    const { results } = await runSeries({ steps: [{ connection: sendFrames() }] }, { kafka: NO_ERROR });
    expect(Object.keys(results[0]!)).toEqual(["id", "result", "reason", "failure", "request"]);
  });

  test.each([
    [0, "fail: (serves the request): expected false, got true"],
    [34, "pass"],
  ])("without a login, the error %i ends with %j", async (errorCode, line) => {
    startBroker(errorCode);
    const kafka = { "(serves the request)": "false" };
    expect((await runSeries({ steps: [{ connection: SKIP_LOGIN }] }, { kafka })).lines).toEqual([line]);
  });

  test("has no login before SaslHandshake", async () => {
    const broker = new MadeUpBroker("SaslHandshake");
    await runSeries({ steps: [{ api: "SaslHandshake", connection: sendFrames() }] });
    expect(broker.connections.map(({ hasLogin }) => hasLogin)).toEqual([true, false]);
  });

  test("is awaited in reverse order, and then closed", async () => {
    const broker = startBroker(22, 25);
    const steps = [IN_BACKGROUND, IN_BACKGROUND, AWAITED, AWAITED].map((connection) => ({ connection }));
    const { results } = await runSeries({ steps }, { kafka: NO_ERROR });
    expect(results.map(({ reason }) => reason?.slice(-4))).toEqual([undefined, undefined, "(25)", "(22)"]);
    expect(broker.connections.map(({ isOpen }) => isOpen)).toEqual([true, false, false]);
  });

  test.each<[MadeUpReply, boolean]>([
    [{}, true],
    [{ errorCode: 3 }, true],
    [{ errorCode: 34 }, false],
    [{ errorCode: 58 }, false],
    [{ brokers: [] }, false],
    ["closed", false],
  ])("without a login, %j counts as served: %s", async (reply, isServed) => {
    const broker = startBroker();
    broker.replies.Metadata = (_, count) => (count > 1 && broker.connections.length > 1 ? reply : {});
    const { results } = await runSeries({ steps: [{ api: "Metadata", connection: SKIP_LOGIN }] }, { kafka: NO_ERROR });
    expect(results[0]!.failure!.rows).toEqual({ "(serves the request)": `${isServed}`, "(login)": "left out" });
    expect(broker.connections[1]!.hasLogin).toBe(false);
  });
});

describe("silence", () => {
  const SKIPPED = "skipped: the broker didn't respond to earlier Heartbeat requests";
  const OWN = { connection: sendFrames() };

  test.each<[MadeUpReply, Partial<CheckStep>[], string]>([
    ["silent", [{}, {}], "pass"],
    ["silent", [{}, {}, {}], SKIPPED],
    ["closed", [{}, {}, {}], "pass"],
    ["silent", [{}, OWN, {}], "pass"],
    ["silent", [{}, {}, OWN], "pass"],
    ["silent", [{}, {}, { api: "ListGroups" }], "pass"],
  ])(
    "only skips a check after two timeouts of its API on the shared connection: case %#",
    async (reply, steps, line) => {
      startBroker(reply, reply, reply);
      expect((await runSeries({ steps })).lines.at(-1)).toBe(line);
    },
  );

  test("is named, and replaces the connection", async () => {
    const broker = startBroker("silent");
    const { lines } = await runSeries({ steps: [{}, {}] }, { kafka: { "(outcome)": "a response" } });
    expect(lines).toEqual(["fail: expected a response, got silence", "pass"]);
    expect(broker.connections.map(({ isOpen }) => isOpen)).toEqual([false, true]);
  });
});

describe("a response", () => {
  const OTHER_ROWS = { "(outcome)": "other" };

  test.each<[Partial<CheckStep>, Rows]>([
    [{}, { errorCode: "NONE (0)", "groups.length": "0" }],
    [{ only: /^errorCode/ }, { errorCode: "NONE (0)" }],
    [{ only: ({ groups }) => ({ groups }) }, { "groups.length": "0" }],
    [{ only: /^$/, facts: ({ errorCode }, { name }) => ({ "(fact)": name + errorCode }) }, { "(fact)": "own0" }],
  ])("has the rows that its step chooses: case %#", async (step, rows) => {
    startBroker();
    const { results } = await runSeries({ steps: [{ api: "ListGroups", ...step }] }, { kafka: OTHER_ROWS });
    expect(results[0]!.failure!.rows).toEqual({ "(outcome)": "a response", ...rows });
  });

  test("that doesn't decode reaches none of the step's functions", async () => {
    startBroker(Uint8Array.of(0));
    const fail = (): never => expect.unreachable();
    const { results } = await runSeries({
      steps: [{ until: fail, keep: fail, only: fail, facts: fail, findExemption: fail }],
    });
    expect(results).toMatchObject([{ failure: { fault: "layout", rule: { ruleId: "response-version" } } }]);
  });

  test("is kept for later steps and for the clean-up", async () => {
    new MadeUpBroker("JoinGroup").replies.JoinGroup = () => ({ memberId: "m" });
    const join: Partial<CheckStep> = {
      api: "JoinGroup",
      body: () => ({ groupId: "g" }),
      keep: ({ memberId }) => ({ memberId }),
    };
    const { state, traces } = await runSeries({ steps: [join] });
    expect([state.memberId, ...traces.apis, ...traces.groups]).toEqual(["m", "JoinGroup", "g"]);
  });

  test("that breaks a relation has that relation's text, and doesn't stop its series", async () => {
    startBroker({ throttleTimeMs: -1 });
    const { results } = await runSeries({ steps: [{ stopsSeries: true }, {}] });
    const rule = { ruleId: "own", text: "A throttle time is never negative.", page: "page" };
    expect(results).toMatchObject([{ failure: { rule, kafka: undefined, hasDoneItsWork: true } }, { result: "pass" }]);
  });

  test.each([
    [3, "pass"],
    [4, "fail"],
  ])("to JoinGroup v%i with a member that never got its ID has the result %s", async (version, result) => {
    new MadeUpBroker(`JoinGroup:0-${version}`).replies.JoinGroup = () => ({
      memberId: "m",
      members: [{ memberId: "x" }],
    });
    expect((await runSeries({ steps: [{ api: "JoinGroup", body: () => ({ memberId: "m" }) }] })).results).toMatchObject(
      [{ result }],
    );
  });

  test.each([
    ["bytes", "fail"],
    ["behaviour/a", "pass"],
  ])("of the series %s that differs from another version's has the result %s", async (id, result) => {
    new MadeUpBroker("DescribeGroups").replies.DescribeGroups = ({ version }) => ({ groups: Array(version).fill({}) });
    const steps = [0, 1].map((version) => ({ api: "DescribeGroups", versions: [version, version] }) as const);
    expect((await runSeries({ id, kind: id === "bytes" ? id : "behaviour", steps })).results).toMatchObject([
      { result: "pass" },
      { result },
    ]);
  });

  test.each([
    ["another value", 1, { metadata: "b" }, "fail"],
    ["the same value", 1, { metadata: "a" }, "pass"],
    ["another value, before versions are alike", 0, { metadata: "b" }, "pass"],
    ["an error", 1, { metadata: "b", errorCode: 25 }, "pass"],
  ])("of the series `bytes` after a version with %s", async (_, firstVersion, firstPartition, result) => {
    new MadeUpBroker("OffsetFetch:0-2").replies.OffsetFetch = ({ version }) => ({
      topics: [{ partitions: [version === firstVersion ? firstPartition : { metadata: "a" }] }],
    });
    const steps = [firstVersion, 2].map((version) => ({ api: "OffsetFetch", versions: [version, version] }) as const);
    expect((await runSeries({ id: "bytes", kind: "bytes", steps })).results).toMatchObject([
      { result: "pass" },
      { result },
    ]);
  });

  test.each([
    ["closed", "a closed connection", "pass"],
    [0, "a closed connection", "pass"],
    ["silent", "a closed connection", "fail: expected a response or a closed connection, got silence"],
    ["closed", "a response", "fail: expected a response, got a closed connection"],
  ] as const)("of the series `bytes` may only be missing as on Kafka: %s for %s", async (reply, outcome, line) => {
    startBroker(reply);
    expect((await runSeries({ id: "bytes", kind: "bytes" }, { kafka: { "(outcome)": outcome } })).lines).toEqual([
      line,
    ]);
  });
});

test("a series begins as an outsider, with records that are a minute old", async () => {
  const broker = startBroker();
  const { state } = await runSeries({});
  const outsider = { memberId: "", secondMemberId: "", generation: -1, producerId: -1n, producerEpoch: -1 };
  const { time } = broker.requests[0]!;
  expect(state).toMatchObject({ ...outsider, mayWrite: true, time: time - 60_000, previousRequestTime: time });
});
