// Checks the number of records in some topics, or of their different keys.
import { amountOf } from "../../../core/text/index.ts";
import { UNOPENED } from "../log/partition-log.ts";
import type { Expectation, Range } from "../plan/expectation.ts";
import type { Evidence } from "../remarks.ts";
import { countWithCopies, type Result, UNREADABLE_KEYS } from "./each.ts";
import { EQUAL_REPEATS } from "./hidden-loss.ts";
import { RepeatedWork } from "./repeated-work.ts";
import type { RunRecords } from "./run-records.ts";
import { countDifferent } from "./sorted-keys.ts";

/**
 * Counts records. Repeated work can give them new IDs or times, and then they don't look like duplicates.
 * @param hasAllKeys whether a `keys` expectation shows that none is missing
 */
export function checkCount(
  records: RunRecords,
  topics: readonly string[],
  expectation: Expectation & { kind: "count" },
  evidence: Evidence,
  hasAllKeys: boolean,
): Result {
  const { criteria, replays, restartTimes } = evidence;
  const [lowest, highest] = expectation.range;
  const detail =
    records.count > 0
      ? `The log has ${countWithCopies(records, "record")} from this run.`
      : "No record was stored there through the tap.";
  const advice = `Give each input and each result its own key, and expect "${expectation.text.replace("count", "keys")}". ${EQUAL_REPEATS}`;
  if (records.distinctCount < lowest) return ["failed", detail];
  if (!criteria.allowed.has("writtenTwice") && records.count > highest) return ["failed", detail];
  const { unsavedCount, unconfirmedCount, services } = new RepeatedWork(evidence, topics);
  if (records.distinctCount > highest) {
    const reason = "The service may have repeated work, so the extra records can be duplicates with new IDs or times.";
    const mayBeRepeats =
      replays.hasAny || restartTimes.length > 0 || records.distinctCount - unconfirmedCount <= highest;
    return mayBeRepeats ? ["unknown", `${detail} ${reason} ${advice}`] : ["failed", detail];
  }
  if (hasAllKeys) return ["passed", detail];
  const hasSurplus = records.distinctCount > lowest;
  // Without a surplus, equal copies show that repeated work gives equal records.
  const repeatCount =
    records.redoneCount > 0 && !hasSurplus ? 0 : unsavedCount + unconfirmedCount - records.redoneCount;
  const proof = lowest === highest && services.length > 0 && !replays.hasAny ? "complete" : undefined;
  if (Math.max(records.distinctCount - repeatCount, 1) >= lowest) return ["passed", detail, proof];
  return [
    "unknown",
    `${detail} The service may have made ${amountOf(repeatCount, "record")} again, which can hide missing ones. ${advice}`,
  ];
}

/** Counts different keys. Repeated work doesn't add any. */
export function checkKeyCount(records: RunRecords, [lowest, highest]: Range): Result {
  const keys = records.keys("all");
  if (keys[0] === UNOPENED) return UNREADABLE_KEYS;
  if (Number.isNaN(keys.at(-1)) && records.count >= lowest)
    return ["unknown", `The record at ${records.placeOf(Number.isNaN)} has no key. Use "count", or add keys.`];
  const length = countDifferent(keys.filter((key) => !Number.isNaN(key)));
  const detail = `The log has ${amountOf(length, "different key")} in ${countWithCopies(records, "record")} from this run.`;
  return [length >= lowest && length <= highest ? "passed" : "failed", detail];
}
