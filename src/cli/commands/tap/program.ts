import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { spawn, spawnSync } from "cross-spawn";
import { KwireError } from "../../../core/error/index.ts";

const IS_WINDOWS = process.platform === "win32";
/** If one of these comes a second time, the program is killed. */
const ENDING_SIGNALS: readonly NodeJS.Signals[] = ["SIGINT", "SIGTERM"];
const OTHER_SIGNALS: readonly NodeJS.Signals[] = ["SIGHUP", "SIGQUIT", "SIGUSR2", "SIGWINCH", "SIGTSTP", "SIGCONT"];
/** `npm run` passes on a Ctrl-C that the terminal has already sent, so the tap can get it twice at once. */
const ECHO_MS = 500;
/** How long leftover processes get before SIGKILL. */
const GRACE_MS = 2000;
const POLL_MS = 20;

/** A program that runs under the tap. */
export interface RunningProgram {
  /** Its exit code, once its whole process group has ended. For a signal, it is 128 plus the number. */
  exitCode: Promise<number>;
}

/**
 * Starts a program without a shell, in a process group of its own. That group gets the tap's signals, and ends with it.
 * @throws KwireError `file` if it can't be started
 */
export async function startProgram(
  [command, ...args]: readonly string[],
  env: NodeJS.ProcessEnv,
  note: (line: string) => void,
): Promise<RunningProgram> {
  let child: ChildProcess;
  try {
    child = spawn(command!, args, { env: { ...process.env, ...env }, stdio: "inherit", detached: !IS_WINDOWS });
    await once(child, "spawn");
  } catch (cause) {
    throw new KwireError(reasonOf(command!, cause), { code: "file", location: JSON.stringify(command), cause });
  }
  return { exitCode: supervise(child, note) };
}

function reasonOf(command: string, cause: unknown): string {
  const { code, message } = cause as NodeJS.ErrnoException;
  if (code === "EACCES") return "the file isn't a program that you may run";
  if (code !== "ENOENT") return `the program can't be started: ${message}`;
  const isShellText = /[\s=|&;]/.test(command);
  return `no such program${isShellText ? ". The tap uses no shell: put sh -c in front, or env for a variable" : ""}`;
}

async function supervise(child: ChildProcess, note: (line: string) => void): Promise<number> {
  const pid = child.pid!;
  const stopForwarding = forwardSignals(pid, note);
  const guard = IS_WINDOWS ? undefined : startGuard(pid);
  const [code, signal] = (await once(child, "exit")) as [number | null, NodeJS.Signals | null];
  if (!IS_WINDOWS) await endGroup(pid);
  guard?.kill("SIGKILL");
  stopForwarding();
  return code ?? 128 + constants.signals[signal!];
}

/** Returns the function that stops it. */
function forwardSignals(pid: number, note: (line: string) => void): () => void {
  let firstEnding: number | undefined;
  const forward = (signal: NodeJS.Signals): void => {
    if (signal === "SIGTSTP") {
      // A group without a terminal ignores Ctrl-Z.
      signalGroup(pid, "SIGSTOP");
      process.kill(process.pid, "SIGSTOP");
    } else if (!ENDING_SIGNALS.includes(signal)) signalGroup(pid, signal);
    else if (firstEnding === undefined) {
      firstEnding = performance.now();
      signalGroup(pid, signal);
      note(`\nThe program got ${signal}. A second one kills it.`);
    } else if (performance.now() - firstEnding > ECHO_MS) signalGroup(pid, "SIGKILL");
  };
  const signals = IS_WINDOWS ? ENDING_SIGNALS : [...ENDING_SIGNALS, ...OTHER_SIGNALS];
  for (const signal of signals) process.on(signal, forward);
  return () => {
    for (const signal of signals) process.off(signal, forward);
  };
}

/** Returns false if the group has no process. */
function signalGroup(pid: number, signal: NodeJS.Signals | 0): boolean {
  // A Windows console sends Ctrl-C to all of its programs.
  if (IS_WINDOWS) return signal === "SIGINT" || spawnSync("taskkill", ["/pid", `${pid}`, "/t", "/f"]).status === 0;
  try {
    return process.kill(-pid, signal);
  } catch {
    return false;
  }
}

async function endGroup(pid: number): Promise<void> {
  signalGroup(pid, "SIGTERM");
  for (let waited = 0; waited < GRACE_MS && signalGroup(pid, 0); waited += POLL_MS) await sleep(POLL_MS);
  signalGroup(pid, "SIGKILL");
}

/** The tap can't catch SIGKILL. But its end closes a pipe, and the guard that reads it then ends the group. */
function startGuard(pid: number): ChildProcess {
  const script = 'read -r line; kill -s KILL -- "-$0"';
  const guard = spawn("/bin/sh", ["-c", script, `${pid}`], { stdio: ["pipe", "ignore", "ignore"], detached: true });
  // An image without a shell gets no guard.
  return guard.on("error", () => {});
}
