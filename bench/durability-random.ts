// `npm run bench -- durability-random HOST:PORT SECONDS[:SEED] [--timeout SECONDS] -- COMMAND...`: plays random scripts
// on the broker that COMMAND starts, and prints the shortest story for each kind of failure.
// It leaves its topics, so give the broker an empty folder. The last round can end after SECONDS.
//
// Each round plays 80 new scripts, and shorter variants of those that have failed. A script has two restarts or none,
// and never writes during a stop. One cause can give several kinds of failure, and two causes can share one. To add a
// check, copy the printed phases into the durability checks.
import { randomBytes } from "node:crypto";
import { setMaxListeners } from "node:events";
import { inspect, parseArgs } from "node:util";
import { findStoryKey } from "../src/conformance/broker/causes/stories.ts";
import { LATEST_BROKER_SUITE } from "../src/conformance/broker/checks/all.ts";
import { Cluster } from "../src/conformance/broker/connections/cluster.ts";
import { Links } from "../src/conformance/broker/connections/links.ts";
import { fitProfile } from "../src/conformance/broker/durability/client.ts";
import { FaultPatience } from "../src/conformance/broker/durability/patience.ts";
import { playTogether } from "../src/conformance/broker/durability/play-together.ts";
import { ProducerIds } from "../src/conformance/broker/durability/producer-ids.ts";
import type { DurabilityContext } from "../src/conformance/broker/durability/scene.ts";
import { type DurabilityStep, listNeededApis } from "../src/conformance/broker/durability/steps.ts";
import { BrokerPulse } from "../src/conformance/broker/imitation/clock.ts";
import { ClusterGuard } from "../src/conformance/broker/imitation/cluster-guard.ts";
import type { WireProfile } from "../src/conformance/broker/imitation/profile.ts";
import { CLIENT_PROFILES } from "../src/conformance/broker/imitation/profiles.ts";
import { TurnQueue } from "../src/conformance/broker/imitation/turn-queue.ts";
import { listSharedVersions } from "../src/conformance/broker/imitation/versions.ts";
import type { ManagedBroker } from "../src/conformance/broker/process/managed-broker.ts";
import { Supervisor } from "../src/conformance/broker/process/supervisor.ts";
import { RunRelations } from "../src/conformance/broker/relations/run-relations.ts";
import type { DurabilityStory } from "../src/conformance/broker/results/durability-fault.ts";
import type { CheckOutcome } from "../src/conformance/broker/results/judge.ts";
import { Dice } from "../src/conformance/client/explore/dice.ts";
import { loadCodecs } from "../src/core/compression/index.ts";
import { targetOf } from "../src/live/client/index.ts";
import { drawCase, drawShorterCase, type Move, splitCase } from "./durability/random-cases.ts";
import { withBroker } from "./durability/with-broker.ts";

/** Each round has this many new cases, and this many shorter ones for each finding. They share their restarts. */
const ROUND = { newCases: 80, shorterCases: 10 };

interface RandomCase {
  moves: readonly Move[];
  profile: WireProfile;
}

interface Finding extends RandomCase {
  story: DurabilityStory;
}

async function createContext(
  links: Links,
  pulse: BrokerPulse,
  broker: ManagedBroker,
  signal: AbortSignal,
): Promise<DurabilityContext> {
  const cluster = new Cluster(links, signal);
  await cluster.describe();
  const relations = new RunRelations(links);
  const supervisor = new Supervisor(broker, links, async () => relations.forget());
  const { timeoutMs } = links.target;
  const clock = { deadline: Infinity, lastingMs: 2 * timeoutMs, pulse, signal };
  setMaxListeners(0, signal);
  const run = {
    links,
    cluster,
    relations,
    supervisor,
    expectations: () => [],
    versionsBack: 0,
    silences: new Map(),
  };
  return {
    run,
    stage: { links, clock, guard: new ClusterGuard(links) },
    patience: new FaultPatience(run, clock),
    producerIds: new ProducerIds(),
    topicChanges: new TurnQueue(),
    allTraces: [],
    prefix: `kwire-random-${randomBytes(4).toString("hex")}`,
  };
}

async function playCases(context: DurabilityContext, cases: readonly RandomCase[]): Promise<CheckOutcome[]> {
  const plans = cases.map(({ moves, profile }) => ({
    id: "random",
    ...splitCase(moves),
    profile,
    countsOffsets: false,
  }));
  const plays = await playTogether(context, plans);
  return plays.map(({ outcome }) => outcome!);
}

