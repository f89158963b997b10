// Proves the profiles: each pinned library sends what kwire's imitation of it sends, and stops where its profile says.
import { afterAll, beforeAll, describe, expect, vi } from "vitest";
import { Links } from "../../../../src/conformance/broker/connections/links.ts";
import { CLIENT_PROFILES } from "../../../../src/conformance/broker/imitation/profiles.ts";
import { USE_CHECKS } from "../../../../src/conformance/broker/uses/uses.ts";
import type { DecodedFrame } from "../../../../src/core/protocol/index.ts";
import { BATCH } from "../../../../src/core/records/index.ts";
import { targetOf } from "../../../../src/live/client/index.ts";
import { kwire } from "../../../cli/run.ts";
import { longTest } from "../../../long.ts";
import { Cluster } from "../../kafka/cluster.ts";
import { changeField } from "./change-field.ts";
import { playRealUse, prepareRealClient, type RealClient } from "./real-clients.ts";
import { MISSING_VALUES, STOPPING_RESPONSES } from "./stopping-responses.ts";
import { startWatchingProxy } from "./watching-proxy.ts";

/** These differ between runs, so only whether they are set counts. */
const VARYING =
  /^(?:clusterId|nodeId|topicId|memberId|generationId\w*|memberEpoch|\w*[pP]roducerId|sessionId|fetchOffset|committedOffset|committedMetadata|reason)$/;
/** The application chooses it. Kafka Streams sends it, as the imitations do. */
const APPLICATION_CHOICE = /^TxnOffsetCommit \S+committedLeaderEpoch/;

/** What only the library or only its imitation sends, and why that doesn't matter. */
const KNOWN_DIFFERENCES: Readonly<Record<string, RegExp>> = {
  // The imitation fetches twice, and doesn't close its session. Java counts a request's time down, and says why it joins.
  java: /^Fetch \S+\.(?:sessionEpoch = (?![01]$)|topics = \[\])|^CreateTopics \S+timeoutMs|^JoinGroup \S+reason = set/,
  // The adapter shortens the default wait.
  kafkajs: /^Fetch \S+maxWaitMs = 5000?$/,
  // As with Java. The request that closes the session has limits of 1.
  "franz-go": /^Fetch \S+\.(?:sessionEpoch = (?![01]$)|topics = \[\]|max\w+ = 1$)/,
};

const FLAGS = ["--allow-changes", "--timeout", "30", "--json"];

// Six tests mostly wait, for a minute each. This lets the others run meanwhile.
vi.setConfig({ maxConcurrency: 8 });

const kafka = new Cluster();
const clients = new Map<string, RealClient>();
let links: Links;
beforeAll(async () => {
  await kafka.start(1);
  for (const { id } of CLIENT_PROFILES) clients.set(id, await prepareRealClient(id));
  links = new Links(targetOf({ to: kafka.address(), write: true }));
  await links.start();
});
afterAll(async () => {
  links.close();
  await kafka[Symbol.asyncDispose]();
});

/** Lists a request's API and version, and each of its values. Entries of a list share their path. */
function listFacts({ api, version, body }: DecodedFrame, isFirstOnConnection: boolean): string[] {
  const request = `${api.name} v${version}`;
  const listValues = (value: unknown, path: string): string[] => {
    const key = path.split(".").at(-1)!;
    if (value instanceof Uint8Array) return [`${path} = ${describeBytes(key, Buffer.from(value))}`];
    if (Array.isArray(value))
      return value.length > 0 ? value.flatMap((entry) => listValues(entry, path)) : [`${path} = []`];
    if (typeof value === "object" && value !== null)
      return Object.entries(value).flatMap(([name, inner]) => listValues(inner, `${path}.${name}`));
    if (key === "timestamp" && Number(value) > 0) return [`${path} = a time`];
    const isUnset = [null, "", -1, -1n, "AAAAAAAAAAAAAAAAAAAAAA"].includes(value as never);
    return [
      `${path} = ${VARYING.test(key) && !isUnset ? "set" : String(value).replace(/kwire-conformance-\S+/, "NAME")}`,
    ];
  };
  return [
    request,
    ...(isFirstOnConnection
      ? [`a connection starts with ${api.name === "ApiVersions" ? request : "another API"}`]
      : []),
    ...listValues(body, request),
  ];
}

function describeBytes(key: string, bytes: Buffer): string {
  // Its partitions depend on who joined first, so only its version and its user data count.
  if (key === "assignment") return `${bytes.toString("hex", 0, 2)} … ${bytes.toString("hex", bytes.length - 4)}`;
  // A subscription has its version, one topic, and the rest.
  if (key !== "records")
    return `${bytes.toString("hex", 0, 6)} NAME ${bytes.toString("hex", 8 + bytes.readInt16BE(6))}`;
  const fields = [BATCH.partitionLeaderEpoch, BATCH.attributes, BATCH.producerEpoch];
  // A library may split the records into several batches, so only the sign of the sequence counts.
  const hasSequence = bytes.readInt32BE(BATCH.baseSequence.at) >= 0;
  return [...fields.map(({ at, size }) => bytes.toString("hex", at, at + size)), hasSequence].join(" ");
}

