import { quoted } from "../../../core/text/index.ts";
import { type ConfigFile, readNumber } from "../../../live/client/index.ts";
import type { DialResult } from "./result.ts";
import { describeFlaw, dropRepeats } from "./settings.ts";

const SESSION = {
  id: "session-timeout-out-of-range",
  key: "session.timeout.ms",
  api: "JoinGroup",
  ignoredBy: /(?:producer|admin)$/i,
} as const;
const TRANSACTION = {
  id: "transaction-timeout-too-high",
  key: "transaction.timeout.ms",
  api: "InitProducerId",
  ignoredBy: /(?:consumer|admin)$/i,
} as const;
const LIMITS = [
  { ...SESSION, name: "group.min.session.timeout.ms", side: "below" },
  { ...SESSION, name: "group.max.session.timeout.ms", side: "above" },
  { ...TRANSACTION, name: "transaction.max.timeout.ms", side: "above" },
] as const;

/** Returns the broker's settings that limit a timeout of the file. */
export function listLimits(file: ConfigFile | undefined): string[] {
  return LIMITS.filter(({ key }) => file?.clients.some((client) => client.has(key))).map(({ name }) => name);
}

/** Adds the timeouts that a broker's limits rule out to a result. */
export function compareLimits(
  result: DialResult,
  file: ConfigFile | undefined,
  limits: ReadonlyMap<string, number>,
  namedGroups: readonly string[] = [],
): DialResult {
  const found: DialResult["found"] = [];
  const notChecked = new Set<string>();
  for (const client of file?.clients ?? [])
    for (const { id, key, api, name, side, ignoredBy } of LIMITS) {
      if (!client.has(key) || ignoredBy.test(client.prefix)) continue;
      const [value, limit] = [readNumber(client, key), limits.get(name)];
      if (limit === undefined || Number.isNaN(value)) {
        const reason = limit === undefined ? "no broker returned its limits" : "the file has no number for it";
        notChecked.add(`Whether the broker allows ${quoted(client.spell(key))}: ${reason}.`);
      } else if (side === "below" ? value < limit : value > limit) {
        const reason = `is ${value}, ${side} the broker's ${quoted(name)} of ${limit}`;
        const flaw = { key, reason, fix: "Change the timeout, or the broker's limit.", settings: [`${key}=${limit}`] };
        const isNote = id === TRANSACTION.id && !usesTransactions(client);
        const effect = `The broker refuses ${api} with this timeout${isNote ? ", if the producer has a transactional ID" : ""}.`;
        const finding = describeFlaw(id, { ...flaw, isNote }, client, effect);
        const groups = client.has("group.id") ? [client.peek("group.id")] : namedGroups;
        found.push(id === SESSION.id ? { ...finding, affects: [...groups], leadsTo: ["unknown-group"] } : finding);
      }
    }
  const settingsStatus = result.settingsStatus && { ...result.settingsStatus };
  if (settingsStatus?.result === "ok" && notChecked.size > 0) settingsStatus.result = "unknown";
  if (settingsStatus && found.some(({ isNote }) => !isNote)) settingsStatus.result = "failed";
  if (file?.clients.some(usesTransactions))
    notChecked.add("Whether transactions work: the file uses them, but kwire doesn't start one.");
  return {
    ...result,
    found: [...result.found, ...dropRepeats(found)],
    notChecked: [...result.notChecked, ...notChecked],
    settingsStatus,
  };
}

/** @source TransactionCoordinator.handleInitProducerId ignores the timeout of other producers. */
function usesTransactions(client: ConfigFile): boolean {
  return client.has("transactional.id") || client.peek("processing.guarantee")?.startsWith("exactly_once") === true;
}
