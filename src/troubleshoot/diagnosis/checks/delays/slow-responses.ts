import { highest, type Some } from "../../../../core/collections/index.ts";
import { amount, capital, delay, duration, listed, named } from "../../../../core/text/index.ts";
import { type Call, type Ledger, type Occurrences, percentileOf } from "../../../ledger/index.ts";
import type { Cause, Check, Description } from "../../check.ts";
import { lookup, partitionsOfTopic } from "../../lookups.ts";
import { timePicture } from "../../picture.ts";
import { theBroker, theClients, who } from "../../words.ts";
import { followerText, laggardOf, replicaAdvice } from "../slow-replica.ts";

const MIN_RESPONSES = 3;
/** A broker that starts, or a leader that moves, is slow for a shorter time. */
const MIN_SECONDS = 10;
/** That share of the responses must be slow. If they take seconds, half as many are enough. */
const MIN_SHARE = 0.5;
/** From here on, a client that waits for each response gets almost nothing done. */
const PROBLEM_MS = 1000;

/** Only these hold up records. A broker may need seconds to create a topic. */
const URGENT = /^(?:Produce|(?:Share)?Fetch|ShareAcknowledge|Metadata)$|Heartbeat$|OffsetCommit$|Txn$/;
/** So many calls are enough to see whether a broker is fast for others. */
const MAX_COMPARED = 100;

/** Long polls don't show how fast a broker is. */
const neverSlowIn = ({ calls }: Ledger): Call[] =>
  [...calls.all.values()].filter(({ slow, api, lastHeard }) => !slow && lastHeard > 0 && !api.endsWith("Fetch"));
const fastCallsAt = lookup(neverSlowIn, ({ broker }) => broker);
const fastCallsOnPath = lookup(neverSlowIn, pathOf);

/** Many responses take long, although the broker has no reason to wait. */
export const slowResponses: Check<Call> = {
  id: "slow-responses",
  role: "symptom",
  find: ({ calls }) =>
    [...calls.all.values()].filter(isSlow).sort((a, b) => b.slow!.responses.count - a.slow!.responses.count),
  keyOf: ({ broker }) => broker,
  describe(calls, ledger) {
    const [{ broker, slow, client, api }] = calls;
    const isLossy = 2 * slow!.resent >= slow!.responses.count;
    const clients = new Set(calls.map(({ client }) => client));
    const fast = fastCallsAt(broker, ledger).filter((other) => !clients.has(other.client) && isDuring(other, calls[0]));
    // Another API can be fast on a broker whose disk is slow, and another client on the same host shares the network.
    const elsewhere = fast.filter((other) => other.api === api && other.client.host !== client.host);
    const isPath = isLossy || elsewhere.length > 0;
    const facts = factsOf(calls, ledger);
    return {
      ...facts,
      summary: `${capital(theBroker(broker, ledger))} responds slowly to ${theClients([...clients])}`,
      details: [
        ...facts.details,
        isLossy &&
          `For ${amount(slow!.resent)} of these requests, TCP retransmitted packets. So the network loses packets.`,
        fast.length > 0 &&
          `The broker responds fast to ${theClients((elsewhere.length > 0 ? elsewhere : fast).map(({ client }) => client))}.`,
      ],
      fix: isPath
        ? "Check the latency, the bandwidth and the packet loss of the network between the client and the broker. Larger batches and compression need fewer round trips."
        : "Either the broker or the network is slow. Capture on the broker's host: if the responses are slow there too, check its load, disk and GC pauses.",
    };
  },
};

