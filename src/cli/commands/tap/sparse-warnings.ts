import { BoundedMap } from "../../../core/collections/index.ts";
import type { Terminal } from "../../io/terminal.ts";

/** Clients retry many times a second. After 10 similar lines, only the 100th, the 1,000th and so on are printed. */
export function sparseWarnings(terminal: Terminal): (line: string) => void {
  const kinds = new BoundedMap<string, { count: number }>(1000);
  const others = { count: 0 };
  return (line) => {
    const count = ++kinds.at(line.replace(/\d+/g, ""), () => (kinds.isFull ? others : { count: 0 })).count;
    if (count < 10) terminal.warn(line);
    else if (/^10+$/.test(String(count)))
      terminal.warn(`${line} (${count} like this; the next line comes at ${count * 10})`);
  };
}
