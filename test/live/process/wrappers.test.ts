import { once } from "node:events";
import { expect, test } from "vitest";
import { startGroup } from "../../../src/live/process/index.ts";

/** Prints a line for each signal, and one when it has saved its data. */
const SERVICE = `process.on("SIGTERM", () => {
  console.log("signal");
  setTimeout(() => { console.log("saved"); process.exit(); }, 300);
});
setTimeout(() => {}, 60000);
console.log("ready");`;

test.runIf(process.platform === "linux").each([
  ["dies at once", '"$@"; true', 60_000],
  ["passes it on", `trap 'sleep 0.1; kill $!; wait' TERM; "$@" & wait`, 60_000],
  ["passes it on, and exits", `trap 'kill $!' TERM; "$@" & wait`, 60_000],
  ["passes it to its whole group", `exec timeout 99 sh -c '"$@"; true' sh "$@"`, 60_000],
  ["ignores it", `trap '' TERM; "$@"; true`, 60_000],
  ["only handles it after the service", `trap true TERM; "$@"; true`, 4000],
  [
    "needs another child until then",
    `sleep 60 & A=$!; trap 'kill $!; wait $!; kill $A || echo early' TERM; "$@" & wait`,
    60_000,
  ],
])("a service gets one SIGTERM behind a script that %s", async (_, script, graceMs) => {
  const group = await startGroup(["sh", "-c", script, "sh", process.execPath, "-e", SERVICE], {}, { stdio: "pipe" });
  let output = "";
  const stdout = group.pipes.stdout!.on("data", (chunk) => {
    output += chunk;
  });
  await once(stdout, "data");
  const [wasEnough] = await Promise.all([group.end(graceMs), once(stdout, "end")]);
  expect([wasEnough, output]).toEqual([true, "ready\nsignal\nsaved\n"]);
});
