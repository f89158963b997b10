import { KwireError } from "../../core/error/index.ts";
import { type ApiName, errorCodes } from "../../core/messages/index.ts";
import type { Body, SeriesState } from "./check.ts";
import { aclFilter, timeoutMs } from "./checks/bodies.ts";
import { type Cluster, isCold, roleOf } from "./cluster.ts";
import type { Links } from "./links.ts";
import { errorCodesIn } from "./observe.ts";

const MAKES_GROUP: readonly ApiName[] = ["JoinGroup", "ConsumerGroupHeartbeat", "OffsetCommit", "TxnOffsetCommit"];
const GONE: readonly number[] = [errorCodes.UNKNOWN_TOPIC_OR_PARTITION, errorCodes.GROUP_ID_NOT_FOUND];

/** What a series may have left in the cluster. */
export interface Traces {
  state: SeriesState;
  apis: Set<ApiName>;
  /** Every topic name that it has used. */
  topics: Set<string>;
  /** The topics that it has certainly created. */
  created: Set<string>;
  /** Whether it has certainly created its group. */
  hasGroup: boolean;
}

/** Notes a request that the broker has accepted. */
export function noteSuccess(traces: Traces, api: ApiName, request: Body): void {
  traces.hasGroup ||= MAKES_GROUP.includes(api);
  if (api === "CreateTopics" && !request.validateOnly) traces.created.add(request.topics[0].name);
  if (api === "DeleteTopics") traces.created.delete(request.topicNames[0]);
}

type Ask = (api: ApiName, body: Body, name?: string) => Promise<Body | undefined>;

/**
 * Removes the topics, groups and ACLs of a run. Returns those that are still there.
 *
 * This comes last, because Kafka 3 drops a group that a member is about to join when any topic is deleted.
 */
export async function cleanUp(links: Links, cluster: Cluster, allSeries: readonly Traces[]): Promise<string[]> {
  const isDead = (await links.deathOf(links.target.endpoint)) !== undefined;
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
  const left: string[] = [];
  for (const traces of allSeries) {
    const { state, apis } = traces;
    if (!(await removeGroup(ask, traces))) left.push(`group ${state.name}`);
    if (apis.has("CreateAcls") && !(await ask("DeleteAcls", { filters: [aclFilter(state)] })))
      left.push(`ACL of topic ${state.missing}`);
  }
  return [...left, ...(await removeTopics(ask, allSeries)).map((name) => `topic ${name}`)];
}

function isGone(response: Body | undefined): boolean {
  return response !== undefined && errorCodesIn(response).every((code) => GONE.includes(code));
}

async function removeGroup(ask: Ask, { state, apis, hasGroup }: Traces): Promise<boolean> {
  const groupId = state.name;
  for (const memberId of [state.memberId, state.secondMemberId].filter(Boolean)) {
    if (apis.has("JoinGroup")) await ask("LeaveGroup", { groupId, memberId, members: [{ memberId }] }, groupId);
    else await ask("ConsumerGroupHeartbeat", { groupId, memberId, memberEpoch: -1 }, groupId);
  }
  const groupApis = [...apis].filter((api) => roleOf(api, {}) === "group");
  // A request about the missing group may have created it by mistake.
  if (groupApis.length > 0) await ask("DeleteGroups", { groupsNames: [state.missing] }, state.missing);
  return groupApis.length === 0 || isGone(await ask("DeleteGroups", { groupsNames: [groupId] }, groupId)) || !hasGroup;
}

async function removeTopics(ask: Ask, allSeries: readonly Traces[]): Promise<string[]> {
  const topicNames = allSeries.flatMap(({ created, apis, topics }) =>
    created.size > 0 || apis.has("CreateTopics") ? [...topics] : [],
  );
  if (topicNames.length === 0) return [];
  const response = await ask("DeleteTopics", { topicNames, topics: topicNames.map((name) => ({ name })), timeoutMs });
  const created = allSeries.flatMap(({ created }) => [...created]);
  return created.filter((name) => !isGone(response?.responses.find((one: Body) => one.name === name)));
}
