import { expect, test } from "vitest";
import { scene } from "./scene.ts";

const RULES = [
  "Produce disconnect after chance=4%",
  "Produce disconnect before chance=4%",
  "Produce truncate chance=2%",
  "Produce error=NOT_LEADER_OR_FOLLOWER chance=5%",
  "Produce error=REQUEST_TIMED_OUT chance=3%",
  "Produce delay=1ms..400ms chance=5%",
  "Produce delay=1ms..400ms after chance=5%",
];
const TIMEOUT_MS = 200;

/** Plays a producer without idempotence. Its habits come from the seed. */
function produce(seed: number) {
  const [inFlight, retries, keepsTimestamps] = [seed % 2 ? 3 : 1, [0, 1, 99][seed % 3]!, seed % 5 < 3];
  const { connect, pass, report, broker, clock } = scene(
    RULES.filter((_, i) => (seed >> i) % 2 === 1),
    seed,
  );
  const all = Array.from({ length: 60 }, (_, i) => ({ values: [`${2 * i}`, `${2 * i + 1}`], tries: 0, timestamp: 0 }));
  const confirmed = new Set<string>();
  let queue = [...all];
  let connection = connect();
  while (queue.length > 0) {
    if (!connection.isOpen) connection = connect();
    const flight = queue.splice(0, inFlight).flatMap((batch) => {
      batch.timestamp = (keepsTimestamps && batch.timestamp) || clock.ms;
      if (!connection.isOpen) return { batch, id: 0 };
      batch.tries++;
      return { batch, id: connection.write(batch.values, { timestamp: batch.timestamp }) };
    });
    const isWaiting = () => connection.isOpen && flight.some(({ id }) => !connection.results.has(id));
    for (let waited = 0; waited < TIMEOUT_MS && isWaiting(); waited += 5) pass(5);
    if (isWaiting()) connection.close("client");
    const failed = flight.filter(({ id }) => connection.results.get(id)?.[0] !== 0).map(({ batch }) => batch);
    for (const { batch } of flight) if (!failed.includes(batch)) for (const value of batch.values) confirmed.add(value);
    queue = [...failed.filter(({ tries }) => tries <= retries), ...queue];
    pass(5);
  }
  return { records: report().records, log: broker.logs[0]!, confirmed };
}

test("in 384 random runs, the counts are those of the broker's log", () => {
  const harms = new Set<string>();
  for (let seed = 0; seed < 384; seed++) {
    const { records, log, confirmed } = produce(seed);
    const stored = [...new Set(log)];
    const expected = {
      sent: 120,
      stored: stored.length,
      lost: 0,
      givenUp: 120 - stored.length,
      writtenTwice: stored.filter((value) => log.indexOf(value) !== log.lastIndexOf(value)).length,
      reordered: stored.filter((value, i) => stored.slice(0, i).some((earlier) => Number(earlier) > Number(value)))
        .length,
      unconfirmed: stored.filter((value) => !confirmed.has(value)).length,
    };
    expect(records, `seed ${seed}`).toEqual(expected);
    for (const [name, count] of Object.entries(expected)) if (count > 0) harms.add(name);
  }
  expect([...harms].sort()).toEqual(["givenUp", "reordered", "sent", "stored", "unconfirmed", "writtenTwice"]);
});