async function listWorkingProfiles(context: DurabilityContext): Promise<WireProfile[]> {
  const profiles = CLIENT_PROFILES.map(fitProfile);
  const outcomes = await playCases(
    context,
    profiles.map((profile) => ({ profile, moves: [[{ do: "write", times: 2 }]] })),
  );
  const working = profiles.filter((_, index) => outcomes[index]!.result === "pass");
  if (working.length === 0) throw new Error(`no client can write two records and read them: ${outcomes[0]!.reason}`);
  return working;
}

async function search(context: DurabilityContext, dice: Dice, seconds: number): Promise<Map<string, Finding>> {
  const { links, supervisor } = context.run;
  const profiles = await listWorkingProfiles(context);
  const findings = new Map<string, Finding>();
  const drawNew = (): RandomCase => {
    const profile = dice.pick(profiles);
    const isOffered = (steps: readonly DurabilityStep[]): boolean =>
      listNeededApis({ phases: [steps] }).every((api) => listSharedVersions(profile, links.advertised, api).length > 0);
    return { profile, moves: drawCase(dice, isOffered) };
  };
  // Shortening has its own dice, so that the new cases only depend on the seed.
  const shorteningDice = new Dice("shorter");
  const drawShorter = ({ profile, moves }: Finding): RandomCase[] =>
    Array.from({ length: ROUND.shorterCases }, () => ({ profile, moves: drawShorterCase(shorteningDice, moves) }));
  const endTime = Date.now() + 1000 * seconds;
  while (Date.now() < endTime && !supervisor!.failure && !context.stage.clock.signal?.aborted) {
    const cases = [...Array.from({ length: ROUND.newCases }, drawNew), ...[...findings.values()].flatMap(drawShorter)];
    const outcomes = await playCases(context, cases);
    for (const [index, { story }] of outcomes.entries()) {
      if (!story) continue;
      const key = findStoryKey(story);
      const moves = listPlayedMoves(cases[index]!.moves, story);
      if (moves.length < (findings.get(key)?.moves.length ?? Infinity))
        findings.set(key, { ...cases[index]!, moves, story });
    }
    const groups = Map.groupBy(outcomes, ({ result, reason }) =>
      result === "skipped" ? `skipped (${reason})` : result,
    );
    console.log(
      `${cases.length} cases: ${Array.from(groups, ([result, { length }]) => `${length} ${result}`).join(", ")}`,
    );
  }
  return findings;
}

/** A case that fails in its first phase can follow the restart of another one. */
function listPlayedMoves(moves: readonly Move[], { signals, repeatWith }: DurabilityStory): Move[] {
  const restartIndexes = moves.flatMap((move, index) => (typeof move === "string" ? index : []));
  return repeatWith
    ? [...signals, ...moves.slice(0, restartIndexes[0])]
    : moves.slice(0, restartIndexes[signals.length]);
}

function printFinding(key: string, { story, moves }: Finding): void {
  console.log(`\n${key} (with the versions of ${story.client})`);
  for (const [index, step] of story.steps.entries()) console.log(`  ${index + 1}. ${step}`);
  console.log(`  ${story.found} ${story.expected}`);
  console.log(`  ${inspect(splitCase(moves).script, { depth: null, breakLength: Infinity, compact: true })}`);
}

const { values, positionals } = parseArgs({
  options: { timeout: { type: "string", default: "10" } },
  allowPositionals: true,
});
const [to, budget = "", ...command] = positionals;
const [seconds, seed = "1"] = budget.split(":");
if (!to || !(Number(seconds) > 0) || command.length === 0)
  throw new Error("expected HOST:PORT SECONDS[:SEED] -- COMMAND...");
await loadCodecs();
const target = targetOf({ to, write: true, timeoutMs: 1000 * Number(values.timeout) });
await withBroker(command, target, async (broker, signal) => {
  const links = new Links(target, LATEST_BROKER_SUITE);
  await links.start();
  const pulse = new BrokerPulse(links);
  const context = await createContext(links, pulse, broker, signal);
  try {
    await context.run.relations.withoutLearning(async () => {
      const findings = await search(context, new Dice(seed), Number(seconds));
      console.log(`Kinds of failure: ${findings.size}`);
      for (const [key, finding] of findings) printFinding(key, finding);
      if (findings.size > 0 || context.run.supervisor!.failure) process.exitCode = 1;
    });
  } finally {
    await pulse.stop();
    links.close();
  }
});
