// How a run of `kwire test broker` ends, and what it says then.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { responses } from "../../../src/core/messages/index.ts";
import { kwire } from "../../cli/run.ts";
import { startScripted, startServer } from "../../live/client/brokers.ts";
import { longTest } from "../../long.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";

const directory = mkdtempSync(join(tmpdir(), "kwire-endings-"));
afterAll(() => rmSync(directory, { recursive: true }));
const junit = join(directory, "junit.xml");
const COMMAND = fileURLToPath(new URL("../../../kwire", import.meta.url));
const OUTPUTS = ["--json", "--junit", junit];
const STALE =
  '<?xml version="1.0" encoding="UTF-8"?>\n<testsuites><testsuite name="kwire conformance a:1" tests="456" failures="0" errors="0" skipped="0">\n</testsuite></testsuites>\n';
const ONLY_AN_ERROR =
  /^<\?xml .*\n<testsuites><testsuite name="[^"<]*" tests="1" failures="0" errors="1" skipped="0">\n<testcase classname="run" name="run"><error message="[^"<]+">[^<]*<\/error><\/testcase>\n<\/testsuite><\/testsuites>\n$/;

/** A broker with ApiVersions v0 and ListGroups v0, which returns this error code. Without one, it stays silent. */
function startBroker(errorCode: number | undefined, onListGroups = () => {}) {
  return startScripted((request) => {
    if (request.api === "ApiVersions")
      return responses
        .ApiVersions(0)
        .encodeFrame(request, { apiKeys: [{ apiKey: 18 }, { apiKey: 16 }, { apiKey: 57 }] });
    onListGroups();
    return errorCode === undefined ? new Uint8Array(0) : responses.ListGroups(0).encodeFrame(request, { errorCode });
  });
}

async function expectEnding(args: string[], code: number, error: RegExp) {
  writeFileSync(junit, STALE);
  const run = await kwire(["test", "broker", ...args, ...OUTPUTS]);
  expect([run.code, run.stderr]).toEqual([code, expect.stringMatching(error)]);
  const json = JSON.parse(run.stdout);
  expect(json).toMatchObject({ checks: [], counts: { pass: 0, fail: 0 }, error: expect.stringMatching(error) });
  expect(readFileSync(junit, "utf8")).toMatch(ONLY_AN_ERROR);
  return { ...run, json };
}

describe("--json and --junit have the error", () => {
  test("of a closed port", async () => {
    await expectEnding(["--to", `127.0.0.1:${await freePort()}`], 1, /connection refused/);
  });

  test.each([
    [["--config", join(directory, "missing.properties")], 1, /missing\.properties/],
    [["127.0.0.1:1", "--known-failures", join(directory, "missing.txt")], 1, /missing\.txt/],
    [["127.0.0.1:1", "--to", "127.0.0.1:1"], 2, /only once/],
  ])("of the arguments %j", async (args, code, error) => {
    await expectEnding(args, code, error);
  });

  test("of a configuration without a broker", async () => {
    const config = join(directory, "empty.properties");
    writeFileSync(config, "client.id=a\n");
    await expectEnding(["--config", config], 2, /expected a broker/);
  });

  test("of a failed login", async () => {
    using server = await startScripted((request) =>
      request.api === "ApiVersions"
        ? responses
            .ApiVersions(request.apiVersion as 0)
            .encodeFrame(request, { apiKeys: [{ apiKey: 17, maxVersion: 1 }] })
        : responses.SaslHandshake(1).encodeFrame(request, { errorCode: 33, mechanisms: ["GSSAPI"] }),
    );
    const password = join(directory, "password");
    writeFileSync(password, "secret");
    await expectEnding([server.to, "--user", "alice", "--password-file", password], 1, /GSSAPI/);
  });

  test.each([
    ["\x15\x03\x03\x00\x02\x02\x50", /needs TLS/],
    ["HTTP/1.1 400 Bad Request\r\n\r\n", /Check the port/],
  ])("of a port that responds with %j, and blame no check", async (response, error) => {
    using server = await startServer((socket) => socket.once("data", () => socket.end(response, "latin1")));
    await expectEnding([server.to], 1, error);
  });

  test("of a crash at the first request, with a command that repeats it", async () => {
    const received: string[] = [];
    const server = await startServer((socket) =>
      socket.on("data", (chunk) => {
        received.push(chunk.toString("hex"));
        server.stop();
      }),
    );
    const error = /the broker closed the connection after ApiVersions v0, and no longer accepts connections/;
    const { json, stderr } = await expectEnding([server.to, "--only", "bytes"], 1, error);
    expect(json.command).toBe(`kwire send --to ${server.to} --bytes ${received[0]}`);
    expect(stderr).toContain(json.command);
  });

  test("of a wrong ID in --skip, before anything is sent", async () => {
    let connections = 0;
    using server = await startServer(() => connections++);
    const error = /--skip: no check matches "manners\/unknown-apikey"\. Did you mean manners\/unknown-api-key\?/;
    await expectEnding([server.to, "--skip", "bytes/Fetch,manners/unknown-apikey"], 2, error);
    expect(connections).toBe(0);
  });
});

test.each([
  { signals: ["SIGINT"], timeout: "2", error: "interrupted" },
  { signals: ["SIGINT", "SIGTERM"], timeout: "600", error: "interrupted twice, so kwire didn't clean up" },
  { signals: ["SIGKILL"], timeout: "600", error: "the run didn't finish" },
] as const)("after $signals, the outputs say so", { timeout: 120_000 }, async ({ signals, timeout, error }) => {
  writeFileSync(junit, STALE);
  using server = await startBroker(undefined, () => {
    for (const signal of signals) child.kill(signal);
  });
  const child = spawn(COMMAND, ["test", "broker", server.to, "--only", "bytes", "--timeout", timeout, ...OUTPUTS]);
  onTestFinished(() => void child.kill("SIGKILL"));
  const [chunks] = await Promise.all([child.stdout.toArray(), once(child, "close")]);
  const printed = Buffer.concat(chunks).toString();
  expect(readFileSync(junit, "utf8")).toContain(`<error message="${error.replace("'", "&#39;")}">`);
  expect(printed && JSON.parse(printed).error).toBe(signals[0] === "SIGKILL" ? "" : error);
});

// Only a real process ends if nothing keeps its event loop busy.
longTest("a broker that hangs in the login of new connections gets its entry", { timeout: 120_000 }, async () => {
  let isHanging = false;
  const apiKeys = [
    { apiKey: 18 },
    { apiKey: 3, maxVersion: 1 },
    { apiKey: 16 },
    { apiKey: 17, maxVersion: 1 },
    { apiKey: 36 },
  ];
  using server = await startScripted((request) => {
    isHanging ||= request.api === "ListGroups";
    if (request.api === "ApiVersions")
      return responses.ApiVersions(request.apiVersion as 0).encodeFrame(request, { apiKeys });
    if (isHanging) return new Uint8Array(0);
    if (request.api === "SaslHandshake")
      return responses.SaslHandshake(1).encodeFrame(request, { mechanisms: ["PLAIN"] });
    if (request.api === "SaslAuthenticate") return responses.SaslAuthenticate(0).encodeFrame(request, {});
    return responses.Metadata(1).encodeFrame(request, {});
  });
  const password = join(directory, "password");
  writeFileSync(password, "secret");
  const login = ["--sasl", "PLAIN", "--user", "alice", "--password-file", password];
  const child = spawn(COMMAND, ["test", "broker", server.to, ...login, "--only", "bytes/ListGroups", "--timeout", "2"]);
  onTestFinished(() => void child.kill("SIGKILL"));
  const [chunks, [code]] = await Promise.all([child.stdout.toArray(), once(child, "close")]);
  expect([code, chunks.join("")]).toEqual([3, expect.stringContaining("1. The broker stopped responding.")]);
});

test("a run that sent no check has no verdict", async () => {
  using server = await startBroker(0);
  const { code, stderr } = await kwire(["test", "broker", server.to, "--only", "bytes/UpdateFeatures"]);
  expect([code, stderr]).toEqual([1, expect.stringContaining("no check could run")]);
});

describe("a check without a result", () => {
  const ONLY = ["--only", "manners/split-frame,bytes/ListGroups,bytes/UpdateFeatures,bytes/Produce"];

  test("ends the run with 1 in each report, and the flag that kwire names leaves it out", async () => {
    using server = await startBroker(31);
    const run = (...flags: string[]) => kwire(["test", "broker", server.to, ...ONLY, ...flags]);
    const reason = "bytes/ListGroups/v0 has no result: no permission: CLUSTER_AUTHORIZATION_FAILED";
    expect(await run("--junit", junit)).toEqual({
      code: 1,
      stdout: expect.stringContaining("wasn't checked completely."),
      stderr: `${reason}\n  To leave it out, add --skip bytes\n`,
    });
    expect(readFileSync(junit, "utf8")).toContain('failures="0" errors="1"');
    expect(readFileSync(junit, "utf8")).toContain(`<error message="${reason}">`);
    expect(JSON.parse((await run("--json")).stdout).error).toBe(reason);
    expect((await run("--skip", "bytes")).code).toBe(0);
  });

  test("doesn't include checks that are absent, never sent, left out or known", async () => {
    using allowed = await startBroker(0);
    using denied = await startBroker(31);
    const known = join(directory, "known.txt");
    writeFileSync(known, "# CR line ends, Windows-1252: é\rbytes/ListGroups\rbytes/ListGroup\r", "latin1");
    const run = (to: string, ...flags: string[]) => kwire(["test", "broker", to, ...ONLY, ...flags]);
    expect((await run(allowed.to)).code).toBe(0);
    expect((await run(denied.to, "--skip", "bytes/ListGroups")).code).toBe(0);
    expect(await run(denied.to, "--known-failures", known)).toMatchObject({
      code: 0,
      stderr: `warning: ${known}: no check matches "bytes/ListGroup"\n`,
    });
  });
});
