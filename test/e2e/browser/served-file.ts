import { spawn } from "node:child_process";
import { onTestFinished, vi } from "vitest";
import { POLL } from "./tap-ui.ts";

/** Starts the command, and waits until it prints an address. */
export function startCommand(args: string[], address: RegExp, defer: (stop: () => void) => void) {
  const child = spawn(process.execPath, ["dist/bin/kwire.cjs", ...args]);
  defer(() => void child.kill());
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += chunk));
  return vi.waitUntil(() => address.exec(output), POLL);
}

/** Starts `kwire serve FILE`, by default for one test, and returns its link. */
export async function serveFile(path: string, defer: (stop: () => void) => void = onTestFinished): Promise<string> {
  return (await startCommand(["serve", path, "--port", "0", "--no-open"], /http\S+#file=\w+(?=\s)/, defer))[0];
}
