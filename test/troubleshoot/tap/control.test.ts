import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { MAIN } from "../../built.ts";
import { startExample, type TestBroker } from "../../live/client/brokers.ts";
import { batch } from "./scripted-link.ts";
import { ask } from "./sockets.ts";

const cwd = mkdtempSync(join(tmpdir(), "kwire-control-"));
let broker: TestBroker;
let child: ChildProcess;
let address = "";
let url = "";

beforeAll(async () => {
  broker = await startExample();
  const args = [MAIN, "tap", "--to", broker.to, "--listen", "0", "--control", "0", "--quiet"];
  child = spawn(process.execPath, args, { cwd, env: { ...process.env, KWIRE_TOKEN: "secret", FORCE_COLOR: "1" } });
  let stderr = "";
  for await (const chunk of child.stderr!.iterator({ destroyOnReturn: false })) {
    stderr += chunk;
    [, address = "", url = ""] = /Listening on (\S+).*Control: (\S+)\/faults/s.exec(stderr) ?? [];
    if (url) break;
  }
  await ask(address, requests.Metadata(12), { topics: [{ name: "orders" }] });
});
afterAll(() => {
  child.kill();
  rmSync(cwd, { recursive: true });
  broker[Symbol.dispose]();
});

const call = (path: string, body?: string): Promise<Response> =>
  fetch(url + path, {
    headers: { authorization: "Bearer secret" },
    ...(body !== undefined && { method: "POST", body }),
  });
const json = async (path: string, body?: string): Promise<unknown> => (await call(path, body)).json();
const write = (size: number, to = address): Promise<unknown> =>
  ask(to, requests.Produce(9), {
    acks: -1,
    topicData: [{ name: "orders", partitionData: [{ records: batch(-1, 0, size) }] }],
  });

test("the final report comes as JSON, plain text and JUnit XML, each with the verdict in a header", async () => {
  const rule = "Produce error=REQUEST_TIMED_OUT times=1";
  expect(await json("/test", JSON.stringify({ faults: [rule] }))).toEqual({ faults: [{ id: 1, rule, hits: 0 }] });
  await write(1);
  await write(1);
  const queries = ["", "?format=text", "?format=junit&name=orders"];
  const replies = await Promise.all(queries.map((query) => call(`/final-report${query}`)));
  expect(replies.map(({ headers }) => `${headers.get("kwire-verdict")} ${headers.get("content-type")}`)).toEqual([
    "failed application/json",
    "failed text/plain; charset=utf-8",
    "failed application/xml",
  ]);
  const [report, text, xml] = await Promise.all(replies.map((reply) => reply.text()));
  expect(JSON.parse(report!)).toMatchObject({
    records: { writtenTwice: 1 },
    faults: [{ rule, clients: [{ clientId: "test", hits: 1 }] }],
  });
  expect(text).toMatch(/^Verdict: failed\n {2}1 record was written twice\.\n/);
  expect(text).not.toContain("\u001b");
  expect(xml).toContain('<testsuite name="orders" tests="2" failures="2" errors="0"');
});

test("a test counts the outputs that bypass the tap", async () => {
  await call("/test", '{"expect": ["count orders = 1"]}');
  await write(1, broker.to);
  await write(1);
  expect(await json("/final-report")).toMatchObject({
    verdict: "passed",
    warnings: [expect.stringContaining("is only met without 1 record")],
    expectations: [{ bypassed: 1 }],
  });
});

test("a file in the working folder doesn't replace a scenario", async () => {
  writeFileSync(join(cwd, "storage-error"), "Fetch silence");
  expect(await json("/test", '{"scenario": "storage-error"}')).toMatchObject({
    faults: [{ rule: "Produce error=KAFKA_STORAGE_ERROR per-client=3" }],
  });
});

test("a new test has its own verdict, and only the final report reads the log", async () => {
  await call("/test", '{"expect": ["count orders = 1"]}');
  await write(2);
  expect(await json("/report")).toMatchObject({ basis: "wire" });
  expect(await json("/final-report")).toMatchObject({
    verdict: "passed",
    basis: "log",
    records: { sent: 1, stored: 1, writtenTwice: 0 },
    expectations: [{ expectation: "count orders = 1", verdict: "passed" }],
  });
});

test("with `idle`, the final report waits for a late record, and other calls don't wait", async () => {
  await call("/test", '{"expect": ["count orders = 1"], "faults": ["Produce delay=1 after times=1"]}');
  await write(1);
  const waited = json("/final-report?idle=2s");
  expect(await json("/final-report")).toMatchObject({ verdict: "passed" });
  await write(2);
  expect(await waited).toMatchObject({ verdict: "failed", records: { sent: 2 } });
});

test("a test replaces the rules with those of its scenario, and an empty one removes them", async () => {
  const rule = expect.stringMatching(/^Produce disconnect after/);
  expect(await json("/test", '{"scenario": "lost-responses"}')).toMatchObject({ faults: [{ rule }] });
  expect(await json("/test", "")).toEqual({ faults: [] });
});

test.each([
  ["/test", '{"scenario": "scenarios/lost-responses.rules"}', 'unknown scenario "scenarios/lost-responses.rules"'],
  ["/test", '{"scenario": ["lost-responses", "package.json"]}', 'Send the rules of a file as "faults".'],
  ["/test", '{"scenario": "lost-response"}', '"lost-responses"?'],
  ["/test", '{"scenario": 1}', "unknown scenario 1; expected one of"],
  ["/test", '{"expects": []}', 'unknown key "expects"'],
  ["/test", '{"faults": ["Produce silence", "Fetch silense"]}', '"silence"?'],
  ["/test", "null", 'expected a JSON object such as {"scenario": "lost-responses"}, got "null"'],
  ["/test", "{", "expected a JSON object"],
  ["/faults", "lost-responses\n", 'Send {"scenario": "lost-responses"} to POST /test.'],
  ["/faults", '{"scenario": "lost-responses"}', "Send this body to POST /test."],
  ["/final-report?format=xml", undefined, 'format: expected json, text or junit, got "xml"'],
  ["/final-report?idle=5", undefined, 'idle: expected a time such as 60s, got "5"'],
  ["/final-report?fromat=text", undefined, 'unknown key "fromat"'],
])("%s with %j gets an error, and the rules stay", async (path, body, error) => {
  const before = await json("/test", '{"faults": ["Heartbeat silence"]}');
  const reply = await call(path, body);
  expect([reply.status, await reply.json()]).toEqual([400, { error: expect.stringContaining(error) }]);
  expect(await json("/faults")).toEqual(before);
});
