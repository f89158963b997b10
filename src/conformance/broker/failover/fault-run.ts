import { delay } from "../../../core/text/index.ts";
import { PAUSE_MS } from "../imitation/clock.ts";
import { ignoreProblem, UseProblem } from "../imitation/problem.ts";
import { account } from "./accounting.ts";
import { aimFault, type FaultAim } from "./aim.ts";
import { FailoverClient } from "./client.ts";
import { type FailoverContext, LASTING_TIMEOUTS } from "./context.ts";
import { electLeaders, giveGroupsBack, giveLeadershipBack, listFormerPartitions } from "./election.ts";
import { DWELL_MS, FAILOVER_FAULTS, type FailoverFault, type FaultSteps, NO_FAULT } from "./faults.ts";
import { addFindings, type FaultFinding } from "./findings.ts";
import { ruleOutRow, ruleOutUnreadCopies, skipMissedColumns, skipUnaskedColumns, skipUnreadColumns } from "./gaps.ts";
import type { HistoryDifference, LoadCounts } from "./history.ts";
import { FailoverLoad, type LoadActor } from "./load.ts";
import { type LoadPlan, planLoad } from "./load-plan.ts";
import type { ManagedNode, NodeEvent } from "./nodes.ts";
import { describeLag, listLaggingNodes, ReplicaWatch } from "./replicas.ts";
import { type ColumnGaps, type FailoverSymptom, type LoadActivity, skipColumn } from "./symptoms.ts";

const ACTIVITY_SUBJECTS = {
  writes: "writes to",
  reads: "reads of",
  transactions: "transactions of",
  commits: "commits of group",
};

/** A leader whose followers are paused may not respond to Metadata, and its kill can't wait for that. */
const LAST_LOOK_MS = 100;

/** Hears what a fault is doing. */
export interface FaultListener {
  onStatus(status: string): void;
  onFinding(finding: FaultFinding): void;
}

/** Plays one fault on new topics and groups, and keeps what it has shown. */
export class FaultRun {
  readonly fault: FailoverFault;
  readonly gaps: ColumnGaps;
  readonly findings: Map<FailoverSymptom, FaultFinding> = new Map();
  /** The longest time in which a client got nowhere. */
  readonly stoppedMs: Partial<Record<LoadActivity, number>> = {};
  counts: LoadCounts = { records: 0, transactions: 0, commits: 0 };
  /** The numbers of the nodes that weren't in sync again within the limit. */
  laggingNodes: number[] = [];
  /** A client that has never got the offsets that it asks for. */
  failedLookup: LoadActor | undefined;
  topics: readonly string[] = [];
  startTime = 0;
  endTime = 0;
  readonly #context: FailoverContext;
  readonly #listener: FaultListener;
  #plan!: LoadPlan;
  #load!: FailoverLoad;
  /** It asks the nodes, even if the load uses a proxy. */
  #observer!: FailoverClient;
  #replicas!: ReplicaWatch;
  /** The clients that work while all nodes are up. */
  #actors: LoadActor[] = [];

  constructor(context: FailoverContext, fault: FailoverFault, gaps: ColumnGaps, listener: FaultListener) {
    this.#context = context;
    this.fault = fault;
    this.gaps = { ...gaps };
    this.#listener = listener;
  }

  /** What has happened to the nodes since the load began. */
  get events(): NodeEvent[] {
    return this.#context.nodes.events.filter(({ time }) => time >= this.startTime && time <= (this.endTime || time));
  }

  /** @throws UseProblem if the load can't write or read, although all nodes are up */
  async play(prefix: string): Promise<void> {
    const context = this.#context;
    const stage = context.makeStage(context.signal, context.settings.target.timeoutMs);
    const admin = new FailoverClient(stage);
    this.#observer = new FailoverClient({ ...stage, findBootstrap: context.nodes.pickAddress });
    try {
      this.#listener.onStatus("creating topics");
      // A later election only returns a group to its preferred coordinator, so the groups must start there.
      if (this.fault.readsReturnedCopy) await electLeaders(context, this.#observer, null);
      this.#plan = await planLoad(context, admin, `${prefix}-${this.fault.id}`, this.gaps);
      this.topics = this.#plan.topics;
      this.#load = new FailoverLoad(context, this.#plan);
      this.#replicas = new ReplicaWatch(context, this.#observer, this.topics);
      await this.#startLoad();
      await this.#playFault();
    } finally {
      admin.close();
      this.#observer.close();
      await this.#load?.stop();
    }
    this.counts = this.#load.history.countAcknowledged();
  }

  async #startLoad(): Promise<void> {
    const load = this.#load;
    this.#listener.onStatus("starting the load");
    this.#actors = load.actors;
    load.startReaders();
    // Some nodes only learn of a topic with its first write.
    await this.#listStuck(this.#actors, this.#context.settings.target.timeoutMs);
    this.startTime = Date.now();
    load.startWriters();
    this.#actors = load.actors;
    this.#leaveOut(await this.#listStuck(this.#actors));
    load.startLookups();
    await this.#context.wait(DWELL_MS);
    for (const actor of this.#actors) actor.longestStopMs = 0;
  }

  /** What doesn't work with all nodes up isn't blamed on the fault. */
  #leaveOut(stuck: readonly LoadActor[]): void {
    for (const { activity, subject, lastProblem } of stuck) {
      const reason = `${ACTIVITY_SUBJECTS[activity]} ${subject} fail with all nodes up: ${lastProblem}`;
      if (activity === "writes" || activity === "reads") throw new UseProblem("stops", reason);
      skipColumn(this.gaps, activity, reason);
      this.#actors = this.#actors.filter((actor) => actor.activity !== activity);
    }
  }

