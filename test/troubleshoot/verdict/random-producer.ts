// A producer whose habits and faults come from a seed.
import type { TapListener } from "../../../src/troubleshoot/tap/index.ts";
import { scene } from "./scene.ts";

export const RULES = [
  "Produce disconnect after chance=4%",
  "Produce disconnect before chance=4%",
  "Produce truncate chance=2%",
  "Produce error=NOT_LEADER_OR_FOLLOWER chance=5%",
  "Produce error=REQUEST_TIMED_OUT chance=3%",
  "Produce delay=1ms..400ms chance=5%",
  "Produce delay=1ms..400ms after chance=5%",
];
const TIMEOUT_MS = 200;
const DUPLICATE_SEQUENCE_NUMBER = 46;

interface Options {
  rules?: string[];
  batchCount?: number;
  isIdempotent?: boolean;
  listeners?: TapListener[];
  /** Sets how the broker responds to the next requests. */
  beforeFlight?(broker: ReturnType<typeof scene>["broker"]): void;
}

/** Sends batches of two numbers, which count up from 0. */
export function produce(seed: number, options: Options = {}) {
  const { rules = RULES.filter((_, i) => (seed >> i) % 2 === 1), batchCount = 60, isIdempotent = false } = options;
  const [inFlight, retries, keepsTimestamps] = [seed % 2 && !isIdempotent ? 3 : 1, [0, 1, 99][seed % 3]!, seed % 5 < 3];
  const { connect, pass, report, finalReport, broker, clock } = scene(rules, seed, options.listeners);
  const confirmed = new Set<string>();
  let queue = Array.from({ length: batchCount }, (_, i) => ({
    values: [`${2 * i}`, `${2 * i + 1}`],
    sequence: isIdempotent ? 2 * i : -1,
    tries: 0,
    timestamp: 0,
  }));
  let connection = connect();
  while (queue.length > 0) {
    if (!connection.isOpen) connection = connect();
    options.beforeFlight?.(broker);
    const flight = queue.splice(0, inFlight).flatMap((batch) => {
      batch.timestamp = (keepsTimestamps && batch.timestamp) || clock.ms;
      if (!connection.isOpen) return { batch, id: 0 };
      batch.tries++;
      return { batch, id: connection.write(batch.values, { timestamp: batch.timestamp, sequence: batch.sequence }) };
    });
    const isWaiting = () => connection.isOpen && flight.some(({ id }) => !connection.results.has(id));
    for (let waited = 0; waited < TIMEOUT_MS && isWaiting(); waited += 5) pass(5);
    if (isWaiting()) connection.close("client");
    const isSuccess = (id: number) => [0, DUPLICATE_SEQUENCE_NUMBER].includes(connection.results.get(id)?.[0] ?? -1);
    const failed = flight.filter(({ id }) => !isSuccess(id)).map(({ batch }) => batch);
    for (const { batch } of flight) if (!failed.includes(batch)) for (const value of batch.values) confirmed.add(value);
    queue = [...failed.filter(({ tries }) => tries <= retries), ...queue];
    pass(5);
  }
  return { connect, pass, report, finalReport, log: broker.logs[0]!, confirmed };
}
