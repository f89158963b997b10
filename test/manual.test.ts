// Runs the `sh` and `console` blocks of the manual. Commands that need a network, root or a browser are in `shell` blocks.

import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { GROUPS, type ListedPage, PAGES } from "../site/src/manual/contents.ts";
import { TEST_COMMANDS } from "../site/src/testing/commands.ts";
import { readScenario } from "../src/live/faults/index.ts";
import { listFolder } from "../src/live/folders/index.ts";
import { importFromCheckout, MAIN } from "./built.ts";
import { runPipeline } from "./cli/pipeline.ts";
import { kwire, type Run } from "./cli/run.ts";
import { FOLLOWED_GUIDES, KAFKA_GUIDES } from "./e2e/package/guides/followed-guides.ts";
import { elided } from "./elided.ts";
import { startExample, type TestBroker } from "./live/client/brokers.ts";
import { longTest } from "./long.ts";
import { posixTest } from "./posix.ts";
import { freePort } from "./troubleshoot/tap/sockets.ts";

const ROOT = fileURLToPath(new URL("../", import.meta.url));
const read = (file: string): string => readFileSync(ROOT + file, "utf8");
const files = PAGES.map(({ file }) => file).filter((file) => file !== "CHANGELOG.md");
const followed = [...FOLLOWED_GUIDES, ...KAFKA_GUIDES];
const manual = ["README.md", ...files.filter((file) => !followed.includes(file))].map(read).join("\n");
const directory = mkdtempSync(join(tmpdir(), "kwire-manual-"));

function blocks(language: string, text = manual): string[] {
  return [...text.matchAll(new RegExp(`\`\`\`${language}\\n([\\s\\S]*?)\`\`\``, "g"))].map(([, block]) => block!);
}

/** Runs a command as if the broker were at `localhost:9092`. */
async function runOnBroker(command: string, { to }: TestBroker): Promise<Run> {
  const run = await kwire(command.replace("localhost:9092", to).split(" ").slice(1));
  return { ...run, stdout: run.stdout.replaceAll(to, "localhost:9092") };
}

beforeAll(() => {
  cpSync(`${ROOT}examples`, join(directory, "examples"), { recursive: true });
  process.chdir(directory);
});
afterAll(() => {
  process.chdir(ROOT);
  rmSync(directory, { recursive: true, force: true });
});

test("the site has every page of docs/", () => {
  const written = listFolder(`${ROOT}docs`).filter((name) => name.endsWith(".md") && name !== "README.md");
  expect(files.filter((file) => file.startsWith("docs/")).sort()).toEqual(written.map((name) => `docs/${name}`).sort());
});

