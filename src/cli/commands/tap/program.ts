import { type ProcessGroup, startGroup } from "../../../live/process/index.ts";

/** If one of these comes a second time, the program is killed. */
const ENDING_SIGNALS: readonly NodeJS.Signals[] = ["SIGINT", "SIGTERM"];
const OTHER_SIGNALS: readonly NodeJS.Signals[] = ["SIGHUP", "SIGQUIT", "SIGUSR2", "SIGWINCH", "SIGTSTP", "SIGCONT"];
const SIGNALS = process.platform === "win32" ? ENDING_SIGNALS : [...ENDING_SIGNALS, ...OTHER_SIGNALS];
/** `npm run` passes on a Ctrl-C that the terminal has already sent, so the tap can get it twice at once. */
const ECHO_MS = 500;
const MAX_RESTARTS = 10;

/** The program after `--`. It gets the tap's signals, and starts again after a rule has killed it. */
export class TappedProgram {
  readonly #command: readonly string[];
  readonly #note: (line: string) => void;
  #group: ProcessGroup | undefined;
  #isKilled = false;
  /** When it was first told to end. From then on, it doesn't start again. */
  #endingSince: number | undefined;

  constructor(command: readonly string[], note: (line: string) => void) {
    this.#command = command;
    this.#note = note;
  }

  /**
   * Starts the program. `exitCode` is that of its last start.
   * @throws KwireError `file` if it can't be started
   */
  async start(env: NodeJS.ProcessEnv): Promise<{ exitCode: Promise<number> }> {
    await this.#spawn(env, 0);
    const forward = (signal: NodeJS.Signals): void => this.#forward(signal);
    for (const signal of SIGNALS) process.on(signal, forward);
    const exitCode = this.#supervise(env).finally(() => {
      for (const signal of SIGNALS) process.off(signal, forward);
    });
    return { exitCode };
  }

  /** Kills all of its processes at once. It then starts again. */
  kill(): void {
    if (!this.#group?.isRunning()) return;
    this.#isKilled = true;
    this.#group.signal("SIGKILL");
  }

  /** Ends it, by force after 2 seconds. Returns false if it has already finished. */
  end(): boolean {
    if (!this.#group?.isRunning() && !this.#isKilled) return false;
    this.#endingSince ??= performance.now();
    this.#group?.end();
    return true;
  }

  async #spawn(env: NodeJS.ProcessEnv, restarts: number): Promise<void> {
    this.#group = await startGroup(this.#command, { ...env, KWIRE_RESTARTS: `${restarts}` });
    this.#isKilled = false;
  }

  async #supervise(env: NodeJS.ProcessEnv): Promise<number> {
    for (let restarts = 1; ; restarts++) {
      const code = await this.#group!.exitCode;
      if (!this.#isKilled || this.#endingSince !== undefined) return code;
      if (restarts > MAX_RESTARTS) {
        this.#note(`The tap gives up after ${MAX_RESTARTS} restarts. Add times=1 to the rule with kill.`);
        return code;
      }
      this.#note(`A rule killed the program. It starts again, with KWIRE_RESTARTS=${restarts}.`);
      await this.#spawn(env, restarts);
    }
  }

  #forward(signal: NodeJS.Signals): void {
    const group = this.#group!;
    if (signal === "SIGTSTP") {
      // A group without a terminal ignores Ctrl-Z.
      group.signal("SIGSTOP");
      process.kill(process.pid, "SIGSTOP");
    } else if (!ENDING_SIGNALS.includes(signal)) group.signal(signal);
    else if (this.#endingSince === undefined) {
      this.#endingSince = performance.now();
      group.signal(signal);
      this.#note(`\nThe program got ${signal}. A second one kills it.`);
    } else if (performance.now() - this.#endingSince > ECHO_MS) group.signal("SIGKILL");
  }
}
