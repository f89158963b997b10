/** What Kafka does in a check, and the page of the site that explains it. */
export interface KafkaBehaviour {
  text: string;
  page: string;
}

/** Every response must follow this rule. */
export const BYTES_RULE: KafkaBehaviour = {
  text: "Kafka responds to each version that it advertises, with the request's correlation ID and exactly that version's fields.",
  page: "guides/messages/",
};

/** The rules of some scenarios, by the names of their steps. */
interface Chapter {
  scenarios: RegExp;
  page: string;
  rules: Readonly<Record<string, string>>;
}

// biome-ignore format: a rule is a line
const CHAPTERS: readonly Chapter[] = [
  { scenarios: /^manners$/, page: "guides/build-a-broker/#versions", rules: {
    "unknown-api-key": "Kafka closes the connection if it doesn't know the API key.",
    "version-too-high": "Kafka closes the connection if it doesn't know the version, except for ApiVersions.",
    "api-versions-fallback": "Kafka responds to an unknown version of ApiVersions in v0, with UNSUPPORTED_VERSION and the versions that it has.",
    "api-versions-retry": "Kafka keeps the connection open after an unknown version of ApiVersions, so that the client can try again.",
    "no-api-versions-first": "Kafka responds even if the first request isn't ApiVersions.",
  } },
  { scenarios: /^manners$/, page: "guides/messages/", rules: {
    "null-client-id": "Kafka accepts a client ID that is null.",
    "empty-client-id": "Kafka accepts a client ID that is empty.",
    "long-client-id": "Kafka accepts a client ID of 400 bytes in UTF-8.",
    "unknown-tag-in-header": "Kafka skips an unknown tagged field in the header.",
    "unknown-tag-in-body": "Kafka skips an unknown tagged field in the body.",
  } },
  { scenarios: /^manners$/, page: "guides/build-a-broker/#clients", rules: {
    "any-correlation-id": "Kafka copies any correlation ID into its response, also 0 and negative ones.",
    pipelining: "Kafka responds to all requests that arrive together, in their order.",
    "split-frame": "Kafka waits for the whole request, even if it arrives byte by byte.",
    "split-across-frames": "Kafka finds the end of each request by its size, wherever the pieces end.",
    "order-after-slow-request": "Kafka responds in order, even if the first request has to wait for records.",
  } },
  { scenarios: /^manners$/, page: "guides/build-a-broker/#store", rules: {
    "acks-0-has-no-response": "Kafka doesn't respond to Produce with acks=0, only to the next request.",
    "acks-0-error-closes": "Kafka closes the connection if Produce with acks=0 fails. Here, the partition doesn't exist.",
  } },
  { scenarios: /^behaviour\/records(?:-oldest)?$/, page: "guides/read-records/", rules: {
    "fetch-empty": "An empty partition returns no records and no error.",
    "latest-offset-of-empty": "The latest offset of an empty partition is 0.",
    "first-batch": "The first batch of a partition gets offset 0.",
    "second-batch": "After three records, the next batch gets offset 3.",
    "fetch-all": "Offset 0 returns all five records unchanged, with their offsets and a high watermark of 5.",
    "latest-offset": "After five records, the latest offset is 5.",
    "fetch-second-batch": "Offset 3 returns the second batch, which begins there.",
    "fetch-inside-batch": "An offset inside a batch returns that batch.",
    "fetch-at-end": "The offset after the last record returns no records and no error.",
    "fetch-after-end": "An offset after the end of the log returns OFFSET_OUT_OF_RANGE.",
    "fetch-over-limit": "Kafka returns the first batch even if it is larger than partitionMaxBytes.",
    "earliest-offset": "Timestamp -2 returns the first offset of the log.",
    "offset-at-time": "The timestamp of a record returns that record's offset.",
    "offset-between-times": "A timestamp between two records returns the offset of the later one.",
    "offset-after-last-time": "A timestamp after the last record returns offset -1.",
    "offset-of-max-timestamp": "Timestamp -3 returns the record with the highest timestamp.",
    "acks-1": "With acks=1, Kafka stores the batch and returns its offset.",
  } },
  { scenarios: /^behaviour\/record-errors$/, page: "guides/errors-and-retries/", rules: {
    "wrong-crc": "Kafka rejects a batch with a wrong CRC.",
    "invalid-acks": "Kafka rejects acks=2. Only -1, 0 and 1 are valid.",
    "produce-unknown-partition": "Kafka rejects records for partition 9999, which doesn't exist.",
    "nothing-stored": "Kafka doesn't store rejected batches, so the latest offset is still 0.",
    "fetch-unknown-partition": "Kafka returns an error for partition 9999, which doesn't exist.",
    "offset-of-unknown-partition": "Kafka returns an error for partition 9999, which doesn't exist.",
    "fetch-unknown-topic": "Kafka returns an error for each partition of a topic that doesn't exist.",
    "fetch-unknown-topic-id": "Kafka returns an error for each partition of an unknown topic ID.",
    "produce-unknown-topic": "Kafka rejects records for a topic that doesn't exist.",
  } },
  { scenarios: /^behaviour\/compression-/, page: "guides/record-batches/#gzip", rules: {
    produce: "Kafka accepts a batch in each compression type.",
    fetch: "Kafka returns the records in the compression type that the producer chose.",
  } },
  { scenarios: /^behaviour\/delete-records$/, page: "guides/read-records/#lost", rules: {
    produce: "The first batch of a partition gets offset 0.",
    "after-end": "Kafka refuses to delete up to an offset after the end of the log.",
    delete: "After deleting up to offset 2, the low watermark is 2.",
    "earliest-offset": "After deleting up to offset 2, the earliest offset is 2.",
    "fetch-before-start": "A deleted offset returns OFFSET_OUT_OF_RANGE.",
  } },
  { scenarios: /^behaviour\/idempotence$/, page: "guides/transactions/#sequence", rules: {
    init: "A new producer gets an ID and epoch 0.",
    "another-producer": "Each producer gets its own ID.",
    "first-batch": "Kafka accepts a producer's first batch, with sequence 0.",
    retry: "Kafka doesn't store a repeated batch again, and returns the offset that it already has.",
    "second-batch": "Kafka stores the batch with the next sequence after the first one.",
    "retry-of-earlier-batch": "Kafka recognizes a repeat of any of the last five batches, and returns its offset.",
    "stored-once": "The log has each record once, although two batches were repeated.",
    describe: "Kafka lists the producer with its epoch and last sequence.",
    "gap-in-sequence": "Kafka rejects a batch that skips sequence numbers.",
    "new-epoch": "With a higher epoch, the sequence starts at 0 again.",
    "old-epoch": "Kafka rejects a batch with an older epoch.",
  } },
  { scenarios: /^behaviour\/transaction-/, page: "guides/transactions/#transaction", rules: {
    "find-coordinator": "Kafka names the coordinator of a transactional ID.",
    init: "A new transactional ID gets a producer ID and epoch 0.",
    "add-partition": "Kafka adds a partition to the transaction.",
    produce: "Kafka accepts a transactional batch.",
    "hidden-while-open": "With read_committed, Kafka hides the records of an open transaction.",
    "visible-uncommitted": "With read_uncommitted, Kafka returns the records of an open transaction.",
    "stable-offset": "With read_committed, the latest offset is the start of the open transaction.",
    describe: "Kafka describes an open transaction as Ongoing, with its partitions.",
    list: "Kafka lists an open transaction as Ongoing.",
    commit: "Kafka commits an open transaction.",
    abort: "Kafka aborts an open transaction.",
    "fetch-after-end": "After a transaction, Kafka returns its records and its marker, and lists it if it was aborted.",
    "init-again": "A known transactional ID gets a higher epoch.",
    "old-producer-is-fenced": "Kafka rejects the old epoch after another producer has taken over the transactional ID.",
    "add-offsets": "Kafka adds a group's offsets to the transaction.",
    "commit-offset": "Kafka accepts an offset inside a transaction.",
    "unstable-while-open": "With requireStable, an offset in an open transaction returns UNSTABLE_OFFSET_COMMIT.",
    "offset-after-end": "After the commit, Kafka returns the transaction's offset.",
  } },
  { scenarios: /^behaviour\/offsets$/, page: "guides/consumer-groups/#save", rules: {
    "none-committed": "A partition without a commit has offset -1 and no error.",
    commit: "Kafka accepts a commit without a member, with generation -1.",
    committed: "Kafka returns the committed offset and its metadata.",
    "all-topics": "If the list of topics is null, Kafka returns all offsets of the group.",
    "commit-lower": "Kafka accepts an offset that is lower than the last one.",
    "committed-lower": "Kafka returns the last committed offset, not the highest.",
    "unknown-partition": "Kafka rejects a commit for partition 9999, which doesn't exist.",
    delete: "Kafka deletes an offset of a group without members.",
  } },
  { scenarios: /^behaviour\/(?:classic-group|rebalance)/, page: "guides/consumer-groups/#member", rules: {
    "find-coordinator": "Kafka names the coordinator of a group.",
    "member-id-required": "A join without a member ID returns MEMBER_ID_REQUIRED and a new ID.",
    join: "The first member becomes the leader, and gets the list of members.",
    sync: "A member gets the assignment that the leader sent for it.",
    heartbeat: "Kafka accepts a heartbeat in the current generation.",
    "wrong-generation": "Kafka rejects a heartbeat from another generation.",
    "unknown-member": "Kafka rejects a heartbeat from an unknown member.",
    describe: "Kafka describes the group as Stable, with its member and assignment.",
    list: "Kafka lists a group that has a member.",
    commit: "Kafka accepts a commit from a member in the current generation.",
    "commit-in-wrong-generation": "Kafka rejects a commit from another generation.",
    "committed-offset": "Kafka returns the accepted offset, not the rejected one.",
    "delete-with-member": "Kafka refuses to delete a group that has a member.",
    leave: "A member can leave its group.",
    "heartbeat-after-leave": "Kafka rejects a heartbeat from a member that has left.",
    "describe-empty": "After its last member has left, the group is Empty.",
    delete: "Kafka deletes a group without members.",
    "second-member-id": "A second member also gets MEMBER_ID_REQUIRED and a new ID.",
    "heartbeat-says-rejoin": "While a second member joins, a heartbeat returns REBALANCE_IN_PROGRESS.",
    rejoin: "After a rebalance, the generation is one higher, and the leader gets both members.",
  } },
  { scenarios: /^behaviour\/consumer-group$/, page: "guides/consumer-groups/#new", rules: {
    join: "A heartbeat with epoch 0 joins the group.",
    assignment: "The only member gets the topic's partition.",
    acknowledge: "Kafka accepts a heartbeat that confirms the assignment.",
    describe: "Kafka describes the group with its member and assignment.",
    commit: "Kafka accepts a commit with the member's epoch.",
    "commit-in-wrong-epoch": "Kafka rejects a commit with another epoch.",
    "unknown-member": "Kafka rejects a heartbeat from an unknown member.",
    "unknown-assignor": "Kafka rejects an assignor that it doesn't have.",
    leave: "A heartbeat with epoch -1 leaves the group.",
    "heartbeat-after-leave": "Kafka rejects a heartbeat from a member that has left.",
  } },
  { scenarios: /^behaviour\/topics$/, page: "guides/build-a-broker/#topics", rules: {
    create: "Kafka creates a topic with two partitions.",
    metadata: "Kafka lists both partitions of the new topic, each with a leader.",
    "describe-partitions": "Kafka lists both partitions of the new topic, each with a leader.",
    "create-again": "Kafka refuses to create a topic that exists.",
    "fewer-partitions": "Kafka refuses to lower the number of partitions.",
    "more-partitions": "Kafka raises the number of partitions.",
    delete: "Kafka deletes a topic.",
    "metadata-after-delete": "Kafka returns an error for a deleted topic.",
  } },
  { scenarios: /^behaviour\/topic-id$/, page: "guides/messages/#uuids", rules: {
    metadata: "Kafka finds a topic by its ID, and returns its name.",
    unknown: "Kafka returns an error for an unknown topic ID.",
  } },
  { scenarios: /^behaviour\/(?:admin-errors|settings)$/, page: "guides/errors-and-retries/", rules: {
    "metadata-creates-no-topic": "If allowAutoTopicCreation is false, Kafka returns an error for a topic that doesn't exist.",
    "invalid-name": "Kafka rejects a topic name with a space.",
    "no-partitions": "Kafka rejects a topic with 0 partitions.",
    "too-many-replicas": "Kafka rejects a topic with more replicas than brokers.",
    "unknown-setting": "Kafka rejects a topic with an unknown setting.",
    "validate-only": "With validateOnly, Kafka returns no error for a valid topic.",
    "validate-only-creates-nothing": "A topic that was only validated doesn't exist.",
    "grow-unknown-topic": "Kafka refuses to add partitions to a topic that doesn't exist.",
    "delete-unknown-topic": "Kafka refuses to delete a topic that doesn't exist.",
    "settings-of-unknown-topic": "Kafka returns an error for the settings of a topic that doesn't exist.",
    "delete-unknown-group": "Kafka refuses to delete a group that doesn't exist.",
    set: "Kafka changes a topic's retention.ms.",
    describe: "Kafka returns the new value of a setting.",
    "invalid-value": "Kafka rejects a retention.ms that isn't a number.",
  } },
];

/** Returns the rule that a step of a scenario checks. */
export function ruleOf(scenarioId: string, stepName: string): KafkaBehaviour {
  if (scenarioId === "bytes") return BYTES_RULE;
  const chapter = CHAPTERS.find(({ scenarios, rules }) => scenarios.test(scenarioId) && stepName in rules);
  if (!chapter) throw new Error(`${scenarioId}/${stepName} has no rule`);
  return { text: chapter.rules[stepName]!, page: chapter.page };
}
