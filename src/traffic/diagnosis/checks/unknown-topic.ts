import { closestNames } from "../../../core/catalog/index.ts";
import { command } from "../advice/commands.ts";
import { groupsOf, type IncidentCheck } from "../finding.ts";
import type { Failed } from "../model/failures.ts";
import { failurePicture } from "../picture.ts";
import { failureText } from "../words.ts";

interface UnknownTopicFacts {
  failures: Failed;
  /** The topics that have existed. */
  used: ReadonlySet<string>;
  isLasting: boolean;
}

/** A topic that is created on first use gives the same error for a moment. */
const CREATION_SECONDS = 3;

/** Clients ask for a topic that doesn't exist. */
export const unknownTopic: IncidentCheck<UnknownTopicFacts> = {
  id: "unknown-topic",
  *find({ failures, partitions, end }) {
    const lasting = failures
      .named(/^UNKNOWN_TOPIC_OR_PARTITION$/)
      .filter(
        ({ api, run, topic, responses }) =>
          api === "Metadata" && run && topic && (partitions.topics.get(topic)?.last ?? -1) < responses.last,
      );
    const used = new Set([...partitions.topics.keys(), ...Array.from(partitions.all.values(), ({ topic }) => topic)]);
    for (const own of groupsOf(lasting, ({ topic }) => topic)) {
      const count = own.reduce((sum, { responses }) => sum + responses.count, 0);
      // A tool asks once to see whether a topic exists.
      if (count > 1)
        yield { failures: own, used, isLasting: count >= 3 && end - own[0].responses.first >= CREATION_SECONDS };
    }
  },
  describe({ failures, used, isLasting }) {
    const topic = failures[0].topic!;
    const { client } = failures[0];
    const similar = closestNames(topic, [...used]).find((name) => name !== topic);
    return {
      isNote: !isLasting,
      subjects: [topic, ...failures.map(({ client }) => client.name)],
      affects: [topic],
      summary: `Topic ${topic} doesn't exist`,
      details: [
        failureText(failures),
        used.has(topic)
          ? "It existed earlier in the capture."
          : similar && `The name may be a mistake: there is a topic ${similar}.`,
      ],
      fix: "Correct the name, or create the topic.",
      commands: [command("listTopics", client), command("createTopic", { ...client, topic })],
      evidence: failures[0].responses.evidence,
      picture: failurePicture(failures),
    };
  },
};
