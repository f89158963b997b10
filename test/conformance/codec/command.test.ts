import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";

const folder = mkdtempSync(join(tmpdir(), "kwire-codec-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** Runs an adapter that is right, unless `fault` changes its `reply`. */
function run(fault: string, ...flags: string[]) {
  const script = `require("readline").createInterface(process.stdin).on("line", (line) => {
    const { id, hex } = JSON.parse(line);
    let reply = id.includes("invalid") ? { error: "invalid" } : { hex };
    ${fault};
    console.log(JSON.stringify({ id, ...reply }));
  })`;
  return kwire(["test", "codec", "--only", "Heartbeat,LeaveGroup", ...flags, "--", process.execPath, "-e", script]);
}
const runJson = async (fault: string, ...flags: string[]) => JSON.parse((await run(fault, "--json", ...flags)).stdout);
const REJECTS_ERRORS = 'if (id.includes("unknown-error")) reply = { error: "no \\x1b[2J such code" }';

test("a right codec passes, and each check has its API and version", async () => {
  const { checks, counts, causes } = await runJson("", "--jobs", "2");
  expect(checks[0]).toEqual({
    id: "Heartbeat/v0/request/plain",
    result: "pass",
    api: "Heartbeat",
    version: 0,
    ruleId: "exact-fields",
  });
  expect([counts.pass, causes]).toEqual([checks.length, []]);
});

test("one bug is one failure in each report, and its patterns make it known", async () => {
  const [junit, known] = [join(folder, "junit.xml"), join(folder, "known.txt")];
  const { stdout, code } = await run(REJECTS_ERRORS, "--junit", junit, "--save", folder);
  expect(code).toBe(3);
  expect(stdout.match(/^FAIL .*/gm)).toEqual(["FAIL Heartbeat/v0/response/unknown-error/errorCode"]);
  expect(stdout).toMatch(/errorCode, byte 0x0:[\s\S]*\[03\] e7/);
  expect(stdout).not.toContain("\x1b");
  expect(readFileSync(junit, "utf8").match(/<failure/g)).toHaveLength(1);
  expect(readFileSync(join(folder, "failed.jsonl"), "utf8")).toContain('"hex":"03e7"');
  writeFileSync(known, stdout.match(/(?<=--known-failures: ).*/g)!.join("\n"));
  expect((await run(REJECTS_ERRORS, "--known-failures", known)).code).toBe(0);
});

test.each([
  ["Heartbeat/v2/request/utf8/groupId", "process.exit(7)", "ended with exit code 7"],
  ["Heartbeat/v0/request/plain", "process.exit(7)", "ended with exit code 7"],
  ["Heartbeat/v2/request/invalid-length/groupId", 'reply = { value: "x".repeat(3e6) }', "more than 2 MB"],
  [
    "Heartbeat/v2/request/invalid-truncated",
    "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)",
    "didn't reply",
  ],
])("if %s causes %s, only that check fails", async (id, fault, reason) => {
  const { causes, checks, error } = await runJson(`if (id === "${id}") ${fault}`, "--timeout", "4");
  expect(causes).toMatchObject([{ id, result: "fail", count: 1, reason: expect.stringContaining(reason) }]);
  expect([checks.at(-1).result, error]).toEqual(["pass", null]);
});

/** An encoder of LeaveGroup v0 requests, without a decoder. */
const encodeWithLength = (length: string) => `const { value } = JSON.parse(line);
  const write = (text) => ${length}.toString(16).padStart(4, "0") + Buffer.from(text).toString("hex");
  if (!id.startsWith("LeaveGroup/v0/request")) reply = { absent: true };
  else reply = hex === undefined ? { hex: write(value.groupId) + write(value.memberId) } : { needsValue: true }`;

test("an encoder alone passes with values, and fails if it counts characters instead of bytes", async () => {
  const right = await runJson(encodeWithLength("Buffer.byteLength(text)"));
  expect(right).toMatchObject({ counts: { pass: 7, skipped: 0 }, causes: [], error: null });
  const { checks } = await runJson(encodeWithLength("text.length"));
  expect(checks.filter(({ result }: { result: string }) => result === "fail")).toMatchObject([
    { id: "LeaveGroup/v0/request/utf8/groupId" },
    { id: "LeaveGroup/v0/request/utf8/memberId" },
  ]);
});

test("a crash of an encoder only fails its vector", async () => {
  const crash = 'if (value?.memberId === "") process.exit(7)';
  expect(await runJson(`${encodeWithLength("Buffer.byteLength(text)")}; ${crash}`)).toMatchObject({
    counts: { pass: 6, fail: 1 },
    causes: [{ id: "LeaveGroup/v0/request/empty/memberId" }],
  });
});

test("a codec that only knows Java's snappy framing fails", async () => {
  const fault = 'if (id.includes("snappy") && !Buffer.from(hex, "hex").includes("SNAPPY")) reply = { error: "no" }';
  const only = ["--only", "records/v2/*snappy"];
  expect((await runJson(fault, ...only)).causes).toMatchObject([{ id: "records/v2/real-snappy/kcat", result: "fail" }]);
});

test("patterns hide no passing vector", async () => {
  const { causes } = await runJson('if (/Heartbeat.v[01].*unknown-error/.test(id)) reply = { error: "no" }');
  expect(causes[0].patterns).toEqual([0, 1].map((version) => `Heartbeat/v${version}/response/unknown-error/errorCode`));
});

test("a crash fails, even if it doesn't repeat", async () => {
  const { causes } = await runJson(`if (id === "Heartbeat/v0/request/plain") global.isFirst = true;
    if (global.isFirst && id.includes("utf8")) process.exit(7)`);
  expect(causes).toMatchObject([{ result: "fail", count: 1, reason: expect.stringContaining("one by one") }]);
});

test("tags in descending order are one failure", async () => {
  const { causes } = await runJson('reply.hex &&= hex.replace("6403010203650104", "6501046403010203")');
  expect(causes).toMatchObject([{ result: "fail", reason: expect.stringContaining("lower than the one before") }]);
});

test("restarts are bounded", async () => {
  const { counts, checks } = await runJson('if (id.includes("utf8")) process.exit(1)');
  expect(counts.fail).toBe(6);
  expect(counts.fail + counts.skipped).toBe(checks.filter(({ id }: { id: string }) => id.includes("utf8")).length);
});

test.each([
  ["reply = { absent: true }", "nothing was checked"],
  ["reply = { value: {} }", "nothing was checked"],
  ['reply = { encodeError: "todo" }', "nothing was checked"],
  ["process.exit(0)", "before its first reply"],
  ['console.log("hello")', "Print logs to standard error"],
  ['reply.id = "other"', 'expected the "id"'],
  ['reply = { hex: "abc" }', "two hex digits"],
  ["reply = {}", 'expected "hex", "value"'],
  ["reply = { needsValue: true, value: JSON.parse(line).value }", 'for a line that has "value"'],
  ["reply = { hex }", "truncated bytes unchanged"],
])("an adapter with `%s` doesn't pass", async (fault, error) => {
  const { stdout, stderr, code } = await run(fault);
  expect((stdout + stderr).replace(/\s+/g, " ")).toContain(error);
  expect(code).not.toBe(0);
});
