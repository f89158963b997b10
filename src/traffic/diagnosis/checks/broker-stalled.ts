import { formatMs, formatTime } from "../../analysis/index.ts";
import type { IncidentCheck } from "../finding.ts";
import type { Broker } from "../model/brokers.ts";
import { duration, times } from "../words.ts";

interface BrokerStalledFacts {
  broker: Broker;
  others: Broker[];
  usualMs: number;
  /** The longest first. */
  stalls: { start: number; seconds: number; evidence: number[] }[];
}

/** A stall is this many times as long as the broker's usual latency. */
const MIN_FACTOR = 20;
/** Every consumer misses a heartbeat in this time. It's the default of `heartbeat.interval.ms`. */
const MIN_SECONDS = 3;

/** A broker stops responding for a while. */
export const brokerStalled: IncidentCheck<BrokerStalledFacts> = {
  id: "broker-stalled",
  *find({ brokers }) {
    for (const broker of brokers.all.values()) {
      const usualMs = broker.latencies.percentile(0.5);
      const limit = Math.max(MIN_SECONDS, (MIN_FACTOR * usualMs) / 1000);
      const stalls = broker.silences.all.flatMap(({ end, witnesses }) => {
        const overdue = [...witnesses.values()].filter(
          ({ exchange, due, gaveUp = end }) => exchange && Math.min(gaveUp, end) - due >= limit / 4,
        );
        const start = overdue.reduce((first, { due }) => Math.min(first, due), end);
        // One connection can hang for reasons of its own, and so can requests that wait for other brokers.
        const isGeneral =
          overdue.some((a) =>
            overdue.some((b) => a !== b && a.due <= b.due && b.due + limit / 4 <= (a.gaveUp ?? end)),
          ) &&
          overdue.some((own) => own.isEstablished) &&
          overdue.some((own) => !own.needsOthers);
        return isGeneral && end - start >= limit
          ? [{ start, seconds: end - start, evidence: overdue.map(({ exchange }) => exchange!) }]
          : [];
      });
      if (stalls.length > 0)
        yield {
          broker,
          usualMs,
          stalls: stalls.sort((a, b) => b.seconds - a.seconds),
          others: [...brokers.all.values()].filter(({ latencies }) => latencies.count > 0),
        };
    }
  },
  describe({ broker, usualMs, stalls, others }) {
    const { start, seconds, evidence } = stalls[0]!;
    const lines = [...new Set([broker, ...others])]
      .slice(0, 6)
      .map(({ address, slowest }) => ({ label: address, points: slowest.points, fields: [] }));
    return {
      subjects: [broker.address],
      summary: `Broker ${broker.address} stopped responding for ${duration(seconds)}`,
      details: [
        `From ${formatTime(start * 1000).slice(11, 19)} UTC on, requests waited on ${evidence.length} connections. It usually responds in ${formatMs(usualMs)} ms.`,
        stalls.length > 1 && `That happened at least ${times(stalls.length)}.`,
      ],
      fix: "Check the broker's GC pauses, disk and CPU limits at that time. If you captured on another host, it may be the network too.",
      evidence,
      picture: { title: "Latency by broker, without long polls", unit: "ms", lines },
    };
  },
};
