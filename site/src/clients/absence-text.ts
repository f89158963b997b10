// Says why a check didn't test a library, for readers who don't know the adapter contract.
import type { Outcome, TestedCheck } from "./results.ts";

/** The features of `docs/adapters-reference.md` that a tested adapter lacks. */
const FEATURE_PHRASES: Readonly<Record<string, string>> = {
  snappy: "snappy compression",
  lz4: "lz4 compression",
  zstd: "zstd compression",
  "null-headers": "writing a header whose value is null",
  idempotence: "idempotent producers",
  transactions: "transactions",
  "read-committed": "leaving out aborted records (`read_committed`)",
  pipelining: "sending more records in order before the last ones are confirmed",
  "message-sets": "the record formats before Kafka 0.11",
  "consumer-groups": "the new group protocol (KIP-848, `group.protocol=consumer`), so only classic groups were tested",
  "short-timeouts": "a short request timeout",
  "new-partitions": "finding added partitions at a set interval",
  commit: "committing manually and reporting the result",
  seek: "seeking to an offset",
  close: "closing the client at a point that the check chooses",
  "sticky-assignor": "the `sticky` assignor",
  "cooperative-assignor": "the `cooperative-sticky` assignor",
  "static-membership": "static group members (`group.instance.id`)",
  rack: "reading from a nearby replica (`client.rack`)",
  latest: "starting at the end of a partition (`auto.offset.reset=latest`)",
  calls: "making a list of calls that the check chooses",
};

/** Rewords the lack of a feature, and a fault that never hit. Other reasons stay as they are. */
export function describeAbsence(absence: Omit<Outcome, "result"> & Pick<TestedCheck, "story">): string {
  const { reason, story, lackedFeature: feature, hasMissedFault } = absence;
  if (hasMissedFault) return `The client didn't send the requests that this case needs, so it didn't occur: "${story}"`;
  if (!feature) return reason;
  if (!FEATURE_PHRASES[feature]) throw new Error(`absence-text.ts has no phrase for the feature ${feature}`);
  return `The library or its adapter doesn't support ${FEATURE_PHRASES[feature]}.`;
}
