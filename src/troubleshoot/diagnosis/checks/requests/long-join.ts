// The wait of a member for its partitions, which a slow rebalance and an idle member can both show.

import { highest } from "../../../../core/collections/index.ts";
import { capital, duration, named } from "../../../../core/text/index.ts";
import { adjust, adjustServer, findSetting, setting } from "../../../advice/index.ts";
import type { Assignment, Ledger, Point, SeenClient, Sighting } from "../../../ledger/index.ts";
import type { Description } from "../../check.ts";
import { theClient, who } from "../../words.ts";

/** A member that waits to get partitions. */
export interface LongJoin extends Sighting {
  group: string;
  client: SeenClient;
  seconds: number;
  /** The member that joined last, and so ended the wait. */
  latecomer?: SeenClient | undefined;
  /** Whether the wait ended without a response. */
  isInVain?: boolean;
}

/** It's the default of `group.consumer.session.timeout.ms`. */
const SESSION_MS = 45_000;
const CLOSE_CONSUMER = "Close the consumer when the application stops";
/**
 * A plain `close()` never leaves a classic group. The option works in both protocols.
 * @source Kafka 4.2 and 4.4, `StreamThread.completeShutdown`
 */
const CLOSE_STREAMS =
  "Streams can stay in its group after close(). Pass CloseOptions with LEAVE_GROUP to that call (Kafka 4.2 and later)";

/** Finds a member that fell silent before another one began to wait, and that was still in the group then. */
export function deadMemberOf(
  { group, time, client, seconds }: LongJoin,
  { assignments, gaps }: Ledger,
): Assignment | undefined {
  const halfway = time + seconds / 2;
  const silent = assignments.of(group).filter(({ ending, last, client: own, sessionTimeoutMs = SESSION_MS }) => {
    // The capture may have lost its heartbeats or its LeaveGroup.
    const mayBeLost = gaps.has({ client: own, work: "group", from: last.time, to: time });
    if (ending !== undefined || last.time > time || mayBeLost) return false;
    const isBusy = own !== client && own.last > halfway;
    return !isBusy && last.time + sessionTimeoutMs / 1000 > halfway;
  });
  return highest(silent, ({ last }) => last.time);
}

/** Describes the wait for a member that {@link deadMemberOf} has found. */
export function describeRejoin(join: LongJoin, ledger: Ledger): Description {
  const { client, group, seconds } = join;
  const dead = deadMemberOf(join, ledger)!;
  return {
    ...factsOf(join),
    subjects: [group, client.name, dead.client.name],
    summary: `${capital(named("group", group))} waited ${duration(seconds)} for a member that had stopped`,
    details: [
      `${who(dead.client)} stopped sending requests without leaving the group. The coordinator keeps the member in the group until its session times out.`,
      `${dead.client === client ? "When the client came back, it" : capital(theClient(client))} got no partitions for ${duration(seconds)}.`,
    ],
    fix: rejoinFix(dead, ledger),
    evidence: [join.exchange, dead.last.exchange],
  };
}

function rejoinFix({ client, group, instanceId, sessionTimeoutMs }: Assignment, { groups }: Ledger): string {
  const protocol = groups.findMember(client, group)?.protocol ?? "classic";
  const close = client.framework === "Streams" || protocol === "streams" ? CLOSE_STREAMS : CLOSE_CONSUMER;
  // With KIP-848, an instance ID doesn't help after a crash: the broker rejects it until the session ends.
  if (protocol !== "classic")
    return `${close}, or ${adjustServer("lower", `group.${protocol}.min.session.timeout.ms`, [`group.${protocol}.session.timeout.ms`])}.`;
  const fix = `${close}, or ${adjust("lower", client, "session.timeout.ms", sessionTimeoutMs)}.`;
  if (instanceId || !findSetting(client, "group.instance.id")) return fix;
  return `${fix} With a fixed ${setting(client, "group.instance.id")}, a restart doesn't wait at all.`;
}

/** Returns the time, the evidence and the picture of a wait. */
export function factsOf({
  client,
  time,
  seconds,
  exchange,
}: LongJoin): Pick<Description, "during" | "evidence" | "fields" | "picture"> {
  const points: Point[] = [
    [time, 0, exchange],
    [time + seconds, 1000 * seconds, exchange],
  ];
  return {
    during: [time, time + seconds],
    evidence: [exchange],
    fields: ["sessionTimeoutMs", "memberId"],
    picture: { title: "Wait for partitions", unit: "ms", lines: [{ label: client.name, points, fields: [] }] },
  };
}
