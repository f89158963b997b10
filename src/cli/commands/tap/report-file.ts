import { statSync, writeFileSync } from "node:fs";
import { KwireError } from "../../../core/error/index.ts";

/**
 * Empties the file before the run. So a wrong path fails early, and a run that fails to start leaves no old verdict.
 * @throws KwireError `file`
 */
export function prepareReportFile(path: string): void {
  // Opening a pipe would block, and closing it would end its reader.
  withFile(path, () => statSync(path, { throwIfNoEntry: false })?.isFIFO() || writeFileSync(path, ""));
}

/**
 * Writes a report.
 * @throws KwireError `file`
 */
export function writeReportFile(path: string, text: string): void {
  withFile(path, () => writeFileSync(path, text));
}

function withFile(path: string, action: () => void): void {
  try {
    action();
  } catch (cause) {
    const reason = `the file can't be written (${(cause as NodeJS.ErrnoException).code}). Check its folder and permissions.`;
    throw new KwireError(reason, { code: "file", location: path, cause });
  }
}
