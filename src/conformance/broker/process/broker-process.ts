import type { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { stripVTControlCharacters } from "node:util";
import { KwireError } from "../../../core/error/index.ts";
import { type BrokerTarget, openChannel, outgoingOf, SOFTWARE } from "../../../live/client/index.ts";
import { ConnectError, connect } from "../../../live/net/index.ts";
import { describeSurvivors, IS_WINDOWS, type ProcessGroup, startGroup } from "../../../live/process/index.ts";
import { drainPipes, OutputTail } from "../../shared/index.ts";
import { exchange } from "../connections/exchange.ts";
import { requestFrame } from "../model/request-frame.ts";
import {
  type BrokerEnding,
  BrokerStartError,
  type ManagedBroker,
  OpenAddressError,
  PROCESS_TIMEOUTS,
  type StopSignal,
} from "./managed-broker.ts";
import { hideSecretOutput } from "./secrets.ts";

const POLL_MS = 50;
/** Go prints the stack of every goroutine after a fatal error. */
const KEPT_OUTPUT_LENGTH = 256_000;
const SHOWN_TRACE_LINES = 8;
/** A process closes its sockets before its parent learns of its exit. */
const EXIT_DELAY_MS = 1000;
const PROBES_BEFORE_HANG = 2;
/** An unfinished broker may only respond to one of these versions of ApiVersions. */
const PROBE_VERSIONS = [0, 3, 4, 2];

/** One start of the command. */
interface Launch {
  group: ProcessGroup;
  tail: OutputTail;
  /** Has the exit code, once all output is read. */
  ended: Promise<number>;
}

/** Runs the user's command for a broker. It only signals the processes that it has started. */
export class BrokerProcess implements ManagedBroker {
  readonly signals: readonly StopSignal[] = IS_WINDOWS ? ["SIGKILL"] : ["SIGTERM", "SIGKILL"];
  /** Is called each second while kwire waits for the broker. */
  onWait: ((what: "start" | "stop", seconds: number) => void) | undefined;
  ignoresSigterm = false;
  leavesAddressOpen = false;
  /** The IDs of the processes that kwire had no permission to kill. */
  readonly survivors: Set<number> = new Set();
  readonly #command: readonly string[];
  readonly #target: BrokerTarget;
  readonly #signal: AbortSignal;
  #launch: Launch | undefined;
  /** The version of ApiVersions that the broker has responded to. */
  #probeVersion: number | undefined;

  constructor(command: readonly string[], target: BrokerTarget, signal: AbortSignal) {
    this.#command = command;
    this.#target = target;
    this.#signal = signal;
  }

  get isRunning(): boolean {
    return this.#launch?.group.isRunning() === true;
  }

  async start(): Promise<void> {
    this.#throwIfInterrupted();
    if (await this.isAddressOpen())
      throw this.#createError(
        "the address is already taken, so kwire didn't run your command. Stop the program that listens there, or choose another port",
      );
    const group = await startGroup(this.#command, {}, { stdio: "pipe", sparesDaemons: false });
    const tail = new OutputTail(KEPT_OUTPUT_LENGTH);
    const outputs = [group.pipes.stdout!, group.pipes.stderr!];
    for (const pipe of outputs) readInto(tail, pipe);
    const ended = group.exitCode.then(async (exitCode) => {
      await drainPipes(outputs);
      for (const pipe of [group.pipes.stdin!, ...outputs]) pipe.destroy();
      return exitCode;
    });
    this.#launch = { group, tail, ended };
    await this.#awaitResponse().finally(this.#showWait("start"));
  }

  async stop(signal: StopSignal): Promise<boolean> {
    const wasEnough = await this.#terminate(signal);
    this.#throwIfInterrupted();
    this.leavesAddressOpen = await this.#staysOpen();
    if (!this.leavesAddressOpen) return wasEnough;
    if (this.survivors.size > 0)
      throw this.#createError(
        `${describeSurvivors([...this.survivors])}. To test restarts, run the broker as your own user`,
      );
    throw this.#createError(
      `the address is still open after ${signal} has ended your command, so kwire can't restart the broker. If it runs in a container, stop that yourself. Then give kwire the broker's own program, or add --skip durability`,
    );
  }

  /** Sends SIGSTOP to all its processes. */
  pause(): void {
    this.#launch!.group.pause();
  }

  resume(): void {
    this.#launch!.group.resume();
  }

  async respondsWithin(timeoutMs: number): Promise<boolean> {
    return !(await this.#probe(this.#probeVersion!, timeoutMs));
  }

  /** Stops the broker at the end of a run. */
  async end(): Promise<void> {
    if (!this.#launch) return;
    if (this.ignoresSigterm) this.#launch.group.hurry();
    await this.#terminate("SIGTERM");
    this.leavesAddressOpen ||= this.survivors.size === 0 && (await this.#staysOpen());
  }

  async findEnding(): Promise<BrokerEnding | undefined> {
    const { ended } = this.#launch!;
    for (let probeCount = 0; probeCount < PROBES_BEFORE_HANG && this.isRunning; probeCount++) {
      if (!(await this.#probe(this.#probeVersion!, this.#target.timeoutMs))) return undefined;
      await Promise.race([ended, sleep(EXIT_DELAY_MS, 0, { ref: false })]);
    }
    return { exitCode: this.isRunning ? null : await ended, output: this.#listOutput() };
  }

  async #terminate(signal: StopSignal): Promise<boolean> {
    const { group, ended } = this.#launch!;
    const endWait = this.#showWait("stop");
    // A command that has never responded has nothing to save.
    const isHurried = (): boolean => this.#signal.aborted || this.#probeVersion === undefined;
    if (isHurried()) group.hurry();
    this.#signal.addEventListener("abort", group.hurry);
    if (this.isRunning && signal === "SIGKILL") group.signal(signal);
    const needsSigterm = this.isRunning && signal === "SIGTERM";
    const wasEnough = !needsSigterm || (await group.end(PROCESS_TIMEOUTS.stop * this.#target.timeoutMs));
    await ended;
    this.#signal.removeEventListener("abort", group.hurry);
    endWait();
    for (const pid of group.listSurvivors()) this.survivors.add(pid);
    // A process that got no signal hasn't ignored it, and neither has one that had little time.
    const wasIgnored = !wasEnough && !isHurried() && group.listSurvivors().length === 0;
    this.ignoresSigterm ||= wasIgnored;
    return !wasIgnored;
  }

  async #staysOpen(): Promise<boolean> {
    const deadline = Date.now() + this.#target.timeoutMs;
    for (; await this.isAddressOpen(); await sleep(POLL_MS))
      if (Date.now() > deadline || this.#signal.aborted) return true;
    return false;
  }

  async #awaitResponse(): Promise<void> {
    const { endpoint, timeoutMs } = this.#target;
    const limitMs = PROCESS_TIMEOUTS.start * timeoutMs;
    const deadline = Date.now() + limitMs;
    let unansweredCount = 0;
    let lastProblem = "";
    for (; this.isRunning && Date.now() < deadline; await sleep(POLL_MS)) {
      this.#throwIfInterrupted();
      const version = this.#probeVersion ?? PROBE_VERSIONS[unansweredCount % PROBE_VERSIONS.length]!;
      const error = await this.#probe(version, Math.max(POLL_MS, Math.min(timeoutMs, deadline - Date.now())));
      if (!error) {
        this.#probeVersion = version;
        return;
      }
      // Waiting fixes neither an unknown host nor a wrong certificate.
      if (error instanceof ConnectError && error.failure === "other") throw error;
      if (!(error instanceof ConnectError)) unansweredCount++;
      lastProblem = error instanceof ConnectError ? error.problem : "ApiVersions gets no response";
    }
    const reason = this.isRunning
      ? `the broker didn't respond within ${limitMs / 1000} s of its start (${lastProblem}). Check its port, or raise --timeout`
      : describeEarlyExit(await this.#launch!.ended, unansweredCount > 0);
    throw new BrokerStartError(reason, endpoint.text, this.#listOutput());
  }

  /** Returns why ApiVersions gets no response on a new connection. Any bytes count as one. */
  async #probe(version: number, timeoutMs: number): Promise<KwireError | undefined> {
    const header = { correlationId: 1, clientId: this.#target.clientId };
    const request = outgoingOf(requestFrame("ApiVersions", version, header, SOFTWARE));
    try {
      const channel = await openChannel({ ...this.#target, timeoutMs, login: undefined });
      return (await exchange(channel, [request]).finally(() => channel.close())).missing;
    } catch (error) {
      if (error instanceof KwireError) return error;
      throw error;
    }
  }

  /** It only connects, and sends nothing. */
  async isAddressOpen(): Promise<boolean> {
    const socket = await connect(this.#target.endpoint, { ...this.#target, tls: undefined }).catch(() => undefined);
    socket?.destroy();
    return socket !== undefined;
  }

  /** Returns the function that ends the wait. */
  #showWait(what: "start" | "stop"): () => void {
    let seconds = 0;
    const timer = setInterval(() => this.onWait?.(what, ++seconds), 1000);
    return () => clearInterval(timer);
  }

  #throwIfInterrupted(): void {
    if (this.#signal.aborted) throw new KwireError("interrupted", { code: "invalid-value" });
  }

  #listOutput(): string[] {
    return this.#launch!.tail.listLines(SHOWN_TRACE_LINES, (text) =>
      hideSecretOutput(stripVTControlCharacters(text), this.#command),
    );
  }

  #createError(reason: string): KwireError {
    return new OpenAddressError(reason, { code: "invalid-value", location: this.#target.endpoint.text });
  }
}

/** Takes one piece in each turn of the event loop, so that endless output leaves time for the checks. */
function readInto(tail: OutputTail, pipe: Readable): void {
  pipe.setEncoding("utf8").on("data", (text: string) => {
    tail.add(text);
    pipe.pause();
    setImmediate(() => pipe.resume());
  });
}

function describeEarlyExit(exitCode: number, hasGotRequest: boolean): string {
  const exit = `your command exited with code ${exitCode} before the broker responded`;
  if (hasGotRequest) return `${exit} to ApiVersions`;
  return exitCode === 0 ? `${exit}. It must keep the broker in the foreground` : exit;
}
