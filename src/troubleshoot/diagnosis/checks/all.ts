import { type ExplainedCheck, explained } from "../check.ts";
import { noCommits } from "./commits/no-commits.ts";
import { staleCommits } from "./commits/stale-commits.ts";
import { wrongCommits } from "./commits/wrong-commits.ts";
import { deliveryDelay, fetchDelay } from "./delays/delivery-delay.ts";
import { oneInFlight } from "./delays/one-in-flight.ts";
import { lingerDelay, producerDelay } from "./delays/producer-delay.ts";
import { slowAcks, slowResponses } from "./delays/slow-responses.ts";
import { throttled } from "./delays/throttled.ts";
import { authFailed } from "./errors/auth-failed.ts";
import { damagedBatch } from "./errors/damaged-batch.ts";
import { failedAssignment } from "./errors/failed-assignment.ts";
import { malformedMessage } from "./errors/malformed-message.ts";
import { memberFenced } from "./errors/member-fenced.ts";
import { notAuthorized } from "./errors/not-authorized.ts";
import { notEnoughReplicas } from "./errors/not-enough-replicas.ts";
import { offlinePartition } from "./errors/offline-partition.ts";
import { lengthCountsItself, wrongCorrelationId, wrongResponseVersion } from "./errors/peer-mistakes.ts";
import { persistentError } from "./errors/persistent-error.ts";
import { producerFenced } from "./errors/producer-fenced.ts";
import { recordTooLarge } from "./errors/record-too-large.ts";
import { replicaTimeouts } from "./errors/replica-timeouts.ts";
import { shareLockExpired, shareRuleBroken } from "./errors/share-breaches.ts";
import { sharedAddress } from "./errors/shared-address.ts";
import { responseToAcks0, strayBytes } from "./errors/stray-bytes.ts";
import { unknownTopic } from "./errors/unknown-topic.ts";
import { hotPartition } from "./peers/hot-partition.ts";
import { idleMembers, waitingForDeadMember } from "./peers/idle-members.ts";
import { abortedRecords } from "./reading/aborted-records.ts";
import { consumerLag } from "./reading/consumer-lag.ts";
import { leftOutMember, mixedSubscriptions } from "./reading/mixed-subscriptions.ts";
import { offsetReset } from "./reading/offset-reset.ts";
import { openTransaction } from "./reading/open-transaction.ts";
import { redeliveredRecords } from "./reading/redelivered-records.ts";
import { repeatedRecords } from "./reading/repeated-records.ts";
import { skippedRecords } from "./reading/skipped-records.ts";
import { stuckConsumer } from "./reading/stuck-consumer.ts";
import { unclaimedPartitions } from "./reading/unclaimed-partitions.ts";
import { uncommittedRecords } from "./reading/uncommitted-records.ts";
import { unreadRecords } from "./reading/unread-records.ts";
import { advertisedAddress } from "./requests/advertised-address.ts";
import { blockedConnecting, blockedRequests } from "./requests/broker-blocked.ts";
import { brokerOutage } from "./requests/broker-outage.ts";
import { brokerStalled } from "./requests/broker-stalled.ts";
import { brokerUnreachable } from "./requests/broker-unreachable.ts";
import { idleClose } from "./requests/idle-close.ts";
import { idleDrop } from "./requests/idle-drop.ts";
import { slowRebalance, slowRejoin } from "./requests/slow-rebalance.ts";
import { tlsMismatch } from "./requests/tls-mismatch.ts";
import { tlsRejected } from "./requests/tls-rejected.ts";
import { unansweredRequests } from "./requests/unanswered-requests.ts";
import { connectionChurn } from "./work/connection-churn.ts";
import { connectionLeak } from "./work/connection-leak.ts";
import { frequentRebalances } from "./work/frequent-rebalances.ts";
import { rebalanceStorm } from "./work/rebalance-storm.ts";
import { requestFlood } from "./work/request-flood.ts";
import { tinyBatches } from "./work/tiny-batches.ts";
import { abortedTransactions } from "./writes/aborted-transactions.ts";
import { droppedWithAcks0, droppedWrites } from "./writes/dropped-writes.ts";
import { duplicates } from "./writes/duplicates.ts";
import { keyScatter } from "./writes/key-scatter.ts";
import { lostWrites } from "./writes/lost-writes.ts";
import { reorderedWrites } from "./writes/reordered-writes.ts";
import { reusedSequences } from "./writes/reused-sequences.ts";
import { twoClusters } from "./writes/two-clusters.ts";
import { unreadableWrites, unreplicatedWrites } from "./writes/unreadable-writes.ts";
import { wrongTimestamps } from "./writes/wrong-timestamps.ts";

/** Each way in which one of the eight principles can break, with the causes that are known for it. Findings come in this order. */
export const CHECKS: readonly ExplainedCheck[] = [
  // Each request gets its response in its own time, and both sides keep the connection moving.
  explained(advertisedAddress),
  explained(tlsMismatch),
  explained(tlsRejected),
  explained(brokerStalled),
  explained(unansweredRequests, [idleDrop, blockedRequests]),
  explained(brokerUnreachable, [blockedConnecting]),
  explained(brokerOutage),
  explained(idleClose),
  explained(slowRebalance, [slowRejoin]),

  // Each message is well formed. Each error is a step of the protocol, or the client recovers from it.
  explained(wrongCorrelationId),
  explained(wrongResponseVersion),
  explained(lengthCountsItself),
  explained(damagedBatch),
  explained(strayBytes, [responseToAcks0]),
  explained(shareRuleBroken, [shareLockExpired]),
  explained(persistentError, [
    authFailed,
    notAuthorized,
    unknownTopic,
    recordTooLarge,
    producerFenced,
    memberFenced,
    offlinePartition,
    sharedAddress,
    notEnoughReplicas,
    replicaTimeouts,
  ]),
  explained(malformedMessage),
  explained(failedAssignment),

  // Clients make no needless requests or connections.
  explained(rebalanceStorm),
  explained(frequentRebalances),
  explained(oneInFlight),
  explained(tinyBatches),
  explained(connectionChurn),
  explained(connectionLeak),
  explained(requestFlood),

  // Each record that is sent gets stored once and in order, and its offset is never given out again.
  explained(lostWrites),
  explained(reusedSequences),
  explained(unreadableWrites, [unreplicatedWrites]),
  explained(droppedWrites),
  explained(droppedWithAcks0),
  explained(duplicates),
  explained(reorderedWrites),
  explained(abortedTransactions),
  explained(keyScatter),
  explained(twoClusters),
  explained(wrongTimestamps),

  // A reader of a topic gets all of its records once, and keeps up.
  explained(openTransaction),
  explained(skippedRecords, [offsetReset]),
  explained(stuckConsumer),
  explained(redeliveredRecords),
  explained(consumerLag),
  explained(unreadRecords, [mixedSubscriptions]),
  explained(uncommittedRecords),
  explained(unclaimedPartitions),
  explained(repeatedRecords),
  explained(abortedRecords),

  // A group's commits agree with what it has read.
  explained(noCommits),
  explained(wrongCommits),
  explained(staleCommits),

  // A record spends little time in the producer, in the broker, and waiting for a Fetch.
  explained(throttled),
  explained(slowResponses, [slowAcks]),
  explained(producerDelay, [lingerDelay]),
  explained(deliveryDelay, [fetchDelay]),

  // Peers are alike: the partitions of a topic, and the members of a group.
  explained(hotPartition),
  explained(idleMembers, [leftOutMember, waitingForDeadMember]),
];
