import { capital, delay, duration, named } from "../../../../core/text/index.ts";
import { adjust, findSetting } from "../../../advice/index.ts";
import { type Ledger, type Producer, percentileOf, type SeenClient } from "../../../ledger/index.ts";
import type { Cause, Check, Description } from "../../check.ts";
import { callsOfClient } from "../../lookups.ts";
import { timePicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

const MIN_REQUESTS = 5;
/** Producers often collect records for 100 ms on purpose. People notice four times that. */
const MIN_AGE_MS = 400;
/** A record that is sent this soon after its timestamp shows that the client stamps the time, and that its clock is right. */
const FRESH_MS = 250;
const CLOCK_ERROR_MS = 20;
/** A queue that has grown to this age doesn't come from one burst. */
const BACKLOG_MS = 5000;
/** A record expires in Java's buffer at this age, by the default of `delivery.timeout.ms`. An older one has its own timestamp. */
const MAX_AGE_MS = 120_000;

/** Records wait in the producer. An application can set timestamps itself, so only a rising or an even age counts. */
export const producerDelay: Check<Producer> = {
  id: "producer-backlog",
  role: "symptom",
  find: ({ producers }) => [...producers.all.values()].filter(isDelayed),
  describe([producer], ledger) {
    const { client, topic, ages, requests } = producer;
    const isFull = isSaturated(producer);
    // Its own wait and that of its input add up.
    const isBacklog = isFull && !mayCopyTimestamps(client, ledger);

    return {
      ...factsOf(producer),
      isNote: !isFull,
      summary: isBacklog
        ? `Records for ${named("topic", topic)} pile up in ${theClient(client)}`
        : `${capital(theClient(client))} sends older and older records to ${named("topic", topic)}`,
      details: [
        `${who(client)} sent its last records ${delay(ages.points.at(-1)![1])} after their timestamps. That delay grew for ${duration(requests.seconds)}.`,
        isFull
          ? `The producer always has a request in flight, so it sends as fast as it can. ${isBacklog ? "Its buffer will fill, or records will expire." : "The records wait in its buffer, or it copies the timestamps of its input."}`
          : "The producer could send faster. If it copies the timestamps of its input, it is falling behind in reading that input.",
      ],
      fix: isFull
        ? "Send larger batches with compression, allow more requests in flight, and check the network and the broker's latency."
        : "Check the lag of the application's input, and whether its process is short of CPU. Larger batches won't help.",
    };
  },
};

/** Each batch waits for the same time. */
export const lingerDelay: Cause<Producer> = {
  id: "linger-delay",
  fits: (producer) => producer.freshestMs < FRESH_MS && isEven(producer),
  describe([producer]) {
    const { client, topic, ages, requests, busySeconds } = producer;
    const age = delay(percentileOf([ages], 0.5));
    const linger =
      findSetting(client, "linger.ms") || !client.library
        ? adjust("lower", client, "linger.ms")
        : "lower the time for which the producer collects records";
    return {
      ...factsOf(producer),
      isNote: true,
      summary: `${capital(theClient(client))} holds records for ${age} before it sends them`,
      details: [
        `The delay is the usual age of the first record in a batch for ${named("topic", topic)}.`,
        `The broker then needs about ${delay((1000 * busySeconds) / requests.count)}.`,
      ],
      fix: `If you need records sooner, ${linger} in ${theClient(client)}.`,
    };
  },
};

function isDelayed(producer: Producer): boolean {
  const { ages, freshestMs } = producer;
  if (ages.count < MIN_REQUESTS || freshestMs <= -CLOCK_ERROR_MS) return false;
  if (freshestMs < FRESH_MS) return isEven(producer) || isRising(producer, 0);
  // A capture that starts late has no fresh record. An offset of the clock doesn't explain an age that rises.
  return freshestMs < MAX_AGE_MS && isSaturated(producer) && isRising(producer, freshestMs);
}

function isSaturated({ busySeconds, requests }: Producer): boolean {
  return busySeconds >= 0.8 * requests.seconds;
}

/** Streams and Connect keep the timestamps of their input, and so may any client that also reads. */
function mayCopyTimestamps(client: SeenClient, ledger: Ledger): boolean {
  const reads = callsOfClient(client, ledger).some(({ fruitful }) => fruitful > 0);
  return reads || client.framework === "Streams" || client.framework === "Connect";
}

function isEven({ ages }: Producer): boolean {
  const low = percentileOf([ages], 0.25);
  return low >= MIN_AGE_MS && low < MAX_AGE_MS && percentileOf([ages], 0.75) <= 1.25 * low;
}

/** Late events make single ages high. In a backlog, even the lowest age rises in each quarter of the requests. */
function isRising({ ages, requests }: Producer, startMs: number): boolean {
  const points = ages.points.map(([, age]) => age - startMs);
  const startOf = (quarter: number): number => Math.round((quarter * points.length) / 4);
  const lows = [0, 1, 2, 3].map((quarter) =>
    points
      .slice(startOf(quarter), startOf(quarter + 1))
      .reduce((low, age) => Math.min(low, age), Number.POSITIVE_INFINITY),
  );
  const last = points.at(-1)!;
  const keepsRising = lows.every((low, i) => i === 0 || low > lows[i - 1]!);
  const fitsTime = last - lows[0]! <= 1000 * requests.seconds + FRESH_MS;
  return last >= BACKLOG_MS && fitsTime && keepsRising && lows[0]! < last / 4 && lows[3]! > last / 4;
}

function factsOf({
  client,
  topic,
  ages,
  requests,
}: Producer): Pick<Description, "subjects" | "affects" | "dependsOn" | "during" | "evidence" | "picture"> {
  return {
    subjects: [client.name, topic],
    affects: [client.name],
    dependsOn: [client.broker],
    during: [requests.first, requests.last],
    evidence: [ages.points.at(-1)![2]],
    picture: timePicture("Age of the first record in a request", [[client.name, ages]], "records"),
  };
}
