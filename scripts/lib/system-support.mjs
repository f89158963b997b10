// Plain JavaScript without dependencies: it runs on Node 20, before anything is installed.
import { spawnSync } from "node:child_process";
import { existsSync, realpathSync } from "node:fs";
import { NODE } from "./repository.mjs";

/** @type {Record<string, string>} The file of glibc that starts the repository's own Node, by processor. */
const GLIBC_LOADERS = { x64: "/lib64/ld-linux-x86-64.so.2", arm64: "/lib/ld-linux-aarch64.so.1" };

/** Ends the process with exit code 1 if the repository's own Node can't run on this system. */
export function requireSupportedSystem() {
  const system = nameUnsupportedSystem();
  if (system === undefined) return;
  // The user may have replaced it with a Node that works here.
  if (spawnSync(NODE, ["--version"]).status === 0) return;
  console.error(`kwire: a checkout needs its own copy of Node, which isn't available for ${system}.`);
  console.error("Install the tarball instead, which runs on your Node:\n");
  console.error("  1. On macOS, or on Linux with glibc, run `npm run package` in a checkout.");
  console.error("  2. Copy the tarball here, and run `npm install -g ./kafka-wire-VERSION.tgz`.");
  process.exit(1);
}

/** @returns {string | undefined} */
function nameUnsupportedSystem() {
  const { platform, arch } = process;
  if (platform === "win32" && arch === "arm64") return "Windows on Arm";
  const loader = platform === "linux" ? GLIBC_LOADERS[arch] : undefined;
  if (loader && !isWorkingLoader(loader)) return "Linux without glibc's loader, such as Alpine and NixOS";
  return undefined;
}

/** @type {(path: string) => boolean} Whether glibc's loader is at this path. NixOS links it to a stub that only prints an error. */
export function isWorkingLoader(path) {
  return existsSync(path) && !realpathSync(path).includes("-stub-ld");
}
