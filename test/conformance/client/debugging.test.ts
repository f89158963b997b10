import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, existsSync, openSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test, vi } from "vitest";
import { MAIN } from "../../built.ts";
import { kwire } from "../../cli/run.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";

vi.setConfig({ testTimeout: 120_000 });
const ADAPTER = join(import.meta.dirname, "faulty-adapter.ts");
const { file, folder } = temporaryFiles();
const REJECTION = "producer/idempotence/after-rejection";

function check(id: string, flags: string[], ...nodeArgs: string[]) {
  return kwire(["test", "client", "--only", id, ...flags, "--", process.execPath, ...nodeArgs]);
}

test.each([
  [20_000, "x".repeat(20_000)],
  [9 << 20, `${"x".repeat(8 << 20)}\nkwire cut this file after 8 MiB.\n`],
])("--save keeps the job, the events, the exchanges and a log of %i bytes", async (size, log) => {
  const logging = `data:text/javascript,await new Promise((done) => process.stderr.write("x".repeat(${size}), done))`;
  await check(REJECTION, ["--save", folder], "--import", logging, ADAPTER, "sequence-gap");
  const read = (ending: string) => readFileSync(join(folder, `producer.idempotence.after-rejection.${ending}`), "utf8");
  expect(read("log") === log).toBe(true);
  expect(JSON.parse(read("job.json"))).toMatchObject({ action: "produce", idempotent: true });
  expect(read("events.jsonl").match(/confirmed|failed/g)).toEqual(["confirmed", "failed", "failed"]);
  expect(read("exchanges.txt")).toMatch(/offset 0\n.*INVALID_RECORD\n.*OUT_OF_ORDER/);
});

test("--fail-on-notes fails a note, unless it is known", async () => {
  const id = "producer/results/kafka-storage-error";
  const junit = join(folder, "junit.xml");
  expect((await check(id, [], ADAPTER)).code).toBe(0);
  const { code, stdout } = await check(id, ["--fail-on-notes", "--junit", junit], ADAPTER);
  expect([code, stdout]).toEqual([3, expect.stringContaining(`Seen in ${id}`)]);
  expect(readFileSync(junit, "utf8")).toContain('failures="1"');
  expect((await check(id, ["--fail-on-notes", "--known-failures", file(`note ${id}`)], ADAPTER)).code).toBe(0);
  expect((await check(id, ["--known-failures", file(`note ${id}`)], ADAPTER, "wrong-crc")).code).toBe(3);
});

test("the report begins with the worst harm", async () => {
  const { stdout } = await check("producer/records/headers,consumer/records/plain", [], ADAPTER, "skips");
  expect(stdout).toMatch(
    /\n 1\. The consumer loses records\..*\n 2\. The producer changes the headers.*\n1\. FAIL consumer/s,
  );
});

test.each([
  ["none", 0, "1 check passed"],
  ["sequence-gap", 3, `test client --serve --only ${REJECTION}\n`],
])("--serve judges an adapter with the bug %s, which the user starts", async (bug, code, result) => {
  const run = spawn(process.execPath, [MAIN, "test", "client", "--serve", "--only", REJECTION]);
  onTestFinished(() => void run.kill());
  const ending = Promise.all([once(run, "exit"), text(run.stdout)]);
  let events = "";
  for await (const line of createInterface(run.stderr)) {
    const files = /ADAPTER < "(.*)" \| tee -a "(.*)"/.exec(line);
    if (!files) continue;
    events = files[2]!;
    appendFileSync(events, '-> print({"event": event})\n(Pdb) ');
    const adapter = spawn(process.execPath, [ADAPTER, bug], {
      stdio: [openSync(files[1]!, "r"), openSync(events, "a")],
    });
    onTestFinished(() => void adapter.kill());
  }
  expect(await ending).toEqual([[code, null], expect.stringContaining(result)]);
  expect(existsSync(dirname(events))).toBe(false);
});
