import { appendFileSync, existsSync, mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { shellWord } from "../../../src/cli/io/shell-word.ts";
import { Terminal } from "../../../src/cli/io/terminal.ts";
import { AdapterProcess } from "../../../src/conformance/shared/adapter-process.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { checkModel } from "./with-model.ts";

const { folder } = temporaryFiles();
const PLAIN = "producer/records/plain";
const MOVE = "producer/leader/plain/leader-moves";
const BUGS = "-- model confirms-errors skips-records";

test("a saved case runs again with --case, and keeps the files of earlier runs", async () => {
  const saved = mkdtempSync(`${folder}/`);
  const path = join(saved, MOVE.replaceAll("/", "."));
  const first = await checkModel(`--only ${MOVE} --save ${saved} ${BUGS}`);
  expect(first.stdout).toContain(`  kwire serve ${shellWord(`${path}.pcapng`)}\n`);
  expect(first.stdout).not.toContain("add --save");
  const again = await checkModel(`--case ${saved} --save ${saved} --json ${BUGS}`);
  const command = `kwire test client --case ${shellWord(`${path}.case`)} --only ${MOVE} ${BUGS}`;
  expect(JSON.parse(again.stdout)).toMatchObject({ checks: [{ command, capture: `${path}.2.pcapng` }] });
  // Equal files aren't written twice.
  expect(readdirSync(saved).filter((name) => /job|case/.test(name))).toHaveLength(2);
  expect((await checkModel(`--case ${saved} -- model`)).stdout).toBe(
    "Your client has no failure (case files).\n1 check passed.\n",
  );
});

test("--save writes nothing for a check that passes, and no case for a check without one", async () => {
  const saved = mkdtempSync(`${folder}/`);
  expect((await checkModel(`--only ${MOVE} --save ${saved} -- model`)).code).toBe(0);
  expect(readdirSync(saved)).toEqual([]);
  expect((await checkModel(`--only consumer/records/plain --save ${saved} ${BUGS}`)).code).toBe(3);
  expect(readdirSync(saved).filter((name) => /\.(?:case|pcapng)$/.test(name))).toEqual([
    "consumer.records.plain.pcapng",
  ]);
});

test.each([
  [PLAIN, "none", 0, "1 check passed"],
  [MOVE, "confirms-errors", 3, `kwire test client --serve --only ${MOVE}\n`],
])(
  "--serve shows the job and the exchanges of %s, and judges an adapter with the bug %s",
  async (id, bug, code, result) => {
    const started = { job: "", eventsPath: "" };
    const { note } = Terminal.prototype;
    // This does what the note tells the user to do.
    const spy = vi.spyOn(Terminal.prototype, "note").mockImplementation(function (this: Terminal, text) {
      note.call(this, text);
      const [, jobPath, eventsPath] = /ADAPTER < "(.*)" \| tee -a "(.*)"/.exec(text) ?? [];
      if (!jobPath || !eventsPath) return;
      Object.assign(started, { job: readFileSync(jobPath, "utf8"), eventsPath });
      void AdapterProcess.start([bug], (_, line) => void appendFileSync(eventsPath, `${line}\n`)).then((adapter) => {
        onTestFinished(() => adapter.kill());
        adapter.sendJob(JSON.parse(started.job));
      });
    });
    onTestFinished(() => spy.mockRestore());
    const run = await checkModel(`--serve --only ${id}`);
    expect([run.code, run.stdout]).toEqual([code, expect.stringContaining(result)]);
    expect(run.stderr).toContain(`This is the adapter's job:\n\n${started.job}\nStart your adapter`);
    expect(run.stderr).toMatch(/^Produce v\d+ to node \d: /m);
    expect(existsSync(started.eventsPath)).toBe(false);
  },
);
