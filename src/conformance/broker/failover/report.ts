import { randomBytes } from "node:crypto";
import { loadCodecs } from "../../../core/compression/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { IS_WINDOWS } from "../../../live/process/index.ts";
import { commandLine, countResults, type ReportOptions, selectChecks, TestReport } from "../../shared/index.ts";
import { ignoreProblem, UseProblem } from "../imitation/problem.ts";
import { BrokerStartError } from "../process/managed-broker.ts";
import { FailoverClient } from "./client.ts";
import { FailoverContext, type FailoverSettings } from "./context.ts";
import { FaultRun } from "./fault-run.ts";
import { FAILOVER_FAULTS, type FailoverFault, NO_FAULT } from "./faults.ts";
import type { FaultFinding } from "./findings.ts";
import { awaitFormation } from "./formation.ts";
import { findAbsentColumns } from "./gaps.ts";
import { ManagedNodes } from "./nodes.ts";
import { FAILOVER_CHECKS, type FailoverCheck, type FailoverResult, isBlamed, judgeCheck } from "./results.ts";
import { FAILOVER_SYMPTOMS } from "./symptoms.ts";

/** What `kwire test cluster` was asked for. */
export interface FailoverOptions extends ReportOptions {
  /** Starts one node. */
  command: readonly string[];
  settings: FailoverSettings;
}

/** The results of failing the nodes of a cluster. */
export class FailoverReport extends TestReport<FailoverResult, FailoverOptions> {
  readonly allChecks: readonly FailoverCheck[] = FAILOVER_CHECKS;
  /** The faults that have reached their end. */
  readonly runs: FaultRun[] = [];
  /** Starts the names of its topics, groups and transactional IDs. */
  readonly prefix: string = `kwire-${randomBytes(2).toString("hex")}`;
  /** The last lines of a node that didn't start. */
  startOutput: readonly string[] | undefined;
  /** The nodes that kwire couldn't stop, by their addresses. */
  survivors: string[] = [];
  /** Gets the present fault or phase, and what kwire does in it. */
  onStatus: ((phase: string, step?: string) => void) | undefined;
  /** Gets each new failure at once. */
  onFinding: ((id: string, finding: FaultFinding) => void) | undefined;

  /** A node that doesn't start again is a failure. So is a cluster that an earlier failure has broken. */
  override get isErrorAFailure(): boolean {
    if (this.error === undefined || this.wasInterrupted) return false;
    const hasRestartFailed = this.startOutput !== undefined && this.runs.length > 0;
    return hasRestartFailed || this.checks.some(({ isProblem }) => isProblem);
  }

  async run(signal: AbortSignal): Promise<void> {
    const { command, settings } = this.options;
    const nodes = new ManagedNodes(command, settings.target, signal);
    const context = new FailoverContext(settings, nodes, signal);
    try {
      this.onStatus?.(`starting ${nodes.all.length} nodes`);
      await Promise.all([nodes.start(nodes.all), loadCodecs()]);
      await context.links.start().catch((error) => {
        throw settings.proxy && error instanceof KwireError ? blameProxy(error) : error;
      });
      context.links.close();
      await awaitFormation(context);
      for (const fault of FAILOVER_FAULTS) await this.#runFault(context, fault);
      await this.#deleteTopics(context);
    } catch (error) {
      if (error instanceof BrokerStartError) this.startOutput = error.output;
      throw error instanceof UseProblem ? this.#describeUnusableLoad(error) : error;
    } finally {
      this.onStatus?.("stopping the nodes");
      await nodes.end();
      this.survivors = await nodes.listSurvivors();
    }
  }

