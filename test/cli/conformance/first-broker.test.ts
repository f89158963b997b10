// An unfinished broker is only blamed for what it does.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { Socket } from "node:net";
import { describe, expect, test } from "vitest";
import { StoredBroker } from "../../conformance/broker/durability/stored-broker.ts";
import { startServer } from "../../live/client/brokers.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";
import { kwire } from "../run.ts";

const { file } = temporaryFiles();

async function testFirstBroker(ids: string, habit = "", ...flags: string[]) {
  const port = await freePort();
  const command = [process.execPath, "test/conformance/broker/process/first-broker.ts", `${port}`, habit];
  return kwire(["test", "broker", `127.0.0.1:${port}`, "--allow-changes", "--only", ids, ...flags, "--", ...command]);
}

test("a death before the first check has its exit code and its output", async () => {
  const junit = file("");
  const { code, stdout, stderr } = await testFirstBroker("uses", "dies-at-close", "--junit", junit);
  expect(readFileSync(junit, "utf8")).toMatch(/^RangeError: expected 4 bytes/m);
  expect(stderr).toMatch(/exited with code 1 before the first check.*RangeError: expected 4 bytes/s);
  expect([code, stdout]).toEqual([1, ""]);
});

test.each([
  ["uses", /has 1 thing that you must fix.* 1\. The broker doesn't advertise Metadata\..*blocks /s],
  ["bytes/ApiVersions", /has 1 difference from Kafka.* - The broker doesn't advertise Metadata\..*Blocks /s],
])("next to %s, the missing Metadata blocks the checks, and the restarts", async (ids, report) => {
  const { stdout } = await testFirstBroker(`${ids},behaviour/valid-requests,durability`);
  expect(stdout).toMatch(report);
  expect(stdout).toContain("kwire couldn't test what survives a restart.");
});

describe("connections:", () => {
  /** @param admit resolves when the broker begins to serve a connection */
  async function testBroker(admit: (socket: Socket) => unknown, flags: string) {
    const broker = new StoredBroker([], []);
    broker.start();
    using server = await startServer(async (socket) => {
      await admit(socket);
      if (!socket.destroyed) broker.serve(socket, socket.localPort!);
    });
    const { code, stdout } = await kwire(
      `test broker ${server.to} --allow-changes --timeout 1 --json ${flags}`.split(" "),
    );
    return { code, ...JSON.parse(stdout) };
  }

  function admitInTurn() {
    let earlierClosed: Promise<unknown> = Promise.resolve();
    return (socket: Socket) => {
      const turn = earlierClosed;
      earlierClosed = Promise.allSettled([turn, once(socket, "close")]);
      return turn;
    };
  }

  test("one at a time is one entry, which only blocks the checks that need several", async () => {
    const blocked = [
      "uses/java/write",
      expect.stringMatching(/^behaviour\/waking/),
      "durability/running/concurrent-writes",
    ];
    const ids = "uses/java/write,manners/null-client-id,behaviour/records,behaviour/waking*,durability/running";
    const report = await testBroker(admitInTurn(), `--only ${ids} --jobs 2`);
    const cause = {
      title: "The broker serves one connection at a time.",
      harm: "refused",
      blocked: expect.arrayContaining(blocked),
    };
    expect(report).toMatchObject({ code: 3, error: null, counts: { fail: 1 }, causes: [cause] });
    expect(report.leftovers.join()).not.toContain("topic");
    expect(report.checks).toContainEqual({ id: "manners/null-client-id", result: "pass" });
  });

  test("a baseline that can't watch that entry doesn't excuse it", async () => {
    const baseline = file("kwire-baseline 1 broker\nmanners/null-client-id\n");
    expect(await testBroker(admitInTurn(), `--only manners/null-client-id --baseline ${baseline}`)).toMatchObject({
      code: 3,
    });
  });

  test("if that entry's check is a known failure, the checks that it blocks fail", async () => {
    const report = await testBroker(
      admitInTurn(),
      `--only uses/java/write --known-failures ${file("manners/stays-up")}`,
    );
    expect(report).toMatchObject({ code: 3, causes: [{ uses: ["uses/java/write"] }] });
  });

  test("a run that only needs one connection passes", async () => {
    expect(await testBroker(admitInTurn(), "--only bytes/Metadata/v1 --keep")).toMatchObject({ code: 0, causes: [] });
  });

  test("a single lost connection proves nothing", async () => {
    let count = 0;
    const report = await testBroker((socket) => ++count === 2 && socket.destroy(), "--only manners/null-client-id");
    expect(report).toMatchObject({ code: 0, causes: [] });
  });
});
