import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { ADMIN } from "../../../src/conformance/broker/checks/admin.ts";
import { GROUPS } from "../../../src/conformance/broker/checks/groups.ts";
import { PRODUCERS } from "../../../src/conformance/broker/checks/producers.ts";
import { REALISTIC } from "../../../src/conformance/broker/checks/realistic.ts";
import { RECORDS } from "../../../src/conformance/broker/checks/records.ts";
import { createFrameReader, requests, responses } from "../../../src/core/messages/index.ts";
import { kwire } from "../../cli/run.ts";
import { startExample, startScripted, startServer } from "../../live/client/brokers.ts";
import { exampleFixture } from "../../live/client/example-fixture.ts";
import { ask, dial, freePort } from "../../troubleshoot/tap/sockets.ts";

const { broker, folder: directory } = await exampleFixture();

async function check(to: string, ...flags: string[]) {
  const { code, stdout, stderr } = await kwire(["test", "broker", to, "--json", ...flags]);
  const json = JSON.parse(stdout);
  const byId = Object.fromEntries(json.checks.map((one: { id: string }) => [one.id, one]));
  const failed = Object.keys(byId).filter((id) => byId[id].result === "fail");
  // Slow runs print their progress.
  return { code, ...json, byId, failed, errors: stderr.split("\n").filter((line) => /^\D|^\d+\./.test(line)) };
}

const topicsOf = async (to: string) =>
  (await ask(to, requests.Metadata(12), { topics: null })).topics.map(({ name }) => name);

/** A broker with ApiVersions v0 and ListGroups v0 to v2. */
function withListGroups(
  respond: (request: Parameters<Parameters<typeof startScripted>[0]>[0]) => Uint8Array | undefined,
) {
  const apiKeys = [{ apiKey: 18 }, { apiKey: 16, maxVersion: 2 }];
  return startScripted((request) =>
    request.is("ApiVersions", 0) ? responses.ApiVersions(0).encodeFrame(request, { apiKeys }) : respond(request),
  );
}

describe("the example brokers", () => {
  const basicSeries = [...RECORDS, ...PRODUCERS, ...GROUPS, ...ADMIN].map(({ id }) => id);
  const BASICS = ["--allow-changes", "--only", ["bytes", "manners", ...basicSeries].join()];

  test("the mock passes the basics of all three levels, and keeps only its own topics", async () => {
    await ask(broker.to, requests.Metadata(12), { topics: [{ name: "orders" }] });
    const { code, failed, counts, byId, leftovers } = await check(broker.to, ...BASICS);
    expect({ code, failed, leftovers, skipped: counts.skipped }).toEqual({
      code: 0,
      failed: [],
      leftovers: [],
      skipped: 0,
    });
    expect(counts.pass).toBeGreaterThan(170);
    expect(byId["behaviour/idempotence/stored-once"].result).toBe("pass");
    expect(byId["behaviour/transaction-commit/commit"].result).toBe("absent");
    expect(await topicsOf(broker.to)).toEqual(["orders"]);
  });

  test("the small one passes the basics of what it advertises", async () => {
    using small = await startExample("small-broker");
    const { code, failed, counts, errors } = await check(small.to, ...BASICS);
    // It can't create topics, so the checks that need one have no result.
    expect({ code, failed }).toEqual({ code: 1, failed: [] });
    expect(errors.join(" ")).toContain("add --skip behaviour/topic-id");
    expect(counts.pass).toBeGreaterThan(30);
  });
});

test("without --allow-changes, the broker only gets requests that read", async () => {
  const seen = new Set<string>();
  using spy = await startServer((socket) => {
    const reader = createFrameReader("server");
    socket.on("data", (chunk: Buffer) => {
      for (const frame of reader.push(chunk)) if (frame.kind === "request") seen.add(frame.api);
    });
    socket.pipe(dial(broker.to)).pipe(socket);
  });
  const before = await topicsOf(broker.to);
  const { code, byId } = await check(spy.to, "--only", "bytes,behaviour,manners/acks*,manners/order*");
  expect([...seen].sort()).toEqual(["ApiVersions", "Fetch", "ListOffsets", "Metadata", "OffsetFetch"]);
  expect([code, byId["bytes/Produce/v9"].reason, await topicsOf(broker.to)]).toEqual([
    1,
    "needs --allow-changes",
    before,
  ]);
});

test("brokers, voters, features and tokens have no request", () => {
  expect(
    Object.keys(REALISTIC).filter((api) => /Broker|Controller|Vote|Features|Epoch$|^CreateDelegation/.test(api)),
  ).toEqual(["OffsetForLeaderEpoch"]);
});

test("--keep leaves the topic, and a pattern that matches nothing is an error", async () => {
  const { prefix } = await check(broker.to, "--allow-changes", "--keep", "--only", "behaviour/compression-lz4");
  expect((await topicsOf(broker.to)).filter((name) => name!.startsWith(prefix))).toHaveLength(1);
  expect((await check(broker.to, "--only", "byte")).code).toBe(2);
});

