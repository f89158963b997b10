import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { OfferedApi } from "../../../src/conformance/cluster/bodies.ts";
import {
  type ClusterTraits,
  LOGIN,
  type NodeCall,
  ScriptedCluster,
  serveCluster,
} from "../../../src/conformance/cluster/index.ts";
import { THROTTLE_GOTCHAS } from "../../../src/inspect/gotchas/throttle.ts";
import { targetOf } from "../../../src/live/client/index.ts";
import { TokenSource } from "../../../src/live/client/oauth/token-source.ts";
import { BrokerClient, ClusterClient, openSession, surveyBrokers } from "../../../src/live/cluster/index.ts";
import { SAFE_VERSIONS } from "../../../src/live/cluster/safe-requests.ts";
import { ConnectError } from "../../../src/live/net/index.ts";
import { diagnoseCluster } from "../../../src/troubleshoot/probe/index.ts";
import { logAccessOf } from "../../../src/troubleshoot/tap/index.ts";
import { readCommits } from "../../../src/troubleshoot/verdict/log/read-commits.ts";
import { signedToken } from "../../troubleshoot/reach/issuer.ts";

const sasl = LOGIN;
const WITH_LOGIN: ClusterTraits = { sessionLifetimeMs: 0 };
const REFUSAL = { errorCode: 58 };
const BROKER_LOST = {
  findings: [],
  statuses: [{}, { result: "unknown", text: expect.stringMatching(/^1 of 1 reachable at first; broker 1 closed/) }, {}],
};

/** What changes in the next responses to each API: some fields, or the delivery. */
type Changes = Partial<Record<OfferedApi, (object | NodeCall["delivery"])[]>>;

/** Starts a scripted cluster of one node. */
async function startBroker(changes: Changes = {}, traits: ClusterTraits = {}) {
  const cluster = new ScriptedCluster({ hasAdminApis: true, ...traits });
  for (const nodeId of [2, 3]) cluster.stopNode(nodeId);
  cluster.script.after("any", "each", (response, call) => {
    const change = changes[call.api as OfferedApi]?.shift();
    if (typeof change === "string") call.delivery = change;
    else Object.assign(response, change);
  });
  const seen: NodeCall[] = [];
  const server = await serveCluster(cluster, {
    onCall: (call) => seen.push(call),
    onError: (error) => expect.unreachable(error.stack),
  });
  const count = (name: OfferedApi): number => seen.filter(({ api }) => api === name).length;
  return { to: server.bootstrap, seen, count, [Symbol.dispose]: server.close };
}

function newClient(to: string, timeoutMs?: number): BrokerClient {
  return new BrokerClient(() => openSession(targetOf({ to, timeoutMs }), 1));
}

/** Stops the clocks, but not the timers. */
function freezeClocks(): void {
  vi.useFakeTimers({ toFake: ["performance", "Date"] });
  onTestFinished(() => void vi.useRealTimers());
}

describe("a request", () => {
  test("has the highest safe version, without the fields that this version lacks", async () => {
    using broker = await startBroker({}, { maxVersions: { Metadata: 4 } });
    const client = newClient(broker.to);
    await client.ask("Fetch", {});
    await client.ask("Metadata", { topics: [], includeTopicAuthorizedOperations: true });
    expect(broker.seen.slice(1).map(({ version }) => version)).toEqual([12, 4]);
  });

  test("isn't sent if it can change the cluster, or has an unknown field", async () => {
    using broker = await startBroker({}, { maxVersions: { Metadata: 3 } });
    const client = newClient(broker.to);
    const body = { topics: [{ name: "orders" }], allowAutoTopicCreation: false };
    await expect(client.ask("Metadata", body)).rejects.toThrow("doesn't support Metadata v4 or later");
    await expect(client.ask("Metadata", body, {})).rejects.toThrow("can create the topics");
    await expect(client.ask("Fetch", { replicaId: 1 })).rejects.toThrow("must not change");
    // @ts-expect-error The compiler knows the fields.
    await expect(client.ask("Fetch", { maxWait: 1 })).rejects.toThrow("maxWait");
    expect(broker.seen.map(({ api }) => api)).toEqual(["ApiVersions"]);
  });

  test("that times out isn't repeated, and the next one gets a new connection", async () => {
    using broker = await startBroker({ ListGroups: ["none"] });
    const client = newClient(broker.to, 500);
    await expect(client.ask("ListGroups", {})).rejects.toThrow("no response within");
    await client.ask("Fetch", {});
    expect(broker.seen.map(({ api }) => api)).toEqual(["ApiVersions", "ListGroups", "ApiVersions", "Fetch"]);
  });
});

