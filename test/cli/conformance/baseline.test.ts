import { existsSync, lstatSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
// The command loads these later, which would count as the time of the first test.
import "../../../src/cli/commands/conformance/broker/broker-command.ts";
import "../../../src/conformance/broker/model/recorded.json" with { type: "json" };
import { ADDRESS, MadeUpBroker, type MadeUpReply } from "../../conformance/broker/made-up-broker.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { posixTest } from "../../posix.ts";
import { kwire, type Run } from "../run.ts";
import { flatten } from "./virtual-command.ts";
import { formatRun } from "./with-model.ts";

const { file, folder } = temporaryFiles();
const HEADER = "kwire-baseline 1 broker";
const ID = "bytes/ListGroups";
const TRUNCATED = new Uint8Array(1);
const NO_PERMISSION = { errorCode: 31 };
const read = (path: string): string => readFileSync(path, "utf8");
const withVersions = (versions: string): string => `${HEADER}\n${ID}/v${versions}\n`;

/** Checks a broker that has a version of ListGroups for each reply. */
function checkBroker(path: string, replies: MadeUpReply[], flags = `--only ${ID}`): Promise<Run> {
  const broker = new MadeUpBroker(`ListGroups:0-${replies.length - 1}`);
  broker.replies.ListGroups = ({ version }) => replies[version];
  return kwire(["test", "broker", ADDRESS, "--baseline", path, ...flags.split(" ")], "", { columns: 80 });
}

test("--update-baseline writes the passes, and a run with other failures then passes", async () => {
  const path = `${folder}/new.txt`;
  expect(await checkBroker(path, [{}])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("--update-baseline"),
  });
  expect((await checkBroker(path, [{}, {}, TRUNCATED], `--only ${ID} --update-baseline`)).code).toBe(0);
  expect(read(path)).toBe(withVersions("{0-1}"));
  const progress = await checkBroker(path, [{}, {}, {}, TRUNCATED], `--only ${ID} --junit ${folder}/progress.xml`);
  expect([progress.code, read(path)]).toEqual([0, withVersions("{0-1}")]);
  expect(read(`${folder}/progress.xml`)).toContain('failures="0" errors="0"');
  expect(readdirSync(folder).filter((name) => name.startsWith("."))).toEqual([]);
});

test("a check is lost if it fails, is skipped or is absent, and the text, JSON and JUnit say so", async () => {
  const path = file(withVersions("{0-1,4}"), "lost.txt");
  const replies = [TRUNCATED, NO_PERMISSION, {}, TRUNCATED];
  const text = await checkBroker(path, replies, `--only ${ID} --junit ${folder}/lost.xml`);
  // The length of the temporary folder's path decides where these lines wrap.
  const unwrapped = text.stdout.replace(/^Compared with.*?outside\sit$/gms, (line) => line.replaceAll("\n", " "));
  expect(unwrapped).toMatch(/3 checks lost, 1 gained, 1 failed outside it\n$/);
  const stdout = `${unwrapped.replaceAll(`${folder}/`, "").split("\n\n")[0]}\n`;
  await expect(formatRun({ ...text, stdout })).toMatchFileSnapshot("golden/baseline-lost.txt");
  expect(read(`${folder}/lost.xml`)).toMatch(
    /name="baseline"><failure [^>]*3 checks lost, 1 gained.*LOST \S+v4 absent/s,
  );
  expect(JSON.parse((await checkBroker(path, replies, `--only ${ID} --json`)).stdout).baseline).toMatchObject({
    updated: false,
    lost: [
      { id: `${ID}/v0`, result: "fail" },
      { id: `${ID}/v1`, result: "skipped" },
      { id: `${ID}/v4`, result: "absent" },
    ],
    gained: [`${ID}/v2`],
    failedOutside: [`${ID}/v3`],
  });
  expect((await checkBroker(path, replies, `--only ${ID} --update-baseline`)).code).toBe(0);
  expect(read(path)).toBe(withVersions("2"));
});

test("a version that is no longer advertised fails the run", async () => {
  expect((await checkBroker(file(withVersions("{0-1}")), [{}])).code).toBe(3);
});

test("an ID that kwire doesn't know is lost, with its line", async () => {
  const { code, stdout } = await checkBroker(file(`${withVersions("0")}${ID}/w1`), [{}]);
  expect([code, stdout]).toEqual([3, expect.stringContaining("Line 3 names an unknown check.")]);
});

