import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { outlivesKill } from "../../../src/troubleshoot/verdict/index.ts";
import { scene } from "./scene.ts";

/** Longer than the two polls that find a surviving connection. */
const SLOW_EXIT_MS = 800;

test.concurrent.each([
  ["closes when its program exits", true, false],
  ["stays open after its program has exited", false, true],
])("after a slow kill, a connection that %s", async (_, closes, outlives) => {
  const { connect, watch } = scene();
  const service = connect("service").send(["a"]);
  const exited = sleep(SLOW_EXIT_MS).then(() => closes && service.close("client"));
  expect(await outlivesKill(watch, "service", exited)).toBe(outlives);
});

/** Returns a watch with one connection, which waits for a response and closes after two polls. Times are seconds from now. */
function watchConnection(requestTime: number, waitsUntil: number) {
  const now = Date.now() / 1000;
  const connection = {
    client: { name: "service" },
    waiting: 1,
    lastRequest: now + requestTime,
    busyUntil: now + waitsUntil,
  };
  let pollCount = 0;
  const writes = { hasClientAt: () => ++pollCount <= 2 };
  return { ledger: { connections: { open: new Map([[1, connection]]) } }, writes } as never;
}

test.concurrent.each([
  ["a long poll from before the exit proves nothing", -60, 60, false],
  ["a request that a rule has held back until after the exit proves nothing", 60, 0, false],
  ["a long poll after the exit shows a surviving client", 60, 90, true],
])("%s", async (_, requestTime, waitsUntil, outlives) => {
  const watch = watchConnection(requestTime, waitsUntil);
  expect(await outlivesKill(watch, "service", Promise.resolve())).toBe(outlives);
});
