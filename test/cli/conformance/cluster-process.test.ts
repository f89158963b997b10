// `kwire test cluster` with real processes: its reports, its errors, and what it leaves behind.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:net";
import { describe, test, vi } from "vitest";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { apiKeys, errorCodes } from "../../../src/core/messages/index.ts";
import { MAIN } from "../../built.ts";
import { changeResponses, FAILOVER_BUGS } from "../../conformance/broker/failover/failover-bugs.ts";
import { type FailoverBug, type FakeCluster, withFakeCluster } from "../../conformance/broker/failover/fake-cluster.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { longTest } from "../../long.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";
import { kwire, type Run } from "../run.ts";

// The runs share one thread.
vi.setConfig({ maxConcurrency: 2 });

const { file, folder } = temporaryFiles();
const PATIENT = { timeout: 90_000 };
const loseRecords = FAILOVER_BUGS["the successor lacks the last records"];

function listWords({ addresses, command }: FakeCluster, flags: string, script = ""): string[] {
  const words = `test cluster ${addresses} --allow-changes --timeout 2 ${flags}`.trim().split(" ");
  return [...words, "--", ...(script ? ["sh", "-c", script, "sh"] : []), ...command];
}

/** @param script runs the node's command, which is in "$@". The node's number is "$3" */
function testCluster(bug: FailoverBug, flags: string, script = ""): Promise<Run & { pids: number[] }> {
  return withFakeCluster(bug, async (fake) => {
    const run = await kwire(listWords(fake, flags, script), "", { columns: 80 });
    return { ...run, pids: [...fake.pids].filter(isAlive) };
  });
}

/** A zombie has ended, although it still accepts signals. */
function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return process.platform !== "linux" || !readFileSync(`/proc/${pid}/stat`, "utf8").includes(") Z ");
  } catch {
    return false;
  }
}

const squeeze = (text: string): string => text.replace(/\s+/g, " ");

