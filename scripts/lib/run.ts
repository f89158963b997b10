// This must be able to start npm and Node before anything is installed.
import { type ChildProcess, type SpawnOptions, type StdioOptions, spawn } from "node:child_process";
import { constants } from "node:os";
import { delimiter, join } from "node:path";
import { ROOT } from "./repository.mjs";

interface RunOptions {
  cwd?: string;
  env?: NodeJS.ProcessEnv;
  /** Keeps what the program prints from the terminal, and returns it. The program's stdin is then empty. */
  capture?: boolean;
  onOutput?: (text: string) => void;
  /** A file descriptor that stays open until the program ends, even if this process is killed. */
  lock?: number | undefined;
  /** After this time, a captured program is killed with all that it started. */
  limitMs?: number;
  /** With this, a captured program gets a channel for messages. */
  onStart?: ((child: ChildProcess) => void) | undefined;
}

/** How a program ended. */
export interface RunResult {
  /** The exit code. It's 128 + n after signal n, and 127 if the program couldn't start. */
  code: number;
  output: string;
  /** Whether the program was killed after `limitMs`. */
  isLate: boolean;
}

const SIGNALS: readonly NodeJS.Signals[] = ["SIGINT", "SIGTERM", "SIGHUP"];
let receivedSignal: NodeJS.Signals | undefined;

/** Whether a signal has told this process to end while a program was running. */
export function isInterrupted(): boolean {
  return receivedSignal !== undefined;
}

/**
 * Runs a program to its end, in the checkout, with the installed commands first on the path.
 * A signal that would end this process is passed on, and the program's end awaited. After that, no other
 * program starts.
 */
export async function run(
  command: string,
  args: readonly string[],
  { cwd = ROOT, env = {}, capture = false, onOutput, lock, limitMs, onStart }: RunOptions = {},
): Promise<RunResult> {
  if (receivedSignal) return { code: 128 + constants.signals[receivedSignal], output: "", isLate: false };
  const path = [join(ROOT, "node_modules/.bin"), process.env.PATH ?? ""].join(delimiter);
  // On Windows, installed commands are `.cmd` files. npm and Node must also start before cross-spawn is installed.
  const start =
    command === "npm" ? spawnNpm : command === process.execPath ? spawn : (await import("cross-spawn")).spawn;
  const stdio: StdioOptions = capture ? ["ignore", "pipe", "pipe", onStart ? "ipc" : (lock ?? "ignore")] : "inherit";
  const isGroup = limitMs !== undefined && process.platform !== "win32";
  // Listen first, because a signal can come as soon as the program runs.
  const passOn = (signal: NodeJS.Signals) => (isGroup ? killGroup(child, signal) : child.kill(signal));
  const interrupt = (signal: NodeJS.Signals) => {
    receivedSignal = signal;
    passOn(signal);
  };
  for (const signal of SIGNALS) process.on(signal, interrupt);
  const child = start(command, args, {
    cwd,
    stdio,
    serialization: "advanced",
    detached: isGroup,
    env: { ...process.env, PATH: path, ...env },
  });
  onStart?.(child);
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding("utf8").on("data", (text: string) => {
      output += text;
      onOutput?.(text);
    });
  }
  let isLate = false;
  const giveUp = () => {
    isLate = true;
    passOn("SIGKILL");
    // A program that it started may still have these open.
    child.stdout?.destroy();
    child.stderr?.destroy();
  };
  const timer = limitMs === undefined ? undefined : setTimeout(giveUp, limitMs);
  return new Promise((resolve) => {
    const finish = (code: number) => {
      for (const signal of SIGNALS) process.off(signal, interrupt);
      clearTimeout(timer);
      resolve({ code, output, isLate });
    };
    child.on("error", (error) => {
      output += `${command}: ${error.message}\n`;
      if (!capture) console.error(`${command}: ${error.message}`);
      finish(127);
    });
    child.on("close", (code, signal) => finish(code ?? 128 + constants.signals[signal!]));
  });
}

function killGroup({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(-pid, signal);
  } catch {
    // All of its processes have ended.
  }
}

/** On Windows, npm is a `.cmd` file, which only a shell can start. So its arguments must need no quotes. */
function spawnNpm(command: string, args: readonly string[], options: SpawnOptions): ChildProcess {
  if (process.platform !== "win32") return spawn(command, args, options);
  return spawn([command, ...args].join(" "), { ...options, shell: true });
}
