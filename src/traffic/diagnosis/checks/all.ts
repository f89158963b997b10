import type { IncidentCheck } from "../finding.ts";
import { advertisedAddress } from "./advertised-address.ts";
import { authFailed } from "./auth-failed.ts";
import { brokerStalled } from "./broker-stalled.ts";
import { brokerUnreachable } from "./broker-unreachable.ts";
import { connectionChurn } from "./connection-churn.ts";
import { consumerLag } from "./consumer-lag.ts";
import { duplicates } from "./duplicates.ts";
import { notAuthorized } from "./not-authorized.ts";
import { notEnoughReplicas } from "./not-enough-replicas.ts";
import { offsetReset } from "./offset-reset.ts";
import { openTransaction } from "./open-transaction.ts";
import { persistentError } from "./persistent-error.ts";
import { producerFenced } from "./producer-fenced.ts";
import { rebalanceStorm } from "./rebalance-storm.ts";
import { recordTooLarge } from "./record-too-large.ts";
import { stuckConsumer } from "./stuck-consumer.ts";
import { throttled } from "./throttled.ts";
import { tinyBatches } from "./tiny-batches.ts";
import { tlsMismatch } from "./tls-mismatch.ts";
import { tlsRejected } from "./tls-rejected.ts";
import { unknownTopic } from "./unknown-topic.ts";

const SPECIFIC: readonly IncidentCheck[] = [
  advertisedAddress,
  tlsMismatch,
  tlsRejected,
  authFailed,
  notAuthorized,
  unknownTopic,
  rebalanceStorm,
  throttled,
  tinyBatches,
  connectionChurn,
  recordTooLarge,
  notEnoughReplicas,
  openTransaction,
  producerFenced,
  offsetReset,
  consumerLag,
  stuckConsumer,
  duplicates,
  brokerStalled,
  brokerUnreachable,
];

/** All checks, in the order of their findings. */
export const CHECKS: readonly IncidentCheck[] = [...SPECIFIC, persistentError(SPECIFIC)];
