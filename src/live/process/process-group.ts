import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { spawn, spawnSync } from "cross-spawn";
import { KwireError } from "../../core/error/index.ts";

const IS_WINDOWS = process.platform === "win32";
/** How long leftover processes get before SIGKILL. */
const GRACE_MS = 2000;
const POLL_MS = 20;

/** A program with the processes that it starts. */
export interface ProcessGroup {
  /** The program's exit code, once the whole group has ended. For a signal, it is 128 plus the number. */
  readonly exitCode: Promise<number>;
  /** Null unless you asked for pipes. */
  readonly pipes: Pick<ChildProcess, "stdin" | "stdout" | "stderr">;
  /** Whether the program itself still runs. */
  isRunning(): boolean;
  signal(signal: NodeJS.Signals): void;
  /** Sends SIGTERM, and SIGKILL after 2 seconds. */
  end(): void;
}

/**
 * Starts a program without a shell, in a process group of its own. That group ends with the program, and with kwire.
 * @throws KwireError `file` if it can't be started
 */
export async function startGroup(
  [command, ...args]: readonly string[],
  env: NodeJS.ProcessEnv,
  stdio: "inherit" | "pipe" = "inherit",
): Promise<ProcessGroup> {
  let child: ChildProcess;
  try {
    child = spawn(command!, args, { env: { ...process.env, ...env }, stdio, detached: !IS_WINDOWS });
    await once(child, "spawn");
  } catch (cause) {
    throw new KwireError(reasonOf(command!, cause), { code: "file", location: JSON.stringify(command), cause });
  }
  return {
    exitCode: supervise(child),
    pipes: child,
    isRunning: () => child.exitCode === null && child.signalCode === null,
    signal: (signal) => void signalGroup(child.pid!, signal),
    end: () => void endGroup(child.pid!),
  };
}

function reasonOf(command: string, cause: unknown): string {
  const { code, message } = cause as NodeJS.ErrnoException;
  if (code === "EACCES") return "the file isn't a program that you may run";
  if (code !== "ENOENT") return `the program can't be started: ${message}`;
  const isShellText = /[\s=|&;]/.test(command);
  return `no such program${isShellText ? ". kwire uses no shell: put sh -c in front, or env for a variable" : ""}`;
}

async function supervise(child: ChildProcess): Promise<number> {
  const pid = child.pid!;
  const guard = IS_WINDOWS ? undefined : startGuard(pid);
  const [code, signal] = (await once(child, "exit")) as [number | null, NodeJS.Signals | null];
  if (!IS_WINDOWS) await endGroup(pid);
  guard?.kill("SIGKILL");
  return code ?? 128 + constants.signals[signal!];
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

/** kwire can't catch SIGKILL. But its end closes a pipe, and the guard that reads it then ends the group. */
function startGuard(pid: number): ChildProcess {
  const script = 'read -r line; kill -s KILL -- "-$0"';
  const guard = spawn("/bin/sh", ["-c", script, `${pid}`], { stdio: ["pipe", "ignore", "ignore"], detached: true });
  // An image without a shell gets no guard.
  return guard.on("error", () => {});
}
