import type { Some } from "../../../../core/collections/index.ts";
import { amount, capital, delay, named, times } from "../../../../core/text/index.ts";
import { adjust, nameWithLimits } from "../../../advice/index.ts";
import { type PartitionReader, type PartitionReading, percentileOf } from "../../../ledger/index.ts";
import type { Cause, Check, Description } from "../../check.ts";
import { countPicture, timePicture } from "../../picture.ts";
import { theClient, theReader, who } from "../../words.ts";

type Delayed = { reading: PartitionReading; reader: PartitionReader };

const MIN_RESPONSES = 3;
/** It's twice the default of `fetch.max.wait.ms`. */
const MIN_DELAY_MS = 1000;
/** A consumer may collect records for a few seconds on purpose. */
const PROBLEM_MS = 5000;

/** Records wait in the broker before a consumer fetches them. */
export const deliveryDelay: Check<Delayed> = {
  id: "delivery-delay",
  role: "symptom",
  find: ({ readings }) =>
    readings.flatMap((reading) =>
      reading.readers
        // A client without a group, such as Spark, may read in batches on a schedule.
        .filter((reader) => waitsForBytes(reader) || (reading.group !== undefined && isLate(reader)))
        .map((reader) => ({ reading, reader })),
    ),
  keyOf: ({ reading }) => `${reading.named.topic} ${reading.group}`,
  describe(all) {
    const [{ reading, reader }] = all;
    const { client, isReadCommitted, partition } = reader;
    const isHeld = isReadCommitted && partition.longestHeldSeconds * 1000 >= MIN_DELAY_MS;
    return {
      ...factsOf(all),
      isNote: true,
      summary: `${capital(theReader(reading.group, client))} gets the records of ${named("topic", reading.named.topic)} ${delay(medianOf(all))} late`,
      details: [
        `That delay is the usual time from a Produce request to the Fetch response for ${theClient(client)}.`,
        isHeld
          ? "With read_committed, records wait for the end of their transaction."
          : "The consumer may be busy or pause between polls. With acks=1, a slow follower also delays records.",
      ],
      fix: isHeld
        ? "If you need records sooner, commit transactions more often."
        : "If you need records sooner, compare with another consumer of the topic. If that consumer gets them at once, poll more often in the delayed consumer.",
    };
  },
};

/** The broker holds each Fetch until its time is up, because the consumer asks for more bytes than have arrived. */
export const fetchDelay: Cause<Delayed> = {
  id: "fetch-delay",
  fits: ({ reader }) => waitsForBytes(reader),
  keyOf: ({ reader }) => reader.client.name,
  describe(all) {
    const [{ reading, reader }] = all;
    const { client, minBytes, maxWaitMs } = reader;
    const waits = reader.fullWaits!;
    const median = medianOf(all);
    return {
      ...factsOf(all),
      ...(Number.isNaN(median) && {
        picture: countPicture("Responses after the full wait", client.name, waits, "minBytes"),
      }),
      isNote: maxWaitMs < PROBLEM_MS,
      summary: `Records of ${named("topic", reading.named.topic)} wait up to ${delay(maxWaitMs)} for ${theClient(client)}`,
      details: [
        `${who(client)} asks for at least ${amount(minBytes)} bytes. It got fewer bytes ${times(waits.count)}, ${waits.count > 1 ? "each time " : ""}after the full wait.`,
        !Number.isNaN(median) && `A record usually waits ${delay(median)} in the broker.`,
      ],
      fix: `${capital(adjust("lower", client, "fetch.min.bytes", minBytes))} or ${client.library ? nameWithLimits(client, "fetch.max.wait.ms", maxWaitMs) : "fetch.max.wait.ms"} in ${theClient(client)}.`,
      evidence: waits.evidence,
      fields: ["minBytes", "maxWaitMs"],
    };
  },
};

function waitsForBytes({ fullWaits, maxWaitMs, pace }: PartitionReader): boolean {
  // A short capture has few long waits, and the request itself proves their cause.
  const fewest = maxWaitMs >= PROBLEM_MS ? 1 : MIN_RESPONSES;
  return maxWaitMs >= MIN_DELAY_MS && (fullWaits?.count ?? 0) >= Math.max(fewest, pace.steps / 2);
}

function isLate({ delays, rewinds }: PartitionReader): boolean {
  // A record that is fetched again isn't late.
  return !rewinds.latest && delays.count >= MIN_RESPONSES && percentileOf([delays], 0.25) >= MIN_DELAY_MS;
}

function medianOf(all: readonly Delayed[]): number {
  return percentileOf(
    all.map(({ reader }) => reader.delays),
    0.5,
  );
}

function factsOf(all: Some<Delayed>): Pick<Description, "subjects" | "evidence" | "picture"> {
  const [{ reading, reader }] = all;
  return {
    subjects: [reading.named.topic, reading.group, ...all.map((own) => own.reader.client.name)],
    evidence: [reader.delays.points.at(-1)?.[2] ?? 0],
    picture: timePicture(
      "Time from Produce to Fetch",
      all.map((own) => [own.reading.named.name, own.reader.delays]),
      "records",
    ),
  };
}
