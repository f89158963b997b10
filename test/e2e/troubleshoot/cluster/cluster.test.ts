// The tests share one cluster, and run in order: the last ones break it.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { requests } from "../../../../src/core/messages/index.ts";
import type { Finding } from "../../../../src/public/traffic.ts";
import type { Run } from "../../../cli/run.ts";
import { longTest } from "../../../long.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { until } from "../../kafka/cluster.ts";
import { startTools, type Tools } from "../advice/tools.ts";
import { effectOfLogged, probeRequests, refusedLogins } from "./broker-logs.ts";
import { Clients } from "./clients.ts";
import { diagnose, findingsAbout, problemsOf, type Result, startDiagnose, textOf } from "./command.ts";
import { expectFault } from "./expect-fault.ts";
import { hangTransaction } from "./hanging-transaction.ts";
import { commitFirstRecords, createQuietTopic } from "./quiet-groups.ts";
import { FAULTS, HEALTHY } from "./scenes.ts";
import { NODES, SecuredCluster } from "./secured-cluster.ts";
import type { User } from "./users.ts";

/** Each key and value of the scenes has this text. */
const RECORD_CONTENT = "card-4111";

const cluster = new SecuredCluster();
const clients = new Clients(cluster);
const recording = join(cluster.directory, "all.pcapng");
let tools: Tools;
/** Runs that watch for the default time. */
let watched: Record<"all" | "team" | "monitor" | "abandoned", Result> & Record<"plain" | "withRecords", Run>;

const as = (user: User): string[] => ["--config", cluster.configOf(user)];
const glance = (user: User, ...args: string[]): Promise<Result> => diagnose(...as(user), "--for", "0", ...args);
const idsOf = (findings: readonly Finding[]): string[] => [...new Set(findings.map(({ id }) => id))].sort();
const withId = ({ findings }: Result, id: string): Finding[] => findings.filter((finding) => finding.id === id);

beforeAll(async () => {
  await Promise.all([cluster.startAll(), clients.install()]);
  tools = startTools(cluster.directory);
  await clients.start([...Object.keys(FAULTS), ...HEALTHY]);
  await hangTransaction(cluster, "hanging-events");
  // More runs at once would leave each with too few samples on 2 cores.
  const [all, team, monitor] = await Promise.all([
    diagnose(...as("admin"), "--write", recording),
    diagnose(...as("team")),
    diagnose(...as("monitor")),
  ]);
  const [abandoned, plain, withRecords] = await Promise.all([
    diagnose(...as("admin"), "--group", "abandoned"),
    startDiagnose(...as("app")).ended,
    startDiagnose(...as("app"), "--group", "stuck-json", "--records").ended,
  ]);
  watched = { all, team, monitor, abandoned, plain, withRecords };
  if (clients.failure) throw new Error(clients.failure);
});

afterAll(async () => {
  clients[Symbol.dispose]();
  tools?.[Symbol.dispose]();
  await cluster[Symbol.asyncDispose]();
});

describe("groups", () => {
  test.for(Object.entries(FAULTS))("group %s gets the finding of its fault, and no other problem", ([group, fault]) => {
    expectFault(findingsAbout(watched.all, group), fault);
  });

  test.for(HEALTHY)("healthy group %s gets no problem", (group) => {
    expect(watched.all.flows.map((flow) => flow.group)).toContain(group);
    expect(findingsAbout(watched.all, group).filter(({ severity }) => severity === "problem")).toEqual([]);
  });

  test("each problem is about a group with a fault", () => {
    const expected = Object.keys(FAULTS).flatMap((group) => findingsAbout(watched.all, group));
    expect(problemsOf(watched.all).filter((problem) => !expected.includes(problem))).toEqual([]);
    expect(watched.all.code).toBe(3);
  });

  test("a user who only sees healthy groups gets exit code 0", () => {
    expect(problemsOf(watched.team)).toEqual([]);
    expect(watched.team.code).toBe(0);
  });

  test("a group without members is a problem if you name it", () => {
    expect(watched.abandoned).toMatchObject({ code: 3, findings: [{ id: "no-members", severity: "problem" }] });
  });

  test("the lag of a quiet group is that of kafka-consumer-groups.sh", async () => {
    const lags: Record<string, number> = {};
    for (const group of ["ok-batch-job", "ok-after-transaction"]) {
      const output = await succeed(`kafka-consumer-groups.sh --bootstrap-server HOST:PORT --describe --group ${group}`);
      const rows = output.split("\n").filter((line) => line.startsWith(`${group} `));
      lags[group] = rows.reduce((sum, row) => sum + Number(row.split(/ +/)[5]), 0);
      expect(watched.all.flows.filter((flow) => flow.group === group)).toMatchObject([{ lag: lags[group] }]);
    }
    expect(lags).toEqual({ "ok-batch-job": 2 * (6000 - 1234), "ok-after-transaction": 1 });
  });

  test("the recording gives the same findings and lags", async () => {
    const { findings, flows, code } = await diagnose(recording);
    expect({ findings, flows, code }).toEqual({ findings: watched.all.findings, flows: watched.all.flows, code: 3 });
  });

  test("Ctrl-C prints what is known", async () => {
    const samples = (): number => probeRequests(cluster).filter(({ api }) => api === "OffsetFetch").length;
    const before = samples();
    const { child, ended } = startDiagnose(
      ...as("admin"),
      "--group",
      "overtaken",
      "--group",
      "abandoned",
      "--for",
      "100",
    );
    await until("the third sample", async () => samples() > before + 4);
    child.kill("SIGINT");
    const { stdout, code } = await ended;
    expect(stdout).toContain("`overtaken`");
    expect(code).toBe(3);
  });

  test("the commands of the findings run", () => expectCommandsToRun(watched.all, watched.abandoned));
});

