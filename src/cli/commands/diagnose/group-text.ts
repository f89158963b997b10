import { amountOf, grouped, named } from "../../../core/text/index.ts";
import type { GroupTable } from "../../../troubleshoot/diagnosis/index.ts";
import { oneLine } from "../../io/style.ts";
import { table } from "../../io/table.ts";

const MAX_ROWS = 50;
const MAX_SHARERS = 5;

/** Renders a group's members, and the lag of each partition. Members get numbers, because they can share a client ID. */
export function renderGroup({ group, state, members, partitions }: GroupTable): string {
  const rows = partitions.slice(0, MAX_ROWS).map(({ name, end, lag, member, sharers }) => ({
    Partition: oneLine(name),
    "end offset": end,
    lag: lag === undefined ? (sharers ? "no offset" : "no commit") : grouped(lag),
    member: member === undefined ? listSharers(sharers) : member + 1,
  }));
  const owners = new Set(rows.map(({ member }) => member));
  const shown = members.flatMap((name, i) =>
    i < MAX_ROWS || owners.has(i + 1) ? `Member ${i + 1}: ${oneLine(name)}` : [],
  );
  return [
    oneLine(`${named("Group", group)} is ${state}, with ${amountOf(members.length, "member")}`),
    ...shown,
    members.length > shown.length && `and ${grouped(members.length - shown.length)} more`,
    ...table(rows).split("\n"),
    partitions.length > rows.length && `and ${grouped(partitions.length - rows.length)} more`,
  ]
    .filter(Boolean)
    .join("\n  ");
}

function listSharers(indexes: readonly number[] = []): string {
  if (indexes.length > MAX_SHARERS) return amountOf(indexes.length, "member");
  return indexes.map((index) => index + 1).join(", ") || "-";
}
