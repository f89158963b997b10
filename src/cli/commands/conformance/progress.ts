import type { Terminal } from "../../io/terminal.ts";

/** Where standard error isn't a terminal, a line is printed this often. */
const LINE_EVERY_MS = 5000;
const MAX_UPDATES = 1000;

/** Returns a function that shows how many checks are done. */
export function showProgress(terminal: Terminal): (check: { result: string }, total: number) => void {
  let done = 0;
  let failed = 0;
  let timedOut = 0;
  const showStatus = makeStatusLine(terminal);
  return ({ result }, total) => {
    done++;
    if (result === "fail") failed++;
    if (result === "timeout") timedOut++;
    if (done % Math.ceil(total / MAX_UPDATES) !== 0) return;
    const line = `${done} of ${total} checks, ${failed} failed${timedOut > 0 ? `, ${timedOut} timed out` : ""}`;
    showStatus(line);
  };
}

/** Returns a function that shows a status, or else prints it now and then. */
export function makeStatusLine(terminal: Terminal, everyMs: number = LINE_EVERY_MS): (line: string) => void {
  let printed = Date.now();
  return (line) => {
    if (terminal.showStatus(line) || Date.now() < printed + everyMs) return;
    printed = Date.now();
    terminal.note(line);
  };
}