describe("names and rights", () => {
  test.concurrent.for([
    ["unknown-topic", "--topic", "ok-keeping-up-event", "ok-keeping-up-events"],
    ["unknown-group", "--group", "ok-keping-up", "ok-keeping-up"],
  ] as const)("%s is a problem, with the nearest name", async ([id, flag, name, nearest], { expect }) => {
    const result = await glance("admin", flag, name);
    expect(idsOf(problemsOf(result))).toEqual([id]);
    expect(textOf(result.findings)).toContain(`\`${nearest}\``);
    expect(result.code).toBe(3);
  });

  test.concurrent.for([
    ["nobody", "--topic", "ok-batch-job-events"],
    ["nobody", "--group", "ok-batch-job"],
    ["app", "--topic", "no-such-topic"],
  ] as const)(
    "user %s with %s %s is not authorized, whether it exists or not",
    async ([user, flag, name], { expect }) => {
      const result = await glance(user, flag, name);
      expect(idsOf(problemsOf(result))).toEqual(["not-authorized"]);
      expect(textOf(result.findings)).toContain(`\`${name}\``);
    },
  );

  test("a group that is missing because its user may only describe it gets both findings", async () => {
    expect(idsOf(problemsOf(await glance("monitor", "--group", "invoicing")))).toEqual([
      "not-authorized",
      "unknown-group",
    ]);
  });

  test("the command for a missing right grants it", async () => {
    const named = ["--topic", "ok-assign-events", "--group", "ok-assign"];
    await expectCommandsToRun(await glance("app", ...named));
    await expect.poll(async () => problemsOf(await glance("app", ...named))).toEqual([]);
  });

  test("a user without rights is told what wasn't checked", async () => {
    const { findings, flows, notChecked } = await glance("nobody");
    expect({ findings, flows }).toEqual({ findings: [], flows: [] });
    for (const hidden of [/group/i, /topic/i, /quorum/i, /log directories/i])
      expect(notChecked.join("\n")).toMatch(hidden);
  });

  test("Describe is enough to find slow and stuck groups", () => {
    expectFault(findingsAbout(watched.monitor, "slow-classic"), FAULTS["slow-classic"]!);
    expectFault(findingsAbout(watched.monitor, "stuck-partition"), FAULTS["stuck-partition"]!);
  });

  test("fewer rights cause no problem for a healthy group", () => {
    const findings = HEALTHY.flatMap((group) => findingsAbout(watched.monitor, group));
    expect(problemsOf({ ...watched.monitor, findings })).toEqual([]);
  });

  test("the lag of a share group isn't checked without ClusterAction", () => {
    expect(watched.monitor.notChecked.join("\n")).toContain("ClusterAction");
    expect(watched.all.notChecked.join("\n")).not.toContain("ClusterAction");
  });
});

describe("safety", () => {
  test("only --records shows a record", () => {
    expect(watched.withRecords.stdout).toContain(RECORD_CONTENT);
    expect(watched.plain.stdout).toContain("`stuck-json`");
    expect(JSON.stringify([watched.plain, watched.all])).not.toContain(RECORD_CONTENT);
  });

  test("the recording has no record and no login", () => {
    const bytes = readFileSync(recording, "latin1");
    expect(bytes).toContain("stuck-json-events");
    for (const secret of [RECORD_CONTENT, "admin-secret", "n=admin,r="])
      expect(bytes.includes(secret), secret).toBe(false);
  });

  test("a wrong password is tried once, although three brokers are named", async () => {
    const result = await diagnose("--config", cluster.writeConfig("wrong", "app", { password: "outdated" }));
    expect(result.code).toBe(3);
    await expect.poll(() => refusedLogins(cluster)).toBeGreaterThan(0);
    expect(refusedLogins(cluster)).toBe(1);
  });

  test("a group with 90 partitions takes no more requests than one with 3", async () => {
    const counts: number[] = [];
    for (const length of [3, 90]) {
      const topic = { name: `width-${length}`, replicas: Array.from({ length }, (_, i) => [NODES[i % 3]!]) };
      await createQuietTopic(cluster, topic);
      await commitFirstRecords(cluster, topic.name, topic);
      const before = probeRequests(cluster).length;
      const { flows } = await glance("admin", "--group", topic.name);
      expect(flows).toMatchObject([{ lag: 2 * length }]);
      counts.push(probeRequests(cluster).length - before);
    }
    expect(counts[1]).toBeLessThanOrEqual(counts[0]!);
  });
});

