import { expect, test } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { Injector, RuleBook, readScenario } from "../../../src/live/faults/index.ts";
import { produce, produced, scriptedLink } from "./scripted-link.ts";

const LATE_STOP = "Produce stop after times=1";
/** Longer than some records take, so a stop that counted from the request would come too early. */
const WRITE_MS = 30;
const RESTART_MS = 5000;

/** A tap with a scripted clock, whose program has unfinished input until the test says otherwise. */
function scriptedTap(rules: string[]) {
  const program = { isBusy: true };
  const injector = new Injector(new RuleBook(1, true), () => program.isBusy);
  const tap = scriptedLink(rules, injector);
  let correlationId = 0;
  const write = (): void => {
    tap.client(produce(++correlationId));
    tap.clock.ms += WRITE_MS;
    tap.broker(produced(correlationId));
  };
  const restart = (): void => {
    program.isBusy = false;
    tap.clock.ms += RESTART_MS;
    scriptedLink([], injector).client(requests.Fetch(12).encodeFrame({ correlationId: 1 }, {}));
    program.isBusy = true;
  };
  return { ...tap, program, write, restart };
}

/** Plays a service that finishes a write at SIGTERM, but drops a record that it's working on. Returns the dropped offsets. */
function playDroppingService(scenario: string, workMs: number): number[] {
  const { clock, events, wake, write, restart } = scriptedTap(readScenario(scenario));
  const dropped: number[] = [];
  for (let offset = 0; offset < 10; offset++) {
    const timer = events.pop();
    if (timer && Number(timer.replace("wait ", "")) < workMs) wake();
    if (events.includes("stop")) dropped.push(offset);
    else {
      clock.ms += workMs;
      write();
    }
    if (!events.includes("stop")) continue;
    events.length = 0;
    restart();
  }
  return dropped;
}

test.each([2, 100, 60_000])("deployment catches a service that drops a record of %i ms", (workMs) => {
  expect(playDroppingService("deployment", workMs)).toEqual([3]);
});

test("deployment stops a service at its first write, which may be its only one", () => {
  const { client, broker, events } = scriptedTap(readScenario("deployment"));
  client(produce(1));
  expect(events).toEqual(["stop"]);
  broker(produced(1));
  expect(events).toEqual(["stop"]);
});

test("stop after waits for a quarter of the work, and only hits if input is still unfinished", () => {
  const { clock, events, faults, program, wake, write } = scriptedTap([LATE_STOP]);
  write();
  clock.ms += 100;
  write();
  program.isBusy = false;
  wake();
  expect(events).toEqual(["wait 25"]);
  expect(faults[0]!.hits).toBe(0);

  program.isBusy = true;
  clock.ms += 40;
  write();
  wake();
  expect(events).toEqual(["wait 25", "wait 10", "stop"]);
  expect(faults[0]!.hits).toBe(1);
});

test("stop after doesn't take a restart for work", () => {
  const { events, restart, write } = scriptedTap([LATE_STOP]);
  write();
  restart();
  write();
  expect(events).toEqual([]);
});

test("stop after leaves the writes to later rules", () => {
  const { client, events } = scriptedTap([LATE_STOP, "Produce disconnect"]);
  client(produce(1));
  expect(events).toEqual(["close"]);
});
