/**
 * Notes the wrong responses that running clients get, and that leave no trace in the final state.
 * A node that was away or replaced may be out of date, so it's excused until the other nodes name it again.
 * @module
 */

import { highest } from "../../../core/collections/index.ts";
import type { Endpoint } from "../../../traffic/capture/index.ts";
import type { PartitionAddress } from "../durability/client.ts";
import type { BrokerNode } from "../imitation/imitated-client.ts";
import { ignoreProblem } from "../imitation/problem.ts";
import { FailoverClient } from "./client.ts";
import { type FailoverContext, LASTING_TIMEOUTS } from "./context.ts";
import { namePartition } from "./differences.ts";
import type { ClientHistory, Telling } from "./history.ts";
import type { FailoverSymptom } from "./symptoms.ts";

/** What a client works with. */
export interface ClientScene {
  context: FailoverContext;
  history: ClientHistory;
  client: FailoverClient;
}

/** A wrong response. `text` follows the name of the node, and `found` says why it's wrong. */
interface Incident {
  symptom: FailoverSymptom;
  text: string;
  found: string;
}

/** A partition or a group. */
interface ServedPlace {
  name: string;
  /** What its leaders or coordinators have told clients. */
  tellings: Telling[];
  findServer(client: FailoverClient): Promise<BrokerNode | undefined>;
}

/** Notes the response that the client has just got from a leader. Returns false if that node is excused. */
export function noteLeaderIncident(
  scene: ClientScene,
  partition: PartitionAddress,
  incident: Incident,
): Promise<boolean> {
  const records = scene.history.records.filter((record) => record.partition === partition);
  return noteIncident(scene, scene.client.lastLeader!, incident, {
    name: namePartition(partition),
    tellings: records.flatMap(({ acknowledged, delivered }) => [acknowledged ?? [], delivered ?? []].flat()),
    async findServer(client) {
      const { partitions } = await client.listPartitions(partition.topic);
      return partitions.find(({ index }) => index === partition.index)?.leader;
    },
  });
}

/** Notes a response of a group's coordinator. */
export async function noteCoordinatorIncident(
  scene: ClientScene,
  groupId: string,
  endpoint: Endpoint,
  incident: Incident,
): Promise<void> {
  const allSeries = scene.history.listGroupSeries(groupId);
  await noteIncident(scene, endpoint, incident, {
    name: groupId,
    tellings: allSeries.flatMap(({ commits }) => commits).flatMap(({ acknowledged }) => acknowledged ?? []),
    findServer: (client) => client.findCoordinator("group", groupId),
  });
}

async function noteIncident(
  { context, history }: ClientScene,
  endpoint: Endpoint,
  { symptom, text, found }: Incident,
  place: ServedPlace,
): Promise<boolean> {
  const told = { ...context.tell(endpoint), text };
  const isExcused = context.settings.proxy
    ? hasNodeJustReturned(context, place)
    : mayBeOutdated(context, endpoint, place) && !(await isNamedByOthers(context, endpoint, place));
  const key = `${symptom} ${place.name}`;
  if (!isExcused && !history.incidents.has(key))
    history.incidents.set(key, { symptom, subject: place.name, place: place.name, told, found, wasWrongAtOnce: true });
  return !isExcused;
}

/** A proxy hides which node has responded. */
function hasNodeJustReturned({ nodes, settings }: FailoverContext, { tellings }: ServedPlace): boolean {
  const returnTime = nodes.events.findLast(({ action }) => action === "resumed" || action === "started")!.time;
  const isRecent = Date.now() < returnTime + LASTING_TIMEOUTS * settings.target.timeoutMs;
  return isRecent && tellings.some(({ time }) => time < returnTime);
}

/**
 * Whether a node has served the place before it went away, or before another one took over.
 * In some clusters, several nodes serve it at the same time.
 * @source Kafka 3.9, `GroupMetadataManager.loadGroupsAndOffsets`: a node that is dropped while it loads has no offsets, even without a successor
 */
function mayBeOutdated(context: FailoverContext, endpoint: Endpoint, { tellings }: ServedPlace): boolean {
  const { by } = context.tell(endpoint);
  const number = context.nodes.find(endpoint)?.number ?? 0;
  const times = tellings.filter((telling) => telling.by === by).map(({ time }) => time);
  const othersTimes = tellings.filter((telling) => telling.by !== by).map(({ time }) => time);
  const lastTime = highest(times, Number);
  if (lastTime === undefined) return false;
  const laterEvents = context.nodes.events.filter((event) => times.some((time) => time <= event.time));
  const wasAway = laterEvents.some(({ nodes }) => nodes.includes(number));
  return wasAway || (othersTimes.length > 0 && othersTimes.every((time) => time >= lastTime));
}

/** It doesn't ask the node itself, because Kafka changes its Metadata before it stops leading. */
async function isNamedByOthers(context: FailoverContext, endpoint: Endpoint, place: ServedPlace): Promise<boolean> {
  const { nodes } = context;
  const node = nodes.find(endpoint);
  const stage = context.makeStage(context.signal);
  const ask = async (witness: Endpoint): Promise<boolean> => {
    const client = new FailoverClient({ ...stage, findBootstrap: () => witness });
    const server = await place.findServer(client).catch(ignoreProblem);
    client.close();
    return server !== undefined && nodes.find(server.endpoint) === node;
  };
  const others = nodes.listRunning().filter((other) => other !== node);
  const votes = await Promise.all(others.map((other) => ask(other.endpoint)));
  return votes.length > 0 && votes.every(Boolean);
}
