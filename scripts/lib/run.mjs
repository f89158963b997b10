// Plain JavaScript: it can start npm before anything is installed, and loads on a Node that is too old.
import { spawn } from "node:child_process";
import { constants } from "node:os";
import { delimiter, join } from "node:path";
import { ROOT } from "./repository.mjs";

/** @type {NodeJS.Signals | undefined} */
let receivedSignal;

/** Whether a signal has told this process to end while a program was running. */
export function isInterrupted() {
  return receivedSignal !== undefined;
}

/**
 * Runs a program to its end, in the checkout, with the installed commands first on the path.
 * A signal that would end this process is passed on, and the program's end awaited. After that, no other
 * program starts.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {{ cwd?: string, env?: NodeJS.ProcessEnv, capture?: boolean, onOutput?: (text: string) => void, lock?: number | undefined, limitMs?: number, onStart?: ((child: import("node:child_process").ChildProcess) => void) | undefined }} [options]
 * `capture` keeps what the program prints from the terminal and returns it; its stdin is then empty. `lock` is a file
 * descriptor that stays open until the program ends, even if this process is killed. After `limitMs`, a captured program
 * is killed with all that it started, and `isLate` is true. With `onStart`, a captured program gets a channel for messages.
 * @returns {Promise<{ code: number, output: string, isLate: boolean }>} the exit code, 128 + n after signal n, 127 where it cannot start
 */
export async function run(
  command,
  args,
  { cwd = ROOT, env = {}, capture = false, onOutput, lock, limitMs, onStart } = {},
) {
  if (receivedSignal) return { code: 128 + constants.signals[receivedSignal], output: "", isLate: false };
  const path = [join(ROOT, "node_modules/.bin"), process.env.PATH ?? ""].join(delimiter);
  // On Windows, installed commands are `.cmd` files. npm and Node must also start before cross-spawn is installed.
  const start =
    command === "npm" ? spawnNpm : command === process.execPath ? spawn : (await import("cross-spawn")).spawn;
  /** @type {import("node:child_process").StdioOptions} */
  const stdio = capture ? ["ignore", "pipe", "pipe", onStart ? "ipc" : (lock ?? "ignore")] : "inherit";
  const isGroup = limitMs !== undefined && process.platform !== "win32";
  // Listen first, because a signal can come as soon as the program runs.
  const passOn = (/** @type {NodeJS.Signals} */ signal) => (isGroup ? killGroup(child, signal) : child.kill(signal));
  const interrupt = (/** @type {NodeJS.Signals} */ signal) => {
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
    stream?.setEncoding("utf8").on("data", (/** @type {string} */ text) => {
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
    const finish = (/** @type {number} */ code) => {
      for (const signal of SIGNALS) process.off(signal, interrupt);
      clearTimeout(timer);
      resolve({ code, output, isLate });
    };
    child.on("error", (error) => {
      output += `${command}: ${error.message}\n`;
      if (!capture) console.error(`${command}: ${error.message}`);
      finish(127);
    });
    child.on("close", (code, signal) =>
      finish(code ?? 128 + constants.signals[/** @type {NodeJS.Signals} */ (signal)]),
    );
  });
}

/**
 * @param {import("node:child_process").ChildProcess} leader
 * @param {NodeJS.Signals} signal
 */
function killGroup({ pid }, signal) {
  try {
    if (pid !== undefined) process.kill(-pid, signal);
  } catch {
    // All of its processes have ended.
  }
}

/**
 * On Windows, npm is a `.cmd` file, which only a shell can start. cross-spawn isn't installed yet.
 * @param {string} command
 * @param {readonly string[]} args words that need no quotes
 * @param {import("node:child_process").SpawnOptions} options
 */
function spawnNpm(command, args, options) {
  if (process.platform !== "win32") return spawn(command, args, options);
  return spawn([command, ...args].join(" "), { ...options, shell: true });
}

/** @type {NodeJS.Signals[]} */
const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"];
