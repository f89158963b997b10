import { adjust, findSetting } from "../../../../causes/advice/index.ts";
import { capital, delay, duration, named } from "../../../../core/text/index.ts";
import { type Producer, percentileOf } from "../../../ledger/index.ts";
import type { Cause, Check, Description } from "../../check.ts";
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

/** Records wait in the producer. An application can set timestamps itself, so only a rising or an even age counts. */
export const producerDelay: Check<Producer> = {
  id: "producer-backlog",
  role: "symptom",
  find: ({ producers }) =>
    [...producers.all.values()].filter((producer) => {
      const { ages, freshestMs } = producer;
      const isTrusted = ages.count >= MIN_REQUESTS && freshestMs > -CLOCK_ERROR_MS && freshestMs < FRESH_MS;
      return isTrusted && (isEven(producer) || isRising(producer));
    }),
  describe([producer]) {
    const { client, topic, ages, requests, busySeconds } = producer;
    const isSaturated = busySeconds >= 0.8 * requests.seconds;
    return {
      ...factsOf(producer),
      isNote: !isSaturated,
      summary: `Records for ${named("topic", topic)} pile up in ${theClient(client)}`,
      details: [
        `${who(client)} sent its last records ${delay(ages.points.at(-1)![1])} after their timestamps. That time rose for ${duration(requests.seconds)}.`,
        isSaturated
          ? "It always has a request waiting, so it sends as fast as it can. Its buffer will fill, or records will expire."
          : "It could send faster. If it copies the timestamps of its input, it falls behind there.",
      ],
      fix: "Send larger batches with compression, allow more requests in flight, and check the network and the broker's latency.",
    };
  },
};

/** Each batch waits for the same time. */
export const lingerDelay: Cause<Producer> = {
  id: "linger-delay",
  fits: isEven,
  describe([producer]) {
    const { client, topic, ages, requests, busySeconds } = producer;
    const age = delay(percentileOf([ages], 0.5));
    const linger =
      findSetting(client, "linger.ms") || !client.library
        ? adjust("lower", client, "linger.ms")
        : "the time for which it collects records";
    return {
      ...factsOf(producer),
      isNote: true,
      summary: `${capital(theClient(client))} holds records for ${age} before it sends them`,
      details: [
        `That is the usual age of the first record in its batches for ${named("topic", topic)}.`,
        `The broker then needs about ${delay((1000 * busySeconds) / requests.count)}.`,
      ],
      fix: `If you need records sooner, ${linger} in ${theClient(client)}.`,
    };
  },
};

function isEven({ ages }: Producer): boolean {
  const low = percentileOf([ages], 0.25);
  return low >= MIN_AGE_MS && percentileOf([ages], 0.75) <= 1.25 * low;
}

/** Late events make single ages high. In a backlog, even the lowest age rises in each quarter of the requests. */
function isRising({ ages: { points }, requests }: Producer): boolean {
  const startOf = (quarter: number): number => Math.round((quarter * points.length) / 4);
  const lows = [0, 1, 2, 3].map((quarter) =>
    points
      .slice(startOf(quarter), startOf(quarter + 1))
      .reduce((low, [, age]) => Math.min(low, age), Number.POSITIVE_INFINITY),
  );
  const last = points.at(-1)![1];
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
