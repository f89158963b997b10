import { amountOf, capital } from "../../../../core/text/index.ts";
import type { Call, Occurrences } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theBroker, theClient } from "../../words.ts";

/** A message doesn't fit its version, although the capture has all its bytes. */
export const malformedMessage: Check<{ call: Call; direction: "request" | "response"; messages: Occurrences }> = {
  id: "malformed-message",
  *find({ calls }) {
    for (const call of calls.all.values())
      for (const direction of ["request", "response"] as const) {
        const messages = call.malformed?.[direction];
        if (messages) yield { call, direction, messages };
      }
  },
  keyOf: ({ call, direction }) => (direction === "request" ? call.client : call.broker),
  describe([{ call, direction, messages }], ledger) {
    const { client, broker, api } = call;
    return {
      // A fork of Kafka may have other fields, which both sides agree on.
      isNote: true,
      allows: "unproven",
      subjects: [direction === "request" ? client.name : broker],
      during: [messages.first, messages.last],
      summary: `${capital(direction === "request" ? theClient(client) : theBroker(broker, ledger))} sent ${amountOf(messages.count, `malformed ${api} ${direction}`)}`,
      details: ["The bytes don't fit the version in the request's header."],
      fix: "Open the evidence with kwire capture --tree, which names the sender's likely mistakes. For a fork of Kafka, pass its schemas with --add-schemas.",
      evidence: messages.evidence,
      picture: countPicture("Malformed messages", api, messages),
    };
  },
};
