/** What Kafka does in a check, and the page of the site that explains it. */
export interface KafkaBehaviour {
  /** The rule of the catalogue that this is a case of. */
  ruleId: string;
  text: string;
  page: string;
}

/** What holds for every response. */
export const BYTES_BEHAVIOUR: KafkaBehaviour = {
  ruleId: "response-version",
  text: "Kafka responds to each version that it advertises, with the request's correlation ID and exactly that version's fields.",
  page: "guides/messages/",
};

/** What Kafka does in some scenarios, by the names of their steps. */
interface Chapter {
  scenarios: RegExp;
  page: string;
  steps: Readonly<Record<string, readonly [ruleId: string, text: string]>>;
}

// biome-ignore format: a step is a line
const CHAPTERS: readonly Chapter[] = [
  { scenarios: /^manners$/, page: "guides/build-a-broker/#versions", steps: {
    "unknown-api-key": ["unknown-version", "Kafka closes the connection if it doesn't know the API key."],
    "version-too-high": ["unknown-version", "Kafka closes the connection if it doesn't know the version, except for ApiVersions."],
    "api-versions-fallback": ["api-versions-fallback", "Kafka responds to an unknown version of ApiVersions in v0, with UNSUPPORTED_VERSION and the versions that it has."],
    "api-versions-retry": ["api-versions-fallback", "Kafka keeps the connection open after an unknown version of ApiVersions, so that the client can try again."],
    "no-api-versions-first": ["api-versions-optional", "Kafka responds even if the first request isn't ApiVersions."],
  } },
  { scenarios: /^manners$/, page: "guides/messages/", steps: {
    "null-client-id": ["any-client-id", "Kafka accepts a client ID that is null."],
    "empty-client-id": ["any-client-id", "Kafka accepts a client ID that is empty."],
    "long-client-id": ["any-client-id", "Kafka accepts a client ID of 400 bytes in UTF-8."],
    "unknown-tag-in-header": ["header-tags", "Kafka skips an unknown tagged field in the header."],
    "unknown-tag-in-body": ["unknown-tags", "Kafka skips an unknown tagged field in the body."],
  } },
  { scenarios: /^manners$/, page: "guides/build-a-broker/#clients", steps: {
    "any-correlation-id": ["correlation-id", "Kafka copies any correlation ID into its response, also 0 and negative ones."],
    pipelining: ["response-order", "Kafka responds to all requests that arrive together, in their order."],
    "split-frame": ["frames-in-pieces", "Kafka waits for the whole request, even if it arrives byte by byte."],
    "split-across-frames": ["frames-in-pieces", "Kafka finds the end of each request by its size, wherever the pieces end."],
    "order-after-slow-request": ["response-order", "Kafka responds in order, even if the first request has to wait for records."],
  } },
  { scenarios: /^manners$/, page: "guides/build-a-broker/#store", steps: {
    "acks-0-has-no-response": ["acks-0", "Kafka doesn't respond to Produce with acks=0, only to the next request."],
    "acks-0-error-closes": ["acks-0", "Kafka closes the connection if Produce with acks=0 fails. Here, the partition doesn't exist."],
  } },
  { scenarios: /^behaviour\/records(?:-oldest)?$/, page: "guides/read-records/", steps: {
    "fetch-empty": ["fetch-at-end", "An empty partition returns no records and no error."],
    "latest-offset-of-empty": ["latest-offset", "The latest offset of an empty partition is 0."],
    "first-batch": ["assign-offsets", "The first batch of a partition gets offset 0."],
    "second-batch": ["assign-offsets", "After three records, the next batch gets offset 3."],
    "fetch-all": ["whole-batches", "Offset 0 returns all five records unchanged, with their offsets and a high watermark of 5."],
    "latest-offset": ["latest-offset", "After five records, the latest offset is 5."],
    "fetch-second-batch": ["whole-batches", "Offset 3 returns the second batch, which begins there."],
    "fetch-inside-batch": ["whole-batches", "An offset inside a batch returns that batch."],
    "fetch-at-end": ["fetch-at-end", "The offset after the last record returns no records and no error."],
    "fetch-after-end": ["offset-out-of-range", "An offset after the end of the log returns OFFSET_OUT_OF_RANGE."],
    "fetch-over-limit": ["first-batch-fits", "Kafka returns the first batch even if it is larger than partitionMaxBytes."],
    "earliest-offset": ["earliest-offset", "Timestamp -2 returns the first offset of the log."],
    "offset-at-time": ["offset-at-time", "The timestamp of a record returns that record's offset."],
    "offset-between-times": ["offset-at-time", "A timestamp between two records returns the offset of the later one."],
    "offset-after-last-time": ["offset-at-time", "A timestamp after the last record returns offset -1."],
    "offset-of-max-timestamp": ["offset-of-max-timestamp", "Timestamp -3 returns the record with the highest timestamp."],
    "acks-1": ["assign-offsets", "With acks=1, Kafka stores the batch and returns its offset."],
  } },
  { scenarios: /^behaviour\/record-errors$/, page: "guides/errors-and-retries/", steps: {
    "wrong-crc": ["reject-corrupt-batch", "Kafka rejects a batch with a wrong CRC."],
    "invalid-acks": ["valid-acks", "Kafka rejects acks=2. Only -1, 0 and 1 are valid."],
    "produce-unknown-partition": ["unknown-partition", "Kafka rejects records for partition 9999, which doesn't exist."],
    "nothing-stored": ["reject-corrupt-batch", "Kafka doesn't store rejected batches, so the latest offset is still 0."],
    "fetch-unknown-partition": ["unknown-partition", "Kafka returns an error for partition 9999, which doesn't exist."],
    "offset-of-unknown-partition": ["unknown-partition", "Kafka returns an error for partition 9999, which doesn't exist."],
    "fetch-unknown-topic": ["unknown-partition", "Kafka returns an error for each partition of a topic that doesn't exist."],
    "fetch-unknown-topic-id": ["unknown-partition", "Kafka returns an error for each partition of an unknown topic ID."],
    "produce-unknown-topic": ["unknown-partition", "Kafka rejects records for a topic that doesn't exist."],
  } },
  { scenarios: /^behaviour\/compression-/, page: "guides/record-batches/#gzip", steps: {
    produce: ["keep-compression", "Kafka accepts a batch in each compression type."],
    fetch: ["keep-compression", "Kafka returns the records in the compression type that the producer chose."],
  } },
  { scenarios: /^behaviour\/delete-records$/, page: "guides/read-records/#lost", steps: {
    produce: ["assign-offsets", "The first batch of a partition gets offset 0."],
    "after-end": ["delete-records", "Kafka refuses to delete up to an offset after the end of the log."],
    delete: ["delete-records", "After deleting up to offset 2, the low watermark is 2."],
    "earliest-offset": ["earliest-offset", "After deleting up to offset 2, the earliest offset is 2."],
    "fetch-before-start": ["offset-out-of-range", "A deleted offset returns OFFSET_OUT_OF_RANGE."],
  } },
  { scenarios: /^behaviour\/idempotence$/, page: "guides/transactions/#sequence", steps: {
    init: ["new-producer-id", "A new producer gets an ID and epoch 0."],
    "another-producer": ["new-producer-id", "Each producer gets its own ID."],
    "first-batch": ["check-sequence", "Kafka accepts a producer's first batch, with sequence 0."],
    retry: ["store-once", "Kafka doesn't store a repeated batch again, and returns the offset that it already has."],
    "second-batch": ["check-sequence", "Kafka stores the batch with the next sequence after the first one."],
    "retry-of-earlier-batch": ["store-once", "Kafka recognizes a repeat of any of the last five batches, and returns its offset."],
    "stored-once": ["store-once", "The log has each record once, although two batches were repeated."],
    describe: ["describe-producers", "Kafka lists the producer with its epoch and last sequence."],
    "gap-in-sequence": ["check-sequence", "Kafka rejects a batch that skips sequence numbers."],
    "new-epoch": ["check-sequence", "With a higher epoch, the sequence starts at 0 again."],
    "old-epoch": ["check-producer-epoch", "Kafka rejects a batch with an older epoch."],
  } },
  { scenarios: /^behaviour\/transaction-/, page: "guides/transactions/#transaction", steps: {
    "find-coordinator": ["one-coordinator", "Kafka names the coordinator of a transactional ID."],
    init: ["fence-old-producer", "A new transactional ID gets a producer ID and epoch 0."],
    "add-partition": ["write-markers", "Kafka adds a partition to the transaction."],
    produce: ["write-markers", "Kafka accepts a transactional batch."],
    "hidden-while-open": ["last-stable-offset", "With read_committed, Kafka hides the records of an open transaction."],
    "visible-uncommitted": ["last-stable-offset", "With read_uncommitted, Kafka returns the records of an open transaction."],
    "stable-offset": ["latest-offset", "With read_committed, the latest offset is the start of the open transaction."],
    describe: ["describe-transactions", "Kafka describes an open transaction as Ongoing, with its partitions."],
    list: ["describe-transactions", "Kafka lists an open transaction as Ongoing."],
    commit: ["write-markers", "Kafka commits an open transaction."],
    abort: ["write-markers", "Kafka aborts an open transaction."],
    "fetch-after-end": ["list-aborted", "After a transaction, Kafka returns its records and its marker, and lists it if it was aborted."],
    "init-again": ["fence-old-producer", "A known transactional ID gets a higher epoch."],
    "old-producer-is-fenced": ["fence-old-producer", "Kafka rejects the old epoch after another producer has taken over the transactional ID."],
    "add-offsets": ["write-markers", "Kafka adds a group's offsets to the transaction."],
    "commit-offset": ["offsets-at-commit", "Kafka accepts an offset inside a transaction."],
    "unstable-while-open": ["unstable-offsets", "With requireStable, an offset in an open transaction returns UNSTABLE_OFFSET_COMMIT."],
    "offset-after-end": ["offsets-at-commit", "After the commit, Kafka returns the transaction's offset."],
  } },
  { scenarios: /^behaviour\/offsets$/, page: "guides/consumer-groups/#save", steps: {
    "none-committed": ["no-commit", "A partition without a commit has offset -1 and no error."],
    commit: ["commit-without-member", "Kafka accepts a commit without a member, with generation -1."],
    committed: ["last-commit", "Kafka returns the committed offset and its metadata."],
    "all-topics": ["null-asks-for-all", "If the list of topics is null, Kafka returns all offsets of the group."],
    "commit-lower": ["last-commit", "Kafka accepts an offset that is lower than the last one."],
    "committed-lower": ["last-commit", "Kafka returns the last committed offset, not the highest."],
    "unknown-partition": ["unknown-partition", "Kafka rejects a commit for partition 9999, which doesn't exist."],
    delete: ["delete-offsets", "Kafka deletes an offset of a group without members."],
  } },
  { scenarios: /^behaviour\/(?:classic-group|rebalance)/, page: "guides/consumer-groups/#member", steps: {
    "find-coordinator": ["one-coordinator", "Kafka names the coordinator of a group."],
    "member-id-required": ["member-id-required", "A join without a member ID returns MEMBER_ID_REQUIRED and a new ID."],
    join: ["new-generation", "The first member becomes the leader, and gets the list of members."],
    sync: ["pass-assignment", "A member gets the assignment that the leader sent for it."],
    heartbeat: ["check-generation", "Kafka accepts a heartbeat in the current generation."],
    "wrong-generation": ["check-generation", "Kafka rejects a heartbeat from another generation."],
    "unknown-member": ["check-generation", "Kafka rejects a heartbeat from an unknown member."],
    describe: ["describe-groups", "Kafka describes the group as Stable, with its member and assignment."],
    list: ["describe-groups", "Kafka lists a group that has a member."],
    commit: ["check-generation", "Kafka accepts a commit from a member in the current generation."],
    "commit-in-wrong-generation": ["check-generation", "Kafka rejects a commit from another generation."],
    "committed-offset": ["last-commit", "Kafka returns the accepted offset, not the rejected one."],
    "delete-with-member": ["delete-empty-group", "Kafka refuses to delete a group that has a member."],
    leave: ["leave-group", "A member can leave its group."],
    "heartbeat-after-leave": ["leave-group", "Kafka rejects a heartbeat from a member that has left."],
    "describe-empty": ["describe-groups", "After its last member has left, the group is Empty."],
    delete: ["delete-empty-group", "Kafka deletes a group without members."],
    "second-member-id": ["member-id-required", "A second member also gets MEMBER_ID_REQUIRED and a new ID."],
    "heartbeat-says-rejoin": ["announce-rebalance", "While a second member joins, a heartbeat returns REBALANCE_IN_PROGRESS."],
    rejoin: ["new-generation", "After a rebalance, the generation is one higher, and the leader gets both members."],
  } },
  { scenarios: /^behaviour\/consumer-group$/, page: "guides/consumer-groups/#new", steps: {
    join: ["coordinator-assigns", "A heartbeat with epoch 0 joins the group."],
    assignment: ["coordinator-assigns", "The only member gets the topic's partition."],
    acknowledge: ["coordinator-assigns", "Kafka accepts a heartbeat that confirms the assignment."],
    describe: ["describe-groups", "Kafka describes the group with its member and assignment."],
    commit: ["check-member-epoch", "Kafka accepts a commit with the member's epoch."],
    "commit-in-wrong-epoch": ["check-member-epoch", "Kafka rejects a commit with another epoch."],
    "unknown-member": ["check-member-epoch", "Kafka rejects a heartbeat from an unknown member."],
    "unknown-assignor": ["known-assignor", "Kafka rejects an assignor that it doesn't have."],
    leave: ["leave-group", "A heartbeat with epoch -1 leaves the group."],
    "heartbeat-after-leave": ["leave-group", "Kafka rejects a heartbeat from a member that has left."],
  } },
  { scenarios: /^behaviour\/topics$/, page: "guides/build-a-broker/#topics", steps: {
    create: ["create-topic-once", "Kafka creates a topic with two partitions."],
    metadata: ["describe-partitions", "Kafka lists both partitions of the new topic, each with a leader."],
    "describe-partitions": ["describe-partitions", "Kafka lists both partitions of the new topic, each with a leader."],
    "create-again": ["create-topic-once", "Kafka refuses to create a topic that exists."],
    "fewer-partitions": ["partitions-only-grow", "Kafka refuses to lower the number of partitions."],
    "more-partitions": ["partitions-only-grow", "Kafka raises the number of partitions."],
    delete: ["delete-topic", "Kafka deletes a topic."],
    "metadata-after-delete": ["delete-topic", "Kafka returns an error for a deleted topic."],
  } },
  { scenarios: /^behaviour\/topic-id$/, page: "guides/messages/#uuids", steps: {
    metadata: ["metadata-by-id", "Kafka finds a topic by its ID, and returns its name."],
    unknown: ["metadata-by-id", "Kafka returns an error for an unknown topic ID."],
  } },
  { scenarios: /^behaviour\/(?:admin-errors|settings)$/, page: "guides/errors-and-retries/", steps: {
    "metadata-creates-no-topic": ["no-auto-creation", "If allowAutoTopicCreation is false, Kafka returns an error for a topic that doesn't exist."],
    "invalid-name": ["topic-name", "Kafka rejects a topic name with a space."],
    "no-partitions": ["topic-size", "Kafka rejects a topic with 0 partitions."],
    "too-many-replicas": ["topic-size", "Kafka rejects a topic with more replicas than brokers."],
    "unknown-setting": ["valid-settings", "Kafka rejects a topic with an unknown setting."],
    "validate-only": ["validate-only", "With validateOnly, Kafka returns no error for a valid topic."],
    "validate-only-creates-nothing": ["validate-only", "A topic that was only validated doesn't exist."],
    "grow-unknown-topic": ["unknown-topic", "Kafka refuses to add partitions to a topic that doesn't exist."],
    "delete-unknown-topic": ["unknown-topic", "Kafka refuses to delete a topic that doesn't exist."],
    "settings-of-unknown-topic": ["unknown-topic", "Kafka returns an error for the settings of a topic that doesn't exist."],
    "delete-unknown-group": ["delete-empty-group", "Kafka refuses to delete a group that doesn't exist."],
    set: ["change-named-settings", "Kafka changes a topic's retention.ms."],
    describe: ["change-named-settings", "Kafka returns the new value of a setting."],
    "invalid-value": ["valid-settings", "Kafka rejects a retention.ms that isn't a number."],
  } },
];

/** Returns what Kafka does in a step of a scenario. */
export function findBehaviour(scenarioId: string, stepName: string): KafkaBehaviour {
  if (scenarioId === "bytes") return BYTES_BEHAVIOUR;
  const chapter = CHAPTERS.find(({ scenarios, steps }) => scenarios.test(scenarioId) && stepName in steps);
  if (!chapter) throw new Error(`${scenarioId}/${stepName} has no rule`);
  const [ruleId, text] = chapter.steps[stepName]!;
  return { ruleId, text, page: chapter.page };
}
