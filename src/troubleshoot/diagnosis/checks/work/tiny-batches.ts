import { amount, capital, duration } from "../../../../core/text/index.ts";
import { adjust, behaviourOf, findSetting } from "../../../advice/index.ts";
import type { Producer, SeenClient } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

const MIN_REQUESTS = 100;
/** Requests per second. From here on, waiting 100 ms for more records would halve them. */
const MIN_RATE = 20;
/** Below this share of time with a waiting request, that is only wasteful. Above it, it limits the producer. */
const BUSY_SHARE = 0.25;
/** A broker can be slow for a few seconds, so a shorter time needs twice that share. */
const BRIEF_SECONDS = 10;
/** A producer that sends more of its requests before the last response doesn't wait for responses. */
const MAX_OVERLAP_SHARE = 0.05;
/** An eighth of the default `batch.size`. */
const SMALL_BYTES = 2048;

/** A producer sends a request for each small record. */
export const tinyBatches: Check<Producer> = {
  id: "tiny-batches",
  find: ({ producers }) => [...producers.all.values()].filter(sendsTinyBatches),
  describe: ([{ client, requests, records, bytes, busySeconds, overlaps }]) => ({
    isNote: !isHeldUp(requests, busySeconds, overlaps),
    subjects: [client.name],
    during: [requests.first, requests.last],
    summary: `${capital(theClient(client))} sends a request for ${records > requests.count ? "nearly " : ""}every record`,
    details: [
      `${who(client)} sent ${amount(records)} records in ${amount(requests.count)} requests, in ${duration(requests.seconds)}.`,
      `A request has ${amount(bytes / requests.count)} bytes of records on average. The producer had a request in flight ${Math.min(Math.round((100 * busySeconds) / requests.seconds), 100)} % of the time.`,
    ],
    fix: adviseOnBatching(client, isHeldUp(requests, busySeconds, overlaps)),
    evidence: requests.evidence,
    picture: countPicture("Produce requests", client.name, requests, "records"),
  }),
};

function adviseOnBatching(client: SeenClient, isWaiting: boolean): string {
  const batching = batchingOf(client);
  // Such a library can lose records if its sends overlap.
  if (behaviourOf(client).mixesUpSends) return `${capital(batching)}.`;
  const sendAsynchronously = "If the application waits for each record, send asynchronously.";
  return isWaiting ? `${sendAsynchronously} Otherwise ${batching}.` : `${capital(batching)}. ${sendAsynchronously}`;
}

function isHeldUp({ seconds, count }: Producer["requests"], busySeconds: number, overlaps: number): boolean {
  if (overlaps > MAX_OVERLAP_SHARE * count) return false;
  return busySeconds >= (seconds < BRIEF_SECONDS ? 2 : 1) * BUSY_SHARE * seconds;
}

/** Whether a producer sends many requests, most with one small record. */
export function sendsTinyBatches({ requests: { count, seconds }, records, bytes }: Producer): boolean {
  const isFrequent = count >= MIN_REQUESTS && seconds > 0 && count / seconds >= MIN_RATE;
  const mostHaveOneRecord = records < 1.5 * count;
  const areSmall = bytes < SMALL_BYTES * count;
  return isFrequent && mostHaveOneRecord && areSmall;
}

function batchingOf(client: SeenClient): string {
  if (!client.library) return "send many records in one call, or let the client collect them";
  if (!findSetting(client, "linger.ms")) return "pass many messages to one send()";
  const { blockingSendCall } = behaviourOf(client);
  if (blockingSendCall) return `pass many messages to one ${blockingSendCall} call`;
  return adjust("raise", client, "linger.ms");
}