test.each([`--only ${ID}/v0`, `--only ${ID} --skip ${ID}/v1`, `--only ${ID} --known-failures ${file(`${ID}/v1`)}`])(
  "with %s, a check is neither lost nor dropped, nor gained",
  async (flags) => {
    const path = file(withVersions("{0-1}"));
    expect((await checkBroker(path, [{}, TRUNCATED], flags)).code).toBe(0);
    await checkBroker(path, [{}, TRUNCATED], `${flags} --update-baseline`);
    expect(read(path)).toBe(withVersions("{0-1}"));
    const fewer = file(withVersions("0"));
    const { stderr } = await checkBroker(fewer, [{}, {}], `${flags} --update-baseline`);
    expect([stderr, read(fewer)]).toEqual(["", withVersions("0")]);
  },
);

test("a check without a result only counts if the baseline has it, and a failure wins", async () => {
  const junit = `${folder}/skipped.xml`;
  const run = (versions: string, flags = "", first: MadeUpReply = {}): Promise<Run> =>
    checkBroker(file(withVersions(versions)), [first, NO_PERMISSION], `--only ${ID}${flags}`);
  expect(await run("0")).toMatchObject({ code: 0, stdout: expect.not.stringContaining("outside") });
  expect((await run("0", " --update-baseline")).code).toBe(0);
  expect(await run("{0-1}", ` --junit ${junit}`)).toMatchObject({
    code: 1,
    stdout: expect.stringContaining("wasn't checked completely."),
  });
  expect(read(junit)).toContain('failures="0" errors="1"');
  expect((await run("{0-1}", "", TRUNCATED)).code).toBe(3);
});

test("the report counts the failures outside the baseline and names five, but no known or lost ones", async () => {
  const flags = `--only ${ID},bytes/DescribeGroups --known-failures ${file(`${ID}/v1`)} --update-baseline`;
  const broker = new MadeUpBroker("ListGroups:0-2 DescribeGroups:0-5");
  broker.replies.ListGroups = ({ version }) => (version < 2 ? TRUNCATED : {});
  broker.replies.DescribeGroups = () => TRUNCATED;
  const { code, stdout } = await kwire([
    "test",
    "broker",
    ADDRESS,
    "--baseline",
    file(withVersions("0")),
    ...flags.split(" "),
  ]);
  const names = [0, 1, 2, 3, 4].map((version) => `bytes/DescribeGroups/v${version}`);
  expect(flatten(stdout)).toContain(`FAILED outside the baseline: ${names.join(", ")} and 1 more `);
  expect([code, flatten(stdout)]).toEqual([0, expect.stringMatching(/1 check lost, 1 gained, 6 failed outside it $/)]);
});

test.each([
  [" --suite 1", [TRUNCATED], "", true],
  [" --suite 1", [{}], "", false],
  [" --suite 1", [TRUNCATED], " --update-baseline", false],
  ["", [TRUNCATED], "", false],
])("only a loss from a file with a suite may be due to a stricter check (%#)", async (suite, replies, flag, isSaid) => {
  const { stderr } = await checkBroker(
    file(`${HEADER}${suite}
${ID}/v0
`),
    replies,
    `--only ${ID}${flag}`,
  );
  expect(flatten(stderr).includes("may be lost because it has become stricter")).toBe(isSaid);
});

test.each([
  ["my notes\n", 1, 'line 1: expected a line like "kwire-baseline 1 broker", got "my notes"'],
  [`${HEADER}\n=======\n`, 1, "line 2: expected the ID of a check"],
  ["kwire-baseline 1 client\n", 2, "is the baseline of a client, not a broker"],
  [`${HEADER} --allow-changes\n`, 2, "was written with --allow-changes"],
])("the file %j is refused, and stays as it is", async (text, code, message) => {
  const path = file(text);
  const run = await checkBroker(path, [{}], `--only ${ID} --update-baseline`);
  expect([run.code, run.stdout, read(path)]).toEqual([code, "", text]);
  expect(run.stderr.replaceAll(/\s+/g, " ")).toContain(message);
});