describe("a broken cluster", () => {
  const partitionsOf = async (name: string) =>
    (await ask(cluster.address(), requests.Metadata(12), { topics: [{ name }] })).topics[0]!.partitions;

  beforeAll(async () => {
    clients[Symbol.dispose]();
    await createQuietTopic(cluster, { name: "spare", replicas: [[1, 2, 3]] });
    await createQuietTopic(cluster, { name: "strict", replicas: [[1, 3]], settings: { "min.insync.replicas": "2" } });
    await createQuietTopic(cluster, { name: "single", replicas: [[3]] });
  });

  test("an offline log folder is a problem that names its broker", async () => {
    cluster.breakSecondFolder();
    await until("the offline folder", async () => {
      const { results } = await ask(cluster.address("plain", 3), requests.DescribeLogDirs(4), { topics: [] });
      return results.some(({ errorCode }) => errorCode !== 0);
    });
    const result = await glance("admin");
    expect(withId(result, "storage-error")).toMatchObject([{ severity: "problem" }]);
    expect(textOf(withId(result, "storage-error"))).toMatch(/broker 3/i);
    expect(textOf(withId(result, "storage-error"))).toContain(cluster.secondFolder);
  });

  longTest("a broker that doesn't respond holds up no other, even as the first bootstrap address", async () => {
    cluster.freeze(3);
    const config = cluster.writeConfig("frozen-first", "admin", { nodes: [3, 1, 2] });
    const result = await diagnose("--config", config, "--for", "0");
    expect(textOf(problemsOf(result))).toContain(cluster.address("sasl", 3));
    expect(result.flows.filter(({ lag }) => lag !== null).length).toBeGreaterThan(0);
  });

  test("a dead broker leaves partitions with too few replicas, or offline", async () => {
    await cluster.kill(3);
    await until("the loss of broker 3", async () => {
      const partitions = (await Promise.all(["spare", "strict", "single"].map(partitionsOf))).flat();
      return partitions.every(({ leaderId, isrNodes }) => leaderId !== 3 && (leaderId < 0 || !isrNodes.includes(3)));
    });
    const results = await Promise.all(["spare", "strict", "single"].map((topic) => glance("admin", "--topic", topic)));
    expect(results.map((result) => idsOf(problemsOf(result)))).toEqual([
      ["isr-shrinks"],
      ["not-enough-replicas"],
      ["offline-partition"],
    ]);
    await expectCommandsToRun(...results);
  });

  longTest("a quorum without a leader is a problem", async () => {
    await cluster.kill(1);
    expect(withId(await glance("admin"), "quorum-degraded")).toMatchObject([{ severity: "problem" }]);
  });
});

describe("the request logs of all runs", () => {
  test("each request has kwire's client ID, and needs no --allow-changes", () => {
    const logged = probeRequests(cluster);
    expect(logged.map(({ api }) => api)).toEqual(expect.arrayContaining(["Metadata", "Fetch", "OffsetFetch"]));
    expect(logged.filter(({ clientId }) => !clientId.startsWith("kwire-diagnose"))).toEqual([]);
    expect(logged.filter(effectOfLogged)).toEqual([]);
  });

  test("kwire joins no group and commits nothing", () => {
    expect(probeRequests(cluster).filter(({ api }) => /Join|Sync|Heartbeat|Commit|ShareFetch/.test(api))).toEqual([]);
  });

  test("a topic that you name isn't created, although the brokers create topics on request", async () => {
    const { topics } = await ask(cluster.address("plain", 2), requests.Metadata(12), { topics: null });
    const names = topics.map(({ name }) => name);
    expect(names).toContain("ok-keeping-up-events");
    expect(names).not.toContain("ok-keeping-up-event");
  });
});

/** Runs a command of Kafka's tools as the admin. Some tools print an error and still exit with 0. */
async function succeed(line: string): Promise<string> {
  const { code, output } = await tools.run(line.replace("HOST:PORT", cluster.address()).replace(" OFFSET ", " 1 "));
  // The fix tells you to stop the group first.
  if (/--reset-offsets/.test(line) && /can only be reset if the group .* is inactive/.test(output)) return output;
  if (code !== 0 || /error(?!s\.[a-z]|":)|exception/i.test(output)) throw new Error(`${line} failed: ${output}`);
  return output;
}

async function expectCommandsToRun(...results: Pick<Result, "findings">[]): Promise<void> {
  const lines = results.flatMap(({ findings }) => findings.flatMap(({ commands = [] }) => commands));
  expect(lines).not.toEqual([]);
  for (const line of new Set(lines)) await succeed(line);
}
