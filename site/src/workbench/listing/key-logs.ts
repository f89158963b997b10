import { KeyLog, MAX_KEY_LOG_BYTES } from "../../../../src/traffic/tls/index.ts";
import { readFileText } from "../file-text.ts";

const HEAD_BYTES = 1 << 16;

/** The key logs that this tab was given, the newest first. They are only kept in memory. */
let logs: string[] = [];

/** Joins the key logs that were dropped on the page. Returns undefined before the first one. */
export function allKeys(): string | undefined {
  return logs.join("") || undefined;
}

/**
 * Keeps the files that are TLS key logs, and returns the others.
 * @throws Error if a key log is too large
 */
export async function takeKeyLogs(files: readonly File[]): Promise<File[]> {
  const others: File[] = [];
  for (const file of files) {
    if (!(await isKeyLog(file))) others.push(file);
    else if (file.size < MAX_KEY_LOG_BYTES) keep(`${await readFileText(file)}\n`);
    else
      throw new Error(
        `Expected a key log of less than ${MAX_KEY_LOG_BYTES >> 20} MB. Keep only the lines from the time of the capture.`,
      );
  }
  return others;
}

async function isKeyLog(file: File): Promise<boolean> {
  const head = await readFileText(file.slice(0, HEAD_BYTES));
  // A pcapng file can have the same lines.
  if (head.includes("\0")) return false;
  const keys = new KeyLog();
  keys.add(head);
  return !keys.isEmpty;
}

/** The oldest logs make room. */
function keep(log: string): void {
  let size = 0;
  logs = [...new Set([log, ...logs])].filter(({ length }) => {
    size += length;
    return size <= MAX_KEY_LOG_BYTES;
  });
}
