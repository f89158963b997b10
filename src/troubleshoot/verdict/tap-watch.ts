import { setTimeout as sleep } from "node:timers/promises";
import { defaultCatalog } from "../../core/catalog/index.ts";
import { checkKeys } from "../../core/error/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import type { Faults } from "../../live/faults/index.ts";
import { Summarizer } from "../../traffic/analysis/index.ts";
import type { Bodies, ClientConnection, TopicNames, TrafficEvent } from "../../traffic/dissect/index.ts";
import { reportOf, toPlainFinding } from "../diagnosis/index.ts";
import { Ledger } from "../ledger/index.ts";
import { ClientRoles } from "./client-roles.ts";
import { GroupWatch } from "./groups/group-watch.ts";
import { groupWorkOf } from "./groups/group-work.ts";
import { Replays } from "./groups/replays.ts";
import { type ShareProgress, shareProgressOf } from "./groups/share-progress.ts";
import { type Judgement, judge } from "./judge.ts";
import { type LogAccess, lastRead, readOutputEnds, readShares } from "./last-read.ts";
import type { PlanSyntax } from "./plan/plan-syntax.ts";
import { type Criteria, compileTopicFilter, readPlan, type TypedPlan } from "./plan/read-plan.ts";
import { PLAN_KEYS } from "./plan/test-plan.ts";
import { truncationsIn } from "./record-remarks.ts";
import { RecordHistory } from "./records/record-history.ts";
import type { TestRun } from "./remarks.ts";
import type { Trial } from "./rule-remarks.ts";
import type { TapReport } from "./tap-report.ts";
import { noteUnread } from "./unread-requests.ts";
import { WriteLog } from "./write-log.ts";
import type { WriteObserver } from "./write-observer.ts";

/** A slow broker must not hold up a test. If the offsets come late, the tap only finds fewer bypasses. */
const MAX_NOTE_WAIT_MS = 1000;
/** Without a response to these, a client can't use a broker. */
const CONNECTING_APIS = /^(?:ApiVersions|Sasl\w+|Metadata)$/;

/** Keeps what a verdict needs of a tap's traffic. To read compressed records, call `loadCodecs` first. */
export class TapWatch {
  readonly ledger: Ledger;
  readonly writes: WriteLog;
  readonly summarizer: Summarizer = new Summarizer();
  /** The current test. */
  run: TestRun;
  #clientsLogIn = false;
  readonly #hasSummary: boolean;

  /** @param hasSummary pass false to save time, if you don't call `report` */
  constructor(names: TopicNames, hasSummary = true) {
    this.#hasSummary = hasSummary;
    this.ledger = new Ledger(defaultCatalog(), names, { seesBrokers: true });
    this.run = newRun(this.ledger, readPlan({}).criteria, "flags");
    this.writes = new WriteLog(this.ledger, this.run.history);
    this.writes.isFollowed = (topic) => this.run.isJudged(topic);
    this.ledger.commits.onAccept = (entry, client) => this.run.consumers.addCommit(entry, client);
    this.ledger.readers.shareListener = this.run.consumers;
    this.ledger.readers.listeners.push((reader, fetched, _end, exchange) =>
      this.run.consumers.addFetched(reader, fetched, exchange),
    );
  }

