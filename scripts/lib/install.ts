// This runs before anything is installed, so it can't import a package.
import { lstatSync, readFileSync, statSync } from "node:fs";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { startProgress } from "./progress.ts";
import { ROOT } from "./repository.mjs";
import { type RunResult, run } from "./run.ts";

/** npm passes its options on to scripts. These are about kwire's package, not about the tools that build it. */
const OUTER_OPTIONS = ["global", "location", "install_links", "dry_run", "omit", "allow_scripts"];

/** How long each try may take. A download can stall without failing. npm caches finished ones, so the next try gets further. */
const LIMITS_MS = [5, 10, 20].map((minutes) => minutes * 60_000);

/** `essentials` are the packages that the site and the command need. `all` adds the tools for tests and checks. */
type PackageSet = "essentials" | "all";

/** npm writes this list last, so an interrupted installation doesn't count. */
const INSTALLED_LIST = "node_modules/.package-lock.json";

/** Whether these packages of package-lock.json are there. */
function isInstalled(packages: PackageSet): boolean {
  const installed = modifiedMs(INSTALLED_LIST);
  if (installed === undefined || installed < (modifiedMs("package-lock.json") ?? 0)) return false;
  return packages === "essentials" || readFileSync(ROOT + INSTALLED_LIST, "utf8").includes('"dev": true');
}

/**
 * Installs the packages of package-lock.json where they are missing or older than it. Says so on stderr, and shows
 * what npm said only when it failed; then the process ends with exit code 1.
 */
export async function ensureInstalled(packages: PackageSet = "all", limitsMs: number[] = LIMITS_MS): Promise<void> {
  if (isInstalled(packages)) return;
  if (lstatSync(`${ROOT}node_modules`, { throwIfNoEntry: false })?.isSymbolicLink()) {
    console.error(
      "kwire: node_modules is a link, and npm ci would empty the folder that it leads to. Remove the link.",
    );
    process.exit(1);
  }
  const lock = await takeLock(packages);
  if (isInstalled(packages)) return lock.close();
  // `npm ci` would first delete the packages that a running `npm start` uses.
  const command = isInstalled("essentials") ? ["install", "--no-save"] : ["ci"];
  const args = [...command, packages === "all" ? "--include=dev" : "--omit=dev"];
  console.error(`Installing packages (npm ${args.join(" ")}). This usually takes 15 to 60 seconds.`);
  const finish = startProgress("installing");
  // Sockets have no file descriptors on Windows.
  const { code, output, isLate } = await install(args, process.platform === "win32" ? undefined : lock.fd, limitsMs);
  lock.close();
  const seconds = finish();
  if (code === 0) {
    console.error(`Installed in ${seconds}.`);
    return;
  }
  console.error(output.trimEnd());
  if (isLate) {
    console.error(
      `kwire: npm ${args[0]} didn't finish in ${seconds}. Run \`npm ci --loglevel=http\` to see where it waits.`,
    );
  } else {
    console.error(
      `kwire: npm ${args[0]} failed with exit code ${code}, see above. It needs the network the first time.`,
    );
  }
  process.exit(1);
}

/** Runs npm. If it hangs, starts it again with the next limit. */
async function install(
  args: string[],
  lock: number | undefined,
  [limitMs = 0, ...later]: number[],
): Promise<RunResult> {
  const env = Object.fromEntries(OUTER_OPTIONS.map((name) => [`npm_config_${name}`, undefined]));
  const result = await run("npm", [...args, "--prefer-offline"], { capture: true, env, lock, limitMs });
  if (!result.isLate || later.length === 0) return result;
  console.error(`npm ${args[0]} didn't finish in ${limitMs / 1000} s. Starting it again.`);
  return install(args, lock, later);
}

/**
 * Waits until no other process installs packages here, as the two commands of `kwire encode | kwire decode` would. The lock
 * is a port of this machine: the system frees it when the last process that has it ends, even if that is killed.
 */
async function takeLock(packages: PackageSet): Promise<{ fd: number | undefined; close: () => void }> {
  // Below the ports that systems give to outgoing connections.
  const port = 20_000 + ([...ROOT].reduce((hash, char) => (hash * 31 + char.charCodeAt(0)) % 10_000, 0) % 10_000);
  for (let isFirst = true; ; isFirst = false) {
    const server = createServer();
    const code = await new Promise((resolve) => {
      server.once("error", (error: NodeJS.ErrnoException) => resolve(error.code));
      server.listen({ port, host: "127.0.0.1", exclusive: true }, () => resolve(undefined));
    });
    // @ts-expect-error Node has no other way to pass a server to a program.
    if (code !== "EADDRINUSE") return { fd: server._handle?.fd, close: () => void server.close() };
    if (isInstalled(packages)) return { fd: undefined, close: () => {} };
    if (isFirst) console.error(`Waiting for another process that installs the packages (it has port ${port}).`);
    await sleep(200);
  }
}

function modifiedMs(file: string): number | undefined {
  return statSync(ROOT + file, { throwIfNoEntry: false })?.mtimeMs;
}
