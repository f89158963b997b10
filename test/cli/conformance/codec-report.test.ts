import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { AdapterProcess, checkLine } from "../../../src/conformance/shared/adapter-process.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { kwire, type Run } from "../run.ts";
import { formatRun } from "./with-model.ts";

type Input = { id: string; hex?: string; value?: unknown };
/** Returns undefined for the right reply. */
type Codec = (input: Input) => object | undefined;

const { file, folder } = temporaryFiles();
/** With one small API, kwire has few vectors to make. */
const schemas = temporaryFiles();
for (const [type, name] of Object.entries({ request: "HeartbeatRequest", response: "HeartbeatResponse" })) {
  const fields = [
    { name: "ThrottleTimeMs", type: "int32", versions: "1+" },
    { name: "ErrorCode", type: "int16", versions: "0+" },
  ];
  const schema = { apiKey: 12, type, name, validVersions: "0-1", flexibleVersions: "none", fields };
  schemas.file(JSON.stringify(schema), `${name}.json`);
}
const ONLY = "--only Heartbeat/v1/response";

/** Runs `kwire test codec` with a function in place of the adapter's process. */
async function checkCodec(flags: string, codec: Codec): Promise<Run> {
  const start = vi.spyOn(AdapterProcess, "start").mockImplementation(async (_, onLine) => {
    const adapter = { kill() {}, readStderr: (): string[] => ["a log line"] } as AdapterProcess;
    adapter.sendLines = (lines) => {
      for (const input of lines as Input[]) {
        const right = input.id.includes("invalid") ? { error: "invalid" } : { hex: input.hex };
        adapter.badOutput = checkLine(JSON.stringify({ id: input.id, ...(codec(input) ?? right) }), onLine);
        if (adapter.badOutput) return adapter.onStop();
      }
    };
    return adapter;
  });
  const words = ["test", "codec", "--schemas", schemas.folder, ...flags.split(" "), "--", "codec"];
  const run = await kwire(words).finally(() => start.mockRestore());
  return { ...run, stdout: run.stdout.replaceAll(schemas.folder, "SCHEMAS") };
}

const hasTwoBugs: Codec = ({ id, hex }) => {
  if (id.includes("unknown-error")) return { error: "no such code" };
  return id.includes("max/throttle") ? { hex: hex!.replace("7f", "00") } : undefined;
};

test("each bug is one failure in the text, in JUnit and in the saved vectors", async () => {
  const run = await checkCodec(`${ONLY} --skip */negative --junit ${folder}/junit.xml --save ${folder}`, hasTwoBugs);
  const files = ["junit.xml", "failed.jsonl"].map((name) => readFileSync(`${folder}/${name}`, "utf8"));
  await expect([formatRun(run), ...files].join("\n").replaceAll(schemas.folder, "SCHEMAS")).toMatchFileSnapshot(
    "golden/codec-failures.txt",
  );
});

test("--json has each cause and each check, and --list each vector's story", async () => {
  const only = "--only Heartbeat/v1/response/plain,Heartbeat/v1/response/max";
  const known = `--known-failures ${file("*/max")}`;
  const runs = [];
  for (const flags of [`${known} --json`, "--list", "--list --json"])
    runs.push(await checkCodec(`${only} ${flags}`, hasTwoBugs));
  await expect(runs.map((run) => formatRun(run, folder)).join("")).toMatchFileSnapshot("golden/codec-json.txt");
});

test.each<[string, string, Codec, number]>([
  ["a vector that depends on a failed one", `--known-failures ${file("*/plain")}`, () => ({ error: "no" }), 0],
  [
    "the vectors of a plain one that you skip",
    "--only Heartbeat/v0/response --skip Heartbeat/v1/response/plain",
    () => undefined,
    0,
  ],
])("a run succeeds without %s", async (_, flags, codec, code) => {
  const run = await checkCodec(`${ONLY} --json ${flags}`, codec);
  const results = JSON.parse(run.stdout).checks.filter(({ id }: Input) => /v1\/response\/(?!plain)/.test(id));
  expect([run.code, new Set(results.map(({ result }: { result: string }) => result))]).toEqual([
    code,
    new Set(["skipped"]),
  ]);
});

