import { command } from "../advice/commands.ts";
import type { ServerSettingName } from "../advice/server-settings.ts";
import { serverSetting } from "../advice/setting-text.ts";
import { groupsOf, type IncidentCheck } from "../finding.ts";
import type { Failed } from "../model/failures.ts";
import { failurePicture } from "../picture.ts";
import { amount, failureText, listed } from "../words.ts";

const ERRORS = /^(?:MESSAGE|RECORD_LIST)_TOO_LARGE$/;
/**
 * The setting that each error is about.
 * @source UnifiedLog.append
 */
const LIMITS: Record<string, ServerSettingName> = {
  MESSAGE_TOO_LARGE: "max.message.bytes",
  RECORD_LIST_TOO_LARGE: "segment.bytes",
};

/** A broker rejects batches because of their size. */
export const recordTooLarge: IncidentCheck<{ failures: Failed; largest: number }> = {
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
  describe({ failures, largest }, { partitions }) {
    const [{ topic, client }] = failures;
    const limits = [...new Set(failures.map(({ name }) => LIMITS[name]!))];
    // The new limit is left to the reader: a broker that compresses a batch again checks another size than was sent.
    const target = { ...client, topic: partitions.nameOf(topic) };
    return {
      subjects: [topic, client.name],
      summary: `${client.name} sends records that are too large for ${topic ?? "the broker"}`,
      details: [
        failureText(failures),
        `These records weren't stored.${largest > 0 ? ` One batch had ${amount(largest)} bytes.` : ""}`,
      ],
      fix: `Send smaller records, or raise ${listed(limits.map(serverSetting))} of the topic.`,
      commands: limits.map((setting) => topic && command("setTopicSetting", { ...target, setting })),
      evidence: failures[0].responses.evidence,
      picture: failurePicture(failures),
    };
  },
};
