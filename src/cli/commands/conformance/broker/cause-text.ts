import {
  type BrokerCause,
  isInRemovedVersions,
  listFailedUses,
  USE_CHECKS,
} from "../../../../conformance/broker/index.ts";
import { groupsOf } from "../../../../core/collections/index.ts";
import { counted } from "../../../../core/text/index.ts";

/** Returns the sentences that narrow down where a fault is. */
export function listHints(cause: BrokerCause): string[] {
  const { otherFields, versions, shapes } = cause;
  return [
    otherFields.length > 0 && `Also wrong: ${otherFields.map((field) => `\`${field}\``).join(", ")}.`,
    versions !== null &&
      `That happens in ${formatVersions(versions.failed)}, but not in ${formatVersions(versions.passed)}.`,
    isInRemovedVersions(cause) && "It only shows with versions that Kafka 4 has removed, which you needn't serve.",
    shapes.length > 0 && `Only the failed requests have this: ${shapes.join(", and ")}.`,
  ].filter((hint) => hint !== false);
}

/** Returns the value of `--skip` for the cells that a missing feature fails. You can't decline writing or reading. */
export function findSkipPattern(cause: BrokerCause): string | undefined {
  if (cause.harm !== "missing-api" || ["Metadata", "Produce", "Fetch"].includes(cause.example.api!)) return undefined;
  const rows = groupsOf(listFailedUses(cause), ({ use }) => use);
  const patterns = rows.flatMap((cells) => {
    const [{ use }] = cells;
    const isWholeRow = USE_CHECKS.every((cell) => cell.use !== use || cells.includes(cell));
    return isWholeRow ? `uses/*/${use.name}` : cells.map(({ id }) => id);
  });
  return patterns.join() || undefined;
}

/** Says what a fix would gain: `stops 2 uses, fails 5 checks, blocks 40`. */
export function countEffects({ uses, checks, blocked }: BrokerCause): string {
  const stopCount = uses.filter(({ result }) => result === "fail").length;
  const counts = [
    stopCount > 0 && `stops ${counted(stopCount, "use")}`,
    uses.length > stopCount && `may stop ${counted(uses.length - stopCount, "use")}`,
    checks.length > 0 && `fails ${counted(checks.length, "check")}`,
    blocked.length > 0 && `blocks ${checks.length > 0 ? blocked.length : counted(blocked.length, "check")}`,
  ];
  return counts.filter(Boolean).join(", ");
}

function formatVersions(versions: readonly number[]): string {
  const isRange = versions.length > 2 && versions.at(-1)! - versions[0]! === versions.length - 1;
  return isRange
    ? `v${versions[0]} to v${versions.at(-1)}`
    : versions.map((version) => `v${version}`).join(versions.length === 2 ? " and " : ", ");
}
