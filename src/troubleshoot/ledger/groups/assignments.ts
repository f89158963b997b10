import type { Catalog } from "../../../core/catalog/index.ts";
import { BoundedMap, PairMap } from "../../../core/collections/index.ts";
import { hasTrait } from "../../../core/error-traits/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { readConsumerMember } from "../../../core/protocol/index.ts";
import { bodiesOf, type Exchange, type TopicNames } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import { type Sighting, startOf, timeOf } from "../measures/occurrences.ts";
import { type Groups, memberHeartbeatOf } from "./groups.ts";
import { Handovers, type MemberMisfit, misfitIn } from "./handovers.ts";

/** Partition numbers by the name of their topic, or by its ID. */
export type PartitionSet = Map<string, Set<number>>;

/** The time in which a member of a group has one assignment. */
export interface Assignment extends Sighting {
  group: string;
  client: SeenClient;
  memberId: string;
  generation: number;
  /** The last sign of life. */
  last: Sighting;
  /** Undefined if the capture doesn't have them, or if they aren't a plain consumer's. */
  topics: string[] | undefined;
  assigned: PartitionSet | undefined;
  /** Undefined unless its subscription is malformed. */
  misfit: MemberMisfit | undefined;
  /** What all members subscribe to and get. Only the leader of a classic group knows that. */
  plan: { topics: Set<string>; assigned: PartitionSet } | undefined;
  instanceId: string | undefined;
  sessionTimeoutMs: number | undefined;
  /** `moved` means that the member got another assignment. Undefined while it lasts, or if the member just fell silent. */
  ending: "moved" | "left" | "removed" | undefined;
}

/** The latest assignments of a group. */
interface GroupAssignments {
  /** By member ID. */
  current: BoundedMap<string, Assignment>;
  /** Those that have ended, if they lasted a while. */
  past: Assignment[];
}

type Announced = { misfit?: MemberMisfit | undefined; topics?: string[] | undefined; assigned?: PartitionSet };
type TopicPartitions = { topic?: string; topicId?: string; partitions: number[] };

const MAX_GROUPS = 20_000;
const MAX_MEMBERS = 1000;
const MAX_PAST = 50;
/** Assignments, topics and partitions of all groups together. */
const MAX_SIZE = 300_000;
/** An assignment costs as much as this many partitions. */
const ASSIGNMENT_SIZE = 10;
const MIN_PAST_SECONDS = 5;

/** Follows which member of a group subscribes to which topics, and has which partitions. */
export class Assignments {
  isFull = false;
  readonly handovers: Handovers;
  /** The group from which each client last got partitions of a topic. */
  readonly latestGroups: PairMap<SeenClient, string, { id: string }> = new PairMap(MAX_GROUPS);
  /** Gets each new assignment. */
  onBegin: ((assignment: Assignment, exchange: Exchange) => void) | undefined;
  readonly #byGroup = new BoundedMap<string, GroupAssignments>(MAX_GROUPS);
  readonly #catalog: Catalog;
  readonly #groups: Groups;
  readonly #names: TopicNames;
  /** What the waiting JoinGroup and SyncGroup requests have. Their bytes aren't valid any longer when the response comes. */
  readonly #requests = new BoundedMap<string, Announced>(MAX_GROUPS);
  #size = 0;

  constructor(catalog: Catalog, names: TopicNames, groups: Groups) {
    this.#groups = groups;
    this.#catalog = catalog;
    this.#names = names;
    this.handovers = new Handovers(catalog);
  }

