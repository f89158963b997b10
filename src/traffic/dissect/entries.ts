import type { Catalog } from "../../core/catalog/index.ts";
import {
  type FieldLayout,
  presentFields,
  type StructLayout,
  type StructValue,
  structOf,
} from "../../core/layout/index.ts";
import { readConsumerMember, roleOf } from "../../core/protocol/index.ts";
import { ZERO_UUID } from "../../core/wire/index.ts";

/** Gets what the entries of a message are about. */
export interface EntryVisitor {
  /** Gets a name, an ID or both, and returns what to call the topic. */
  topic(name: string | undefined, id: string | undefined): string | undefined;
  /** Returns what to call the group. */
  group?(id: string): string | undefined;
  partition?(topic: string, partition: number): void;
  error?(code: number, topic: string | undefined, partition: number | undefined, group: string | undefined): void;
}

/** The keys of the fields that say what a struct is about. */
interface Plan {
  topic: string | undefined;
  hasTopicId: boolean;
  /** Configurations and ACLs name a topic or a group by `resourceName` and `resourceType`. */
  resourceTypes: { topic: number; group: number } | undefined;
  partition: string | undefined;
  group: string | undefined;
  topicLists: string[];
  groupLists: string[];
  partitionLists: string[];
  errors: string[];
  members: FieldLayout[];
  /** Whether it has lists of topics or groups, or members. Few structs do. */
  hasLists: boolean;
  structs: { key: string; plan: Plan }[];
  /** Whether it and the structs in it tell nothing but partitions. */
  hasOnlyPartitions: boolean;
  /** Whether they tell nothing but partitions and its own `errorCode`. */
  hasOnlyErrorCode: boolean;
}

const plans = new WeakMap<StructLayout, Plan>();

/** Tells a visitor the topics, partitions, groups and errors in a value. The value may be incomplete. */
export function visitEntries(catalog: Catalog, struct: StructLayout, value: StructValue, visitor: EntryVisitor): void {
  visit(catalog, planOf(struct), value, visitor, undefined, undefined, undefined);
}

/** Whether a message can have both the name and the ID of a topic. */
export function namesTopicIds(struct: StructLayout): boolean {
  const names = ({ topic, hasTopicId, structs }: Plan): boolean =>
    (hasTopicId && topic !== undefined) || structs.some(({ plan }) => names(plan));
  return names(planOf(struct));
}

/** An entry belongs to the topic, partition and group of the entry around it, unless it names its own. */
function visit(
  catalog: Catalog,
  plan: Plan,
  value: StructValue,
  visitor: EntryVisitor,
  topic: string | undefined,
  partition: number | undefined,
  group: string | undefined,
): void {
  const name = textAt(value, plan.topic) ?? resourceIn(value, plan.resourceTypes?.topic);
  const id = plan.hasTopicId && value.topicId !== ZERO_UUID ? textAt(value, "topicId") : undefined;
  if (name !== undefined || id !== undefined) topic = visitor.topic(name, id);
  const groupId = textAt(value, plan.group) ?? resourceIn(value, plan.resourceTypes?.group);
  if (groupId !== undefined) group = visitor.group?.(groupId);
  if (plan.partition !== undefined) partition = value[plan.partition] as number | undefined;
  if (topic !== undefined && visitor.partition) {
    if (plan.partition !== undefined && partition !== undefined) visitor.partition(topic, partition);
    for (const key of plan.partitionLists) for (const one of listAt<number>(value, key)) visitor.partition(topic, one);
  }
  if (plan.hasLists) visitLists(catalog, plan, value, visitor);
  const { errors, structs } = plan;
  for (let i = 0; i < errors.length; i++) {
    const code = value[errors[i]!] as number | undefined;
    if (code) visitor.error?.(code, topic, partition, group);
  }
  for (let i = 0; i < structs.length; i++) {
    const inner = structs[i]!;
    if (inner.plan.hasOnlyPartitions && !visitor.partition) continue;
    const list = listAt<StructValue>(value, inner.key);
    const needsError = inner.plan.hasOnlyErrorCode && !visitor.partition;
    for (let k = 0; k < list.length; k++)
      if (!needsError || list[k]!.errorCode) visit(catalog, inner.plan, list[k]!, visitor, topic, partition, group);
  }
}

