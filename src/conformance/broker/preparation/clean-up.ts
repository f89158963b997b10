import { KwireError } from "../../../core/error/index.ts";
import { type ApiName, errorCodes } from "../../../core/messages/index.ts";
import { aclFilter, deleteTopics, matchAcl, TOPIC } from "../checks/bodies.ts";
import { type Cluster, isCold, roleOf } from "../connections/cluster.ts";
import type { Links } from "../connections/links.ts";
import type { Body, SeriesState } from "../model/check.ts";
import { errorCodesIn } from "../model/observe.ts";

const MAKES_GROUP: readonly ApiName[] = ["JoinGroup", "ConsumerGroupHeartbeat", "OffsetCommit", "TxnOffsetCommit"];
const ACL_KEYS = ["resourceType", "resourceName", "principal", "host", "operation", "permissionType"];
const GONE: readonly number[] = [errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorCodes.GROUP_ID_NOT_FOUND];

/** What a series may have left in the cluster. */
export interface Traces {
  state: Pick<SeriesState, "name" | "groupId" | "missing" | "memberId" | "secondMemberId" | "neighbours">;
  apis: Set<ApiName>;
  /** Every topic name that it has used. */
  topics: Set<string>;
  /** The topics that it has certainly created. */
  created: Set<string>;
  /** The groups that it has certainly created. */
  groups: Set<string>;
  /** The ACLs that it may have created, as CreateAcls has them. */
  acls: Body[];
  /** Those of them that the broker has reported as deleted. */
  deletedAcls: Set<Body>;
}

/** Returns the traces of a topic and a group with this name, before anything is sent. */
export function createTraces(name: string): Traces {
  const state = { name, groupId: name, missing: name, memberId: "", secondMemberId: "" };
  const topics = new Set([name]);
  return { state, apis: new Set(), topics, created: new Set(), groups: new Set(), acls: [], deletedAcls: new Set() };
}

/** Notes what a request has created or deleted. */
export function noteChanges(traces: Traces, api: ApiName, request: Body, response: Body): void {
  const listAccepted = (entries: Body[]): Body[] => entries.filter(({ errorCode }) => !errorCode);
  if (MAKES_GROUP.includes(api)) {
    const entries: Body[] = response.topics?.flatMap(({ partitions }: Body) => partitions) ?? [response];
    if (listAccepted(entries).length > 0) traces.groups.add(request.groupId);
  }
  if (api === "DeleteGroups") for (const { groupId } of listAccepted(response.results)) traces.groups.delete(groupId);
  // A name from a response only counts if it is one of the series' own.
  if ((api === "CreateTopics" && !request.validateOnly) || request.allowAutoTopicCreation)
    for (const { name } of listAccepted(response.topics)) if (traces.topics.has(name)) traces.created.add(name);
  if (api === "DeleteTopics") for (const { name } of listAccepted(response.responses)) traces.created.delete(name);
  if (api === "CreateAcls") {
    const refused = request.creations.filter((_: Body, index: number) => response.results[index]?.errorCode);
    traces.acls = traces.acls.filter((acl) => !refused.includes(acl));
  }
  if (api === "DeleteAcls") {
    const deleted = listAccepted(response.filterResults.flatMap(({ matchingAcls }: Body) => matchingAcls));
    for (const acl of traces.acls) if (deleted.some((entry) => isSameAcl(acl, entry))) traces.deletedAcls.add(acl);
  }
}

/** DeleteAcls v0 has no pattern type. */
function isSameAcl(created: Body, { patternType = created.resourcePatternType, ...deleted }: Body): boolean {
  return patternType === created.resourcePatternType && ACL_KEYS.every((key) => created[key] === deleted[key]);
}

/** Notes a request before it is sent, because it can have its effect without a response. */
export function noteRequest(traces: Traces, api: ApiName, request: Body): void {
  traces.apis.add(api);
  if (request.allowAutoTopicCreation) traces.apis.add("CreateTopics");
  if (api === "CreateAcls") traces.acls = traces.acls.concat(request.creations);
}

type Ask = (api: ApiName, body: Body, name?: string) => Promise<Body | undefined>;

/**
 * Removes the topics, groups and ACLs of a run. Returns those that are still there.
 *
 * This comes last, because Kafka 3 drops a group that a member is about to join when any topic is deleted.
 * @param isHanging whether the broker is known to respond to nothing but ApiVersions
 */
export async function cleanUp(
  links: Links,
  cluster: Cluster,
  allSeries: readonly Traces[],
  isHanging = false,
): Promise<string[]> {
  const isDead = isHanging || (await links.deathOf(links.target.endpoint)) !== undefined;
  const failed = new Set<ApiName>();
  const ask: Ask = async (api, body, name = "") => {
    if (isDead || failed.has(api) || links.versionsOf(api).length === 0) return undefined;
    try {
      const attempt = async (): Promise<Body> => links.ask(api, body, await cluster.find(roleOf(api, body), name));
      return await cluster.patiently(attempt, (response) => !isCold(response));
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      failed.add(api);
      return undefined;
    }
  };
  const left: string[][] = [];
  for (const traces of allSeries) left.push(await removeGroups(ask, traces), await removeAcls(ask, traces));
  return [...left.flat(), ...(await removeTopics(ask, allSeries)).map((name) => `topic ${name}`)];
}

function isGone(response: Body | undefined): boolean {
  return response !== undefined && errorCodesIn(response).every((code) => GONE.includes(code));
}

async function removeGroups(ask: Ask, { state, apis, groups }: Traces): Promise<string[]> {
  const { groupId } = state;
  for (const memberId of [state.memberId, state.secondMemberId].filter(Boolean)) {
    if (apis.has("JoinGroup")) await ask("LeaveGroup", { groupId, memberId, members: [{ memberId }] }, groupId);
    else await ask("ConsumerGroupHeartbeat", { groupId, memberId, memberEpoch: -1 }, groupId);
  }
  if (![...apis].some((api) => roleOf(api, {}) === "group")) return [];
  const left: string[] = [];
  // A request about the missing group may have created it by mistake.
  for (const name of new Set([state.missing, groupId, ...(state.neighbours ?? []), ...groups]))
    if (!isGone(await ask("DeleteGroups", { groupsNames: [name] }, name)) && groups.has(name))
      left.push(`group ${name}`);
  return left;
}

async function removeAcls(ask: Ask, { state, apis, acls, deletedAcls }: Traces): Promise<string[]> {
  if (!apis.has("CreateAcls")) return [];
  const response = await ask("DeleteAcls", { filters: [aclFilter(state), ...acls.map(matchAcl)] });
  if (isGone(response)) return [];
  const names = acls
    .filter((acl) => !deletedAcls.has(acl))
    .map(({ resourceType, resourceName }) => `ACL of ${resourceType === TOPIC ? "topic" : "resource"} ${resourceName}`);
  return [...new Set(names)];
}

async function removeTopics(ask: Ask, allSeries: readonly Traces[]): Promise<string[]> {
  const topicNames = allSeries.flatMap(({ created, apis, topics }) =>
    created.size > 0 || apis.has("CreateTopics") ? [...topics] : [],
  );
  if (topicNames.length === 0) return [];
  const response = await ask("DeleteTopics", deleteTopics(topicNames));
  const created = allSeries.flatMap(({ created }) => [...created]);
  return created.filter((name) => !isGone(response?.responses.find((one: Body) => one.name === name)));
}
