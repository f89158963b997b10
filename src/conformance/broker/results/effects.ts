import { defaultCatalog } from "../../../core/catalog/index.ts";
import { hasTrait } from "../../../core/error-traits/index.ts";
import { nameField } from "./judge.ts";
import { type FailureSymptom, ONE_CONNECTION } from "./symptom.ts";

type Meanings = readonly (readonly [RegExp, string])[];

/** What producers and consumers do with each API. The first match counts. */
const CLIENT_ACTIVITIES: Meanings = [
  [/^Produce$/, "write records"],
  [/^Fetch$/, "read records"],
  [/^ListOffsets$/, "look up offsets"],
  [/^OffsetForLeaderEpoch$/, "detect a truncated log"],
  [/^Metadata$/, "find topics and their leaders"],
  [/^FindCoordinator$/, "find their coordinator"],
  [/^ApiVersions$/, "connect"],
  [/^Sasl/, "authenticate"],
  [/^InitProducerId$/, "get a producer ID"],
  [/Txn/, "run a transaction"],
  [/^OffsetCommit$/, "commit offsets"],
  [/^OffsetFetch$/, "read committed offsets"],
  [/^(?:Join|Sync|Leave)Group$|^(?:\w+Group)?Heartbeat$/, "take part in a group"],
];
const ACTIVITIES: Meanings = [
  ...CLIENT_ACTIVITIES,
  [/Group|^OffsetDelete$/, "manage groups"],
  [/^DescribeProducers$|Transactions$/, "inspect producers"],
  [/Acls$/, "manage ACLs"],
  [/Config/, "manage settings"],
  [/Topic|Partition|Records$|Leaders$/, "manage topics"],
];

/** What a wrong value breaks, by its API and field. */
const FIELD_EFFECTS: Meanings = [
  [/ (?:host|port|nodeId|leaderId)$/, "Clients may go to the wrong broker."],
  [/^Produce baseOffset$/, "Producers report a wrong offset, or the log has other records than it should."],
  [/^Produce store-once$/, "A producer's retry duplicates its records."],
  [/^Produce short-log$/, "Consumers miss records. Check that each batch is stored, with one offset for each record."],
  [/^Metadata partitions$/, "Either the topic was created with other partitions, or Metadata doesn't list them."],
  [/^Fetch records$/, "Consumers get fewer or more records than from Kafka."],
  [/^Fetch (?:key|value|headers|offset)$/, "Consumers get changed records."],
  [/^Fetch timestamp(?:Delta)?$/, "Consumers see wrong timestamps."],
  [/^Fetch (?:highWatermark|lastStableOffset)$/, "Consumers misjudge where the readable records end."],
  [/^Fetch (?:abortedTransactions|firstOffset|control)$/, "Consumers may mix up aborted and committed records."],
  [
    /^Fetch (?:partitions|responses)$/,
    "Java ignores a full Fetch response unless it has exactly the requested partitions.",
  ],
  [/^Fetch lateResponse$/, "Consumers get records or errors late."],
  [/^Fetch earlyResponse$/, "Consumers send more requests than they need to."],
  [/Group lateResponse$/, "A rebalance ends late, or never."],
  [/^ListOffsets offset$/, "Consumers may start at the wrong offset."],
  [
    /^OffsetFetch committedOffset$/,
    "Consumers may start at the wrong offset. The fault can also be in the request that stored it.",
  ],
  [
    /^(?:SyncGroup|ConsumerGroupHeartbeat) (?:assignment|topicPartitions|partitions)$/,
    "Members may read the wrong partitions.",
  ],
];

/** Says what a fault breaks. If that isn't known, it says nothing. */
export function describeEffect(api: string, symptom: FailureSymptom, brokenRule?: { failure: string }): string {
  const { harm, errors } = symptom;
  const activity = findMeaning(ACTIVITIES, api) ?? `use ${api}`;
  if (symptom.key === ONE_CONNECTION)
    return "A second connection gets no response while the first is open. Clients keep several open, so give each its own thread or task.";
  if (harm === "crash") return "If that repeats, one such request takes the broker away from all clients.";
  if (harm === "missing-api") return `Clients need it to ${activity}. See \`kwire show ${api}\`.`;
  if (harm === "unclear") return "kwire doesn't know whether the real library accepts that, so try it.";
  if (harm === "open-access") return "Anyone who reaches the port can use it.";
  if (harm === "invalid-request")
    return api === "Produce" && errors?.got === "NONE"
      ? "Consumers may get records that Kafka would have refused."
      : "It only matters for a request that Kafka refuses.";
  // One such response doesn't show that a member can't take part.
  const joinsAgain = hasTrait(defaultCatalog().findError(errors?.got ?? "")?.code ?? 0, "joinsAgain");
  if (harm === "refused" && /^(?:JoinGroup|SyncGroup|Heartbeat)$/.test(api) && joinsAgain)
    return "Clients have to join the group again.";
  if (api === "ListOffsets" && symptom.losesData)
    return "The latest offset leaves out acknowledged records, so a program that reads up to it misses them.";
  const fieldEffect = harm === "wrong-data" ? findFieldEffect(api, symptom) : undefined;
  // What the run has shown says more than the rule.
  const effect = symptom.losesData ? (fieldEffect ?? brokenRule?.failure) : (brokenRule?.failure ?? fieldEffect);
  if (effect) return effect;
  if (harm !== "wrong-error" || errors?.got === "NONE") return "";
  if (!errors) return "Without the closed connection, clients don't learn that the request has failed.";
  const [wouldRetry, retries] = [errors.expected, errors.got].map(isRetriable);
  if (wouldRetry === retries) return "";
  return retries ? "Clients may retry what can't succeed." : "Clients may give up where they should retry.";
}

/** Whether only tools use an API, and no producer or consumer does. */
export function isAdminApi(api: string): boolean {
  return findMeaning(CLIENT_ACTIVITIES, api) === undefined;
}

/** Says what a wrong value breaks, if clients are known to depend on it. */
export function findFieldEffect(api: string, { field }: FailureSymptom): string | undefined {
  return findMeaning(FIELD_EFFECTS, `${api} ${field}`);
}

/** Whether clients are known to depend on a row of a response. */
export function hasKnownEffect(api: string, row: string): boolean {
  return findMeaning(FIELD_EFFECTS, `${api} ${nameField(row)}`) !== undefined;
}

function findMeaning(meanings: Meanings, text: string): string | undefined {
  return meanings.find(([pattern]) => pattern.test(text))?.[1];
}

function isRetriable(errorName: string): boolean {
  return defaultCatalog().findError(errorName)?.retriable ?? false;
}
