import type { Cluster } from "./cluster.ts";
import type { Call } from "./facts.ts";
import type { Packet } from "./network.ts";

/** What can be wrong with a capture. */
export const DAMAGES = [
  "none",
  "late-start",
  "early-end",
  "one-broker",
  "all-three",
  "drops",
  "one-direction",
] as const;

/** The times and brokers of a capture, and the packets that it has of them. */
export interface View {
  from: number;
  to: number;
  /** Undefined if it has all brokers. */
  broker: number | undefined;
  packets: Packet[];
}

/** Damages a capture. */
export function viewOf(damage: (typeof DAMAGES)[number], all: readonly Packet[], cluster: Cluster): View {
  const { dice, network, brokers } = cluster;
  const has = (kind: typeof damage): boolean => damage === kind || damage === "all-three";
  const from = has("late-start") ? dice.between(0, network.now / 2) : 0;
  const to = has("early-end") ? dice.between(Math.ceil(network.now / 2), network.now) : Number.POSITIVE_INFINITY;
  const broker = has("one-broker") && brokers.length > 1 ? dice.pick(brokers) : undefined;
  const drops = damage === "drops" ? dice.pick([0.002, 0.01, 0.1]) : 0;
  const missing = damage === "one-direction" ? dice.pick(["client", "broker"]) : undefined;
  const packets = all.filter(
    (packet) =>
      packet.time >= from &&
      packet.time <= to &&
      packet.broker === (broker ?? packet.broker) &&
      packet.from !== missing &&
      !(packet.hasData && dice.chance(drops)),
  );
  return { from, to, broker, packets };
}

/** Whether the request and the response are within the times and brokers of a capture. */
export function isInView(call: Call, { from, to, broker = call.broker }: View): boolean {
  return call.start >= from && call.end <= to && call.broker === broker;
}