// On Windows, an ordinary user can't create a link to a file.
posixTest("a file is updated through a link, also with CRLF, a byte order mark and a suite", async () => {
  const path = file(`\ufeff${withVersions("0").replace("\n", " --suite 2\n").replaceAll("\n", "\r\n")}`);
  symlinkSync(path, `${folder}/link`);
  expect((await checkBroker(`${folder}/link`, [{}, {}], `--only ${ID} --update-baseline`)).code).toBe(0);
  expect(read(path)).toBe(withVersions("{0-1}"));
  expect(lstatSync(`${folder}/link`).isSymbolicLink()).toBe(true);
});

test.each<[string, (broker: MadeUpBroker, path: string) => MadeUpReply, string | false]>([
  ["the broker dies", (broker) => Object.assign(broker, { isDead: true }) && "closed", false],
  ["a signal comes in the last check", () => void process.listeners("SIGHUP").at(-1)!("SIGHUP"), false],
  ["another file gets the name", (_, path) => void writeFileSync(path, "my notes"), "my notes"],
])("if %s, kwire writes no baseline", async (name, happen, content) => {
  const path = `${folder}/${name}`;
  const broker = new MadeUpBroker("ListGroups:0-1");
  broker.replies.ListGroups = ({ version }) => (version === 1 ? happen(broker, path) : {});
  const run = await kwire(["test", "broker", ADDRESS, "--only", ID, "--baseline", path, "--update-baseline", "--json"]);
  expect([run.code, JSON.parse(run.stdout).baseline]).toEqual([1, undefined]);
  expect(existsSync(path) && read(path)).toBe(content);
});

test.each([
  [`broker ${ADDRESS} --update-baseline`, 2, "--update-baseline needs --baseline FILE"],
  [`broker ${ADDRESS} --baseline ${folder}/a --junit ${folder}/./a`, 2, "--junit would overwrite the baseline"],
  [`client --baseline ${folder}/a --explore 1s`, 2, "--explore"],
  [`broker ${ADDRESS} --baseline ${folder}/missing/a --update-baseline`, 1, "its folder doesn't exist"],
])("%s is refused before the run", async (flags, code, message) => {
  expect(await kwire(["test", ...flags.split(" ")])).toMatchObject({
    code,
    stderr: expect.stringContaining(message),
  });
});

test("a check that is skipped for a known failure isn't lost", async () => {
  const series = "behaviour/idempotence";
  new MadeUpBroker(
    "Metadata CreateTopics DeleteTopics InitProducerId Produce ListOffsets Fetch",
  ).replies.InitProducerId = () => ({ errorCode: -1 });
  const path = file(`${HEADER} --allow-changes\n${series}/another-producer\n${series}/init\n`);
  const flags = ["--allow-changes", "--baseline", path, "--only", `${series}/init,${series}/another-producer`];
  const run = (known: string): Promise<Run> =>
    kwire(["test", "broker", ADDRESS, ...flags, "--known-failures", file(known)]);
  expect([(await run(`${series}/init`)).code, (await run("")).code]).toEqual([0, 3]);
});

test.each([
  ["CreateTopics", "behaviour/idempotence/first-batch", "ListGroups"],
  ["Produce", "durability/running/concurrent-writes", "Fetch"],
] as const)("a known failure of %s excuses %s, but that of %s doesn't", async (api, id, other) => {
  const run = async (knownApi: typeof other | typeof api): Promise<Run> => {
    const broker = new MadeUpBroker("Metadata CreateTopics InitProducerId Produce ListOffsets Fetch ListGroups");
    broker.replies[api] = () => TRUNCATED;
    broker.replies[knownApi] = () => TRUNCATED;
    const flags = ["--only", `bytes/${knownApi},${id}`, "--known-failures", file("bytes"), "--timeout", "0.2"];
    return kwire(["test", "broker", ADDRESS, "--allow-changes", ...flags]);
  };
  expect(await run(api)).toMatchObject({ code: 0 });
  expect(await run(other)).toMatchObject({ code: 1, stderr: expect.stringContaining(`${id} has no result`) });
});

test("a run that writes a baseline doesn't succeed without consent", async () => {
  const broker = new MadeUpBroker("ListGroups:0-0 Metadata:0-12 Produce:3-3 CreateTopics:2-2");
  broker.replies.ListGroups = () => ({});
  const flags = ["--baseline", `${folder}/no-consent.txt`, "--update-baseline", "--only", `${ID},bytes/Produce`];
  const { code, stderr } = await kwire(["test", "broker", ADDRESS, ...flags]);
  expect([code, stderr]).toEqual([1, expect.stringContaining("--allow-changes")]);
});
