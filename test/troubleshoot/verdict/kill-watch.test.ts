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
