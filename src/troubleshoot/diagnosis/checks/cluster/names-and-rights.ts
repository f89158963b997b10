import { closestNames } from "../../../../core/catalog/index.ts";
import { errorCodes } from "../../../../core/messages/index.ts";
import { capital, named, quoted } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { DescribedGroup, Ledger } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { NO_PICTURE } from "../../picture.ts";
import { isMissing, similarGroup, theGroup, theMember, toolTarget } from "./common.ts";
import { locateGroups, OFFSETS_TOPIC } from "./offsets-topic.ts";
import { type Right, rightsIn, seesAll } from "./rights.ts";

const MISSING_CODES: readonly number[] = [errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorCodes.INVALID_TOPIC_EXCEPTION];

/** A topic that the user has named doesn't exist, or one that a named group subscribes to. */
export const missingTopic: Check<string> = {
  id: "unknown-topic",
  find: ({ probe }) =>
    [...probe.namedTopics].flatMap(([topic, { errorCode }]) => (MISSING_CODES.includes(errorCode) ? topic : [])),
  describe([topic], ledger) {
    const { probe, cluster } = ledger;
    const { errorCode, exchange } = probe.namedTopics.get(topic)!;
    const similar = closestNames(topic, [...cluster.topics.keys()]).find((name) => name !== topic);
    const group = probe.groups.named.find(({ members }) => members.some(({ topics }) => topics.includes(topic)));
    const member = group?.members.find(({ topics }) => topics.includes(topic));
    const isInvalid = errorCode === errorCodes.INVALID_TOPIC_EXCEPTION;
    return {
      subjects: [topic, group?.id],
      summary: `${capital(named("topic", topic))} doesn't exist`,
      details: [
        isInvalid &&
          "The name isn't valid. A topic's name has up to 249 letters, digits, dots, underscores and hyphens.",
        member && `${capital(theMember(member))} of ${named("group", group!.id)} subscribes to this topic.`,
        similar ? `Did you mean ${quoted(similar)}?` : "No topic that this user may see has a similar name.",
      ],
      fix: isInvalid ? "Correct the name." : "Correct the name, or create the topic.",
      commands: [!similar && !isInvalid && command("createTopic", { ...toolTarget(ledger), topic })],
      evidence: [exchange],
      fields: ["errorCode"],
      picture: NO_PICTURE,
    };
  },
};

/** The coordinator of a named group doesn't know it. */
export const missingGroup: Check<DescribedGroup> = {
  id: "unknown-group",
  find: ({ probe }) => probe.groups.named.filter((group) => isMissing(group, probe)),
  describe([group], ledger) {
    const similar = similarGroup(group, ledger.probe);
    const isRefused = rightsIn(ledger).some(
      ({ kind, name, lacks }) => kind === "group" && name === group.id && lacks.length > 0,
    );
    return {
      subjects: [group.id],
      summary: `${theGroup(group)} doesn't exist`,
      details: [
        similar ? `Did you mean ${quoted(similar)}?` : "No group that this user may see has a similar name.",
        isRefused &&
          "A consumer with this login can't create the group, because the user lacks the Read ACL on the group.",
        "A group appears when a consumer joins it or commits. It is deleted when its offsets expire, by default after 7 days without members.",
      ],
      fix: `Correct the name. If the name is right, ${isRefused ? "add the ACL" : "check that the consumer runs, and uses this cluster"}.`,
      evidence: [group.error!.exchange],
      fields: ["errorCode", "groupState"],
      picture: NO_PICTURE,
    };
  },
};

/** Every broker says that it doesn't coordinate a named group. */
export const missingCoordinator: Check<DescribedGroup> = {
  id: "no-coordinator",
  find: ({ probe }) =>
    probe.groups.named.filter(
      ({ latest, error }) =>
        !latest &&
        !error &&
        probe.brokers.advertised.size > 0 &&
        [...probe.brokers.advertised.keys()].every(
          (id) =>
            probe.groups.listings.has(id) &&
            probe.queries.find("DescribeGroups", id)?.isAnswered &&
            probe.brokers.isWorking(id),
        ) &&
        probe.brokers.sharers.length === 0,
    ),
  describe: ([group], ledger) => ({
    subjects: [group.id],
    summary: `No broker coordinates ${named("group", group.id)}`,
    details:
      locateGroups(ledger).size > 0
        ? ["Topic `__consumer_offsets` exists, but no broker serves the group's partition of it."]
        : [
            "If no consumer has used this cluster yet, topic `__consumer_offsets` doesn't exist, and neither does the group.",
            "Otherwise, the brokers can't create that topic, or the partition that stores the group has no leader.",
            tooFewBrokersText(ledger),
          ],
    fix: "Look at topic `__consumer_offsets`. If it is missing although consumers are running, compare offsets.topic.replication.factor with the number of brokers.",
    commands: [command("describeTopic", { ...toolTarget(ledger), topic: "__consumer_offsets" })],
    evidence: [],
    picture: NO_PICTURE,
  }),
};

