import type { ChildProcess } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { constants } from "node:os";
import { spawn } from "cross-spawn";
import { KwireError } from "../../core/error/index.ts";
import { IS_WINDOWS, ProcessTree } from "./process-tree.ts";

/** How long leftover processes get before SIGKILL. */
const GRACE_MS = 2000;

interface GroupOptions {
  stdio?: "inherit" | "pipe";
  /** Whether processes that have left the group, such as a build daemon, stay if the program exits by itself. */
  sparesDaemons?: boolean;
}

/** A program with the processes that it starts. */
export interface ProcessGroup {
  /** The program's exit code, once the whole group has ended. For a signal, it is 128 plus the number, even if the program is a survivor. */
  readonly exitCode: Promise<number>;
  /** Null unless you asked for pipes. */
  readonly pipes: Pick<ChildProcess, "stdin" | "stdout" | "stderr">;
  /** Whether the program itself still runs. */
  isRunning(): boolean;
  /** Whether processes that it has started still run. Always false on Windows. */
  hasDescendants(): boolean;
  /** Returns the IDs of the processes that kwire had no permission to kill, as under `sudo`. */
  listSurvivors(): readonly number[];
  signal(signal: NodeJS.Signals): void;
  /** Stops all processes, also those outside the group, until `resume`. Windows can't do that. */
  pause(): void;
  resume(): void;
  /** Each process gets SIGTERM, and a time to close before SIGKILL, by default 2 seconds. Returns whether SIGTERM was enough. */
  end(graceMs?: number): Promise<boolean>;
  /** Shortens that time to 2 seconds, also if `end` has begun. */
  hurry(): void;
}

/**
 * Starts a program without a shell, in a process group of its own. That group ends with the program, and with kwire.
 * @throws KwireError `file` if it can't be started
 */
export async function startGroup(
  [command, ...args]: readonly string[],
  env: NodeJS.ProcessEnv,
  { stdio = "inherit", sparesDaemons = true }: GroupOptions = {},
): Promise<ProcessGroup> {
  const marker = `KWIRE_PROCESS_${randomBytes(8).toString("hex")}`;
  let child: ChildProcess;
  try {
    child = spawn(command!, args, { env: { ...process.env, ...env, [marker]: "1" }, stdio, detached: !IS_WINDOWS });
    await once(child, "spawn");
  } catch (cause) {
    throw new KwireError(reasonOf(command!, cause), { code: "file", location: JSON.stringify(command), cause });
  }
  const tree = new ProcessTree(child, marker, sparesDaemons);
  return {
    exitCode: supervise(child, tree, marker),
    pipes: child,
    isRunning: () => child.exitCode === null && child.signalCode === null,
    hasDescendants: () => tree.hasDescendants,
    listSurvivors: () => tree.survivors,
    signal: (signal) => tree.signal(signal),
    pause: () => void tree.freeze(),
    resume: () => tree.thaw(),
    end: (graceMs = GRACE_MS) => tree.end(graceMs),
    hurry: () => tree.limitGrace(GRACE_MS),
  };
}

/** Says which processes still run, without a full stop. */
export function describeSurvivors(pids: readonly number[]): string {
  const [noun, pronoun] = pids.length === 1 ? ["process", "it"] : ["processes", "them"];
  return `kwire has no permission to signal ${noun} ${pids.join(", ")} of your command. Stop ${pronoun} yourself`;
}

function reasonOf(command: string, cause: unknown): string {
  const { code, message } = cause as NodeJS.ErrnoException;
  if (code === "EACCES") return "the file isn't a program that you may run";
  if (code !== "ENOENT") return `the program can't be started: ${message}`;
  if (!/[/\\]/.test(command) && existsSync(command))
    return "no such program in PATH. For a file in this folder, put ./ in front";
  const isShellText = /[\s=|&;]/.test(command);
  return `no such program${isShellText ? ". kwire uses no shell: put sh -c in front, and the command in single quotes" : ""}`;
}

async function supervise(child: ChildProcess, tree: ProcessTree, marker: string): Promise<number> {
  const pid = child.pid!;
  const guard = IS_WINDOWS ? undefined : startGuard(pid, marker);
  const [code, signal] = await new Promise<[number | null, NodeJS.Signals | null]>((resolve) => {
    child.once("exit", (...ending) => resolve(ending));
    tree.onSurvival = () => {
      child.unref();
      resolve([null, "SIGKILL"]);
    };
  });
  await tree.endLeftovers(GRACE_MS);
  guard?.kill("SIGKILL");
  return code ?? 128 + constants.signals[signal!];
}

/** kwire can't catch SIGKILL. But its end closes a pipe, and the guard that reads it then ends the processes. */
function startGuard(pid: number, marker: string): ChildProcess {
  const script = `read -r line; kill -s KILL -- "-$0"
    kill -s KILL $(grep -ls "$1=" /proc/[0-9]*/environ | cut -d/ -f3)`;
  const guard = spawn("/bin/sh", ["-c", script, `${pid}`, marker], {
    stdio: ["pipe", "ignore", "ignore"],
    detached: true,
  });
  // An image without a shell gets no guard.
  return guard.on("error", () => {});
}
