// Makes a broker's log short, and the same on every machine.
import type { BrokerFailure } from "./failure.ts";

const MAX_ENTRIES = 6;
const ENTRY_START = /^(?=\[\d{4}-[\d-]+ [\d:,]+\] |Exception in thread )/m;
const INFO = /^\[[^\]]+\] INFO /;
/** Healthy brokers also log these. */
const ROUTINE = /^Picked up |Performing controller activation|is already shutting down/;

/** Returns the distinct entries that show a failure, with short stack traces and neutral paths. */
export function condense(log: string, { proof, info }: BrokerFailure): string {
  const distinct = new Map<string, string>();
  for (const entry of withNeutralPaths(log).split(ENTRY_START).map(withFewFrames)) {
    const isRoutine = INFO.test(entry) ? !proof.test(entry) && !info?.test(entry) : ROUTINE.test(entry);
    const shape = entry.replace(/[\da-f]{8}-[\da-f-]{27}|\d+/g, "0");
    if (entry && !isRoutine && !distinct.has(shape)) distinct.set(shape, entry);
  }
  const entries = [...distinct.values()];
  // The first entries lead up to the proof, and the last one says how it ended.
  const ranked = new Set([entries.find((entry) => proof.test(entry)), entries.at(-1), ...entries]);
  const kept = [...ranked].slice(0, MAX_ENTRIES);
  return entries.filter((entry) => kept.includes(entry)).join("\n");
}

/** Keeps the three innermost frames of each exception. */
function withFewFrames(entry: string): string {
  return entry.replace(/((?:\n\t+at .*){3})(?:\n\t+at .*)+/g, "$1").trimEnd();
}

function withNeutralPaths(log: string): string {
  return log.replaceAll(process.cwd(), "/var/lib/kafka").replace(/(?<=\/var\/lib\/kafka)\/node-\w{6}/g, "");
}
