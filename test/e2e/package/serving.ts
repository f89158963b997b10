import { type ChildProcess, spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";

/**
 * Starts `kwire serve` on a free port, and waits for its link.
 * @param project a folder in which the package is installed
 */
export async function startServing(
  project: string,
  args: readonly string[] = [],
  node: string = process.execPath,
): Promise<{ link: string; child: ChildProcess }> {
  const command = join(project, "node_modules/kafka-wire/dist/bin/kwire.cjs");
  const child = spawn(node, [command, "serve", "--port", "0", ...args], { cwd: project, timeout: 120_000 });
  const errors = child.stderr.toArray();
  for await (const link of createInterface(child.stdout)) return { link, child };
  throw new Error((await errors).join(""));
}