describe("a failure", () => {
  /** Its v1 and v2 lack the throttle time. */
  const start = () => withListGroups((request) => responses.ListGroups(0).encodeFrame(request, {}));
  const ONLY = ["--only", "bytes/ListGroups"];

  test("shows the field, the byte, the mistake and a command that repeats it", async () => {
    using server = await start();
    const { code, stdout } = await kwire(["test", "broker", server.to, ...ONLY], "", { columns: 80 });
    expect(code).toBe(3);
    expect(stdout).toMatch(
      /\n1 check passed, 2 failed\.\n\n 1\. ListGroups returns bytes that don't decode\..*\n\nFAIL bytes\/ListGroups\/v1\n {2}Sent ListGroups v1\. Kafka responds to each version [^.]*\.\n {2}Request: \{\}\n {2}ListGroups v1, byte 0xe, groups: /s,
    );
    expect(stdout).toMatch(/00 \[end\]\n +ListGroups response v1: 1 likely mistake\n/);
    expect(stdout).toContain("Similar failures: bytes/ListGroups/v2");
    const again = await kwire(/kwire (send .*)/.exec(stdout)![1]!.split(" "));
    expect([again.code, again.stderr]).toEqual([1, expect.stringContaining("byte 0xe, groups")]);
  });

  test("can be known, and goes into the JUnit file", async () => {
    using server = await start();
    const [known, junit] = [join(directory, "known.txt"), join(directory, "junit.xml")];
    const flags = [...ONLY, "--known-failures", known, "--junit", junit];
    writeFileSync(known, "# ours\r\nbytes/ListGroups/v1 # no throttle time\r\nbytes/ListGroups/v0\r\n");
    const { code, byId, errors } = await check(server.to, ...flags);
    expect([code, byId["bytes/ListGroups/v1"].known, byId["bytes/ListGroups/v2"].known]).toEqual([3, true, false]);
    expect(errors).toEqual([
      "FAIL bytes/ListGroups/v2: ListGroups returns bytes that don't decode.",
      `warning: bytes/ListGroups/v0 passes: remove it from ${known}`,
    ]);
    expect(readFileSync(junit, "utf8")).toMatch(
      /tests="3" failures="1" errors="0" skipped="1">\n.*v0"><\/testcase>\n.*<skipped message="known failure.*\n.*<failure message="Sent ListGroups v2\. Kafka .* ListGroups v2, byte 0xe/,
    );
    writeFileSync(known, "bytes/*/v1\nbytes/ListGroups/v2");
    expect((await check(server.to, ...flags)).code).toBe(0);
  });
});

test("--skip also skips the checks that depend on one", async () => {
  const { checks } = await check(broker.to, "--allow-changes", "--only", "*/compression-none", "--skip", "*/produce");
  expect(checks).toMatchObject([{ reason: "left out with --skip" }, { reason: "left out with --skip" }]);
});

test("a missing permission skips a check", async () => {
  using server = await withListGroups((request) =>
    responses.ListGroups(request.apiVersion as 0).encodeFrame(request, { errorCode: 31 }),
  );
  const { code, byId } = await check(server.to, "--only", "bytes");
  expect([code, byId["bytes/ListGroups/v0"].reason]).toEqual([1, "no permission: CLUSTER_AUTHORIZATION_FAILED"]);
});

describe("bad input", () => {
  test("a broker that dies ends the run, and the results so far are kept", async () => {
    using server = await withListGroups((request) =>
      request.apiVersion === 0 ? responses.ListGroups(0).encodeFrame(request, {}) : void server[Symbol.dispose](),
    );
    const { code, checks, errors } = await check(server.to, "--only", "bytes/ListGroups");
    expect([code, ...checks.map(({ result }: { result: string }) => result)]).toEqual([1, "pass", "fail", "skipped"]);
    expect(errors).toEqual([
      "FAIL bytes/ListGroups/v1: ListGroups was the last request before the broker stopped.",
      `${server.to}: the broker stopped responding after bytes/ListGroups/v1: connection refused`,
    ]);
  });

  test("silence fails two checks of an API, and skips the third", async () => {
    using server = await withListGroups(() => new Uint8Array(0));
    const { checks } = await check(server.to, "--only", "bytes/ListGroups", "--timeout", "1");
    expect(checks).toMatchObject([
      { reason: "expected a response, got silence" },
      { result: "fail" },
      { result: "skipped" },
    ]);
  });

  test.each([
    ["", /no response within 1 s/],
    ["7fffffff", /100 MiB/],
    ["15030300020250", /needs TLS/],
  ])("a first response of %j gets one line", async (hex, cause) => {
    using server = await startServer((socket) => socket.write(Buffer.from(hex, "hex")));
    const { code, stderr } = await kwire(["test", "broker", server.to, "--only", "bytes", "--timeout", "1"]);
    expect([code, stderr.split("\n")]).toEqual([1, [expect.stringMatching(cause), ""]]);
  });

  test("a refused connection gets one line", async () => {
    const to = `127.0.0.1:${await freePort()}`;
    expect(await kwire(["test", "broker", to])).toEqual({
      code: 1,
      stdout: "",
      stderr: `cannot connect to ${to}: connection refused\n`,
    });
  });
});

test("the recorded responses take at most 50 KB gzipped", () => {
  // The package has them twice: in the library's files and in the command.
  const recorded = readFileSync(new URL("../../../src/conformance/broker/model/recorded.json", import.meta.url));
  expect(gzipSync(recorded).length).toBeLessThan(50_000);
});
