import { spawn } from "node:child_process";
import { onTestFinished, vi } from "vitest";
import { POLL } from "./tap-ui.ts";

/** Starts `kwire serve FILE` for one test, and returns its link. */
export async function serveFile(path: string): Promise<string> {
  const child = spawn(process.execPath, ["dist/bin/kwire.cjs", "serve", path, "--port", "0", "--no-open"]);
  onTestFinished(() => void child.kill());
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += chunk));
  return (await vi.waitUntil(() => /http\S+#file=\w+(?=\s)/.exec(output), POLL))[0];
}
