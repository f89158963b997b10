import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, sep } from "node:path";
import { onTestFinished } from "vitest";
import { kwire } from "../../cli/run.ts";
import { LOGS } from "./damage.ts";

/** Makes a folder that is removed after the test. A number as name is a segment of `orders-0`. */
export function folderWith(files: Record<string, string | Uint8Array> = {}): string {
  const folder = mkdtempSync(join(tmpdir(), "kwire-log-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    const path = join(
      folder,
      name.replace(/^(\d+)(\.\w+)?$/, (_, n, end = ".log") => `orders-0/${n.padStart(20, "0")}${end}`),
    );
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
  return folder;
}

/** Copies the files of a partition of the real broker. */
export function copyOf(partition: string): string {
  const folder = join(folderWith(), partition);
  cpSync(join(LOGS, partition), folder, { recursive: true, filter: (path) => !path.endsWith(".gz") });
  return folder;
}

/** Runs `kwire log`, and returns both outputs as one text, with short numbers in names. */
export async function log(...args: string[]): Promise<{ text: string; code: number | null }> {
  const { stdout, stderr, code } = await kwire(["log", ...args]);
  return { text: (stdout + stderr).replaceAll(sep, "/").replace(/\b0{10,19}(?=\d+\.)/g, ""), code };
}
