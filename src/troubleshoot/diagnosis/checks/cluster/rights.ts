import { errorCodes } from "../../../../core/messages/index.ts";
import { cached, type Ledger } from "../../../ledger/index.ts";
import { isMissing, lagsOfGroup, similarGroup } from "./common.ts";

type Operation = "Read" | "Write";

/** What the user may do with a topic or a group that the diagnosis is about. */
export interface Right {
  kind: "topic" | "group";
  name: string;
  has: Operation[];
  /** Both lists are empty if the cluster doesn't tell. */
  lacks: Operation[];
  /** Whether the user may not even describe it. */
  isHidden: boolean;
  /** Whether what it lacks explains a failure. A login for monitoring lacks Read too, while the group works. */
  isNeeded: boolean;
  exchange: number;
}

/** The bits in a response's authorized operations. @source org.apache.kafka.common.acl.AclOperation */
const OPERATION_BITS: Readonly<Record<Operation | "Describe" | "ClusterAction", number>> = {
  Read: 1 << 3,
  Write: 1 << 4,
  Describe: 1 << 8,
  ClusterAction: 1 << 9,
};

/** The rights on the named topics and groups that exist, or may exist. */
export const rightsIn: (ledger: Ledger) => readonly Right[] = cached((ledger) => {
  const { namedTopics, groups } = ledger.probe;
  const { named } = groups;
  const isWorking = named.some(
    (group) => group.members.length > 0 || lagsOfGroup(group, ledger).some(({ moves }) => moves.length > 0),
  );
  const read = new Set(named.flatMap(({ topics }) => topics));
  const rightOf = (
    kind: Right["kind"],
    name: string,
    bits: number | undefined,
    isHidden: boolean,
    exchange: number,
  ): Right => {
    const wanted: Operation[] = named.length > 0 ? ["Read"] : ["Read", "Write"];
    // Whoever gets a description has Describe. Without that bit, the broker has sent no rights.
    const isTold = bits !== undefined && (bits & OPERATION_BITS.Describe) !== 0;
    const has = wanted.filter((operation) => isTold && (bits & OPERATION_BITS[operation]) !== 0);
    const lacks = isTold || isHidden ? wanted.filter((operation) => !has.includes(operation)) : [];
    return {
      kind,
      name,
      has,
      lacks,
      isHidden,
      isNeeded: has.length === 0 && !(isWorking && (!isHidden || (kind === "topic" && read.has(name)))),
      exchange,
    };
  };
  const topics = [...namedTopics].flatMap(([name, { errorCode, operations, exchange }]) => {
    const isHidden = errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED;
    return errorCode === 0 || isHidden ? rightOf("topic", name, isHidden ? 0 : operations, isHidden, exchange) : [];
  });
  const ofGroups = named.flatMap((group) => {
    const { id, error, latest, operations } = group;
    if (error?.code === errorCodes.GROUP_AUTHORIZATION_FAILED) return rightOf("group", id, 0, true, error.exchange);
    if (latest) return rightOf("group", id, operations, false, latest.exchange);
    // A consumer without Read can't create its group. A similar name is the likelier cause.
    const mayBeRefused = isMissing(group, ledger.probe) && similarGroup(group, ledger.probe) === undefined;
    return mayBeRefused ? rightOf("group", id, operations, false, error!.exchange) : [];
  });
  return [...topics, ...ofGroups];
});

/** A list lacks what the user may not describe. Only a user with a broker's rights is taken to see all. */
export function seesAll({ probe: { clusterOperations = 0 } }: Ledger): boolean {
  return (clusterOperations & OPERATION_BITS.ClusterAction) !== 0;
}