test.each<[object, string]>([
  [{ id: "other" }, 'expected the "id" of a vector that has no reply yet'],
  [{ hex: "0" }, '"hex": expected two hex digits for each byte'],
  [{ hex: "0g" }, '"hex": expected two hex digits for each byte'],
  [{ hex: 10 }, '"hex": expected two hex digits for each byte'],
  [{ error: 1 }, '"error": expected text'],
  [{ encodeError: 1 }, '"encodeError": expected text'],
  [{ hex: null, needsValue: false }, 'expected "hex", "value", "error" or "absent": true'],
  [{ needsValue: true }, 'expected "hex", "error" or "encodeError" for a line that has "value"'],
])("the reply %j breaks the contract", async (reply, reason) => {
  const { stderr, code } = await checkCodec(`${ONLY}/plain`, () => reply);
  expect([code, stderr]).toEqual([1, expect.stringContaining(`plain: ${reason}. The adapter printed`)]);
  expect(stderr).toContain("\nIts standard error ends with:\n  a log line\n");
});

// An encoder asks for the value, and gets no bytes.
test.each<[string, string, (hex: string) => object]>([
  ["the vector's bytes", "pass", (hex) => ({ hex })],
  ["those bytes, and keys that are null", "pass", (hex) => ({ hex, error: null, encodeError: null, value: null })],
  ["those bytes, and another value", "pass", (hex) => ({ hex, value: {} })],
  ["those bytes, and the request for the value again", "pass", (hex) => ({ hex, needsValue: true })],
  ["one byte more", "fail", (hex) => ({ hex: `${hex}00` })],
  ["an error", "fail", () => ({ error: "no" })],
  ["an error of its encoder", "skipped", () => ({ encodeError: "no" })],
  ["that it lacks the message", "absent", () => ({ absent: true })],
])("an encoder that returns %s gets the result %s", async (_, result, reply) => {
  let bytes = "";
  const { stdout } = await checkCodec(`${ONLY}/plain --json`, ({ hex }) => {
    bytes = hex ?? bytes;
    return hex ? { needsValue: true } : reply(bytes);
  });
  expect(JSON.parse(stdout).checks).toMatchObject([{ result }]);
});

test("a vector of the baseline is lost if its plain one fails, but not if you skip that", async () => {
  const flags = `--only Heartbeat/v1/response/max,Heartbeat/v0/response/plain --baseline ${folder}/baseline.txt`;
  const failsInV1: Codec = ({ id }) => (id.includes("/v1/") ? { error: "no" } : undefined);
  expect((await checkCodec(`${flags} --update-baseline`, () => undefined)).code).toBe(0);
  const lost = await checkCodec(flags, failsInV1);
  expect([lost.code, lost.stdout]).toEqual([3, expect.stringContaining("skipped: The plain vector of this version")]);
  expect((await checkCodec(`${flags} --skip Heartbeat/v1/response/plain`, failsInV1)).code).toBe(0);
});

test("kwire test codec lists each bug once, and counts what a broken version blocks", async () => {
  const codec: Codec = (input) =>
    input.id === "Heartbeat/v0/request/plain" ? { error: "too short" } : hasTwoBugs(input);
  await expect(formatRun(await checkCodec("--skip records", codec))).toMatchFileSnapshot("golden/test-codec.txt");
});

// The body is an int32 and an int16.
test.each<[string, (hex: string) => string]>([
  ["ThrottleTimeMs is an int64. It must be an int32.", (hex) => `00000000${hex}`],
  [
    "The message lacks ErrorCode, an int16 after ThrottleTimeMs. The fix makes up a value: 0.",
    (hex) => hex.slice(0, 8),
  ],
  ["ThrottleTimeMs is an int16. It must be an int32.", (hex) => hex.slice(4)],
])("the vector's values rule out other mistakes than this: %s", async (mistake, miswrite) => {
  const { stdout } = await checkCodec(`${ONLY}/plain --json`, ({ hex }) => ({ hex: miswrite(hex!) }));
  expect(JSON.parse(stdout).causes[0].mistakes.lines).toEqual([mistake]);
});