  get all(): Assignment[] {
    return [...this.#byGroup.keys()].flatMap((group) => this.of(group));
  }

  of(group: string): Assignment[] {
    const ofGroup = this.#byGroup.get(group);
    return ofGroup ? [...ofGroup.past, ...ofGroup.current.values()] : [];
  }

  /** Takes JoinGroup and SyncGroup requests. */
  request(exchange: Exchange): void {
    const join = bodiesOf(exchange, "JoinGroup").request;
    const [protocol] = join?.protocolType === "consumer" ? join.protocols : [];
    // Streams keeps its real assignment in the user data.
    if (protocol && protocol.name !== "stream")
      this.#requests.at(keyOf(exchange), () => ({
        topics: this.#topicsIn(protocol.metadata),
        misfit: misfitIn(this.#catalog, "Subscription", protocol.metadata),
      }));
    const plan = bodiesOf(exchange, "SyncGroup").request?.assignments.map(({ assignment }) =>
      this.#partitionsIn(assignment),
    );
    if (plan?.length && plan.every((own) => own !== undefined))
      this.#requests.at(keyOf(exchange), () => ({ assigned: this.#assignmentOf(plan.flat()) }));
  }

  /** Takes JoinGroup and SyncGroup exchanges after {@link add}, also damaged ones. */
  forget(exchange: Exchange): void {
    this.#requests.delete(keyOf(exchange));
  }

  /** Takes an exchange that a member has with its coordinator. */
  add(exchange: Exchange, client: SeenClient): void {
    const [group] = exchange.groups;
    if (group === undefined) return;
    const ofGroup = this.#byGroup.at(group, () => ({ current: new BoundedMap(MAX_MEMBERS), past: [] }));
    const { request, response } = memberHeartbeatOf(exchange);
    const memberId = String(exchange.received?.value.memberId || exchange.sent.value.memberId || "");
    const leave = bodiesOf(exchange, "LeaveGroup").request;
    if (!request) {
      const own =
        exchange.apiName === "JoinGroup" ? this.#requests.get(keyOf(exchange)) : ofGroup.current.get(memberId);
      this.handovers.add(exchange, client, group, memberId, own?.topics !== undefined);
    }
    const isRemoved = exchange.errors.some(
      ({ code }) => hasTrait(code, "memberExpelled") || code === errorCodes.FENCED_INSTANCE_ID,
    );
    if (leave) for (const own of leave.members ?? [{ memberId }]) this.#end(ofGroup, own.memberId, "left", exchange);
    else if (request && request.memberEpoch < 0) this.#end(ofGroup, memberId, "left", exchange);
    else if (isRemoved) this.#end(ofGroup, memberId, "removed");
    else if (exchange.errors.length > 0 || !exchange.received?.isComplete) return;
    else if (request && response) {
      const known = ofGroup.current.get(memberId);
      const entries = response.assignment?.topicPartitions;
      const assigned = entries ? this.#assignmentOf(entries) : known?.assigned;
      const topics = request.subscribedTopicNames?.length ? request.subscribedTopicNames : known?.topics;
      // A member that joins has nothing until the broker says so. Later, its epoch rises with each change of the group.
      const isNew = entries
        ? textOf(assigned) !== textOf(known?.assigned)
        : !assigned && known?.generation !== response.memberEpoch;
      // A member without partitions has nothing to drop.
      const calledMember = isNew && known && known.assigned?.size !== 0 && this.#groups.findMember(client, group);
      if (calledMember) calledMember.lastCalled = timeOf(exchange);
      const facts = { topics, assigned, instanceId: request.instanceId ?? known?.instanceId };
      if (isNew || !known) this.#begin(ofGroup, exchange, client, memberId, response.memberEpoch, facts);
      else known.last = { time: timeOf(exchange), exchange: exchange.number };
    } else this.#addClassic(ofGroup, exchange, client, memberId);
  }

  #addClassic(ofGroup: GroupAssignments, exchange: Exchange, client: SeenClient, memberId: string): void {
    const { request: join, response: joined } = bodiesOf(exchange, "JoinGroup");
    if (join && joined) {
      const { topics, misfit } = this.#requests.get(keyOf(exchange)) ?? {};
      const all = topics ? joined.members.flatMap(({ metadata }) => this.#topicsIn(metadata) ?? []) : [];
      const plan = all.length > 0 ? { topics: new Set(all), assigned: new Map() } : undefined;
      const facts = {
        topics,
        misfit,
        plan,
        instanceId: join.groupInstanceId ?? undefined,
        sessionTimeoutMs: join.sessionTimeoutMs,
      };
      return this.#begin(ofGroup, exchange, client, memberId, joined.generationId, facts);
    }
    const { generationId: generation, groupInstanceId } = bodiesOf(exchange, "Heartbeat").request ?? {};
    const assignment = ofGroup.current.get(memberId);
    if (generation !== undefined && assignment?.generation !== generation)
      return this.#begin(ofGroup, exchange, client, memberId, generation, { instanceId: groupInstanceId ?? undefined });
    if (!assignment) return;
    assignment.last = { time: timeOf(exchange), exchange: exchange.number };
    const synced = bodiesOf(exchange, "SyncGroup").response;
    const entries = synced && assignment.topics && this.#partitionsIn(synced.assignment);
    if (!entries) return;
    const all = this.#requests.get(keyOf(exchange))?.assigned;
    const plan = assignment.plan && all && { topics: assignment.plan.topics, assigned: all };
    this.#begin(ofGroup, exchange, client, memberId, assignment.generation, {
      ...assignment,
      plan,
      assigned: this.#assignmentOf(entries),
    });
  }

  #begin(
    ofGroup: GroupAssignments,
    exchange: Exchange,
    client: SeenClient,
    memberId: string,
    generation: number,
    facts: Partial<Assignment>,
  ): void {
    this.#end(ofGroup, memberId, "moved");
    const { topics, assigned, misfit, plan, instanceId, sessionTimeoutMs } = facts;
    const last = { time: timeOf(exchange), exchange: exchange.number };
    const group = exchange.groups[0]!;
    const assignment = {
      ...last,
      last,
      group,
      client,
      memberId,
      generation,
      topics,
      assigned,
      misfit,
      plan,
      instanceId,
      sessionTimeoutMs,
      ending: undefined,
    };
    this.onBegin?.(assignment, exchange);
    for (const topic of assigned?.keys() ?? []) this.latestGroups.at(client, topic, () => ({ id: group })).id = group;
    // Members that fell silent make room for new ones.
    const [oldest] = ofGroup.current.values();
    if (oldest && ofGroup.current.size >= MAX_MEMBERS / 2 && startOf(exchange) - oldest.last.time > 60)
      this.#end(ofGroup, oldest.memberId, undefined);
    const hasRoom = this.#size + sizeOf(assignment) <= MAX_SIZE && this.#byGroup.has(group);
    if (hasRoom) ofGroup.current.at(memberId, () => assignment);
    if (ofGroup.current.has(memberId)) this.#size += sizeOf(assignment);
    else this.isFull = true;
  }

  #end({ current, past }: GroupAssignments, memberId: string, ending: Assignment["ending"], farewell?: Exchange): void {
    const assignment = current.get(memberId);
    if (!assignment) return;
    current.delete(memberId);
    assignment.ending = ending;
    if (farewell) assignment.last = { time: startOf(farewell), exchange: farewell.number };
    const isLong = assignment.last.time - assignment.time >= MIN_PAST_SECONDS;
    const dropped = !isLong ? assignment : past.push(assignment) > MAX_PAST ? past.shift() : undefined;
    if (dropped) this.#size -= sizeOf(dropped);
  }

  #topicsIn(subscription: Uint8Array): string[] | undefined {
    return readConsumerMember(this.#catalog, "Subscription", subscription)?.value.topics as string[] | undefined;
  }

  #partitionsIn(assignment: Uint8Array): TopicPartitions[] | undefined {
    if (assignment.length === 0) return [];
    const value = readConsumerMember(this.#catalog, "Assignment", assignment)?.value;
    return value?.assignedPartitions as TopicPartitions[] | undefined;
  }

  #assignmentOf(entries: readonly TopicPartitions[]): PartitionSet {
    const assignment: PartitionSet = new Map();
    for (const { topic, topicId = "", partitions } of entries) {
      const name = topic ?? this.#names.find(topicId) ?? topicId;
      for (const index of partitions) assignment.set(name, (assignment.get(name) ?? new Set<number>()).add(index));
    }
    return assignment;
  }
}

/** A request and its exchange are different objects if the file was read again in between. */
function keyOf({ connection, correlationId }: Exchange): string {
  return `${connection.id} ${correlationId}`;
}

function textOf(assignment: PartitionSet | undefined): string | undefined {
  const topics = assignment && Array.from(assignment, ([topic, own]) => `${topic} ${[...own].sort()}`);
  return topics?.sort().join();
}

/** A name counts once for each 16 characters. */
function sizeOf({ topics = [], assigned = new Map(), plan, memberId, instanceId = "" }: Assignment): number {
  const assignments: PartitionSet[] = [assigned, plan?.assigned ?? new Map()];
  const names = [
    memberId,
    instanceId,
    ...topics,
    ...(plan?.topics ?? []),
    ...assignments.flatMap((own) => [...own.keys()]),
  ];
  const partitions = assignments.flatMap((own) => Array.from(own.values(), ({ size }) => size));
  return [...partitions, ...names.map(({ length }) => 1 + (length >> 4))].reduce(
    (sum, size) => sum + size,
    ASSIGNMENT_SIZE,
  );
}
