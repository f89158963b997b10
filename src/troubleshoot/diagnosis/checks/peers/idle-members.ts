import { sumOf } from "../../../../core/collections/index.ts";
import { amountOf, capital, duration, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { Assignment, Ledger, Point } from "../../../ledger/index.ts";
import type { Cause, Check } from "../../check.ts";
import type { Picture } from "../../picture.ts";
import { theClient, theClients } from "../../words.ts";
import { misfitText } from "../errors/failed-assignment.ts";
import { deadMemberOf, describeRejoin, type LongJoin } from "../requests/long-join.ts";

/** In a cooperative rebalance, a new member has no partitions for one round. */
const MIN_SECONDS = 10;

/** A member of a group has no partitions. */
export const idleMembers: Check<Assignment> = {
  id: "idle-members",
  role: "symptom",
  find: ({ assignments }) =>
    assignments.all.filter(
      ({ assigned, topics, time, last }) => topics?.length && assigned?.size === 0 && last.time - time >= MIN_SECONDS,
    ),
  keyOf: ({ group }) => group,
  describe(idle, { cluster, assignments }) {
    const [{ group, client, misfit, topics, time, last, exchange }] = idle;
    const together = assignments
      .of(group)
      .filter((assignment) => assignment.time < last.time && assignment.last.time > time);
    const members = new Set(together.map(({ memberId }) => memberId)).size;
    const counts = topics!.map((topic) => cluster.topics.get(topic)?.leaders.length ?? 0);
    const partitions = sumOf(counts, (count) => count);
    const clients = idle.map((assignment) => assignment.client);
    const isCrowded = counts.every((count) => count > 0) && members > partitions;
    // Each topic has too few partitions for all members, although the topics together have enough.
    const isUneven = counts.every((count) => count > 0 && count < members) && !isCrowded;
    return {
      isNote: true,
      subjects: [group, ...topics!, ...clients.map(({ name }) => name)],
      during: [time, last.time],
      summary: `${capital(theClients(clients))} of ${named("group", group)} got no partitions`,
      details: [
        `The assignment stayed empty for ${duration(last.time - time)}. That is fine for a standby.`,
        partitions > 0 &&
          `The capture shows ${amountOf(members, "member")}, and ${amountOf(partitions, "partition")} in ${named("topic", topics!)}.`,
        !isCrowded && misfit && misfitText(misfit, `subscription of ${theClient(client)}`),
      ],
      fix: isCrowded
        ? "Add partitions, or run fewer consumers. Only one member of a group reads each partition."
        : isUneven
          ? "Use a round-robin or a sticky assignor. The range assignor gives the first partition of each topic to the same member."
          : "All partitions may be assigned to other members, including a member that has just stopped. Or the topic is missing, or the group leader has left this member out. This command shows which case applies. If the members subscribe to different topics, give each application its own group ID.",
      commands: [
        isCrowded || isUneven ? command("listMembers", { ...client, group }) : command("diagnoseGroup", { group }),
      ],
      evidence: [exchange],
      picture: membersPicture(group, together),
    };
  },
};

/** How many partitions each member has. */
export function membersPicture(group: string, members: readonly Assignment[]): Picture {
  const lines = members.slice(0, 8).map(({ client, assigned, time, exchange, last }) => {
    const size = sumOf([...(assigned?.values() ?? [])], (own) => own.size);
    const points: Point[] = [
      [time, size, exchange],
      [last.time, size, last.exchange],
    ];
    return { label: client.name, points, fields: ["assignment"] };
  });
  return { title: `Partitions of each member of ${group}`, unit: "count", lines };
}

/** With KIP-848, a member joins at once. But the partitions of one that has stopped stay taken until its session ends. */
export const waitingForDeadMember: Cause<Assignment> = {
  id: "slow-rejoin",
  fits(assignment, ledger) {
    const dead = assignment.sessionTimeoutMs === undefined ? deadMemberOf(waitOf(assignment), ledger) : undefined;
    return dead?.assigned !== undefined && dead.assigned.size > 0 && !isReplaced(dead, assignment, ledger);
  },
  keyOf: ({ group }) => group,
  describe: ([assignment], ledger) => describeRejoin(waitOf(assignment), ledger),
};

/** Whether another member has got a partition of one that has stopped, so that the idle one is only a standby. */
function isReplaced(dead: Assignment, idle: Assignment, { assignments }: Ledger): boolean {
  const [topic, [index]] = [...dead.assigned!][0]!;
  const isHeir = (assignment: Assignment): boolean =>
    assignment.time > dead.last.time && assignment.assigned?.get(topic)?.has(index!) === true;
  return assignments
    .of(idle.group)
    .some((assignment) => isHeir(assignment) && assignment.time < idle.last.time - MIN_SECONDS);
}

function waitOf({ group, client, time, last, exchange }: Assignment): LongJoin {
  return { group, client, time, seconds: last.time - time, exchange };
}
