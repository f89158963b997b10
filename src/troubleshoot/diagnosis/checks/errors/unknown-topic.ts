import { closestNames } from "../../../../core/catalog/index.ts";
import { sumOf } from "../../../../core/collections/index.ts";
import { errorCodes } from "../../../../core/messages/index.ts";
import { capital, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import { type ClientFailure, cached, type Ledger } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { failurePicture } from "../../picture.ts";
import { failureText } from "../../words.ts";
import { spanOf } from "./failure-span.ts";

/** A topic that is created on first use gives the same error for a moment. */
const CREATION_SECONDS = 3;
/** Streams creates its own topics in the first rebalance, which a broker delays. */
const STREAMS_SECONDS = 15;

/** A client asks again sooner. */
const RETRY_SECONDS = 10;
/** Limits the search for similar names, which compares the topic of each error with all others. */
const MAX_COMPARISONS = 200_000;
const COORDINATOR_TOPICS = ["__consumer_offsets", "__transaction_state", "__share_group_state"];

const usedTopicsIn = cached(({ cluster, partitions }) => [
  ...new Set([...cluster.topics.keys(), ...partitions.all.map(({ topic }) => topic)]),
]);

/** Clients ask for a topic that doesn't exist. */
export const unknownTopic: Cause<ClientFailure> = {
  id: "unknown-topic",
  fits: ({ code, api, run, topic, responses }, { cluster }) =>
    code === errorCodes.UNKNOWN_TOPIC_OR_PARTITION &&
    api === "Metadata" &&
    run !== undefined &&
    topic !== undefined &&
    (cluster.topics.get(topic)?.last ?? -1) < responses.last,
  keyOf: ({ topic }) => topic,
  describe(failures, ledger) {
    const { cluster, partitions, end, gaps } = ledger;
    const [{ client, responses }] = failures;
    const topic = failures[0].topic!;
    const count = sumOf(failures, (failure) => failure.responses.count);
    // A tool asks once to see whether a topic exists.
    if (count === 1) return undefined;
    // Sarama asks for such a topic while it waits for a coordinator. The broker creates it by itself.
    if (COORDINATOR_TOPICS.includes(topic)) return undefined;
    const allowedSeconds = /-(?:repartition|changelog)$/.test(topic) ? STREAMS_SECONDS : CREATION_SECONDS;
    const isEarly = count < 3 || end - responses.first < allowedSeconds;
    // If the errors stop, the capture may have lost the response that has the topic.
    const mayExist =
      failures.every((own) => end - own.responses.last > RETRY_SECONDS) &&
      failures.some((own) => gaps.has({ client: own.client, from: own.responses.last }));
    const similar = similarTo(topic, ledger);
    return {
      isNote: isEarly || mayExist,
      isEarly,
      subjects: [topic, ...failures.map((failure) => failure.client.name)],
      affects: [topic],
      during: spanOf(failures, ledger),
      summary: `${capital(named("topic", topic))} doesn't exist`,
      details: [
        failureText(failures),
        cluster.topics.has(topic) || partitions.find(topic, 0)?.end.last !== undefined
          ? "The topic existed earlier in the capture."
          : similar && `The name may be a mistake: there is a ${named("topic", similar)}.`,
      ],
      fix: "Correct the name, or create the topic. If the topic should exist, check that the client uses the right cluster.",
      commands: [command("listTopics", client), command("createTopic", { ...client, topic })],
      evidence: responses.evidence,
      picture: failurePicture(failures),
    };
  },
};

function similarTo(topic: string, ledger: Ledger): string | undefined {
  const used = usedTopicsIn(ledger);
  if (used.length * ledger.failures.all.size > MAX_COMPARISONS) return undefined;
  return closestNames(topic, used).find((name) => name !== topic);
}
