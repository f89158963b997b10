import { mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { checkModel, formatRun } from "./with-model.ts";

const { folder, file } = temporaryFiles();
const EXPLORE = "--explore 1s --jobs 1 --timeout 2 --only producer/plain";

test("a loss is shrunk, and saved as a case file and a bug report", async () => {
  const saved = mkdtempSync(`${folder}/`);
  const run = await checkModel(`${EXPLORE} --seed 7 --save ${saved} -- model confirms-errors`);
  const names = readdirSync(saved).sort();
  const texts = names
    .filter((name) => /\.(?:md|case)$/.test(name))
    .map((name) => readFileSync(`${saved}/${name}`, "utf8"));
  const output = [formatRun(run), ...texts, ...names, ""].join("\n");
  // bug-report.test.ts checks the parts that depend on package.json.
  const stable = output
    .replaceAll(saved, "FOLDER")
    .replace(/kwire \d\S+ found/, "kwire VERSION found")
    .replace(/^The rule \[(\S+)\]\(\S+\)/m, "The rule $1")
    .replace(/^\S+ needs Node .*?(?=\n\nIn an empty folder)/ms, "INSTALLATION");
  await expect(stable).toMatchFileSnapshot("golden/explore-loss.txt");
});

test("a known loss and a note don't fail the run", async () => {
  const known = file("explore/producer/lost");
  const loss = await checkModel(`${EXPLORE} --seed 7 --known-failures ${known} -- model confirms-errors`);
  const note = await checkModel(`${EXPLORE} --seed 1 -- model gives-up`);
  await expect(formatRun(loss) + formatRun(note)).toMatchFileSnapshot("golden/explore-minor.txt");
});

test("a workload that fails without faults isn't explored", async () => {
  const run = await checkModel("--explore 2s --seed 1 --only consumer/classic -- model skips-records");
  await expect(formatRun(run)).toMatchFileSnapshot("golden/explore-baseline.txt");
});

test("without a seed, the run names the one that it chose", async () => {
  const { stderr, code } = await checkModel(`${EXPLORE} -- model no-produce`);
  expect(stderr).toMatch(/^Exploring with --seed \d+\n.*nothing was explored/);
  expect(code).toBe(1);
});

test("--save refuses a file before the run begins", async () => {
  const run = await checkModel(`${EXPLORE} --save ${file("")} -- model`);
  expect(run).toMatchObject({
    code: 2,
    stdout: "",
    stderr: expect.stringContaining("--save: expected a folder, got a file"),
  });
});

test("each workload runs once without faults", async () => {
  const { stdout } = await checkModel("--explore 1s --seed 1 --json -- model no-produce no-consume");
  const ids = JSON.parse(stdout).checks.map(({ id }: { id: string }) => id);
  expect(ids.sort()).toEqual([
    "consumer/classic",
    "consumer/consumer",
    "producer/idempotent",
    "producer/plain",
    "producer/transactions",
  ]);
});
