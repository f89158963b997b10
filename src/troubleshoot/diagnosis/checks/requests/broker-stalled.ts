import { capital, duration, formatMs, times } from "../../../../core/text/index.ts";
import type { Broker, Silence, Witness } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { clock, theBroker } from "../../words.ts";
import { respondedBetween } from "./sign-of-life.ts";

interface BrokerStalledFacts {
  broker: Broker;
  others: Broker[];
  usualMs: number;
  /** The longest first. */
  stalls: Stall[];
}

interface Stall {
  start: number;
  seconds: number;
  evidence: number[];
}

/** A stall is this many times as long as the broker's usual latency. */
const MIN_FACTOR = 20;
/** Every consumer misses a heartbeat in this time. It's the default of `heartbeat.interval.ms`. */
const MIN_SECONDS = 3;

/** A broker stops responding for a while. */
export const brokerStalled: Check<BrokerStalledFacts> = {
  id: "broker-stalled",
  *find({ brokers }) {
    for (const broker of brokers.all.values()) {
      const usualMs = broker.latencies.percentile(0.5);
      const limit = Math.max(MIN_SECONDS, (MIN_FACTOR * usualMs) / 1000);
      const stalls = broker.silences.all.flatMap((silence) => stallIn(silence, limit) ?? []);
      if (stalls.length > 0)
        yield {
          broker,
          usualMs,
          stalls: stalls.sort((a, b) => b.seconds - a.seconds),
          others: [...brokers.all.values()].filter(({ latencies }) => latencies.count > 0),
        };
    }
  },
  describe([{ broker, usualMs, stalls, others }], ledger) {
    const { start, seconds, evidence } = stalls[0]!;
    const peers = others.filter((other) => other !== broker);
    const hasGoneOn = peers.some((other) => respondedBetween(other, start + 1, start + seconds - 1));
    const isShared = !hasGoneOn && peers.some((other) => stallsAt(other, start + seconds / 2));
    const lines = [...new Set([broker, ...others])]
      .slice(0, 6)
      .map(({ address, slowest }) => ({ label: address, points: slowest.points, fields: [] }));
    return {
      subjects: [broker.address],
      during: [
        stalls.reduce((first, own) => Math.min(first, own.start), start),
        stalls.reduce((last, own) => Math.max(last, own.start + own.seconds), 0),
      ],
      summary: `${capital(theBroker(broker.address, ledger))} stopped responding for ${duration(seconds)}`,
      details: [
        `From ${clock(start)} on, requests waited on ${evidence.length} connections. The broker usually responds in ${formatMs(usualMs)} ms.`,
        hasGoneOn && "Other brokers responded meanwhile.",
        isShared && "Another broker was silent at the same time.",
        stalls.length > 1 && `The broker stalled at least ${times(stalls.length)}.`,
      ],
      fix: isShared
        ? "Check what the brokers share: the network or a proxy, their storage, or one machine. A capture on a broker's host shows whether the requests arrived."
        : "Check the broker's GC pauses, disk and CPU limits at that time. If you captured on another host, the network may also be the cause.",
      evidence,
      picture: { title: "Latency by broker, without long polls", unit: "ms", lines },
    };
  },
};

function stallsAt({ silences }: Broker, time: number): boolean {
  return silences.all.some((silence) => {
    const stall = stallIn(silence, MIN_SECONDS);
    return stall !== undefined && stall.start < time && time < silence.end;
  });
}

/** @param limit how long a stall lasts at least, in seconds */
function stallIn({ end, witnesses }: Silence, limit: number): Stall | undefined {
  const minWait = limit / 4;
  const isOverdue = ({ due, gaveUp = end }: Witness): boolean => Math.min(gaveUp, end) - due >= minWait;
  const overdue = [...witnesses.values()].filter((witness) => witness.exchange && isOverdue(witness));
  const start = overdue.reduce((first, { due }) => Math.min(first, due), end);
  const waitTogether = (earlier: Witness, later: Witness): boolean =>
    earlier.due <= later.due && later.due + minWait <= (earlier.gaveUp ?? end);
  // One connection can hang for reasons of its own, and so can requests that wait for other brokers.
  const hitsSeveral = overdue.some((one) => overdue.some((other) => one !== other && waitTogether(one, other)));
  const hadStarted = overdue.some(({ isEstablished }) => isEstablished);
  const isOwnFault = overdue.some(({ needsOthers }) => !needsOthers);
  const isStall = hitsSeveral && hadStarted && isOwnFault && end - start >= limit;
  return isStall ? { start, seconds: end - start, evidence: overdue.map(({ exchange }) => exchange!) } : undefined;
}
