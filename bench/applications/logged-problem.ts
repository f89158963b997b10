const ENTRY_START = /^(?=\d\d:\d\d:\d\d\.\d+ )/m;
const PLANNED = "planned failure";

/** Returns the root cause of a log's first error, or else a Kafka client's last warning or lost request. */
export function findLoggedProblem(log: string): string | undefined {
  const entries = log.split(ENTRY_START).filter((entry) => !entry.includes(PLANNED));
  const entry =
    entries.find((entry) => /^\S+ ERROR /.test(entry)) ??
    entries.findLast((entry) => /^\S+ (WARN .*clientId=|INFO .*Cancelled in-flight)/.test(entry));
  if (entry === undefined) return undefined;
  const rootCause = entry.match(/(?<=^|^Caused by: )[\w.$]+(Exception|Error)\b.*/gm)?.at(-1);
  return rootCause ?? entry.match(/(?<= - ).*/)?.[0];
}
