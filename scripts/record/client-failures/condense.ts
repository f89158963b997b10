// Makes the output of a client short, and the same on every machine.
import { INSTALLED, type Library, SOURCES } from "./libraries.ts";

const MAX_ENTRIES = 8;
/** The last entries are always kept, because they have the error that the application got. */
const LAST_ENTRIES = 2;
const MAX_FRAMES = 3;

/** An entry of level INFO is only kept if its first line has one of these. */
const TROUBLE = [
  /err(?:or)?\b|fail|unable|invalid|illegal|not valid|not aware|not available|unavailable|out of range/i,
  /disconnect(?!ed\)>)|timed out|timeout|retrying|rebootstrap|\] because /i,
  /\bfenced|rebalancing|in.progress|unknown(?:_|member)|not used yet/i,
];
/** These are left out at any level. Healthy clients also log them, or a busy machine causes them. */
const UNRELATED = [
  /MemberIdRequired|MEMBER_ID_REQUIRED|valid member id|err: <nil>|Config values/,
  /Closing the Kafka producer|blocking the event loop/,
];
/** UUIDs, addresses in memory, and numbers with their unit of time. */
const VARYING = /[\da-f]{8}-[\da-f-]{27}|0x[\da-f]+|\d[\d.]*(?:m?s)?/g;

/** Returns the distinct entries of a program's output, with short stack traces and neutral paths. */
export function condense(output: string, library: Library, directory: string): string {
  const distinct = new Map<string, string>();
  for (const entry of entriesOf(output, library)) {
    const shape = entry.replace(VARYING, "0");
    if (showsTrouble(entry, library) && !distinct.has(shape)) distinct.set(shape, entry);
  }
  const entries = [...distinct.values()];
  entries.splice(MAX_ENTRIES - LAST_ENTRIES, Math.max(0, entries.length - MAX_ENTRIES));
  return withNeutralPaths(entries.map(withFewFrames).join("\n"), directory);
}

function showsTrouble(entry: string, { info }: Library): boolean {
  const firstLine = entry.split("\n", 1)[0]!;
  const hasOneOf = (patterns: RegExp[]): boolean => patterns.some((pattern) => pattern.test(firstLine));
  return !hasOneOf(UNRELATED) && (!info.test(firstLine) || hasOneOf(TROUBLE));
}

function entriesOf(output: string, { entryStart }: Library): string[] {
  const entries: string[][] = [[]];
  for (const line of output.split("\n")) {
    if (entryStart.test(line)) entries.push([]);
    entries.at(-1)!.push(line.replace("\f", ""));
  }
  return entries.map((lines) => lines.join("\n").trimEnd()).filter(Boolean);
}

/** Keeps the innermost frames. Java and Go print them first, and Python last. */
function withFewFrames(entry: string): string {
  const javaFrames = new RegExp(`((?:\\n\\t+at .*){${MAX_FRAMES}})(?:\\n\\t+at .*)+`, "g");
  const goFrames = new RegExp(`(\\[running\\]:(?:\\n.*\\n\\t.*){${MAX_FRAMES}})(?:\\n.*\\n\\t.*)+`, "g");
  const pythonFrame = '\\n  File ".*(?:\\n    .*)*';
  const pythonFrames = new RegExp(`(?:${pythonFrame})+((?:${pythonFrame}){${MAX_FRAMES}})`, "g");
  return entry.replace(javaFrames, "$1").replace(goFrames, "$1").replace(pythonFrames, "$1");
}

function withNeutralPaths(text: string, directory: string): string {
  return text
    .replaceAll(`${INSTALLED}/python`, "/usr/lib/python3/site-packages")
    .replace(/(?<=File ")[^"]*\/lib\/python3\.\d+/g, "/usr/lib/python3")
    .replace(/\bwith_\w+\.py/g, "main.py")
    .replaceAll(INSTALLED, "/app")
    .replaceAll(SOURCES, "/app")
    .replaceAll(directory, "/app");
}
