import { defaultCatalog } from "../../core/catalog/index.ts";
import { type RequestRow, requestMatcherOf } from "../../traffic/analysis/index.ts";
import { visitEntries } from "../../traffic/dissect/index.ts";
import type { RuledRequest } from "./fault-plan.ts";
import { partitionRecords } from "./partition-records.ts";
import type { Rule } from "./rule.ts";
import type { ArmedRule } from "./rule-book.ts";
import type { RequestSender } from "./sender.ts";
import { continuesSequence } from "./sequence-guard.ts";
import { chosenPartitions, finishesRecords } from "./share-partitions.ts";
import { chooserOf, coordinatedGroups, splitEntries } from "./split-entries.ts";

/** Who sent a request, where and when. */
export type Origin = Pick<RequestRow, "client" | "broker" | "clientId" | "time"> & { nodeId: number | undefined };

/** Whether a rule could match a request, judged without its body. */
export function mayMatch(rule: ArmedRule, apiKey: number, origin: Origin): boolean {
  const { clientId, address } = rule.parsed.filter;
  const row: RequestRow = { ...origin, apiKey, apiName: null, topics: [], sessionTopics: undefined, groups: [] };
  return rule.selects(origin.nodeId, origin.time) && requestMatcherOf({ clientId, address })(row);
}

/** Returns the rules that match a request, its sender, and whether it has a topic ID without a known name. */
export function select(
  rules: readonly ArmedRule[],
  target: RuledRequest,
  origin: Origin,
): { matching: ArmedRule[]; sender: RequestSender; hasUnnamed: boolean } {
  const { api, struct, body, names, protocol } = target;
  const topics: string[] = [];
  const groups = coordinatedGroups(struct, body);
  let hasUnnamed = false;
  visitEntries(defaultCatalog(), struct, body, {
    topic: (name, id) => {
      const topic = name ?? names.find(id!);
      hasUnnamed ||= topic === undefined;
      topics.push(topic ?? id!);
      return topic;
    },
    group: (id) => {
      groups.push(id);
      return id;
    },
  });
  const { client, broker, clientId, time, nodeId } = origin;
  const row: RequestRow = {
    client,
    broker,
    clientId,
    time,
    apiKey: api.apiKey,
    apiName: api.name,
    topics,
    sessionTopics: undefined,
    groups,
  };
  const transactionalId = (body.transactionalId ?? "") as string;
  const sender: RequestSender = { clientId: clientId ?? "", transactionalId, topics, groups };
  const matching = rules
    .filter((rule) => rule.selects(nodeId, time))
    .filter(({ readers }) => readers?.isWorking(sender) ?? true)
    .filter(({ parsed }) => parsed.protocols?.some((one) => one === protocol) ?? true)
    .filter(({ parsed }) => !parsed.needsSequence || partitionRecords(body, names).every(continuesSequence))
    .filter(({ parsed }) => hasNeededAcknowledgement(parsed, target))
    .filter(
      ({ parsed }) =>
        parsed.matches(row) &&
        // One entry must match as a whole. In a request for several groups, the topic could belong to another group.
        (!(parsed.partitions || (groups.length > 1 && parsed.filter.topic)) ||
          splitEntries(struct, body, chooserOf(parsed), names).chosen),
    );
  return { matching, sender, hasUnnamed };
}

/** `acknowledging` leaves a rule's other APIs alone, so one rule can select the commits of all kinds of groups. */
function hasNeededAcknowledgement(rule: Rule, target: RuledRequest): boolean {
  if (!rule.needsAcknowledgement || !target.shareSession) return true;
  return chosenPartitions(rule, target).some(finishesRecords);
}