/** The brokers can't create the topic for offsets. A list of all topics only shows that to a user who sees all. */
export const missingOffsetsTopic: Check<string> = {
  id: "internal-topic-replicas",
  find(ledger) {
    const { probe, cluster } = ledger;
    const text = tooFewBrokersText(ledger);
    const isUnknown = probe.relatedTopics.get(OFFSETS_TOPIC)?.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    const isAbsent = !cluster.topics.has(OFFSETS_TOPIC) && (probe.isNarrow ? isUnknown : seesAll(ledger));
    // Other services store their groups elsewhere.
    const hasGroup = [...probe.groups.all.values()].some(({ latest }) => latest);
    return text && isAbsent && !hasGroup ? [text] : [];
  },
  describe: ([text], { probe }) => ({
    subjects: [],
    affects: probe.groups.named.map(({ id }) => id),
    leadsTo: ["unknown-group"],
    summary: "No consumer group can work, because the cluster has too few brokers",
    details: ["Topic `__consumer_offsets` doesn't exist, and the brokers can't create it.", text],
    fix: "Start more brokers. Or lower offsets.topic.replication.factor to the number of brokers, and restart the brokers.",
    evidence: [probe.health.offsetsReplicas!.exchange],
    fields: ["value"],
    picture: NO_PICTURE,
  }),
};

/** The user lacks a right on a named topic or group. */
export const missingRights: Check<Right> = {
  id: "not-authorized",
  find: (ledger) => rightsIn(ledger).filter(({ lacks }) => lacks.length > 0),
  keyOf: ({ kind, lacks, isNeeded }) => `${kind} ${lacks} ${isNeeded}`,
  describe(rights, ledger) {
    const [{ kind, lacks, isNeeded, isHidden, exchange }] = rights;
    const { user, isCertificateUnused } = ledger.probe;
    const names = rights.map(({ name }) => name);
    const verb =
      kind === "group" || isHidden ? "use" : lacks.map((one) => (one === "Read" ? "read" : "write to")).join(" or ");
    const choice = lacks.length > 1 ? " A consumer needs Read, and a producer needs Write." : "";
    return {
      isNote: !isNeeded,
      subjects: names,
      affects: [],
      summary: `${user === undefined ? "This user" : capital(named("user", user))} may not ${verb} ${named(kind, names)}`,
      details: [
        isHidden
          ? `If a user has no permission on a ${kind}, the cluster doesn't say whether the ${kind} exists. So check the name too.`
          : `The user may describe the ${kind}, but lacks ${lacks.join(" and ")}.`,
        isCertificateUnused && "The listener didn't ask for your certificate, so the ACLs of its subject don't apply.",
      ],
      fix: isCertificateUnused
        ? "Set ssl.client.auth=required for this listener on each broker. It then refuses clients without a trusted certificate."
        : `${isNeeded ? "Add" : "If your application needs this access with this login, add"} an ACL.${choice} A Deny ACL overrides every Allow ACL.`,
      commands: (isCertificateUnused ? [] : lacks).map((operation) =>
        command(kind === "topic" ? "allowTopic" : "allowGroup", {
          ...toolTarget(ledger),
          [kind]: names[0],
          operation,
          user,
        }),
      ),
      evidence: [exchange],
      fields: ["topicAuthorizedOperations", "authorizedOperations", "errorCode"],
      picture: NO_PICTURE,
    };
  },
};

function tooFewBrokersText({ probe: { health, brokers } }: Ledger): string | undefined {
  const [needed = 0, running] = [health.offsetsReplicas?.count, brokers.advertised.size];
  return needed > running
    ? `With offsets.topic.replication.factor=${needed}, creating that topic takes ${needed} brokers, and the cluster has ${running}.`
    : undefined;
}