  add(event: TrafficEvent): void {
    this.ledger.add(event);
    this.writes.add(event);
    if (event.kind === "refused") {
      this.addUnreachable();
      this.run.consumers.addOutage(event.time / 1e6);
      this.run.roles.addOutage();
    }
    if ("exchange" in event) this.run.roles.add(event.kind, event.exchange);
    if (event.kind === "request") noteUnread(this.run, event.exchange);
    if (event.kind !== "exchange") return;
    const { apiName, injected, received } = event.exchange;
    if (injected !== undefined && !received && CONNECTING_APIS.test(apiName ?? "")) this.addUnreachable();
    this.run.consumers.addExchange(event.exchange);
    this.#clientsLogIn ||= event.exchange.apiName === "SaslHandshake" && event.exchange.errors.length === 0;
    if (this.#hasSummary) this.summarizer.add(event.exchange);
  }

  watchWrites(connection: ClientConnection): WriteObserver {
    return this.writes.watch(connection);
  }

  /** Takes the records that a broker has handed to a share group, whether or not they will reach the member. */
  readonly addOffer = (group: string, response: StructValue, time: number): void =>
    this.ledger.readers.addOffered(group, response as NonNullable<Bodies<"ShareFetch">["response"]>, time / 1e6);

  /** Notes that clients can't reach a broker, whether or not one of them tries. */
  addUnreachable(): void {
    this.run.hadOutage = true;
  }

  addOutage(time: number): void {
    this.addUnreachable();
    this.writes.addOutage(time / 1e6);
    this.run.roles.addOutage();
    this.run.consumers.addOutage(time / 1e6);
  }

  /** Starts a new verdict. */
  begin(criteria: Criteria, syntax: PlanSyntax = "flags"): void {
    this.run = newRun(this.ledger, criteria, syntax);
    this.writes.history = this.run.history;
    this.ledger.readers.shareListener = this.run.consumers;
  }

  /**
   * Replaces the rules, and starts a new verdict.
   * @throws KwireError if the plan is wrong. Nothing changes then.
   */
  startTest(faults: Faults, plan: TypedPlan, syntax: PlanSyntax = "keys"): void {
    checkKeys(plan, PLAN_KEYS);
    const { rules, criteria } = readPlan(plan);
    const former = faults.list();
    try {
      for (const rule of rules) faults.add(rule);
    } catch (error) {
      for (const fault of faults.list().slice(former.length)) fault.remove();
      throw error;
    }
    for (const fault of former) fault.remove();
    this.begin(criteria, syntax);
  }

  /** Notes where the expected outputs end, to find the records that bypass the tap later. It never rejects. */
  async noteOutputEnds(access: LogAccess): Promise<void> {
    if (this.#clientsLogIn && !access.hasLogin) return;
    this.run.startEnds = readOutputEnds(this.run, access);
    await Promise.race([this.run.startEnds, sleep(MAX_NOTE_WAIT_MS, undefined, { ref: false })]);
  }

  /** Finds out how far each share group has got. Its responses don't tell what is left. */
  async readShareProgress(access: LogAccess): Promise<Map<string, ShareProgress>> {
    const { run } = this;
    return shareProgressOf(run, this.#clientsLogIn && !access.hasLogin ? undefined : await readShares(run, access));
  }

  /** From now on, time doesn't count towards the current test's limit. */
  stopClock(): void {
    this.run.stopTime = Date.now() / 1000;
  }

  /** Reads the log, and judges the test. You can call it again later. */
  async conclude({ rules, seed, nodeIds }: Trial, access: LogAccess): Promise<Judgement> {
    const { run } = this;
    const elapsedMs = elapsedIn(run);
    await this.writes.drain(access.pause, false);
    const log = await lastRead(run, access, this.#clientsLogIn);
    return judge(run, reportOf(this.ledger, [], { source: "run" }), { rules, seed, nodeIds }, { elapsedMs, log });
  }

  /** Judges the traffic so far, from the wire alone. */
  judge(trial: Trial): Judgement {
    return judge(this.run, reportOf(this.ledger, [], { source: "run" }), trial, { elapsedMs: elapsedIn(this.run) });
  }

  /** Returns the same for programs. */
  report(trial: Trial, judgement: Judgement = this.judge(trial)): TapReport {
    const { verdict, reasons, warnings, basis, checked, expectations, records, notChecked, flows } = judgement;
    const { seed } = trial;
    const faults = trial.rules.map(({ id, rule, hits, hitsByClient }) => ({
      id,
      rule,
      hits,
      clients: Array.from(hitsByClient, ([clientId, count]) => ({ clientId, hits: count })),
    }));
    const findings = judgement.findings.map(toPlainFinding);
    return {
      verdict,
      reasons,
      ...(warnings && { warnings }),
      basis,
      checked,
      expectations,
      records,
      faults,
      seed,
      findings,
      notChecked,
      flows,
      summary: structuredClone(this.summarizer.summary),
    };
  }
}

function newRun(ledger: Ledger, criteria: Criteria, syntax: PlanSyntax): TestRun {
  const consumers = new GroupWatch(ledger);
  const history: RecordHistory = new RecordHistory(() => new Replays(groupWorkOf(ledger, consumers, history.batches)));
  const start = Date.now() / 1000;
  return {
    criteria,
    syntax,
    isJudged: compileTopicFilter(criteria),
    ledger,
    history,
    consumers,
    roles: new ClientRoles(),
    unread: new Map(),
    hadOutage: false,
    start,
    exchangesBefore: ledger.exchanges,
    endsBefore: new Map(ledger.partitions.all.map((partition) => [partition, partition.end.last])),
    lostBefore: truncationsIn(ledger),
  };
}

function elapsedIn({ start, stopTime = Date.now() / 1000 }: TestRun): number {
  return 1000 * stopTime - 1000 * start;
}