function visitLists(catalog: Catalog, plan: Plan, value: StructValue, visitor: EntryVisitor): void {
  for (const key of plan.topicLists)
    for (const one of listAt<string>(value, key)) if (one) visitor.topic(one, undefined);
  for (const key of plan.groupLists) for (const one of listAt<string>(value, key)) if (one) visitor.group?.(one);
  for (const { key, message, schemaPath } of plan.members) {
    const bytes = value[key];
    const member = bytes instanceof Uint8Array && readConsumerMember(catalog, roleOf(message, schemaPath)!, bytes);
    if (member) visitEntries(catalog, member.layout.struct, member.value, visitor);
  }
}

function textAt(value: StructValue, key: string | undefined): string | undefined {
  return (key !== undefined && (value[key] as string | null | undefined)) || undefined;
}

function listAt<Element>(value: StructValue, key: string): Element[] {
  const list = value[key] ?? [];
  return (Array.isArray(list) ? list : [list]) as Element[];
}

function resourceIn(value: StructValue, type: number | undefined): string | undefined {
  if (type === undefined || (value.resourceType ?? value.resourceTypeFilter) !== type) return undefined;
  return textAt(value, "resourceName") ?? textAt(value, "resourceNameFilter");
}

function planOf(struct: StructLayout): Plan {
  return plans.get(struct) ?? newPlan(struct);
}

function newPlan(struct: StructLayout): Plan {
  const fields = presentFields(struct);
  const keys = (typeName: string, pattern: RegExp): string[] =>
    fields
      .filter((field) => field.typeName === typeName && pattern.test(field.schema.entityType ?? field.key))
      .map(({ key }) => key);
  const resource = fields.find(({ key }) => key.startsWith("resourceName"));
  const plan: Plan = {
    topic: keys("string", /^topicName$/)[0],
    hasTopicId: keys("uuid", /^topicId$/).length > 0,
    // @source Kafka 4.4.0, `ResourceType` and `ConfigResource.Type`
    resourceTypes: resource && { topic: 2, group: resource.message.includes("Acls") ? 3 : 32 },
    partition: keys("int32", /^(?:index|partition(?:Index|Id)?)$/)[0],
    group: keys("string", /^groupId$/)[0],
    topicLists: keys("[]string", /^(?:topicName|topics)$/),
    groupLists: keys("[]string", /^groupId$/),
    partitionLists: keys("[]int32", /^partition(?:s|Indexes)$/),
    errors: keys("int16", /errorCode$/i),
    members: fields.filter(({ message, schemaPath }) => roleOf(message, schemaPath)),
    hasLists: false,
    hasOnlyPartitions: false,
    hasOnlyErrorCode: false,
    structs: fields
      .flatMap(({ key, type }) => (structOf(type) ? [{ key, plan: planOf(structOf(type)!) }] : []))
      .filter(({ plan }) => Object.values(plan).some((part) => (Array.isArray(part) ? part.length > 0 : part))),
  };
  plan.hasLists = plan.topicLists.length + plan.groupLists.length + plan.members.length > 0;
  const tellsMore =
    plan.topic ||
    plan.hasTopicId ||
    plan.resourceTypes ||
    plan.group ||
    plan.hasLists ||
    plan.structs.some((inner) => !inner.plan.hasOnlyPartitions);
  const hasPartitions = plan.partition !== undefined || plan.partitionLists.length + plan.structs.length > 0;
  plan.hasOnlyPartitions = !tellsMore && plan.errors.length === 0 && hasPartitions;
  plan.hasOnlyErrorCode = !tellsMore && plan.errors.join() === "errorCode";
  plans.set(struct, plan);
  return plan;
}
