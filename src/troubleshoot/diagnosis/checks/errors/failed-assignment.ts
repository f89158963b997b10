import { capital, named, quoted, times } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { Handout, Handover, Ledger, MemberMisfit } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { lookup } from "../../lookups.ts";
import { countPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

/** Any consumer can be closed in the middle of a rebalance, also twice. */
const MIN_IN_A_ROW = 3;
/** A member that doesn't come back in this time has stopped. */
const AWAY_SECONDS = 10;

/** What the members of a group got from each other. */
export const handoversOfGroup: (group: string, ledger: Ledger) => readonly Handover[] = lookup(
  ({ assignments }) => assignments.handovers.all.values(),
  ({ group }) => group,
);

/** A leader doesn't assign the partitions, or a member leaves when it gets its assignment. */
export const failedAssignment: Check<Handover> = {
  id: "failed-assignment",
  find: (ledger) => [...ledger.assignments.handovers.all.values()].filter((own) => isStopped(own, ledger)),
  keyOf: ({ group }) => group,
  describe(all, ledger) {
    const [{ client, group, refused }] = all;
    const { first, times: refusals, inARow } = refused!;
    const isLeader = first.of === "subscription";
    return {
      subjects: [group, ...all.map((own) => own.client.name)],
      during: [first.time, ledger.end],
      summary: isLeader
        ? `${capital(theClient(client))} leads ${named("group", group)}, but doesn't assign its partitions`
        : `${capital(theClient(client))} leaves ${named("group", group)} when it gets its assignment`,
      details: [
        isLeader
          ? `${who(client)} got the members' subscriptions ${times(inARow)}, and left or joined again instead of sending SyncGroup.`
          : `${who(client)} left after getting its assignment ${times(inARow)}, and hasn't been a member since.`,
        handoutText(first, group, ledger),
      ],
      fix: first.misfit
        ? "Upgrade the library that wrote those bytes. Until then, use one library in the group, or give each application its own group ID."
        : `Read the log of ${theClient(client)}. The client may fail on the subscription of another library, or its assignor may fail on a missing topic. This command lists the members.`,
      commands: [command("diagnoseGroup", { group })],
      evidence: [first.exchange, ...refusals.evidence],
      fields: [isLeader ? "metadata" : "assignment"],
      picture: countPicture("Rebalances that the client abandoned", client.name, refusals),
    };
  },
};

/** Says what is wrong with the bytes that a member got from another one. */
export function handoutText({ of, misfit, about = "" }: Handout, group: string, ledger: Ledger): string | undefined {
  const client = ledger.assignments.of(group).find(({ memberId }) => memberId === about)?.client;
  return misfit && misfitText(misfit, `${of} of ${client ? theClient(client) : `member ${quoted(about)}`}`);
}

/** @param what such as "subscription of client `a`" */
export function misfitText({ version, fieldsOf }: MemberMisfit, what: string): string {
  const fault = fieldsOf === undefined ? "doesn't fit that version" : `only has the fields of v${fieldsOf}`;
  return `The ${what} says v${version}, but ${fault}. Other libraries may fail to read it.`;
}

function isStopped({ client, refused }: Handover, { end, gaps }: Ledger): boolean {
  if (!refused?.inARow) return false;
  const { first, times, inARow } = refused;
  // The capture may have lost a SyncGroup request.
  if (gaps.has({ client, work: "group", from: first.time, to: times.last })) return false;
  const away = end - times.last - gaps.secondsIn({ client, work: "group", from: times.last });
  return inARow >= MIN_IN_A_ROW || (first.misfit !== undefined && away >= AWAY_SECONDS);
}
