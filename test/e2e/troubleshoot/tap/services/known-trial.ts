import { join } from "node:path";
import type { Cluster } from "../../../kafka/cluster.ts";
import { runTap, type TapRun } from "../verdict/run-tap.ts";
import type { Builds } from "./builds.ts";
import { KNOWN_CASES, type KnownCase, type KnownName } from "./known-cases.ts";

/** The node that a crash ends. It can't be node 1, which is the only controller. */
export const VICTIM = 3;
const FOLLOWERS = [2, 1];

interface SetUp {
  flags: string[];
  args: string[];
  onLine?(line: string): void;
}

/** Does what acks_one.py asks for, so that the leader dies with records that no follower has. */
async function crashLeader(cluster: Cluster, line: string): Promise<void> {
  if (line.startsWith("Pause the followers")) for (const node of FOLLOWERS) cluster.freeze(node);
  if (!line.startsWith("Kill the leader")) return;
  await cluster.kill(VICTIM);
  for (const node of FOLLOWERS) cluster.thaw(node);
}

async function setUp(cluster: Cluster, kind: KnownCase["setUp"]): Promise<SetUp> {
  const flags = ["--to", cluster.address()];
  if (!kind) return { flags, args: [] };
  if (kind === "leader-crash") {
    const topic = await cluster.createTopic([VICTIM, ...FOLLOWERS]);
    return { flags, args: [topic], onLine: (line) => crashLeader(cluster, line) };
  }
  const config = kind === "sasl-with-config" ? ["--config", join(cluster.directory, "1/client-plain.properties")] : [];
  return { flags: ["--to", cluster.address("sasl"), ...config], args: [await cluster.createTopic()] };
}

/** Runs a known case through `kwire tap`. `truth` is the text after the program's `truth:`. */
export async function runKnown(cluster: Cluster, builds: Builds, name: KnownName): Promise<TapRun & { truth: string }> {
  const one: KnownCase = KNOWN_CASES[name];
  const command = one.program ? await builds.commandOf(one.program) : ["true"];
  const { flags, args, onLine } = await setUp(cluster, one.setUp);
  const run = await runTap(join(cluster.directory, name), [...flags, ...one.flags], [...command, ...args], onLine);
  return { ...run, truth: /^truth: (.*)$/m.exec(run.stdout)?.[1] ?? "" };
}
