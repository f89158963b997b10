import { highest, sumOf } from "../../../core/collections/index.ts";
import type { Filter } from "../../../traffic/analysis/index.ts";
import {
  type Activity,
  type Lanes,
  type Ledger,
  percentileOf,
  type SeenClient,
  settingsInOrder,
} from "../../ledger/index.ts";
import type { Finding } from "../finding.ts";
import { callsOfClient, failuresOfClient, lookup } from "../lookups.ts";
import { who } from "../words.ts";
import { eventsOf, membershipsOf } from "./events.ts";
import { limitOf } from "./limits.ts";
import type { ClientWork, ShownProfile } from "./profile.ts";
import { settingFacts, workFacts } from "./profile-facts.ts";
import { readingsOfClient, topicNameOf } from "./readings.ts";
import { missingSecondsOf, pipelinesUnseen, roundTripMsOf, spanOf, type TimeUse, timeUseOf } from "./time-use.ts";

const MAX_PROFILES = 500;
const MAX_NAMES = 50;

const writersOf = lookup(
  ({ producers }) => producers.writes.all.values(),
  ({ client }) => client,
);
const assignmentsOf = lookup(
  ({ assignments }) => assignments.all,
  ({ client }) => client,
);

/**
 * Returns the profiles of the clients that have the client ID, the group and the topic of a filter. Those that a finding
 * names come first, then the busiest.
 */
export function profilesOf(
  ledger: Ledger,
  findings: readonly Finding[],
  { clientId, group, topic }: Filter = {},
): { clients: ShownProfile[]; omittedClients?: number } {
  const passes = (wanted: readonly string[] | undefined, namesOf: () => string[]): boolean =>
    !wanted || namesOf().some((name) => wanted.includes(name));
  const chosen = [...ledger.clients.all.values()].filter(
    (client) =>
      !ledger.activities.all.get(client)?.isFollower &&
      passes(clientId, () => [client.name]) &&
      passes(group, () => groupsOfClient(client, ledger)) &&
      passes(topic, () => allTopicsOf(client, ledger)),
  );
  const subjects = new Set(findings.flatMap((finding) => finding.subjects));
  const isNamed = ({ client }: Activity): number => Number(subjects.has(client.name));
  const clients = chosen
    .flatMap((client) => ledger.activities.all.get(client) ?? [])
    .sort((a, b) => isNamed(b) - isNamed(a) || b.all.requests - a.all.requests)
    .slice(0, MAX_PROFILES)
    .map((activity) => profileOf(activity, ledger));
  return { clients, ...(chosen.length > clients.length && { omittedClients: chosen.length - clients.length }) };
}

/** The topics that a client writes to. */
export function writtenTopicsOf(client: SeenClient, ledger: Ledger): string[] {
  return [...new Set(writersOf(client, ledger).map(({ partition }) => topicNameOf(partition.topic, ledger)))];
}

/** Measures one kind of a client's requests. */
export function workOf(activity: Activity, lanes: Lanes, ledger: Ledger): ClientWork {
  const { client, writes, reads } = activity;
  const role = lanes === writes ? "producer" : lanes === reads ? "consumer" : "other";
  const all = [...lanes.byBroker.values()];
  const [first, last] = spanOf(activity, lanes);
  const [loads, records] = [sumOf(all, (lane) => lane.loads), sumOf(all, (lane) => lane.records)];
  const ages = role === "producer" ? ledger.producers.all.get(client.key)?.ages : role === "consumer" && activity.ages;
  const busiest = highest(all, ({ requests }) => requests);
  const time = timeUseOf(activity, lanes);
  // A request whose response is missing seems to wait until the gap is certain.
  const isCounted =
    role !== "other" &&
    activity.hasAll(first, last) &&
    sumOf(all, ({ timed }) => timed) > 0 &&
    !all.some((lane) => lane.unawaited > 0 || pipelinesUnseen(lane, [lane]));
  return {
    role,
    seconds: rounded(Math.max(last - first - missingSecondsOf(activity, lanes), 0))!,
    requests: role === "other" ? activity.all.requests : lanes.requests,
    records,
    recordsPerMessage: rounded(records / loads),
    bytesPerMessage: rounded(sumOf(all, ({ bytes }) => bytes) / loads),
    mostInFlight: isCounted ? (highest(all, ({ mostInFlight }) => mostInFlight)?.mostInFlight ?? null) : null,
    recordAgeMs: ages && first > 0 ? rounded(percentileOf([ages], 0.5)) : null,
    roundTripMs: rounded(busiest && roundTripMsOf(busiest)),
    time: time
      ? (Object.fromEntries(Object.entries(time).map(([part, own]) => [part, rounded(own)])) as TimeUse)
      : null,
    limit: time ? limitOf(activity, lanes, time, ledger) : null,
  };
}

function profileOf(activity: Activity, ledger: Ledger): ShownProfile {
  const { client, software, settings, writes, reads, joins, others } = activity;
  const library = software ?? client.library ?? null;
  const lanes = writes || reads ? [writes, reads] : [joins ?? others];
  const work = lanes.flatMap((own) => (own ? workOf(activity, own, ledger) : []));
  const topics = { producer: writtenTopicsOf(client, ledger), consumer: readTopicsOf(client, ledger), other: [] };
  return {
    name: client.name,
    host: client.host,
    library,
    groups: groupsOfClient(client, ledger).slice(0, MAX_NAMES),
    topics: topicsOf(client, ledger).slice(0, MAX_NAMES),
    settings: Object.fromEntries(settingsInOrder(settings)),
    work,
    ...eventsOf(activity, ledger),
    title: `${who(client)}, ${library?.replaceAll("`", "'") ?? "unknown library"}`,
    facts: [...settingFacts(activity), ...work.flatMap((own) => workFacts(own, topics[own.role], client, ledger))],
  };
}

function groupsOfClient(client: SeenClient, ledger: Ledger): string[] {
  const read = readingsOfClient(client, ledger).flatMap(({ group }) => group ?? []);
  return [...new Set([...membershipsOf(client, ledger).map(({ id }) => id), ...read])];
}

function readTopicsOf(client: SeenClient, ledger: Ledger): string[] {
  return [...new Set(readingsOfClient(client, ledger).map(({ named }) => named.topic))];
}

function topicsOf(client: SeenClient, ledger: Ledger): string[] {
  const subscribed = assignmentsOf(client, ledger).flatMap(
    ({ topics, assigned }) => topics ?? [...(assigned?.keys() ?? [])],
  );
  const names = subscribed.map((topic) => topicNameOf(topic, ledger));
  return [...new Set([...writtenTopicsOf(client, ledger), ...readTopicsOf(client, ledger), ...names])];
}

/** A filter also finds a topic by its ID, and a client that only asks about it. */
function allTopicsOf(client: SeenClient, ledger: Ledger): string[] {
  const places = [...writersOf(client, ledger), ...readingsOfClient(client, ledger)];
  const asked = callsOfClient(client, ledger).flatMap(({ topic, api }) => (api === "Metadata" ? [] : (topic ?? [])));
  const failed = failuresOfClient(client, ledger).flatMap(({ topic }) => topic ?? []);
  return [...topicsOf(client, ledger), ...places.map(({ partition }) => partition.topicId), ...asked, ...failed];
}

/** Rounds to three decimals. Null if there is no number. */
function rounded(value: number | undefined): number | null {
  return value !== undefined && Number.isFinite(value) ? Math.round(1000 * value) / 1000 : null;
}
