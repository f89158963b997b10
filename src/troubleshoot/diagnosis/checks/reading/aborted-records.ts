import { sumOf } from "../../../../core/collections/index.ts";
import { amountOf, capital, named } from "../../../../core/text/index.ts";
import { change } from "../../../advice/index.ts";
import type { PartitionReader, PartitionReading } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { offsetPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

/** A group gets records that their producer has taken back. */
export const abortedRecords: Check<{ reading: PartitionReading; reader: PartitionReader }> = {
  id: "aborted-records",
  find: ({ readings }) =>
    readings.flatMap((reading) =>
      // A client without a group may be a tool that must see everything.
      reading.group === undefined
        ? []
        : reading.readers.filter(({ aborts }) => aborts).map((reader) => ({ reading, reader })),
    ),
  keyOf: ({ reading }) => `${reading.named.topic} ${reading.group}`,
  describe(all) {
    const [{ reading, reader }] = all;
    const { client } = reader;
    return {
      isNote: true,
      subjects: [reading.named.topic, reading.group, ...all.map((own) => own.reader.client.name)],
      summary: `${capital(named("group", reading.group!))} gets the records of aborted transactions from ${named("topic", reading.named.topic)}`,
      details: [
        `${who(client)} fetches with read_uncommitted. ${capital(
          amountOf(
            sumOf(all, (own) => own.reader.aborts!.count),
            "response",
          ),
        )} had an abort marker.`,
      ],
      fix: `If the group should only get committed records, ${change(client, "isolation.level")} in ${theClient(client)}.`,
      evidence: reader.aborts!.evidence,
      fields: ["isolationLevel"],
      picture: offsetPicture(reading),
    };
  },
};