describe("after a close", () => {
  test("the probe logs in again, and the broker counts as reachable", async () => {
    using broker = await startBroker({ ListGroups: ["close"] }, WITH_LOGIN);
    expect(await diagnoseCluster({ to: broker.to, sasl })).toMatchObject({
      findings: [],
      statuses: [{ result: "ok" }, { result: "ok", text: expect.stringMatching(/^1 of 1 reachable; .* was back/) }, {}],
    });
    // The first three are for the bootstrap address, the broker and the controller's requests.
    expect([broker.count("ListGroups"), broker.count("SaslAuthenticate")]).toEqual([2, 4]);
  });

  test("the probe gives a request up after three tries", async () => {
    using broker = await startBroker({ ListGroups: Array(9).fill("close") });
    const { notChecked } = await diagnoseCluster({ to: broker.to });
    expect(notChecked).toContain("The groups of broker 1: the broker closed the connection at ListGroups.");
    expect(broker.count("ListGroups")).toBe(3);
  });

  test("the last read gets its commits", async () => {
    const topics = [{ name: "orders", partitions: [{ committedOffset: 7 }] }];
    using broker = await startBroker(
      { Metadata: ["close"], OffsetFetch: ["close", { groups: [{ topics }] }] },
      WITH_LOGIN,
    );
    const cluster = new ClusterClient(logAccessOf({ to: broker.to, sasl }), []);
    await cluster.metadata([]);
    expect(await readCommits("billing", cluster)).toEqual(new Map([["orders-0", 7]]));
  });

  test("a survey gets its brokers", async () => {
    using broker = await startBroker({ Metadata: ["close"] });
    const target = targetOf({ to: broker.to });
    expect(await surveyBrokers(target, await openSession(target, 1))).toEqual([{ nodeId: 1, address: broker.to }]);
  });

  test("a refused connection is tried again", async () => {
    using broker = await startBroker({ ListGroups: ["close"] });
    const open = () => openSession(targetOf({ to: broker.to }), 1);
    const connect = vi.fn(open).mockRejectedValueOnce(new ConnectError(broker.to, "connection refused", {}));
    expect(await new BrokerClient(connect, await open()).ask("ListGroups", {})).toMatchObject({ errorCode: 0 });
  });
});

describe("a login", () => {
  test("is renewed before its session ends", async () => {
    freezeClocks();
    const late = {
      get errorCode() {
        vi.advanceTimersByTime(9000);
        return 0;
      },
    };
    const SaslAuthenticate = Array(3).fill({ sessionLifetimeMs: 10_000 });
    using broker = await startBroker({ SaslAuthenticate, ListGroups: [late] }, WITH_LOGIN);
    const diagnosis = await diagnoseCluster({ to: broker.to, sasl, groups: ["billing"], watchMs: 0 });
    expect([diagnosis.statuses![1]!.text, broker.count("SaslAuthenticate")]).toEqual(["1 of 1 reachable", 4]);
  });

  test("that can't be renewed leaves the old session in use", async () => {
    freezeClocks();
    using broker = await startBroker({ SaslAuthenticate: [{}, REFUSAL] }, WITH_LOGIN);
    const open = async () => ({ ...(await openSession(targetOf({ to: broker.to, sasl }), 1)), lifetimeMs: 10_000 });
    const client = new BrokerClient(open, await open());
    vi.advanceTimersByTime(9000);
    for (let i = 0; i < 3; i++) await client.ask("ListGroups", {});
    expect([broker.count("ListGroups"), broker.count("SaslAuthenticate")]).toEqual([3, 2]);
  });

  test("that is refused is the probe's last", async () => {
    using broker = await startBroker({ SaslAuthenticate: [{}, {}, REFUSAL], DescribeCluster: ["close"] }, WITH_LOGIN);
    const diagnosis = await diagnoseCluster({ to: broker.to, sasl });
    expect(diagnosis).toMatchObject(BROKER_LOST);
    expect(diagnosis.notChecked).toContain(`A new connection to ${broker.to}: the broker refused the login.`);
    expect(broker.count("SaslAuthenticate")).toBe(3);
  });

  test("that is refused isn't tried at other brokers by the last read", async () => {
    using first = await startBroker({ SaslAuthenticate: [REFUSAL] }, WITH_LOGIN);
    using second = await startBroker({}, WITH_LOGIN);
    const cluster = new ClusterClient(logAccessOf({ to: first.to, sasl }), [second.to]);
    for (let i = 0; i < 2; i++) await expect(cluster.metadata([])).rejects.toThrow("SASL_AUTHENTICATION_FAILED");
    expect([first.count("SaslAuthenticate"), second.seen.length]).toEqual([1, 0]);
  });

  test("gets a fresh token before a short-lived one expires", async () => {
    freezeClocks();
    const source = new TokenSource(async () => signedToken({ exp: Date.now() / 1000 + 8 }));
    const first = await source.get({ timeoutMs: 1 });
    vi.advanceTimersByTime(3000);
    expect(await source.get({ timeoutMs: 1 })).toBe(first);
    vi.advanceTimersByTime(3000);
    expect(await source.get({ timeoutMs: 1 })).not.toBe(first);
  });
});

