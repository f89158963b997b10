import { mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { checkModel, formatRun } from "./with-model.ts";

const { folder, file } = temporaryFiles();
const PLAIN = "producer/records/plain";
const MOVE = "producer/leader/plain/leader-moves";
const NOTE = "producer/records/partition-of-key";
const SKIP = "consumer/records/plain";
/** With {@link BUGS}, these have each kind of result. */
const MIXED = `--timeout 1 --only ${PLAIN},${NOTE},producer/records/lz4,producer/records/headers,producer/leader/*/leader-moves,${SKIP},consumer/offsets/resume --skip producer/records/headers`;
const EXPLORE = "--explore 1s --jobs 1 --timeout 2 --only producer/plain";
const BUGS = "-- model confirms-errors skips-records";

test("a verbose report begins with its verdict, and shows the worst failures first", async () => {
  await expect(formatRun(await checkModel(`${MIXED} --jobs 1 --verbose ${BUGS}`))).toMatchFileSnapshot(
    "golden/client-failures.txt",
  );
});

test("a timeout comes with advice, and a crash with the adapter's standard error", async () => {
  const ids = "consumer/leader/classic/leader-moves,producer/found/transactions/partial-response";
  const run = await checkModel(`--timeout 1 --only ${ids} -- model keeps-metadata crashes`);
  await expect(formatRun(run)).toMatchFileSnapshot("golden/client-stops.txt");
});

test("--json and --junit have each result, and --save each failure's files", async () => {
  const saved = mkdtempSync(`${folder}/`);
  const known = file(`${SKIP} # a comment\n`);
  const only = `--only ${PLAIN},${NOTE},producer/records/lz4,${MOVE},${SKIP}`;
  const flags = `${only} --known-failures ${known} --json --junit ${saved}/junit.xml --save ${saved}`;
  const run = formatRun(await checkModel(`${flags} ${BUGS}`), saved);
  const junit = readFileSync(`${saved}/junit.xml`, "utf8");
  await expect([run, junit, ...readdirSync(saved).sort(), ""].join("\n")).toMatchFileSnapshot(
    "golden/client-files.txt",
  );
});

test.each([
  ["", "", 0, "has no failure.\n1 check passed, 1 note", ""],
  ["--fail-on-notes ", "", 3, "has 1 thing to fix.\n1 check passed, 1 note", ""],
  ["--fail-on-notes ", `Note  ${NOTE}`, 0, "has no failure.\n1 check passed, 1 note", ""],
  ["--fail-on-notes ", NOTE, 0, "has no failure.\n1 check passed, 1 note", ""],
  [`--skip ${NOTE} `, "", 0, "has no failure.\n1 check passed, 1 skipped", ""],
  [
    "",
    `${PLAIN}\r${SKIP}`,
    0,
    "has no failure.\n1 check passed, 1 note",
    `${PLAIN} is in FILE, and passed this time. A client's failure can come and go`,
  ],
  ["", "producer/records\nexplore/a\ncase/a", 0, "has no failure.\n1 check passed, 1 note", ""],
  ["", "no/explore/a", 0, "has no failure.\n1 check passed, 1 note", 'FILE: no check matches "no/explore/a"'],
])(
  "with the flags %j and the known failures %j, a note has the exit code %i",
  async (flags, text, code, verdict, warning) => {
    const known = file(text);
    const run = await checkModel(`--only ${PLAIN},${NOTE} ${flags}--known-failures ${known} -- model`);
    expect([run.code, run.stdout.split("\n\n")[0]]).toEqual([code, `Your client ${verdict}.`]);
    expect(/^warning: (.*)/m.exec(run.stderr.replaceAll(known, "FILE"))?.[1] ?? "").toBe(warning);
    expect(run.stdout.includes(`Seen in ${NOTE}`)).toBe(code === 3);
  },
);

test.each([
  [SKIP, 0, "Your client has no new failure.\n0 checks passed, 1 known failure."],
  [`note ${SKIP}`, 3, "Your client has 1 thing to fix.\n0 checks passed, 1 failed."],
])("with the known failure %j, a failure has the exit code %i", async (text, code, verdict) => {
  const run = await checkModel(`--only ${SKIP} --known-failures ${file(text)} ${BUGS}`);
  expect([run.code, run.stdout.split("\n\n")[0]!.trim(), run.stdout.includes("FAIL ")]).toEqual([
    code,
    verdict,
    code === 3,
  ]);
});

test.each([
  ["green", `${PLAIN} -- model`, "\x1b[32mYour client has no failure."],
  ["red", `${SKIP} ${BUGS}`, "\x1b[31mYour client has 1 thing to fix."],
  [
    "yellow",
    "producer/records/lz4 -- model",
    "\x1b[33mThe run has no result.\x1b[39m\n\n\x1b[33mYour client wasn't checked.",
  ],
])("a terminal shows the verdict in %s", async (_, words, start) => {
  const { stdout } = await checkModel(`--only ${words}`, { isTTY: true, columns: 80 });
  expect(stdout.slice(0, start.length)).toBe(start);
});

test("an adapter that breaks its contract ends the run, and JUnit gets that error", async () => {
  const junit = file("");
  const run = formatRun(await checkModel(`--only ${PLAIN} --junit ${junit} -- model bad-line`));
  await expect(run + readFileSync(junit, "utf8")).toMatchFileSnapshot("golden/client-contract.txt");
});

test("--list has each check's story and rule", async () => {
  const list = "--list --only consumer/connection/unknown-tags*,producer/application/close";
  const runs = [
    await checkModel(list),
    await checkModel(list, { columns: 80, isTTY: true }),
    await checkModel(`${list} --json`),
  ];
  await expect(runs.map((run) => formatRun(run)).join("")).toMatchFileSnapshot("golden/client-list.txt");
});

test("the command that repeats a failure keeps --fail-on-notes", async () => {
  const { stdout } = await checkModel(`--only ${SKIP} --fail-on-notes ${BUGS}`);
  expect(stdout).toContain(`  kwire test client --fail-on-notes --only ${SKIP} ${BUGS}\n`);
});

test.each([
  [
    "producer/results",
    1,
    "the adapter timed out in 3 jobs to produce, and passed none. Check that it flushes each line, or raise --timeout",
  ],
  [`${PLAIN},${NOTE}`, 3, "2 timed out"],
  ["producer/release", 3, "6 timed out"],
])("an adapter that prints nothing in %s ends with exit code %i", async (only, code, text) => {
  const run = await checkModel(`--only ${only} --timeout 0.1 --jobs 1 -- model no-flush`);
  expect([run.code, (run.stderr + run.stdout).replaceAll(/\s+/g, " ")]).toEqual([code, expect.stringContaining(text)]);
});

describe("with --explore", () => {
  test("a run without a failure says what it tried, and that it proves nothing", async () => {
    const run = await checkModel("--explore 5s --jobs 2 --seed 1 -- model no-consume no-transactions no-pipelining");
    await expect(formatRun(run)).toMatchFileSnapshot("golden/explore-nothing.txt");
  });

  test("a stall that ends with more patience is unconfirmed", async () => {
    const run = await checkModel(`${EXPLORE} --seed 2 -- model`);
    await expect(formatRun(run)).toMatchFileSnapshot("golden/explore-unconfirmed.txt");
  });

  test("a crash counts once it has happened alone", async () => {
    const run = await checkModel(`${EXPLORE} --seed 1 --json -- model crashes`);
    await expect(formatRun(run)).toMatchFileSnapshot("golden/explore-crash.txt");
  });
});

test.each([
  ["", 0, `${NOTE}\n`],
  [" --fail-on-notes", 3, ""],
  [` --fail-on-notes --known-failures ${file(`note ${NOTE}`)}`, 0, `${NOTE}\n`],
])("a new baseline has a note, unless that fails the run (%#)", async (flags, code, lines) => {
  const path = file("");
  const run = await checkModel(`--only ${NOTE} --baseline ${path} --update-baseline${flags} -- model`);
  expect([run.code, readFileSync(path, "utf8")]).toEqual([code, `kwire-baseline 1 client\n${lines}`]);
});

test("a case whose fault never happened has no result, until you leave it out", async () => {
  const plain = file("kwire-case 1\nworkload plain", "plain.case");
  const missed = file("kwire-case 1\nworkload plain\nEndTxn times=1 disconnect", "missed.case");
  const run = (flags: string) => checkModel(`--case ${plain} --case ${missed}${flags} -- model`);
  expect(await run("")).toMatchObject({ code: 1, stderr: expect.stringContaining("add --skip case/missed") });
  expect((await run(" --skip case/missed")).code).toBe(0);
});

test("a pass that becomes a note isn't lost, and stays in the baseline", async () => {
  const text = `kwire-baseline 1 client\n${NOTE}\n`;
  const path = file(text);
  const run = await checkModel(`--only ${NOTE} --baseline ${path} --json -- model`);
  expect([run.code, JSON.parse(run.stdout).baseline]).toMatchObject([0, { lost: [], notes: [NOTE] }]);
  await checkModel(`--only ${NOTE} --baseline ${path} --update-baseline -- model`);
  expect(readFileSync(path, "utf8")).toBe(text);
});

test("kwire test client names each cause as it happens, and then lists them", async () => {
  const run = await checkModel(`${MIXED} --jobs 1 --fail-on-notes ${BUGS}`, { columns: 80 });
  await expect(formatRun(run)).toMatchFileSnapshot("golden/test-client.txt");
});