test("docs/README.md has the groups of the manual, with their pages", () => {
  const describe = ({ name, file, about }: ListedPage) => `- [${name}](${posix.relative("docs", file)}): ${about}`;
  const lines = GROUPS.flatMap(({ title, guides, reference }) => [
    `## ${title}`,
    ...[...guides, ...reference].map(describe),
  ]);
  expect(read("docs/README.md").match(/^(?:##|-) .*/gm)).toEqual(lines);
});

test("the README and the command's help start with the groups of the manual", async () => {
  const titles = GROUPS.slice(0, 4).map(({ title }) => title);
  expect(
    read("README.md")
      .match(/(?<=^## ).*/gm)!
      .slice(0, 4),
  ).toEqual(titles);
  expect((await kwire(["--help"])).stdout.match(/^\w.*(?=:$)/gm)!.slice(0, 4)).toEqual(titles);
});

test("only one page gives exit codes", () => {
  const current = files.filter((file) => file.startsWith("docs/"));
  expect(current.filter((file) => /exits? (?:code is |code |with )\d/.test(read(file)))).toEqual(["docs/terms.md"]);
});

test("the manual shows every sub-command", async () => {
  const list = (await kwire(["help", "--all"])).stdout.split("Examples:")[0]!;
  const names = list.match(/(?<=^ {2})\w+/gm)!;
  expect(names).toHaveLength(21);
  expect(names.filter((name) => !manual.includes(`kwire ${name}`))).toEqual([]);
});

test.each(blocks("sh").flatMap((block) => block.trim().split("\n")))("%s", async (command) => {
  expect(command).toMatch(/(?:^|\| )(?:\.\/)?kwire (?!serve)/);
  const output = await runPipeline(command);
  const file = /(?:--out|--parquet|capture .*--write|schema check) (\S+)/.exec(command)?.[1];
  expect(file === undefined ? output !== "" : existsSync(file)).toBe(true);
});

test.each(blocks("console").map((block) => /^\$ (.*)\n([\s\S]*)$/.exec(block)!.slice(1)))(
  "%s prints what the manual shows",
  async (command, output) => {
    expect(elided(await runPipeline(command!), output!)).toBe(output);
  },
);

posixTest("the first command works in a shell", () => {
  const [, command, output] = /^\$ (.*)\n([\s\S]*)$/.exec(blocks("console")[0]!)!;
  const script = `PATH="$PWD:$PATH"; ${command}`;
  const printed = execFileSync("bash", ["-o", "pipefail", "-c", script], { cwd: ROOT, encoding: "utf8" });
  expect(elided(printed, output!)).toBe(output);
});

test("kwire test broker really names a failure, and prints its details", async () => {
  using broker = await startExample("mock-broker", (source) => source.replace("producerId !== -1n", "false"));
  const [details] = blocks("text", read("docs/broker-checks.md"));
  const [, command, shown] = /^\$ (.*)\n([\s\S]*)$/.exec(details!)!;
  const { stdout, stderr } = await runOnBroker(command!, broker);
  expect(stderr).toContain("FAIL behaviour/idempotence/retry: Produce stores a repeated batch again.\n");
  expect(elided(stdout, shown!)).toBe(shown);
});

test("send really names the values that it lacks", async () => {
  const [, command, shown] = /^\$ kwire (.*)\n([\s\S]*)$/.exec(blocks("text", read("docs/send.md"))[0]!)!;
  const args = command!.replaceAll("'", "").replace("localhost:9092", "127.0.0.1:1").split(" ");
  expect(await kwire(args)).toEqual({ code: 2, stdout: "", stderr: shown });
});

posixTest("a durability check really tells its story", async () => {
  const shown = `…\n${blocks("text", read("docs/broker-checks.md"))[1]}`;
  const port = await freePort();
  const broker = [
    `${ROOT}test/conformance/broker/durability/serve.ts`,
    `${port}`,
    join(directory, "data"),
    "kill-aborts-without-marker",
  ];
  const words = `test broker 127.0.0.1:${port} --allow-changes --only durability/kill/next-transaction --`.split(" ");
  const { stdout } = await kwire([...words, process.execPath, ...broker]);
  expect(elided(stdout, shown)).toBe(shown);
});

test("the tap really prints its verdict, and reads its scenario", async () => {
  using broker = await startExample();
  const [verdict] = blocks("text", read("docs/tap-verdicts.md"));
  const [scenario] = blocks("text", read("docs/tap.md"));
  const producer = [process.execPath, `${ROOT}test/troubleshoot/tap/producer.ts`];
  const args = ["tap", "--to", broker.to, "--scenario", "lost-responses", "--quiet", "--", ...producer];
  const { stderr } = spawnSync(process.execPath, [MAIN, ...args], { encoding: "utf8" });
  expect(elided(stderr, verdict!)).toBe(verdict);
  writeFileSync(join(directory, "own.rules"), scenario!);
  expect(readScenario(join(directory, "own.rules"))).toHaveLength(3);
});

test("the lines of Java are those of the JUnit example, which CI runs", () => {
  const example = read("examples/tap/junit/src/test/java/OrdersTest.java");
  for (const line of blocks("java").join("").split("\n")) expect(example).toContain(line);
});

test("the README and the page Test show the real report for the mock broker", async () => {
  using broker = await startExample();
  const [, command, readmeOutput] = /^\$ (.*)\n([\s\S]*)$/.exec(blocks("text", read("README.md"))[0]!)!;
  const report = read("site/src/testing/broker.txt");
  expect(command).toBe(TEST_COMMANDS.broker);
  expect(elided(report, readmeOutput!)).toBe(readmeOutput);
  const shown = `…\n${report.split("\n\n")[1]}\n…\n`;
  const { stdout } = await runOnBroker(`${command} --allow-changes --only uses,durability/term`, broker);
  expect(elided(stdout, shown)).toBe(shown);
}, 600_000);

// A whole run waits for the mock's timeouts.
longTest("the page Test shows the counts of a whole run on the mock broker", { timeout: 600_000 }, async () => {
  using broker = await startExample();
  const report = read("site/src/testing/broker.txt");
  const { stdout } = await runOnBroker(`${TEST_COMMANDS.broker} --allow-changes`, broker);
  expect(elided(stdout, report)).toBe(report);
});

test("the README has the command and the output of the tap's guide, which CI follows", () => {
  const guide = read("docs/test-an-application.md").replaceAll("$ npx kafka-wire ", "$ kwire ");
  const passages = blocks("text", read("README.md"))[1]!.split(/^…\n|^(?=\$ )/m);
  expect(passages.filter((passage) => !guide.includes(passage))).toEqual([]);
});

test("the cases in the manual are valid case files", async () => {
  const explored = blocks("text", read("docs/clients-reference.md"))[0]!.split("runs:\n")[1]!;
  for (const text of [`kwire-case 1\n${explored}`, blocks("text", read("docs/cases.md"))[0]!]) {
    writeFileSync("shown.case", text);
    const run = await kwire(["test", "client", "--case", "shown.case", "--list", "--json"]);
    expect(run).toMatchObject({ code: 0, stdout: expect.stringContaining("error=MESSAGE_TOO_LARGE") });
  }
});

test.each([0, 1])("job %i of the contract has the keys that an adapter gets", async (index) => {
  const job = JSON.parse(blocks("json")[index]!);
  const printKeys = "console.error(Object.keys(JSON.parse(fs.readFileSync(0))).join())";
  const { stderr } = await kwire([
    "test",
    "client",
    "--only",
    `${job.action}r`,
    "--",
    process.execPath,
    "-e",
    printKeys,
  ]);
  expect(stderr).toContain(` ${Object.keys(job).join()}\n`);
});

test("the manual's case with calls gives an adapter the calls of the contract", async () => {
  writeFileSync("calls.case", blocks("text", read("docs/cases.md"))[1]!);
  const printCalls = "for (const call of JSON.parse(fs.readFileSync(0)).calls) console.error(JSON.stringify(call))";
  const { stderr } = await kwire(["test", "client", "--case", "calls.case", "--", process.execPath, "-e", printCalls]);
  const { calls } = JSON.parse(`{${blocks("json")[2]}}`);
  expect(stderr.match(/^ {2}\{.*/gm)!.map((line) => JSON.parse(line))).toEqual(calls);
});

test("the manual has no other blocks", () => {
  expect(blocks("text")).toHaveLength(11);
  expect(blocks("json")).toHaveLength(3);
  expect(new Set(manual.match(/(?<=^```)\w+/gm))).toEqual(
    new Set(["console", "java", "json", "properties", "sh", "shell", "text", "ts"]),
  );
});

test("the README's figures are those of bench/README.md", () => {
  const figures = read("bench/README.md");
  const rows = [...figures.matchAll(/^\| `table`, [^|]+\| ([\d.]+) /gm)];
  const ratios = rows.map(([, ratio]) => Number(ratio));
  const peaks = figures.matchAll(/^\| `(?:table|ipv6|connections)`.*\| (\d+) MB \|$/gm);
  const memory = Math.max(...peaks.map(([, megabytes]) => Number(megabytes)));
  expect(read("README.md")).toContain(
    `${Math.min(...ratios)} to ${Math.max(...ratios)} times as fast as tshark, in at most ${memory} MB`,
  );
  // Each group has a simple and a fast column for Produce, and then for Fetch.
  const means = figures
    .match(/^\| \*\*(?:bytes|strings|other), geometric mean.*/gm)!
    .map((row) => row.split("|").slice(2).map(Number));
  const formatRange = (column: number): string => {
    const values = means.flatMap((cells) => [cells[column]!, cells[column + 4]!]);
    return `${Math.min(...values)} to ${Math.max(...values)}`;
  };
  expect(means).toHaveLength(3);
  expect(read("README.md")).toContain(
    `${formatRange(1)} times Java's speed, including workloads that we didn't tune it for. Its simple calls reach ${formatRange(0)} `,
  );
});

test("the benchmarks that the manual names exist", () => {
  const names = manual.match(/(?<=npm run bench -- )[a-z][\w-]*/g)!;
  expect(names.filter((name) => !existsSync(`${ROOT}bench/${name}.ts`))).toEqual([]);
  expect(manual.match(/\bbench\/[\w/-]+\.\w+/g)!.filter((file) => !existsSync(ROOT + file))).toEqual([]);
});

test.each([
  { module: "kafka-wire", output: "demo undefined\nApiVersionsRequest message v0" },
  { module: "kafka-wire/messages", output: "orders\n" },
  { module: "kafka-wire/messages", output: "orders\n", page: "README.md" },
])("the example of $module runs", ({ module, output, page = "docs/library-reference.md" }) => {
  const example = blocks("ts", read(page)).find((block) => block.includes(`"${module}"`))!;
  writeFileSync("example.mts", importFromCheckout(example));
  expect(execFileSync(process.execPath, ["example.mts"], { encoding: "utf8" })).toContain(output);
});

test("the library's guide reads its first record as text, and prints its request as JSON", () => {
  const example = blocks('ts title="record.mts"', read("docs/library.md"))[0]!;
  writeFileSync("record.mts", importFromCheckout(example));
  const [text, ...json] = execFileSync(process.execPath, ["record.mts"], { encoding: "utf8" }).split("\n");
  expect(text).toBe("paid");
  const { records } = JSON.parse(json.join("")).body.topicData[0].partitionData[0];
  expect(atob(records)).toContain("paid");
});