/** Leaves out the requests with which kwire prepares and cleans up. */
function collectFacts(...proxies: { connections: readonly DecodedFrame[][] }[]): string[] {
  const facts = proxies
    .flatMap(({ connections }) => connections)
    .filter(([first]) => first?.header.clientId !== "kwire")
    .flatMap((requests) => requests.flatMap((request, index) => listFacts(request, index === 0)));
  return [...new Set(facts)].sort();
}

// These run next to the other tests, because a throttled Java waits until its time is up.
describe.concurrent("a stopping response", () => {
  const cases = CLIENT_PROFILES.flatMap(({ id, stopsAt }) => stopsAt.map((kind) => [id, kind] as const));

  longTest.for(cases)("stops %s and its imitation: %s", { timeout: 600_000 }, async ([id, kind], { expect }) => {
    const { useName, edit, adminSettings, error, limitMs = 120_000 } = STOPPING_RESPONSES[kind];
    const check = USE_CHECKS.find(({ profile, use }) => profile.id === id && use.name === useName)!;
    using proxy = await startWatchingProxy(kafka.address(), edit);
    const [{ stdout }, played] = await Promise.all([
      kwire(["test", "broker", proxy.to, ...FLAGS, "--only", check.id]),
      playRealUse(clients.get(id)!, check, {
        links,
        limitMs,
        bootstrap: proxy.to,
        name: `kwire-conformance-${id}-${kind}`,
        adminSettings,
      }),
    ]);
    expect(played).toEqual({ isFinished: false, errors: expect.stringMatching(error) });
    expect(JSON.parse(stdout).uses).toMatchObject([{ cell: "stops" }]);
  });
});

/** The recorded outcomes show that kafkajs finishes without these, so nothing is unclear. */
const RECORDED_FOR_KAFKAJS = [
  "Produce.partitionResponses",
  "AddPartitionsToTxn.resultsByPartition",
  "CreateTopics.topics",
  "JoinGroup.metadata",
];

describe.concurrent("a missing value", () => {
  const cases = CLIENT_PROFILES.flatMap(({ id, copesWithout }) => copesWithout.map((field) => [id, field] as const));

  longTest.for(cases)("doesn't stop %s or its imitation: %s", { timeout: 600_000 }, async ([id, field], { expect }) => {
    const [useName, change] = MISSING_VALUES[field]!;
    const check = USE_CHECKS.find(({ profile, use }) => profile.id === id && use.name === useName)!;
    using proxy = await startWatchingProxy(kafka.address(), changeField(change));
    const name = `kwire-conformance-${id}-${field}`;
    const [{ stdout }, played] = await Promise.all([
      kwire(["test", "broker", proxy.to, ...FLAGS, "--only", check.id]),
      playRealUse(clients.get(id)!, check, { links, limitMs: 120_000, bootstrap: proxy.to, name }),
    ]);
    const cell = id === "kafkajs" && RECORDED_FOR_KAFKAJS.includes(field) ? "passes" : "unclear";
    expect([played, JSON.parse(stdout).uses]).toMatchObject([{ isFinished: true }, [{ cell }]]);
  });
});

describe.concurrent("a healthy broker", () => {
  describe.each(CLIENT_PROFILES)("$name", { concurrent: false }, (profile) => {
    longTest("sends what its imitation sends", { timeout: 600_000 }, async () => {
      const client = clients.get(profile.id)!;
      using real = await startWatchingProxy(kafka.address());
      // What a library sends in a rebalance depends on races, such as which member had read a partition.
      using rebalancing = await startWatchingProxy(kafka.address());
      using imitated = await startWatchingProxy(kafka.address());
      const checks = USE_CHECKS.filter((check) => check.profile === profile);
      // A member can finish a rebalance before its first heartbeat is due.
      const hasHeartbeat = (): boolean => rebalancing.connections.flat().some(({ api }) => api.name === "Heartbeat");
      const [{ stdout }, ...played] = await Promise.all([
        kwire(["test", "broker", imitated.to, ...FLAGS, "--only", `uses/${profile.id}`]),
        ...checks.map((check) =>
          playRealUse(client, check, {
            links,
            limitMs: 120_000,
            bootstrap: (check.use.clientCount > 1 ? rebalancing : real).to,
            name: `kwire-conformance-${Date.now()}-${check.use.name}`,
            mayEnd: hasHeartbeat,
          }),
        ),
      ]);
      const findOnlyIn = (facts: string[], others: string[]): string[] =>
        facts.filter(
          (fact) =>
            !others.includes(fact) && !APPLICATION_CHOICE.test(fact) && !KNOWN_DIFFERENCES[profile.id]?.test(fact),
        );
      const cells: { cell: string }[] = JSON.parse(stdout).uses;
      const problems = {
        imitations: cells.filter(({ cell }) => cell !== "passes"),
        unfinished: played.flatMap(({ isFinished, errors }, index) =>
          isFinished ? [] : `${checks[index]!.id}: ${errors}`,
        ),
        onlyReal: findOnlyIn(collectFacts(real), collectFacts(imitated)),
        onlyImitated: findOnlyIn(collectFacts(imitated), collectFacts(real, rebalancing)),
      };
      expect(cells).toHaveLength(checks.length);
      expect(problems, JSON.stringify(problems)).toEqual({
        imitations: [],
        unfinished: [],
        onlyReal: [],
        onlyImitated: [],
      });
    });
  });
});
