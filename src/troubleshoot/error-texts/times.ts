import type { LogLine } from "./saved/log-line.ts";

const TIMES =
  /\b\d{2,4}[-/]\d\d[-/]\d\d[ T]\d\d:\d\d:\d\d|\b[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d|(?<![\d:])\d\d:\d\d:\d\d(?![\d:])|(?<=^|\||^\["|(?:"ts|[tT]ime|[tT]imestamp|TIMESTAMP|UnixNano)": ?"?)1\d{9}(?=(?:\d{3}){0,3}\b)/;

const CLOCK_LENGTH = "10:00:00".length;

/** The time of a line. */
export interface LineTime {
  /** As it is written, in whole seconds. Seconds since 1970 become a time in UTC. */
  text: string;
  fraction: number;
}

/** Returns the time that the program wrote in a line, or else the collector's. */
export function timeOf({ text, wrapping }: LogLine): LineTime | undefined {
  return timeIn(text) ?? timeIn(wrapping);
}

/** Returns 1 if the first time is later, -1 if it's earlier, and 0 if that isn't known. */
export function compareTimes(a: LineTime | undefined, b: LineTime | undefined): number {
  if (!a || !b) return 0;
  const [textOfA, textOfB] = [a.text.replaceAll("/", "-"), b.text.replaceAll("/", "-")];
  if (textOfA === textOfB) return Math.sign(a.fraction - b.fraction);
  const [dayOfA, dayOfB] = [textOfA.slice(0, -CLOCK_LENGTH), textOfB.slice(0, -CLOCK_LENGTH)];
  if (dayOfA !== dayOfB && !(/^\d{4}/.test(dayOfA) && /^\d{4}/.test(dayOfB))) return 0;
  // Times without a day can have midnight between them.
  const isAcrossMidnight = dayOfA === "" && Math.abs(Number.parseInt(textOfA, 10) - Number.parseInt(textOfB, 10)) > 12;
  return textOfA > textOfB !== isAcrossMidnight ? 1 : -1;
}

/** Whether the times of some lines fall more often than they rise. */
export function timesFall(lines: readonly LogLine[]): boolean {
  const times = lines.flatMap((line) => timeOf(line) ?? []);
  return times.reduce((sum, time, i) => sum + compareTimes(times[i - 1], time), 0) > 0;
}

function timeIn(line: string): LineTime | undefined {
  const found = TIMES.exec(line);
  if (!found) return undefined;
  const [time] = found;
  const digits = /^[.,]?(\d*)/.exec(line.slice(found.index + time.length).slice(0, 10))![1];
  const text = time.includes(":") ? time : new Date(1000 * Number(time)).toISOString().slice(0, 19);
  return { text: text.replace(/(?<=\d)T/, " "), fraction: Number(`0.${digits}`) };
}
