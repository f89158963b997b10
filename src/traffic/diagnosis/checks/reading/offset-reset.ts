import { adjustServer, setting } from "../../../../causes/advice/index.ts";
import { sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, named } from "../../../../core/text/index.ts";
import { type Ledger, type Partition, percentileOf } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { offsetPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";
import type { OffsetJump } from "./skipped-records.ts";

const DAY_MS = 86_400_000;

/** A consumer's offset isn't in the log, so it skips or repeats records. */
export const offsetReset: Cause<OffsetJump> = {
  id: "offset-reset",
  fits: ({ reason }) => reason === "out-of-range",
  keyOf: ({ reading, reader }) => `${reading.named.topic} ${reader.client.name}`,
  describe(jumps, ledger) {
    const [{ reading, reader, from, to, evidence = [] }] = jumps;
    const { client } = reader;
    const moved = sumOf(jumps, (jump) => Math.abs((jump.to ?? jump.from) - jump.from));
    const effect =
      to === undefined ? "can't read" : `${to > from ? "skipped" : "went back"} ${amountOf(moved, "offset")} of`;
    const isBeyondEnd = from > (reading.partition.watermark?.offset ?? from) || (to ?? from) < from;
    return {
      subjects: [reading.named.topic, reading.group, client.name],
      summary: `${capital(theClient(client))} ${effect} ${named("topic", reading.named.topic)} because its offset was out of range`,
      details: [
        `${who(client)} asked for offset ${amount(from)} of partition ${reading.named.index}${to === undefined ? "" : `, and went on at ${amount(to)}`}.`,
        isBeyondEnd
          ? "The topic may have been created again, or its log truncated."
          : "The records may have been deleted before it read them.",
        !isBeyondEnd && oldTimestampsText(reading.partition, ledger),
      ],
      fix: `${capital(adjustServer("raise", "retention.ms"))} of the topic above the consumer's longest pause. Choose ${setting(client, "auto.offset.reset")} on purpose.`,
      evidence,
      fields: ["errorCode", "fetchOffset"],
      picture: offsetPicture(reading),
    };
  },
};

/** Retention goes by the timestamps of records, and not by the time when they were written. */
function oldTimestampsText(partition: Partition, { producers }: Ledger): string | undefined {
  for (const { client } of producers.writes.all.of(partition)) {
    const ages = producers.all.get(client.key)?.ages;
    const days = ages ? percentileOf([ages], 0.5) / DAY_MS : 0;
    if (days >= 1)
      return `${capital(theClient(client))} writes timestamps that are ${amountOf(days, "day")} old, and retention goes by those. They must be in milliseconds.`;
  }
  return undefined;
}