  async #playFault(): Promise<void> {
    const context = this.#context;
    await context.persist(this.#observer, () => this.#replicas.list());
    const aim = await aimFault(context, this.#observer, this.#plan, FAILOVER_FAULTS.indexOf(this.fault));
    await this.fault.play(this.#makeSteps(aim));
    if (this.laggingNodes.length === 0) await this.#restoreNodes();
    if (this.fault === NO_FAULT) this.#load.beginStep();
    await this.#check(true);
    if (this.fault !== NO_FAULT) skipMissedColumns(this.gaps, aim);
    for (const { activity, longestStopMs } of this.#actors)
      this.stoppedMs[activity] = Math.max(this.stoppedMs[activity] ?? 0, longestStopMs);
  }

  async #awaitLookups(): Promise<void> {
    const { lookups } = this.#load;
    const working = lookups.filter(({ lastStart }) => lastStart > 0);
    const limitMs = LASTING_TIMEOUTS * this.#context.settings.target.timeoutMs;
    skipUnaskedColumns(this.gaps, await this.#listStuck(working, limitMs));
    this.failedLookup = lookups.find(
      ({ activity, lastStart }) => lastStart === 0 && !(activity === "commits" && this.gaps.commits),
    );
  }

  /** A cluster that doesn't restore its replicas gets the next fault anyway. */
  async #restoreNodes(): Promise<void> {
    const { nodes, settings } = this.#context;
    this.#listener.onStatus("waiting for all nodes to return");
    await nodes.start(nodes.all.filter(({ state }) => state === "down"));
    const partitions = await this.#replicas.awaitInSync(() => this.#restartExited());
    this.laggingNodes = listLaggingNodes(partitions);
    if (this.fault.readsReturnedCopy)
      this.#report(partitions.map((partition) => describeLag(partition, settings.limitMs)));
  }

  /** Without an election, it kills the successor. That is only one failure if Metadata shows that the node has caught up. */
  async #restoreLeader(leader: ManagedNode): Promise<void> {
    const context = this.#context;
    const partitions = await listFormerPartitions(this.#replicas, leader);
    const showsCatchingUp = partitions.some(({ inSync }) => !inSync.includes(leader));
    await this.#restoreNodes();
    if (this.laggingNodes.length > 0) return ruleOutRow(this.gaps, `node ${this.laggingNodes[0]} didn't catch up`);
    this.#listener.onStatus(`letting node ${leader.number} lead again`);
    this.#load.beginStep();
    const successor = await giveLeadershipBack(context, this.#observer, this.#replicas, leader);
    if (successor && showsCatchingUp) {
      await context.nodes.kill(successor);
      await this.#check(false);
    } else {
      this.#load.forgetRoutes();
      await this.#awaitClients();
    }
    const aim = { leader, coordinatesGroup: await giveGroupsBack(context, this.#observer, this.#plan, leader) };
    ruleOutUnreadCopies(this.gaps, this.#plan, aim, await listFormerPartitions(this.#replicas, leader));
  }

  #makeSteps({ leader, follower }: FaultAim): FaultSteps {
    const { nodes } = this.#context;
    const load = this.#load;
    return {
      leader,
      follower,
      others: nodes.all.filter((node) => node !== leader),
      kill: async (node) => {
        if (nodes.all.some(({ state }) => state === "paused"))
          await Promise.race([this.#replicas.list(node).catch(ignoreProblem), this.#context.wait(LAST_LOOK_MS)]);
        load.beginStep();
        return nodes.kill(node);
      },
      pause(paused) {
        load.beginStep();
        return nodes.pause(paused);
      },
      resume: (paused) => nodes.resume(paused),
      wait: (ms) => this.#context.wait(ms),
      awaitClients: () => this.#awaitClients(),
      check: () => this.#check(false),
      prepareLateClients: () => load.prepareLateClients(),
      writeUnsafely: () => load.writeUnsafely(),
      restoreLeader: () => this.#restoreLeader(leader),
    };
  }

  /** Waits until each client has begun and finished a turn, and returns those that haven't by the limit. */
  async #listStuck(actors: readonly LoadActor[], limitMs = this.#context.settings.limitMs): Promise<LoadActor[]> {
    const startTime = Date.now();
    for (;;) {
      await this.#context.wait(PAUSE_MS / 4);
      if (this.#load.error) throw this.#load.error;
      await this.#restartExited();
      const stuck = actors.filter(({ lastStart }) => lastStart < startTime);
      if (stuck.length === 0 || Date.now() > startTime + limitMs) return stuck;
    }
  }

  /** It starts them again as a supervisor would, so that the fault stays the only one. */
  async #restartExited(): Promise<void> {
    for (const node of this.#context.nodes.takeExited()) {
      const { exitCode, output } = (await node.process.findEnding())!;
      const lastLine = output.length > 0 ? `. Its last line is: ${output.at(-1)}` : "";
      const found = `node ${node.number} has exited with code ${exitCode}${lastLine}`;
      if (this.fault === NO_FAULT) throw new UseProblem("stops", found);
      // A node may fence itself in this way, after it has lost its lease.
      const wasPaused = this.events.some(({ action, nodes }) => action === "paused" && nodes.includes(node.number));
      if (!wasPaused) this.#report([{ symptom: "crash", subject: `${node.number}`, found }]);
      await this.#context.nodes.start([node]);
    }
  }

  /** Returns the clients that didn't resume, or undefined if the cluster may wait for the killed node. */
  async #awaitClients(): Promise<LoadActor[] | undefined> {
    this.#listener.onStatus("waiting for the clients to resume");
    const stuckAtFirst = await this.#listStuck(this.#actors);
    // A reader has only resumed when it gets what the writers have written since.
    const readers = this.#actors.filter((actor) => actor.activity === "reads" && !stuckAtFirst.includes(actor));
    const stuck = stuckAtFirst.concat(await this.#listStuck(readers));
    if (this.fault === NO_FAULT) {
      this.#leaveOut(stuck);
      return stuck;
    }
    if (stuck.length > 0 && (await this.#replicas.hasLostLastReplica(this.events))) {
      const reason = "the cluster dropped the paused followers, so kwire killed the last in-sync replica";
      // The cluster may wait for that replica.
      this.gaps.failover ??= { result: "absent", reason };
      return undefined;
    }
    const limit = delay(this.#context.settings.limitMs);
    this.#report(
      stuck.map(({ activity, subject, lastProblem }) => ({
        symptom: `${activity}-stop`,
        subject,
        found: `${ACTIVITY_SUBJECTS[activity]} ${subject} have failed for ${limit}: ${lastProblem}`,
      })),
    );
    return stuck;
  }

  async #check(areAllBack: boolean): Promise<void> {
    const stuck = await this.#awaitClients();
    if (!stuck) return;
    this.#listener.onStatus(areAllBack ? "reading everything back" : "reading everything back, without a node");
    this.#load.beginStep();
    const unreadable = new Set(stuck.filter(({ activity }) => activity !== "writes").map(({ subject }) => subject));
    // Without all replicas, Kafka holds consumers back. And a transaction that is stuck holds them back anywhere.
    const hasStuckTransactions = this.gaps.transactions || stuck.some(({ activity }) => activity === "transactions");
    const isUndecided = ({ symptom, isBeyondEnd }: HistoryDifference): boolean =>
      isBeyondEnd === true && (!areAllBack || (symptom === "hidden" && Boolean(hasStuckTransactions)));
    // A skipped record waits for the last reading, which may show the loss that explains it.
    const isDeferred = ({ symptom }: HistoryDifference): boolean => symptom === "skipped" && !areAllBack;
    const isSettled = (difference: HistoryDifference): boolean =>
      this.findings.get(difference.symptom)?.times.has(difference.subject) ||
      (areAllBack ? isUndecided(difference) : isDeferred(difference));
    const differences = await account(this.#context, {
      history: this.#load.history,
      plan: this.#plan,
      unreadable,
      isSettled,
    });
    const unread = differences.find(({ symptom }) => symptom === "reads-stop");
    if (unread && this.fault === NO_FAULT) throw new UseProblem("stops", unread.found);
    this.#report(differences.filter((difference) => !isUndecided(difference) && !isDeferred(difference)));
    await this.#restartExited();
    if (!areAllBack) return;
    await this.#awaitLookups();
    this.#report([...this.#load.history.incidents.values()]);
    this.endTime = Date.now();
    skipUnreadColumns(this.gaps, this.#plan, unreadable);
    const isHeldBack = differences.some(({ symptom }) => symptom === "hidden");
    if (isHeldBack) skipColumn(this.gaps, "transactions", "an open transaction hides later records");
  }

  #report(differences: readonly HistoryDifference[]): void {
    for (const finding of addFindings(this.findings, differences, this.events)) this.#listener.onFinding(finding);
  }
}
