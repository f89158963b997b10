import { accessSync, constants, statSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { KwireError } from "../../../core/error/index.ts";
import type { TapReport } from "../../../live/verdict/index.ts";

/**
 * Checks before the run that its report can be written.
 * @throws KwireError `file`
 */
export function checkReportFile(path: string): void {
  withFile(path, () => {
    const old = statSync(path, { throwIfNoEntry: false });
    if (old?.isDirectory()) throw Object.assign(new Error(), { code: "EISDIR" });
    accessSync(old ? path : dirname(path), constants.W_OK);
  });
}

/**
 * Writes a report as JSON. It replaces that of an earlier run.
 * @throws KwireError `file`
 */
export function writeReportFile(path: string, report: TapReport): void {
  withFile(path, () => writeFileSync(path, `${JSON.stringify(report, null, 2)}\n`));
}

function withFile(path: string, action: () => void): void {
  try {
    action();
  } catch (cause) {
    const reason = `the file can't be written (${(cause as NodeJS.ErrnoException).code}). Check its folder and permissions.`;
    throw new KwireError(reason, { code: "file", location: path, cause });
  }
}