  toJson(): object {
    const { target, proxy, replicas, acks, topicConfigs, limitMs } = this.options.settings;
    const { pass, fail, absent, skipped } = countResults(this.checks);
    return {
      nodes: target.bootstrap.map(({ text }) => text),
      settings: { proxy: proxy?.text ?? null, replicas, acks, topicConfigs, failoverLimitMs: limitMs },
      counts: { pass, fail, absent, skipped },
      checks: this.checks.map(({ id, result, reason = null, isKnown, findings }) => ({
        id,
        result,
        reason,
        known: isKnown,
        findings: findings.map(({ symptom, story, times, consequences }) => ({
          symptom,
          count: times.size,
          story,
          consequences: [...consequences],
        })),
      })),
      faults: this.runs.map(({ fault, topics, counts, stoppedMs, laggingNodes, events, startTime }) => ({
        id: fault.id,
        topics,
        acknowledged: counts,
        stoppedMs,
        laggingNodes,
        events: events.map(({ action, nodes, time }) => ({ action, nodes, ms: time - startTime })),
      })),
    };
  }

  /** The row without a fault always runs, because the others are compared with it. */
  async #runFault(context: FailoverContext, fault: FailoverFault): Promise<void> {
    const only = fault === NO_FAULT ? undefined : this.options.only;
    const { wanted, skipped } = selectChecks(FAILOVER_CHECKS, { ...this.options, only });
    const checks = FAILOVER_CHECKS.filter((check) => check.fault === fault.id);
    const isWanted = (check: FailoverCheck): boolean => wanted.includes(check);
    const isPossible = !(IS_WINDOWS && fault.needsPause);
    const run = new FaultRun(context, fault, this.runs[0]?.gaps ?? findAbsentColumns(context), {
      onStatus: (status) => this.onStatus?.(fault.id, status),
      onFinding: (finding) => {
        const check = checks.find(({ column }) => column === FAILOVER_SYMPTOMS[finding.symptom].column);
        if (check && isWanted(check) && !this.isKnown(check.id) && isBlamed(finding.symptom, run, this.runs[0] ?? run))
          this.onFinding?.(check.id, finding);
      },
    });
    let isComplete = false;
    try {
      if (fault === NO_FAULT || (isPossible && checks.some(isWanted))) {
        await run.play(this.prefix);
        this.runs.push(run);
      }
      isComplete = true;
    } finally {
      // A fault that ends early keeps its failures, but passes nothing.
      const results = checks.flatMap((check): FailoverResult[] => {
        if (skipped.includes(check))
          return [{ ...check, findings: [], result: "skipped", reason: "left out with --skip", isIntended: true }];
        if (!isWanted(check)) return [];
        if (!isPossible) return [{ ...check, findings: [], result: "absent", reason: "Windows can't pause a process" }];
        return [judgeCheck(check, run, this.runs[0] ?? run)];
      });
      for (const result of results) if (isComplete || result.result === "fail") this.add(result);
    }
  }

  /** The topics of a fault with findings stay, so that you can look at them. */
  async #deleteTopics(context: FailoverContext): Promise<void> {
    const topicNames = this.runs.filter(({ findings }) => findings.size === 0).flatMap(({ topics }) => topics);
    if (topicNames.length === 0) return;
    const client = new FailoverClient(context.makeStage(context.signal));
    await client.callController("", "DeleteTopics", { topicNames, timeoutMs: 1000 }).catch(ignoreProblem);
    client.close();
  }

  #describeUnusableLoad({ message }: UseProblem): KwireError {
    const { target, proxy } = this.options.settings;
    const lastFault = this.runs.slice(1).at(-1)?.fault.id;
    if (lastFault)
      return new KwireError(`after the fault ${lastFault}, the load no longer runs: ${message}`, {
        code: "invalid-value",
      });
    const brokerTest = commandLine(["test", "broker", (proxy ?? target.endpoint).text, "--allow-changes"]);
    const hint = `Start your nodes, and find out what stops librdkafka: ${brokerTest}`;
    return new KwireError(`the load can't run, even without a fault: ${message}`, { code: "invalid-value", hint });
  }
}

function blameProxy({ reason, code }: KwireError): KwireError {
  return new KwireError(reason, { code, location: "--proxy", hint: "Start your proxy before you run kwire." });
}
