import { execFileSync, spawn } from "node:child_process";
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { RemoteCluster } from "../../test/conformance/cluster/comparison/remote-cluster.ts";
import { CLIENT_ENV, installLibraries } from "../../test/e2e/troubleshoot/tap/clients.ts";

const FRANZ_GO = "github.com/twmb/franz-go";

/** Each function installs a fake broker, and returns the command that starts it. */
export const FAKES: Readonly<Record<string, () => Promise<string[]>>> = {
  "kfake-2026": () => buildKfake("v0.0.0-20260918054303-01f206a7e32c", "v1.22.3"),
  "kfake-2025": () => buildKfake("v0.0.0-20250320172111-35ab5e5f5327", "v1.18.1"),
  librdkafka: () => installLibraries().then(() => ["python3", join(import.meta.dirname, "mock.py")]),
};

/** @param libraryVersion of franz-go. The newer kfake doesn't compile with the one that it asks for. */
async function buildKfake(version: string, libraryVersion: string): Promise<string[]> {
  const folder = join(import.meta.dirname, `../../.cache/fakes/kfake-${version}`);
  mkdirSync(folder, { recursive: true });
  copyFileSync(join(import.meta.dirname, "kfake.go"), join(folder, "kfake.go"));
  const lines = ["module kfake", `require ${FRANZ_GO} ${libraryVersion}`, `require ${FRANZ_GO}/pkg/kfake ${version}`];
  writeFileSync(join(folder, "go.mod"), lines.join("\n"));
  execFileSync("go", ["build", "-mod=mod"], { cwd: folder });
  return [join(folder, "kfake")];
}

/** A fake cluster on loopback. */
export interface RunningFake extends Disposable {
  port: number;
  /** Returns false after a crash. */
  isServing(): Promise<boolean>;
}

/** Starts a new cluster. */
export async function startFake([program, ...args]: readonly string[]): Promise<RunningFake> {
  const child = spawn(program!, args, { env: CLIENT_ENV, stdio: ["pipe", "pipe", "ignore"] });
  for await (const address of createInterface(child.stdout)) {
    const port = Number(address.split(":")[1]);
    return { port, isServing: () => isServing(port), [Symbol.dispose]: () => void child.kill() };
  }
  throw new Error(`${program} ended before it printed its address`);
}

async function isServing(port: number): Promise<boolean> {
  const response = await new RemoteCluster({ host: "127.0.0.1", port }).send("ApiVersions", 0, {}).catch(() => ({}));
  return "apiKeys" in response;
}
