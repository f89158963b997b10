import { type Check, groupsOf } from "../finding.ts";
import type { Failed } from "../model/failures.ts";
import { failurePicture } from "../picture.ts";
import { amount, failureText } from "../words.ts";

const ERRORS = /^(?:MESSAGE|RECORD_LIST)_TOO_LARGE$/;

/** A broker rejects batches because of their size. */
export const recordTooLarge: Check<{ failures: Failed; largest: number }> = {
  id: "record-too-large",
  explains: ERRORS,
  *find({ failures, producers }) {
    for (const own of groupsOf(failures.named(ERRORS), ({ client, topic }) => `${topic} ${client.name}`)) {
      const known = own.map(({ client }) => producers.all.get(client.key)?.tooLarge);
      if (known.every((attempts) => attempts?.length === 0) && own.every(({ isWhole }) => isWhole)) continue;
      yield {
        failures: own,
        largest: known.flat().reduce((most, attempt) => Math.max(most, attempt?.batch.size ?? 0), 0),
      };
    }
  },
  describe: ({ failures, failures: [{ topic, client }], largest }) => ({
    subjects: [topic, client.name],
    summary: `${client.name} sends records that are too large for ${topic ?? "the broker"}`,
    details: [
      failureText(failures),
      `These records weren't stored.${largest > 0 ? ` One batch had ${amount(largest)} bytes.` : ""}`,
    ],
    fix: "Raise max.message.bytes of the topic, or send smaller records.",
    evidence: failures[0].responses.evidence,
    picture: failurePicture(failures),
  }),
};
