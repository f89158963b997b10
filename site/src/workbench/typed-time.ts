/** A day, then maybe a time, and then maybe its zone. */
const ISO_DATE = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[+-]\d\d:\d\d)?)?$/;

/** Reads `now` or an ISO date as milliseconds. A date without a zone is in UTC. Returns undefined for other text. */
export function readTime(typed: string): { value: string } | { wrong: string } | undefined {
  const text = typed.trim().toUpperCase();
  if (!/^(?:NOW$|\d{4}-)/.test(text)) return undefined;
  if (text === "NOW") return { value: String(Date.now()) };
  const [, day, time = "00:00", zone = "Z"] = ISO_DATE.exec(text) ?? [];
  const ms = Date.parse(`${day}T${time}${zone}`);
  // Some browsers read February 30 as a day in March.
  if (day && !Number.isNaN(ms) && new Date(day).toISOString().startsWith(day)) return { value: String(ms) };
  return { wrong: `expected milliseconds, now, or a date such as 2027-01-31T09:30:00Z, got "${typed.trim()}"` };
}
