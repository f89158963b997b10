import { findSetting, setting } from "../advice/setting-text.ts";
import type { IncidentCheck } from "../finding.ts";
import type { SeenClient } from "../model/clients.ts";
import type { Producer } from "../model/producers.ts";
import { countPicture } from "../picture.ts";
import { amount, duration, who } from "../words.ts";
import { connectionChurn } from "./connection-churn.ts";

const MIN_REQUESTS = 100;
/** Requests per second. From here on, waiting 100 ms for more records would halve them. */
const MIN_RATE = 20;
/** An eighth of the default `batch.size`. */
const SMALL_BYTES = 2048;

/** A producer sends a request for each small record. */
export const tinyBatches: IncidentCheck<Producer> = {
  id: "tiny-batches",
  causes: [connectionChurn],
  find: ({ producers }) => [...producers.all.values()].filter(sendsTinyBatches),
  describe: ({ client, requests, records, bytes }) => ({
    subjects: [client.name],
    summary: `${client.name} sends a request for ${records > requests.count ? "nearly " : ""}every record`,
    details: [
      `${who(client)} sent ${amount(records)} records in ${amount(requests.count)} requests, in ${duration(requests.seconds)}.`,
      `A request has ${amount(bytes / requests.count)} bytes of records on average.`,
    ],
    fix: `Don't wait for each record. ${batchingOf(client)}`,
    evidence: requests.evidence,
    picture: countPicture("Produce requests", client.name, requests, "records"),
  }),
};

function sendsTinyBatches({ requests: { count, seconds }, records, bytes }: Producer): boolean {
  const isFrequent = count >= MIN_REQUESTS && seconds > 0 && count / seconds >= MIN_RATE;
  const mostHaveOneRecord = records < 1.5 * count;
  const areSmall = bytes < SMALL_BYTES * count;
  return isFrequent && mostHaveOneRecord && areSmall;
}

function batchingOf(client: SeenClient): string {
  if (!client.library) return "Send many records in one call, or let the client collect them.";
  if (!findSetting(client, "linger.ms")) return "Pass many messages to one send().";
  return `Send asynchronously, and raise ${setting(client, "linger.ms")}.`;
}
