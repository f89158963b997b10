// Runs checks on the stored broker as if kwire had started it, without processes, sockets or waiting.
import { vi } from "vitest";
import { listCauses } from "../../../../src/conformance/broker/causes/causes.ts";
import { Links } from "../../../../src/conformance/broker/connections/links.ts";
import { recordedExpectations, runConformance } from "../../../../src/conformance/broker/index.ts";
import type {
  BrokerEnding,
  ManagedBroker,
  StopSignal,
} from "../../../../src/conformance/broker/process/managed-broker.ts";
import type { RunOptions } from "../../../../src/conformance/broker/run/options.ts";
import { compilePatterns } from "../../../../src/conformance/shared/index.ts";
import { type Channel, targetOf } from "../../../../src/live/client/index.ts";
import { inVirtualTime } from "../../cluster/virtual-time.ts";
import type { RoughFault } from "../rough-fault.ts";
import { StoredBroker } from "./stored-broker.ts";

const expectations = await recordedExpectations();

/** The stored broker in the place of a process. */
export class VirtualProcess implements ManagedBroker {
  signals: readonly StopSignal[] = ["SIGTERM", "SIGKILL"];
  readonly receivedSignals: StopSignal[] = [];
  readonly faults: RoughFault[];
  readonly stored: StoredBroker;
  /** While this is set, it responds to nothing. A start resets it. */
  isHanging = false;
  #restartTime = -Infinity;

  constructor(bugs: readonly string[] = [], faults: readonly RoughFault[] = []) {
    this.faults = [{ intercept: () => this.isHanging && "silent" }, ...faults];
    this.stored = new StoredBroker(bugs, this.faults);
  }

  get isRunning(): boolean {
    return this.stored.isRunning;
  }

  async start(): Promise<void> {
    this.isHanging = false;
    if (this.receivedSignals.length > 0) this.#restartTime = Date.now();
    this.stored.start();
  }

  hasRestartedWithin(ms: number): boolean {
    return Date.now() - this.#restartTime < ms;
  }

  openChannel(address: string): Channel {
    return this.stored.openChannel(address);
  }

  /** Says why an address doesn't respond, unless it does. */
  findDeath(_address: string): string | undefined {
    if (!this.isRunning) return "connection refused";
    return this.isHanging ? "no response" : undefined;
  }

  async stop(signal: StopSignal): Promise<boolean> {
    this.receivedSignals.push(signal);
    await this.stored.stop(signal);
    return true;
  }

  async findEnding(): Promise<BrokerEnding | undefined> {
    if (!this.isRunning) return { exitCode: 2, output: ["panic: planted"] };
    return this.isHanging ? { exitCode: null, output: [] } : undefined;
  }
}

/** Starts a broker, and runs code in virtual time. Every connection of a check goes to that broker. */
export async function withVirtualBroker<Result>(broker: VirtualProcess, run: () => Promise<Result>): Promise<Result> {
  using _open = vi.spyOn(Links.prototype, "open").mockImplementation(async ({ text }) => broker.openChannel(text));
  using _death = vi.spyOn(Links.prototype, "deathOf").mockImplementation(async ({ text }) => broker.findDeath(text));
  using _clock = vi.spyOn(performance, "now").mockImplementation(() => Date.now());
  return await inVirtualTime(async () => {
    await broker.start();
    return run();
  }, 3_000_000);
}

/** Runs the checks that match some patterns, which may leave out `durability/`. `uses` is only the first table. */
export async function runVirtually(
  patterns: string,
  broker: VirtualProcess = new VirtualProcess(),
  { timeoutMs = 10_000, ...options }: Partial<RunOptions> & { timeoutMs?: number } = {},
) {
  const expand = (pattern: string) => (pattern.startsWith("uses") ? pattern : [pattern, `durability/${pattern}`]);
  const isWanted = compilePatterns(patterns.split(" ").flatMap(expand));
  const target = targetOf({ to: "127.0.0.1:1", write: true, timeoutMs });
  const report = await withVirtualBroker(broker, () =>
    runConformance(target, { expectations, isWanted, broker, ...options }),
  );
  const causes = listCauses(report.checks, report.checks);
  const listIds = (isListed: (result: string) => boolean) =>
    report.checks.filter(({ result }) => isListed(result)).map(({ id }) => id.replace("durability/", ""));
  return {
    ...report,
    causes,
    titles: causes.map(({ title }) => title),
    passed: listIds((result) => result === "pass"),
    failed: listIds((result) => result === "fail"),
    absent: listIds((result) => result === "absent"),
    skipped: listIds((result) => result === "skipped"),
    /** The checks that didn't pass, with their reasons. */
    others: report.checks
      .filter(({ result }) => result !== "pass")
      .map(({ id, result, reason }) => `${result} ${id}: ${reason}`),
  };
}
