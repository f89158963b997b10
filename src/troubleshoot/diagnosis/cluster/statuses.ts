import { amountOf, duration, listed, named } from "../../../core/text/index.ts";
import type { AskedBroker, Ledger } from "../../ledger/index.ts";
import { quorumTroubleIn } from "../checks/cluster/brokers.ts";
import { theBrokers } from "../checks/cluster/common.ts";
import { troubledIn } from "../checks/cluster/replicas.ts";
import { type Right, rightsIn } from "../checks/cluster/rights.ts";
import type { Status } from "../finding.ts";
import { judgeBroker, judgePartitions } from "./outcomes.ts";

/** Adds to the result of the first connections that later ones have failed. */
export function connectionStatus(first: Status, { probe: { losses } }: Ledger): Status {
  if (losses.length === 0) return first;
  const lost = theBrokers(losses.map(({ nodeId }) => nodeId!));
  return { ...first, result: "failed", text: `${first.text}; later, no connection to ${lost} worked` };
}

/** Says in a line how the brokers are. */
export function brokerStatus(ledger: Ledger, isInterrupted: boolean): Status {
  const { brokers, health, topics, isNarrow, queries, replicaCounts } = ledger.probe;
  const troubled = troubledIn(ledger);
  const all = new Set([...brokers.advertised.keys(), ...troubled.flatMap(({ offline }) => offline)]);
  const reached = [...brokers.advertised.keys()].filter(
    (id) => brokers.all.get(id)?.hasResponded && judgeBroker(id, ledger).state !== "faulty",
  );
  const isLost = reached.some((id) => !brokers.isWorking(id));
  const partitions = judgePartitions(ledger);
  const failing = partitions.filter((partition) => partition.state === "faulty" && partition.error).length;
  const unchecked = partitions.filter(({ state, leader }) => state === "unchecked" && brokers.isWorking(leader)).length;
  const offline = troubled.filter(({ leader }) => leader < 0).length;
  const badFolders = [...health.logDirs.values()].flatMap((own) => own.offline).length;
  const troubles = [
    offline > 0 && `${amountOf(offline, "partition")} offline`,
    troubled.length > offline && `${amountOf(troubled.length - offline, "partition")} under-replicated`,
    failing > 0 && `${amountOf(failing, "partition")} failing`,
    badFolders > 0 && `${badFolders} log ${badFolders === 1 ? "directory" : "directories"} offline`,
    quorumTroubleIn(ledger) !== undefined && "controllers in trouble",
  ].filter(Boolean);
  const scope = isNarrow ? ` of ${named("topic", topics)}` : "";
  const isCurrent = !isLost && queries.find("Metadata")?.isAnswered !== false && queries.topicErrors.size === 0;
  const hasReplicas = partitions.length > 0 && topics.every((topic) => replicaCounts.get(topic));
  const isKnown = isCurrent && reached.length === all.size && partitions.every(({ state }) => state === "fine");
  const hasFailed = troubles.length > 0 || brokers.stalls.length > 0 || (reached.length < all.size && !isInterrupted);
  const facts = [
    `${reached.length} of ${all.size} reachable${isLost ? " at first" : ""}`,
    isCurrent && hasReplicas && troubled.length === 0 && `all replicas${scope} in sync`,
    ...troubles,
    unchecked > 0 && `${amountOf(unchecked, "partition")} not checked`,
  ];
  const interruptions = [...brokers.all.values()].flatMap((broker) => describeInterruptions(broker, ledger) ?? []);
  const parts = [
    facts.filter(Boolean).join(", "),
    interruptions.length > 0 && listed(interruptions),
    queries.withLeftover.size > 0 && `kwire ignored extra bytes after ${listed([...queries.withLeftover])}`,
  ];
  return {
    part: "Brokers",
    result: hasFailed ? "failed" : isKnown ? "ok" : "unknown",
    text: parts.filter(Boolean).join("; "),
  };
}

/** Describes the longest time for which a broker didn't respond. The times count from the start of the probe. */
function describeInterruptions({ nodeId, interruptions }: AskedBroker, { start }: Ledger): string | undefined {
  const [longest] = interruptions
    .map(({ request, end = Number.POSITIVE_INFINITY }) => ({ ...request, seconds: end - request.time }))
    .sort((a, b) => b.seconds - a.seconds);
  if (!longest) return undefined;
  const { time, seconds, isTimeout } = longest;
  const event = `broker ${nodeId} ${isTimeout ? "stopped responding" : "closed the connection"} after ${duration(time - start)}`;
  const count = interruptions.length > 1 ? ` (${interruptions.length} interruptions in all)` : "";
  return `${event}${Number.isFinite(seconds) ? ` and was back ${duration(seconds)} later` : ""}${count}`;
}

/** Says in a line what the user may do. */
export function accessStatus(ledger: Ledger): Status {
  const { probe } = ledger;
  const rights = rightsIn(ledger);
  if (!probe.isNarrow) {
    const hasAllGroups = [...probe.brokers.advertised.keys()].every((id) => probe.groups.listings.get(id) === 0);
    const count = probe.chosenGroups.length;
    const groups =
      hasAllGroups || count > 0 ? ` and ${hasAllGroups ? "" : "at least "}${amountOf(count, "group")}` : "";
    const text = `may see ${amountOf(probe.topics.length, "topic")}${groups}`;
    return { part: "Access", result: probe.topics.length > 0 ? "ok" : "unknown", text };
  }
  const untold = rights.filter(({ has, lacks }) => has.length + lacks.length === 0);
  const [may, mayNot] = [actionsOf(rights, "has"), actionsOf(rights, "lacks")];
  const parts = [
    may.length > 0 && `may ${listed(may)}`,
    mayNot.length > 0 && `may not ${mayNot.join(" or ")}`,
    untold.length > 0 &&
      `the cluster doesn't report the permissions on ${listed(untold.map(({ kind, name }) => named(kind, name)))}`,
  ];
  const isKnown = rights.length > 0 && untold.length === 0;
  return {
    part: "Access",
    result: rights.some(({ isNeeded, lacks }) => isNeeded && lacks.length > 0) ? "failed" : isKnown ? "ok" : "unknown",
    text: parts.filter(Boolean).join("; ") || "no response showed a permission",
  };
}

function actionsOf(rights: readonly Right[], key: "has" | "lacks"): string[] {
  const actionOf = (verb: string, kind: Right["kind"], operation: Right["has"][number]): string[] => {
    const names = rights
      .filter((right) => right.kind === kind && right[key].includes(operation))
      .map(({ name }) => name);
    return names.length > 0 ? [`${verb} ${named(kind, names)}`] : [];
  };
  return [
    ...actionOf("read", "topic", "Read"),
    ...actionOf("write to", "topic", "Write"),
    ...actionOf("use", "group", "Read"),
  ];
}
