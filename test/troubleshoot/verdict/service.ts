// A service that reads topic `orders` as group `billing`, and writes topic `invoices`.
import type { TestPlan } from "../../../src/troubleshoot/verdict/index.ts";
import { numbered, scene } from "./scene.ts";

export const FAILED_COMMIT = "OffsetCommit error=REBALANCE_IN_PROGRESS skip=1 times=1";
export const EACH = "each orders -> invoices";
export const BY_KEY = `${EACH} by key`;
export const FAN_OUT = "each orders -> 2 invoices by key";
export const ORDERS = numbered(10).map((key) => `${key}:order`);

/**
 * Fills the input through the tap, trusts that topic, and plays a service.
 * @param hasIds whether each output has a new ID
 * @param results the output for each of the orders
 */
export function play(steps: string, plan: TestPlan = {}, hasIds = false, orders = ORDERS, results = orders) {
  const own = scene();
  own.startTest({ trust: ["orders"], ...plan });
  own.connect("test").send(orders);
  serve(own, steps, hasIds, results);
  return own;
}

/** Plays steps such as `start 0-5 commit5`. A range writes an output for those inputs. */
export function serve(own: ReturnType<typeof scene>, steps: string, hasIds = false, results = ORDERS): void {
  let service = own.connect("service");
  for (const step of steps.split(" ")) {
    const [from = 0, to] = step.match(/\d+/g)?.map(Number) ?? [];
    const outputs = results.slice(from, to).map((order) => (hasIds ? `${order} ${own.clock.ms}` : order));
    if (step === "start") {
      service.close("client");
      service = own.connect("service").join();
    } else if (step.startsWith("commit")) service.commit(from);
    else if (step.startsWith("seek")) service.fetch(from);
    else if (step === "heartbeat") service.heartbeat();
    else if (step === "idle") own.pass(10_000);
    else if (step === "outage") own.watch.addOutage(own.clock.ms * 1000);
    else service.send(outputs, { topic: step.startsWith("dlq") ? "dlq" : "invoices" });
  }
}

export const SAFE = "start 0-5 commit5 5-10 commit10";
export const REPEATING = "start 0-3 commit3 3-5 start 3-10 commit10";
export const SKIPPING = "start commit5 0-3 start 5-10 commit10";
export const BOTH = "start 0-2 start commit5 0-3 start 5-10 commit10";
