import { assignment, findSetting } from "../advice/setting-text.ts";
import { groupsOf, type IncidentCheck } from "../finding.ts";
import type { SeenClient } from "../model/clients.ts";
import type { Resend } from "../model/resends.ts";
import type { Point } from "../model/series.ts";
import { partitionPicture } from "../picture.ts";
import { amountOf, listed, theClient, who } from "../words.ts";

/** A producer without idempotence sends a batch again that may already be stored. */
export const duplicates: IncidentCheck<[Resend, ...Resend[]]> = {
  id: "duplicates",
  find({ producers }) {
    const stored = producers.resends.all.filter(
      ({ attempts: [first, ...retries] }) =>
        first!.result !== "unknown" && retries.some(({ result }) => result === "stored"),
    );
    return groupsOf(
      stored.sort((a, b) => b.offsets.size - a.offsets.size),
      ({ client, attempts }) => `${attempts[0]!.partition.topic} ${client.name}`,
    );
  },
  describe(resends) {
    const [{ client, attempts, offsets }] = resends;
    const { partition } = attempts[0]!;
    const proven = resends.filter((resend) => resend.offsets.size > 1);
    const records = (some: Resend[]): string =>
      amountOf(
        some.reduce((sum, resend) => sum + resend.attempts[0]!.batch.count, 0),
        "record",
      );
    const copies = [...offsets]
      .sort(([a], [b]) => a - b)
      .map(([offset, exchange], i): Point => [(attempts[i] ?? attempts.at(-1)!).time, offset, exchange]);
    return {
      // A broker that shuts down usually hasn't read the request.
      isNote: proven.length === 0 && resends.every((resend) => resend.attempts[0]!.result === "cut-off"),
      subjects: [partition.topic, client.name],
      summary:
        proven.length > 0
          ? `${client.name} wrote ${records(proven)} to ${partition.topic} more than once`
          : `${client.name} may have written duplicates to ${partition.topic}`,
      details: [
        `${who(client)} sent ${records(resends)} again without a producer ID, because the first try wasn't confirmed in time.`,
        proven.length > 0 &&
          `${partition.name} has the same batch at the offsets ${listed(copies.map(([, offset]) => offset))}.`,
      ],
      fix: fixOf(client),
      evidence: [...attempts.map(({ exchange }) => exchange), ...offsets.values()],
      fields: ["producerId", "baseOffset"],
      picture: partitionPicture(partition, [
        { label: "End", points: partition.end.points, fields: ["highWatermark", "baseOffset"] },
        { label: "Copies of one batch", points: copies, fields: ["baseOffset", "records"] },
      ]),
    };
  },
};

function fixOf(client: SeenClient): string {
  const { library } = client;
  const own = findSetting(client, "enable.idempotence");
  if (!library || !own) return `Turn idempotence on in ${theClient(client)}, if its library has it. It needs acks=all.`;
  const change = own.value === undefined ? `Remove ${own.name}` : `Set ${assignment(library, own)}`;
  const needs = own.requires?.map((other) =>
    other.value === undefined ? `no ${other.name}` : assignment(library, other) + (other.isMaximum ? " or less" : ""),
  );
  return `${change} in ${theClient(client)}.${needs ? ` Idempotence needs ${listed(needs)}.` : ""}`;
}
