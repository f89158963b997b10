import { highest, sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, delay, duration, named, rate } from "../../../../core/text/index.ts";
import { pipeliningOf } from "../../../advice/index.ts";
import type { Activity, Producer, SeenClient } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { type Lockstep, lockstepOf, responseSecondsOf } from "../../profiles/limits.ts";
import { writtenTopicsOf } from "../../profiles/profiles.ts";
import { theBroker, theClient, who } from "../../words.ts";
import { sendsTinyBatches } from "../work/tiny-batches.ts";

/** A producer that round trips limit. */
interface Bound extends Lockstep {
  activity: Activity;
  producer: Producer;
}

/** A tenth of the usual limit of a request. */
const SMALL_BYTES = 100_000;
/** From here on, the responses are slow, whatever the client does. */
const SLOW_SECONDS = 0.25;

/** A producer waits for each response, and sends little in each request. The wire doesn't show whether it has to send more. */
export const oneInFlight: Check<Bound> = {
  id: "one-in-flight",
  *find({ activities, producers }) {
    for (const activity of activities.all.values()) {
      const producer = producers.all.get(activity.client.key);
      const lockstep = producer && !sendsTinyBatches(producer) && lockstepOf(activity);
      if (!lockstep) continue;
      const { lanes } = lockstep;
      const isSmall = sumOf(lanes, ({ bytes }) => bytes) < SMALL_BYTES * sumOf(lanes, ({ loads }) => loads);
      if (isSmall && lanes.every((lane) => responseSecondsOf(lane) < SLOW_SECONDS))
        yield { ...lockstep, activity, producer };
    }
  },
  describe([{ activity, producer, lanes, busyShare, seconds }], ledger) {
    const { client, requests } = producer;
    const topics = writtenTopicsOf(client, ledger);
    const [count, records] = [sumOf(lanes, (lane) => lane.requests), sumOf(lanes, (lane) => lane.records)];
    const busiest = highest(lanes, (lane) => lane.requests)!;
    const place = lanes.length < activity.writes!.byBroker.size ? ` to ${theBroker(busiest.broker, ledger)}` : "";
    return {
      isNote: true,
      subjects: [client.name, ...topics],
      affects: [client.name],
      during: [requests.first, requests.last],
      summary: `Round trips limit ${theClient(client)} to ${rate(records / seconds)} records a second${place}`,
      details: [
        `${who(client)} waits for each response before it sends the next request. A request was in flight ${Math.round(100 * busyShare)} % of the time.`,
        `The client sent ${amount(count)} requests for ${named("topic", topics)} in ${duration(seconds)}, each with about ${amountOf(records / count, "record")}.`,
        `A response takes ${delay(1000 * responseSecondsOf(busiest))} on average.`,
      ],
      fix: `If the client has to send more, use larger batches, or more requests in flight. ${settingsText(client)} If the application waits for each send, pass more records at once or don't wait.`,
      evidence: requests.evidence,
      picture: countPicture("Produce requests", client.name, requests, "records"),
    };
  },
};

function settingsText({ library }: SeenClient): string {
  const { batchLimit, inFlightLimit, remark } = pipeliningOf(library ?? "Java");
  if (!batchLimit) return "Pass many messages to one send().";
  const own = library ? "" : "the equivalent of Java's ";
  if (!inFlightLimit) return `Raise ${batchLimit}.`;
  return `Raise ${own}${batchLimit}, or ${inFlightLimit}${remark ? ` (${remark})` : ""}. Without idempotence, a retry can then reorder records.`;
}