describe.skipIf(process.platform === "win32").concurrent("kwire test cluster", () => {
  test("tells a loss with a timeline, in text and in JUnit, and keeps only its topics", async ({ expect }) => {
    const junit = file("");
    const { code, stdout, stderr, topics } = await withFakeCluster(loseRecords(), async (fake) => {
      const run = await kwire(listWords(fake, `--only kill --junit ${junit}`));
      return { ...run, topics: [...fake.cluster.topics.keys()] };
    });
    expect(stderr).toBe(
      "[starting 3 nodes]\n[no-fault]\n[kill]\nFAIL kill/records: Records are gone\n[stopping the nodes]\n\n",
    );
    expect(stdout).toMatch(/^Your cluster of 3 nodes has 1 thing to fix\.\n/);
    expect(stdout).toMatch(/^kill +lost \(1\) +kept +kept( +[\d.]+ m?s){3}$/m);
    expect(stdout).toMatch(/^ {3}node \d +─+·+─+\n(.*\n)* {3}lost +x[x ]*$/m);
    expect(readFileSync(junit, "utf8")).toMatch(
      /name="kwire test cluster" tests="7" failures="1".*"kill\/records">\s*<failure message="Records are gone\. Node/s,
    );
    expect([code, topics.map((name) => name.replace(/^kwire-\w+-/, ""))]).toEqual([3, ["kill", "kill-tx"]]);
  });

  longTest("passes with a known failure, and leaves out a column", async ({ expect }) => {
    const flags = `--only kill --skip */commits --known-failures ${file("kill/records")}`;
    const { code, stdout, stderr, pids } = await testCluster(loseRecords(), flags);
    expect(stdout).toMatch(/^Your cluster of 3 nodes passes 4 checks, with 1 known failure\.\n/);
    expect(stdout).toMatch(/^kill +known +kept {15,}\d/m);
    expect([code, stderr.includes("FAIL"), pids]).toEqual([0, false, []]);
  });

  longTest(
    "only uses what the cluster advertises, and sends no batch twice without idempotence",
    async ({ expect }) => {
      const usedApis = new Set<string>();
      const plant = ({ cluster }: FakeCluster): void => {
        cluster.script.after("any", "each", (_response, { api }) => usedApis.add(api));
        cluster.script.after("ApiVersions", "each", (response: Body) => {
          const hidden: number[] = [apiKeys.InitProducerId, apiKeys.OffsetCommit];
          response.apiKeys = response.apiKeys.filter(({ apiKey }: Body) => !hidden.includes(apiKey));
        });
      };
      const { code, stdout } = await testCluster({ plant }, "--only kill");
      expect([...usedApis].sort()).toEqual([
        "ApiVersions",
        "CreateTopics",
        "Fetch",
        "ListOffsets",
        "Metadata",
        "Produce",
      ]);
      expect(stdout).toMatch(/^kill +kept +- +-( +[\d.]+ m?s){2} +-$/m);
      expect(squeeze(stdout)).toContain(
        "Not checked: commits, because the cluster has no version of OffsetCommit that librdkafka sends.",
      );
      expect(code).toBe(0);
    },
  );

  longTest("sends the user's settings", async ({ expect }) => {
    const sent = new Set<string>();
    const plant = ({ cluster }: FakeCluster): void => {
      cluster.script.before("Produce", "each", ({ acks }) => sent.add(`acks ${acks}`));
      cluster.script.after("CreateTopics", "each", ({ topics }) =>
        sent.add(`${topics![0]!.replicationFactor} replicas`),
      );
    };
    const { stdout } = await testCluster({ plant }, "--only no-fault --acks 1 --replicas 2");
    expect([...sent]).toEqual(["2 replicas", "acks 1"]);
    expect(squeeze(stdout)).toContain("Not checked: transactions, because transactions need acks=all.");
  });

  longTest(
    "doesn't repeat a transaction's offset that got no response, because Kafka 3.9 would hide it",
    async ({ expect }) => {
      const offsets: bigint[] = [];
      const swallows: FailoverBug["swallows"] = ({ api, body }) =>
        api.name === "TxnOffsetCommit" && offsets.push((body as Body).topics[0].partitions[0].committedOffset) === 1;
      const { stdout } = await testCluster({ swallows }, "--only no-fault");
      expect(stdout).toMatch(/^no-fault +kept +kept +kept$/m);
      expect(offsets.lastIndexOf(offsets[0]!)).toBe(0);
    },
  );

  longTest("passes no column whose coordinator the fault didn't hit", async ({ expect }) => {
    const plant = ({ cluster }: FakeCluster): void =>
      cluster.script.after("CreateTopics", "each", () => {
        for (const log of cluster.logs) log.leader = 1;
      });
    const { code, stdout, stderr } = await testCluster({ plant }, "--only kill");
    expect(squeeze(stdout)).toContain(
      "Not checked: commits in kill, because kwire found no sign that node 1 coordinated a group.",
    );
    expect(stdout).toMatch(/^kill +kept +unclear +unclear /m);
    expect(stdout).toContain("wasn't checked completely.");
    expect([code, stderr]).toEqual([1, expect.stringContaining("add --skip 'kill/transactions,kill/commits'")]);
    expect((await testCluster({ plant }, "--only kill --skip kill/transactions,kill/commits")).code).toBe(0);
  });

  test.for([
    ["kill", "is still open after SIGKILL"],
    ["pause", "still responds after SIGSTOP"],
  ])(
    "stops with an error if the fault %s doesn't reach a node, as in a container",
    async ([fault, fact], { expect }) => {
      const { code, stdout, stderr } = await withFakeCluster({}, async (fake) => {
        const marker = `${folder}/container-${fault}`;
        const script = `while [ ! -e ${marker}-$0 ]; do sleep 0.05; done; exec "$@"`;
        // The fake ends them when it closes.
        for (const number of ["1", "2", "3"])
          spawn("sh", ["-c", script, number, ...fake.command.with(2, number)], { stdio: "ignore" });
        return kwire(listWords(fake, `--only ${fault}`, `touch ${marker}-$3; exec sleep 200`));
      });
      expect(squeeze(stderr)).toContain(`${fact}, so the fault didn't reach it`);
      expect([code, stdout.includes(`\n${fault} `), stderr.includes("couldn't stop")]).toEqual([1, false, true]);
    },
  );

  test.for([
    [
      "has another cluster ID",
      changeResponses("Metadata", (response, nodeId) => Object.assign(response, { clusterId: `${nodeId}` })),
    ],
    [
      "doesn't list 127.0.0.1:",
      changeResponses("Metadata", (response, nodeId) =>
        Object.assign(response, { brokers: [response.brokers[nodeId - 1]] }),
      ),
    ],
  ] as const)("says that the nodes form no cluster if one %s", async ([fact, bug], { expect }) => {
    const { code, stdout, stderr, pids } = await testCluster(bug, "--failover-limit 1");
    expect(squeeze(stderr)).toMatch(new RegExp(`the nodes don't form one cluster: .*${fact}`));
    expect([code, stdout, pids]).toEqual([1, "", []]);
  });

  longTest("points to the broker's test if the load can't run", async ({ expect }) => {
    const plant = ({ cluster }: FakeCluster): void =>
      cluster.script.after("Produce", "each", ({ responses }: Body) => {
        responses[0].partitionResponses[0].errorCode = errorCodes.UNKNOWN_SERVER_ERROR;
      });
    const { code, stdout, stderr } = await testCluster({ plant }, "--failover-limit 8");
    expect(squeeze(stderr)).toMatch(
      /the load can't run, even without a fault: writes .*UNKNOWN_SERVER_ERROR.* kwire test broker 127\.0\.0\.1:\d+ --allow-changes/,
    );
    expect([code, stdout]).toEqual([1, ""]);
  });

  test("stops at once if the cluster refuses a topic's setting", async ({ expect }) => {
    const plant = ({ cluster }: FakeCluster): void =>
      cluster.script.after("CreateTopics", "each", ({ topics }: Body) => {
        topics[0].errorCode = errorCodes.INVALID_CONFIG;
      });
    const { code, stderr } = await testCluster({ plant }, "--topic-config retention=1 --failover-limit 600");
    expect(squeeze(stderr)).toContain(
      "--topic-config: CreateTopics returns INVALID_CONFIG for min.insync.replicas=2 and retention=1",
    );
    expect(code).toBe(1);
  });

  test("names the flag of a proxy that doesn't run", async ({ expect }) => {
    const { code, stderr, pids } = await testCluster({}, `--proxy 127.0.0.1:${await freePort()}`);
    expect(squeeze(stderr)).toMatch(/--proxy: cannot connect .* Start your proxy/);
    expect([code, pids]).toEqual([1, []]);
  });

  longTest("suggests the order of the addresses if a signal hits another node", async ({ expect }) => {
    const { code, stderr } = await withFakeCluster({}, (fake) => {
      const [first, ...others] = fake.addresses.split(",");
      return kwire(listWords(fake, "--only kill").with(2, [...others, first].join(",")));
    });
    expect(squeeze(stderr)).toContain("the fault didn't reach it List the addresses in the order of {n}.");
    expect([code, stderr.includes("couldn't stop")]).toEqual([1, false]);
  });

  test("names a taken port, and leaves no other node running", async ({ expect }) => {
    await withFakeCluster({}, async (fake) => {
      const { port } = fake.nodes[1]!;
      const server = createServer().listen(port, "127.0.0.1");
      await once(server, "listening");
      const { code, stderr } = await kwire(listWords(fake, "")).finally(() => server.close());
      expect(squeeze(stderr)).toContain(`127.0.0.1:${port}: the address is already taken`);
      expect([code, [...fake.pids].filter(isAlive)]).toEqual([1, []]);
    });
  });

  test("shows the output of a node that doesn't start", async ({ expect }) => {
    const { code, stderr, pids } = await testCluster(
      {},
      "",
      '[ $3 != 2 ] || { echo no space left; exit 4; }; exec "$@"',
    );
    expect(squeeze(stderr)).toMatch(/node 2 didn't start: your command exited with code 4 .* no space left/);
    expect([code, pids]).toEqual([1, []]);
  });

  longTest("fails if a node doesn't start again", async ({ expect }) => {
    const script = `mkdir ${folder}/started-$3 2>/dev/null || { echo the log is damaged; exit 4; }; exec "$@"`;
    const { code, stdout, pids } = await testCluster({}, "--only kill", script);
    expect(squeeze(stdout)).toMatch(/^The run ended early: node \d didn't start: .* the log is damaged/);
    expect([code, stdout.includes("\nkill "), pids]).toEqual([3, false, []]);
  });

  test.for(["SIGINT", "SIGTERM", "SIGHUP"] as const)(
    "leaves no node running or paused after %s",
    async (signal, { expect }) => {
      let isPaused = false;
      const holdFailover: FailoverBug = {
        onDeparture({ ledLogs, wasKilled }) {
          for (const log of ledLogs) log.moveLeader(-1);
          isPaused ||= !wasKilled && ledLogs.some(({ topic }) => topic.endsWith("-pause"));
        },
      };
      await withFakeCluster(holdFailover, async (fake) => {
        const child = spawn(process.execPath, [MAIN, ...listWords(fake, "--only pause")], { stdio: "ignore" });
        try {
          await expect.poll(() => isPaused, PATIENT).toBe(true);
        } finally {
          child.kill(signal);
        }
        const [code] = await once(child, "exit");
        expect([code === 0, fake.pids.size]).toEqual([false, 3]);
        await expect.poll(() => [...fake.pids].filter(isAlive), PATIENT).toEqual([]);
      });
    },
  );
});
