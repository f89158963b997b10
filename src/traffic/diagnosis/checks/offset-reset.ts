import { serverSetting, setting } from "../advice/setting-text.ts";
import { groupsOf, type IncidentCheck } from "../finding.ts";
import type { PartitionReader } from "../model/consumers.ts";
import { offsetPicture } from "../picture.ts";
import { amount, amountOf, who } from "../words.ts";

/** A consumer's offset isn't in the log, so it skips or repeats records. */
export const offsetReset: IncidentCheck<[PartitionReader, ...PartitionReader[]]> = {
  id: "offset-reset",
  find: ({ consumers }) =>
    groupsOf(
      consumers.readers.filter(({ reset }) => reset),
      ({ client, partition }) => `${partition.topic} ${client.name}`,
    ),
  describe(readers) {
    const [{ client, partition, reset }] = readers;
    const { from, to, evidence } = reset!;
    const moved = readers.reduce((sum, { reset }) => sum + Math.abs((reset!.to ?? reset!.from) - reset!.from), 0);
    const effect =
      to === undefined ? "can't read" : `${to > from ? "skipped" : "went back"} ${amountOf(moved, "offset")} of`;
    return {
      subjects: [partition.topic, client.group, client.name],
      summary: `${client.name} ${effect} ${partition.topic} because its offset was out of range`,
      details: [
        `${who(client)} asked for offset ${amount(from)} of ${partition.name}${to === undefined ? "" : `, and went on at ${amount(to)}`}.`,
        to !== undefined && to < from
          ? "The topic may have been created again, or its log truncated."
          : "The records may have been deleted before it read them.",
      ],
      fix: `Raise ${serverSetting("retention.ms")} of the topic above the consumer's longest pause. Choose ${setting(client, "auto.offset.reset")} on purpose.`,
      evidence,
      fields: ["errorCode", "fetchOffset"],
      picture: offsetPicture(readers[0]),
    };
  },
};