describe("a throttle", () => {
  test.for([
    [1, 2],
    [2, 1],
  ])("in ListGroups v%i lets %i of two requests out, and a close ends the wait", async ([version, count]) => {
    using broker = await startBroker(
      { ListGroups: [{ throttleTimeMs: 2 ** 31 - 1 }, "none"] },
      { maxVersions: { ListGroups: version! } },
    );
    const client = newClient(broker.to);
    await client.ask("ListGroups", {});
    const second = client.ask("ListGroups", {});
    // A request that has been sent arrives before those of a later connection.
    await newClient(broker.to).ask("Fetch", {});
    client.close();
    await expect(second).rejects.toThrow("stopped");
    expect(broker.count("ListGroups")).toBe(count);
  });

  test("holds no request back for more than 30 s", async () => {
    freezeClocks();
    using broker = await startBroker({ ListGroups: [{ throttleTimeMs: 2 ** 31 - 1 }] });
    const client = newClient(broker.to);
    await client.ask("ListGroups", {});
    vi.advanceTimersByTime(30_000);
    expect(await client.ask("ListGroups", {})).toMatchObject({ throttleTimeMs: 0 });
  });

  test("holds no request back after 60 s in all", async () => {
    freezeClocks();
    using broker = await startBroker({ Fetch: Array(5).fill({ throttleTimeMs: 30_000 }) });
    const client = newClient(broker.to);
    for (let i = 0; i < 3; i++) {
      await client.ask("Fetch", {});
      vi.advanceTimersByTime(30_000);
    }
    // Only the last call has time for its two retries.
    expect(broker.count("Fetch")).toBe(5);
  });

  test.for([
    { throttles: [1], fetches: 2, topics: 1 },
    { throttles: [1, 1, 1], fetches: 3, topics: 0 },
    { throttles: [20_000], fetches: 1, topics: 0 },
  ])("of $throttles ms in empty responses takes $fetches fetches", async ({ throttles, fetches, topics }) => {
    const empty = throttles.map((throttleTimeMs) => ({ throttleTimeMs }));
    using broker = await startBroker({ Fetch: [...empty, { responses: [{ topic: "orders" }] }] });
    expect((await newClient(broker.to).ask("Fetch", {})).responses).toHaveLength(topics);
    expect(broker.count("Fetch")).toBe(fetches);
  });

  test("is waited for from the versions that the reference lists", () => {
    const listed = THROTTLE_GOTCHAS.find(({ id }) => id === "throttle-report")!.examples!();
    for (const [what, { waitsFrom }] of Object.entries(SAFE_VERSIONS))
      expect(listed).toContainEqual({ what, code: `from v${waitsFrom}` });
  });
});

test("an error for a whole Metadata request isn't taken for a cluster without topics", async () => {
  using broker = await startBroker({ Metadata: [{ errorCode: 129 }] });
  const cluster = new ClusterClient(logAccessOf({ to: broker.to }), []);
  await expect(cluster.metadata(["orders"])).rejects.toThrow("error 129");
});

test("a probe without names asks for all topics once at its start", async () => {
  using broker = await startBroker();
  await diagnoseCluster({ to: broker.to });
  expect(broker.seen.filter(({ api, decoded }) => api === "Metadata" && decoded!.body.topics === null)).toHaveLength(1);
});