/** Only writes that wait for the followers are slow. */
export const slowAcks: Cause<Call> = {
  id: "slow-replica",
  fits(call, ledger) {
    const { api, client, slow } = call;
    const waitsForAll = api === "Produce" && ledger.producers.all.get(client.key)?.acks === -1;
    // If the capture has the followers, one of them must be behind.
    const copied = partitionsOfTopic(call.topic ?? "", ledger).filter(({ followers }) => followers);
    const hasFollowers = ledger.cluster.nodes.size > 1 && (copied.length === 0 || copied.some(laggardOf));
    const isPathFast = fastCallsOnPath(pathOf(call), ledger)
      .slice(0, MAX_COMPARED)
      .some((other) => isDuring(other, call));
    return waitsForAll && hasFollowers && isPathFast && 2 * slow!.resent < slow!.responses.count;
  },
  keyOf: ({ broker }) => broker,
  describe(calls, ledger) {
    const [{ broker, topic, client }] = calls;
    const facts = factsOf(calls, ledger);
    const partition = partitionsOfTopic(topic ?? "", ledger).find(({ stored }) => stored.last?.broker === broker);
    const topics = calls.map((call) => call.topic);
    const advice = replicaAdvice(topic, broker, client, ledger);
    const isProven = partition !== undefined && laggardOf(partition) !== undefined;
    return {
      ...facts,
      ...advice,
      ...(!isProven && {
        fix: `Try a write with acks=1. If that write is slow too, check the leader's disk and the bandwidth to the leader. If the write is fast, a follower is behind. ${advice.fix}`,
      }),
      summary: `Writes to ${named("topic", topics)} are slow${isProven ? ", because a follower is behind" : ""}`,
      details: [
        ...facts.details,
        "These writes use acks=all. Other requests to that broker are fast.",
        partition && followerText(partition),
      ],
    };
  },
};

function isSlow(call: Call): boolean {
  const { slow, client, api } = call;
  // A broker delays a failed login on purpose.
  if (!slow || client.throttles || api === "SaslAuthenticate") return false;
  const share = percentileOf([slow.latencies], 0.5) < PROBLEM_MS ? MIN_SHARE : MIN_SHARE / 2;
  return (
    slow.responses.count >= MIN_RESPONSES && bulkSecondsOf(slow.responses) >= MIN_SECONDS && shareOf(call) >= share
  );
}

/** The time in which nine in ten came. One late straggler doesn't make a short burst last. */
function bulkSecondsOf({ count, first, last, series }: Occurrences): number {
  return (series.points.find(([, seen]) => seen > 0.9 * count)?.[0] ?? last) - first;
}

/** The share of slow responses, from the first of them to the last. */
function shareOf({ slow, requests: { series } }: Call): number {
  const { count, first, last } = slow!.responses;
  return count / Math.max(series.at(last) - series.at(first) + 1, count);
}

function pathOf({ client, broker }: Call): string {
  return `${client.host} ${broker}`;
}

/** Whether a call has a request in the time when another one was slow. */
function isDuring({ requests: { series } }: Call, { slow }: Call): boolean {
  return series.at(slow!.responses.last) - series.at(slow!.responses.first) >= 1;
}

function factsOf(calls: Some<Call>, { end }: Ledger): Omit<Description, "summary" | "fix"> {
  const medianOf = ({ slow }: Call): number => percentileOf([slow!.latencies], 0.5);
  const weightOf = (call: Call): number => medianOf(call) * shareOf(call);
  const urgent = calls.filter(({ api }) => URGENT.test(api));
  const worst = highest(urgent, weightOf) ?? highest(calls, weightOf);
  const { client, api, broker, slow } = worst;
  const { responses } = slow!;
  const isOver = Math.min(end, client.last) - responses.last > MIN_SECONDS;
  return {
    isNote: isOver || urgent.length === 0 || medianOf(worst) < PROBLEM_MS,
    subjects: [broker, ...calls.flatMap((call) => [call.client.name, call.group ?? call.topic])],
    during: [responses.first, responses.last],
    details: [
      `${who(client)} waited about ${delay(medianOf(worst))} for ${api}, ${amount(responses.count)} times in ${duration(responses.seconds)}.`,
      calls.some((call) => call.api !== api) && `The slow APIs are ${listed(calls.map((call) => call.api))}.`,
    ],
    evidence: responses.evidence,
    picture: timePicture(
      "Slow responses, without the wait of long polls",
      calls.map((call) => [`${call.client.name}: ${call.api}`, call.slow!.latencies]),
    ),
  };
}
