import type { Verdict } from "./explanation.ts";

/** The errors and log lines that point to an incident of `kwire diagnose`, by its ID. */
const SYMPTOMS: Readonly<Record<string, RegExp>> = {
  "tls-mismatch":
    /^TLS (?:ClientHello|alert)|unrecognized SSL message|wrong version number|\b(?:36929561\d|352518912)\b/,
  "auth-failed": /^(?:SASL_AUTHENTICATION_FAILED|UNSUPPORTED_SASL_MECHANISM)/,
  "not-authorized": /^\w{1,20}_AUTHORIZATION_FAILED/,
  "unknown-topic": /^UNKNOWN_TOPIC_OR_PARTITION|not present in metadata/,
  "rebalance-storm":
    /^(?:UNKNOWN_MEMBER_ID|REBALANCE_IN_PROGRESS)|ommit cannot be completed|poll timeout|poll interval/,
  "record-too-large": /^(?:MESSAGE|RECORD_LIST)_TOO_LARGE/,
  "not-enough-replicas": /^NOT_ENOUGH_REPLICAS/,
  "producer-fenced": /^(?:PRODUCER_FENCED|INVALID_PRODUCER_EPOCH)/,
  "offset-reset": /^OFFSET_OUT_OF_RANGE/,
  "advertised-address": /could not be established|Connection refused|ECONNREFUSED/,
  "broker-stalled": /^REQUEST_TIMED_OUT/,
};

/** Names the site's page on the incident that a log line is a symptom of. */
export function incidentAdvice({ title }: Verdict, text: string): string[] {
  const id = Object.keys(SYMPTOMS).find((id) => SYMPTOMS[id]!.test(title) || SYMPTOMS[id]!.test(text));
  return id
    ? [`kwire diagnose finds the cause in a capture. More on the site (kwire serve): /troubleshoot/${id}/`]
    : [];
}
