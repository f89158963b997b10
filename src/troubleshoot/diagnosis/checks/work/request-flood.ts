import { amount, amountOf, capital, duration } from "../../../../core/text/index.ts";
import { adjust, nameWithLimits } from "../../../advice/index.ts";
import type { Call, Ledger } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { lookup } from "../../lookups.ts";
import { countPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

const MIN_SECONDS = 5;
/** Requests per second. A client that retries with the usual backoff of 100 ms stays below it. */
const MIN_RATE = 15;
/** From here on, the client does little else, and takes a broker's thread. */
const PROBLEM_RATE = 100;
/** These carry records, or come once for each transaction. */
const CARRIERS = /^(?:Produce|ShareAcknowledge|FetchSnapshot)$|Txn/;

/** These only waste time, or come from many consumers with one client ID. */
const ROUTINE = /OffsetCommit$|Heartbeat$/;

const readersOf = lookup(
  ({ readers }) => readers.all.values(),
  ({ client }) => client,
);

/** A client sends many requests that move no records. */
export const requestFlood: Check<Call> = {
  id: "request-flood",
  role: "symptom",
  find: (ledger) =>
    [...ledger.calls.all.values()].filter((call) => isFlood(call, ledger)).sort((a, b) => rateOf(b) - rateOf(a)),
  keyOf: ({ client }) => client.name,
  describe([call], ledger) {
    const { client, api, requests, fruitful, topic, group } = call;
    const isFetch = isFetching(call);
    // A short wait may be meant to save time.
    const mayBeIntended = isFetch ? waitMsOf(call, ledger) > 0 : ROUTINE.test(api);
    return {
      isNote: mayBeIntended || rateOf(call) < PROBLEM_RATE,
      subjects: [client.name, group ?? topic],
      during: [requests.first, requests.last],
      summary: `${capital(theClient(client))} sends ${amount(rateOf(call))} ${isFetch ? "empty " : ""}${api} requests a second`,
      details: [
        `${who(client)} sent ${amountOf(requests.count, "request")} in ${duration(requests.seconds)}.`,
        isFetch && `${fruitful === 0 ? "None" : `Only ${amount(fruitful)}`} of them got records.`,
      ],
      fix: fixOf(call, ledger),
      evidence: requests.evidence,
      picture: countPicture(`${api} requests`, client.name, requests),
    };
  },
};

function isFlood(call: Call, ledger: Ledger): boolean {
  const { api, requests, answered, fruitful } = call;
  if (requests.seconds < MIN_SECONDS || CARRIERS.test(api) || rateOf(call) < MIN_RATE) return false;
  if (!isFetching(call)) return true;
  const areEmpty = 2 * answered > requests.count && 10 * fruitful < answered;
  // With a longer wait, so many requests come from several consumers with one client ID.
  return areEmpty && waitMsOf(call, ledger) <= 1000 / MIN_RATE;
}

function isFetching({ api }: Call): boolean {
  return api === "Fetch" || api === "ShareFetch";
}

/** How long a client lets the broker wait for records. Infinite for a follower. */
function waitMsOf({ client }: Call, ledger: Ledger): number {
  const waits = readersOf(client, ledger).map(({ maxWaitMs, minBytes, share, fetched }) => {
    if (fetched.last === undefined) return Number.POSITIVE_INFINITY;
    return minBytes > 0 || share ? maxWaitMs : 0;
  });
  return waits.reduce((shortest, wait) => Math.min(shortest, wait), Number.POSITIVE_INFINITY);
}

function fixOf(call: Call, ledger: Ledger): string {
  const { client, api } = call;
  if (
    api === "Fetch" &&
    readersOf(client, ledger).some(({ minBytes, maxWaitMs }) => minBytes === 0 && maxWaitMs > 1000 / MIN_RATE)
  )
    return `The Fetch requests ask for a minimum of 0 bytes, so the broker never waits. Set ${nameWithLimits(client, "fetch.min.bytes")} to 1.`;
  if (isFetching(call))
    return `Let the broker wait for records: ${adjust("raise", client, "fetch.max.wait.ms")}, and keep ${nameWithLimits(client, "fetch.min.bytes")} at 1 or more.`;
  if (api === "OffsetCommit")
    return "Commit after each batch of records or every few seconds, and not after each record.";
  return `Find the loop or the setting that makes ${theClient(client)} ask so often. If the application makes a new client each time, reuse one client instead.`;
}

function rateOf({ requests, fruitful }: Call): number {
  return (requests.count - fruitful) / requests.seconds;
}
