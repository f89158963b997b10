// Crosses every flag that writes a file with what can be at its path, and with a write that fails.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { basename, dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { afterAll, describe, expect, test } from "vitest";
import { MAIN } from "../built.ts";
import { startExample } from "../live/client/brokers.ts";
import { temporaryFiles } from "../live/client/temporary-files.ts";
import { locateStored } from "../stored/stored-files.ts";
import { readParquet } from "./parquet/read-parquet.ts";
import { kwire } from "./run.ts";

interface Writer {
  /** PATH is the file, FOLDER its folder, and NODE a program that does nothing. */
  line: string;
  /** The name of the file, if kwire chooses it. */
  name?: string;
  /** Matches the whole output, or its start if it is binary. */
  content: RegExp;
  /** A recording is never replaced, and a verdict is never kept. */
  role?: "recording" | "verdict";
  /** Why a pipe or a link can't be there. */
  needs?: "a readable file" | "its own folder";
}

const CAPTURE = "examples/broker.pcap.gz";
const SEGMENT = "examples/kafka-logs/java-txn-0/00000000000000000002.log";
const CHECK = "test broker BROKER --only bytes/ApiVersions";
const CLIENT = "test client --only producer/idempotence/after-rejection --save FOLDER";
const FAULTY_CLIENT = `${CLIENT} -- ${process.execPath} test/conformance/client/faulty-adapter.ts sequence-gap`;
const SAVED = "producer.idempotence.after-rejection";
const PCAPNG = /^\n\r\r\n/;
const JUNIT = /^<\?xml.*<\/testsuites>\n$/s;

// biome-ignore format: a table
const WRITERS: readonly Writer[] = [
  { line: `${CHECK} --junit PATH`, content: JUNIT, role: "verdict" },
  { line: `${CHECK} --update-baseline --baseline PATH`, content: /^kwire-baseline/, needs: "a readable file" },
  { line: FAULTY_CLIENT, name: `${SAVED}.job.json`, content: /^\{"contract"/, needs: "its own folder" },
  { line: "tap --to BROKER --junit PATH -- NODE", content: JUNIT, role: "verdict" },
  { line: "tap --to BROKER --report PATH -- NODE", content: /^\{\n {2}"verdict".*\}\n$/s, role: "verdict" },
  { line: "tap --to BROKER --write PATH -- NODE", content: PCAPNG, role: "recording" },
  { line: `capture ${CAPTURE} --write PATH`, content: PCAPNG, role: "recording" },
  { line: "diagnose --to BROKER --for 0 --write PATH", content: PCAPNG, role: "recording" },
  { line: `diagnose ${CAPTURE} --html PATH`, content: /^<!doctype.*<\/html>\n$/s },
  { line: `capture ${CAPTURE} --parquet FOLDER`, name: "broker.pcap.gz.parquet", content: /^PAR1.*PAR1$/s },
  { line: `log ${SEGMENT} --parquet FOLDER`, name: `java-txn-0.${basename(SEGMENT)}.parquet`, content: /^PAR1.*PAR1$/s },
  { line: "generate wireshark --out PATH", content: /^-- Shows/ },
  { line: "generate ts --messages Vote:2 --out FOLDER", name: "vote-request.ts", content: /@generated/, needs: "a readable file" },
  { line: "generate vectors --messages Vote:2 --out FOLDER", name: "VoteRequest.jsonl", content: /^\{"format"/, needs: "a readable file" },
];

const { folder: root } = temporaryFiles();
const broker = await startExample();
afterAll(() => broker[Symbol.dispose]());

const newFolder = (): string => fs.mkdtempSync(`${root}/`);
const newPath = ({ name = "output" }: Writer): string => join(newFolder(), name);
const read = (path: string): string => fs.readFileSync(path, "latin1");
const listDrafts = (path: string): string[] => fs.readdirSync(dirname(path)).filter((name) => name.startsWith("."));

function listArguments(line: string, path: string): string[] {
  const words = { PATH: path, FOLDER: dirname(path), BROKER: broker.to, NODE: [process.execPath, "-e", "0"] };
  return line.split(" ").flatMap((word) => words[word as "PATH"] ?? word);
}

/** Runs kwire in a shell, with text before and after its command. Returns standard error. */
async function runInShell(before: string, args: string[], after = ""): Promise<string> {
  const child = spawn("sh", ["-c", `${before} exec "$@" ${after}`, "sh", process.execPath, MAIN, ...args], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  const [stderr] = await Promise.all([buffer(child.stderr), once(child, "close")]);
  return stderr.toString();
}

describe.each(WRITERS)("$line", (writer) => {
  const { line, content, role, needs } = writer;
  const write = (path: string) => kwire(listArguments(line, path));

  test("fills an empty file, and then replaces its own output unless that is a recording", async () => {
    const path = newPath(writer);
    fs.writeFileSync(path, "", { mode: 0o640 });
    await write(path);
    expect(read(path)).toMatch(content);
    expect(fs.statSync(path).mode & 0o777).toBe(role === "recording" ? 0o600 : 0o640);
    const { stderr } = await write(path);
    expect(/the file exists|other content/.test(stderr), stderr).toBe(role === "recording");
    expect([read(path), listDrafts(path)]).toEqual([expect.stringMatching(content), []]);
  });

  test.each([
    ["a program", "// Written by hand, for kwire.\nmodule.exports = 1;\n"],
    ["another tool's report", '<?xml version="1.0"?>\n<testsuites><testsuite name="pytest" tests="1"/></testsuites>'],
    ["another kind of kwire's output", read(locateStored("recordings/978eea9/cluster.diagnosis.json"))],
  ])("keeps %s", async (_, text) => {
    const path = newPath(writer);
    fs.writeFileSync(path, text, "latin1");
    const { code, stderr } = await write(path);
    expect([code, stderr, read(path), listDrafts(path)]).toEqual([1, expect.stringContaining(path), text, []]);
  });

  test("writes through a link to a new file", async () => {
    const [path, target] = [newPath(writer), newPath(writer)];
    fs.symlinkSync(target, path);
    await write(path);
    expect([fs.readlinkSync(path), read(target)]).toEqual([target, expect.stringMatching(content)]);
  });

  test.runIf(needs === undefined)("writes once into a named pipe", async () => {
    const path = newPath(writer);
    execFileSync("mkfifo", [path]);
    const [received] = await Promise.all([
      buffer(fs.createReadStream(path)),
      runInShell("", listArguments(line, path)),
    ]);
    expect([received.toString("latin1"), fs.statSync(path).isFIFO()]).toEqual([expect.stringMatching(content), true]);
  });

  test.runIf(!line.includes("tap --to BROKER --write"))("can fail without harm", async () => {
    const path = newPath(writer);
    if (role !== "recording") await write(path);
    // An unchanged file might not be written at all.
    if (line.startsWith("generate")) fs.appendFileSync(path, "\n");
    const earlier = fs.existsSync(path) && read(path);
    expect(await runInShell("ulimit -f 0;", listArguments(line, path))).toContain("can't be written (EFBIG");
    expect([fs.existsSync(path) && read(path), listDrafts(path)]).toEqual([role === "verdict" ? "" : earlier, []]);
    await write(path);
    expect(read(path)).toMatch(content);
  });
});

test.each(["| cat >>FILE", ">>FILE"])("--junit /dev/stdout adds one document to the output, with %s", async (rest) => {
  const log = join(newFolder(), "log");
  fs.writeFileSync(log, "earlier\n");
  await runInShell("", listArguments(`${CHECK} --junit PATH`, "/dev/stdout"), rest.replace("FILE", `'${log}'`));
  expect(read(log).match(/^earlier|<\?xml|has no failure/gm)).toEqual(["earlier", "<?xml", "has no failure"]);
});

test("a file that the shell has opened gets the report", async () => {
  const path = join(newFolder(), "junit");
  await runInShell("", listArguments(`${CHECK} --junit PATH`, "/dev/fd/3"), `3>'${path}'`);
  expect([read(path), fs.readdirSync(dirname(path))]).toEqual([expect.stringContaining('errors="0"'), ["junit"]]);
});

test("a recording isn't added to the file that has standard output", async () => {
  const path = join(newFolder(), "log");
  fs.writeFileSync(path, "earlier\n");
  const stderr = await runInShell(
    "",
    listArguments("tap --to BROKER --write PATH -- NODE", "/dev/stdout"),
    `>>'${path}'`,
  );
  expect([stderr, read(path)]).toEqual([expect.stringContaining("the file exists"), "earlier\n"]);
});

test("a path can lead through a link, and up from its target", async () => {
  const folder = newFolder();
  fs.mkdirSync(`${folder}/x/y`, { recursive: true });
  fs.mkdirSync(`${folder}/x/out`);
  fs.symlinkSync("x/y", `${folder}/link`);
  await kwire(["diagnose", CAPTURE, "--html", `${folder}/link/../out/page`]);
  expect(fs.readdirSync(`${folder}/x/out`)).toEqual(["page"]);
});

test.each([`diagnose ${CAPTURE} --html PATH`, `capture ${CAPTURE} --write PATH`, `${CHECK} --junit PATH`])(
  "%s refuses a name that ends with a slash",
  async (line) => {
    const folder = newFolder();
    const { code, stderr } = await kwire(listArguments(line, `${folder}/reports/`));
    expect([code, stderr, fs.readdirSync(folder)]).toEqual([1, expect.stringContaining("got that of a folder"), []]);
  },
);

test("printed commands don't turn a file's name into a flag", async () => {
  const folder = newFolder();
  fs.cpSync("site/src/troubleshoot/captures/idle-drop.pcap.gz", `${folder}/-x.gz`);
  fs.writeFileSync(`${folder}/-x.hex`, "00000004 77770000");
  await runInShell(`cd '${folder}';`, ["diagnose", "--html", "page", "--", "-x.gz"], ">text");
  for (const name of ["text", "page"]) {
    expect(read(`${folder}/${name}`)).toContain("kwire capture ./-x.gz");
    expect(read(`${folder}/${name}`)).not.toMatch(/kwire \w+ -x/);
  }
  expect(await runInShell(`cd '${folder}';`, ["decode", "--", "-x.hex"])).toContain("kwire explain ./-x.hex");
  expect(await runInShell(`cd '${folder}';`, ["log", "--", "-x.gz"])).toContain("kwire capture ./-x.gz");
});

test("a test that fails before its first check leaves no earlier verdict", async () => {
  const path = join(newFolder(), "junit");
  await kwire(listArguments(`${CHECK} --junit PATH`, path));
  expect([
    (await kwire(["test", "codec", "--junit", path, "--schemas", `${path}s`, "--", "true"])).code,
    read(path),
  ]).toEqual([1, ""]);
});

test("the tap refuses one file for both reports before it runs", async () => {
  const run = await kwire(
    listArguments("tap --to BROKER --report PATH --junit PATH -- NODE", join(newFolder(), "both")),
  );
  expect([run.code, run.stderr]).toEqual([2, expect.stringContaining("need two files")]);
});

test("--save replaces all its files of a check that has a case", async () => {
  const line = FAULTY_CLIENT.replace("idempotence/after-rejection", "leader/plain/leader-moves --timeout 2");
  const path = join(newFolder(), "any");
  for (const _ of [1, 2]) expect((await kwire(listArguments(line, path))).code).toBe(3);
  expect(fs.readdirSync(dirname(path))).toContain("producer.leader.plain.leader-moves.case");
});

test("a recording isn't mixed with kwire's own text", async () => {
  const stderr = await runInShell("", ["capture", CAPTURE, "--write", "/dev/stdout"], "| cat");
  expect(stderr).toContain("/dev/stdout: kwire prints its own text there");
});

test("the tap resets its own report, even if it refuses the other one", async () => {
  const [report, junit] = [join(newFolder(), "report"), join(newFolder(), "junit")];
  await kwire(listArguments(`${CHECK} --junit PATH`, junit));
  fs.copyFileSync(junit, report);
  const { code } = await kwire(["tap", "--to", broker.to, "--report", report, "--junit", junit]);
  expect([code, read(report), read(junit)]).toEqual([1, expect.stringMatching(JUNIT), ""]);
});

test("the tap replaces a stored report", async () => {
  const path = join(newFolder(), "report.json");
  fs.copyFileSync(locateStored("scenarios/98a4a7f/saved.report.json"), path);
  await kwire(listArguments("tap --to BROKER --report PATH -- NODE", path));
  expect(JSON.parse(read(path)).records.sent).toBe(0);
});

test("--save keeps a log that it didn't write, also in a second run", async () => {
  const path = join(newFolder(), `${SAVED}.log`);
  fs.writeFileSync(path, "mine");
  for (const _ of [1, 2]) expect((await kwire(listArguments(FAULTY_CLIENT, path))).code).toBe(1);
  expect(read(path)).toBe("mine");
});

describe("a table is only replaced by that of the same input", () => {
  const OTHER = "test/traffic/dissect/data/kafkajs-group.pcap.gz";
  const countRows = async (path: string): Promise<number> => (await readParquet(fs.readFileSync(path))).length;

  /** Copies two captures to the same name in two folders. */
  function copyCaptures(): { first: string; second: string; tables: string } {
    const folder = newFolder();
    fs.cpSync(CAPTURE, `${folder}/a/dump`);
    fs.cpSync(OTHER, `${folder}/b/dump`);
    return { first: `${folder}/a/dump`, second: `${folder}/b/dump`, tables: `${folder}/tables` };
  }

  test("of a capture, also after you have moved both", async () => {
    const { first, second, tables } = copyCaptures();
    await kwire(["capture", first, "--parquet", tables]);
    const table = read(`${tables}/dump.parquet`);
    expect(await kwire(["capture", second, "--parquet", tables])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("this table may have the rows of another input"),
    });
    expect(read(`${tables}/dump.parquet`)).toBe(table);
    expect(table).not.toContain("a/dump");
    const moved = `${dirname(tables)}-moved`;
    fs.renameSync(dirname(tables), moved);
    expect((await kwire(["capture", `${moved}/b/../a/dump`, "--parquet", `${moved}/tables`])).code).toBe(0);
  });

  test("of several files, if none of them is left out", async () => {
    const { first, second, tables } = copyCaptures();
    const write = async (...paths: string[]) => (await kwire(["capture", ...paths, "--parquet", tables])).code;
    expect([await write(first), await write(first, second), await write(first)]).toEqual([0, 0, 1]);
  });

  test("which a pipe never is", async () => {
    const tables = newFolder();
    const write = async (path: string) =>
      (await kwire(["capture", "-", "--parquet", tables], fs.readFileSync(path))).code;
    expect([await write(CAPTURE), await write(CAPTURE), await write(OTHER)]).toEqual([0, 1, 1]);
  });

  test("which a named pipe never is", async () => {
    const [pipe, tables] = [join(newFolder(), "pipe"), newFolder()];
    execFileSync("mkfifo", [pipe]);
    const write = async (path: string) => {
      spawn("cp", [path, pipe]);
      return (await kwire(["capture", pipe, "--parquet", tables])).code;
    };
    expect([await write(CAPTURE), await write(CAPTURE), await write(OTHER)]).toEqual([0, 1, 1]);
  });

  test("so a pipe keeps a stored table that doesn't name its inputs", async () => {
    const path = join(newFolder(), "capture.parquet");
    const stored = locateStored("tables/e8d0598/exchanges/broker.pcap.gz.parquet");
    fs.cpSync(stored, path);
    const { code, stderr } = await kwire(["capture", "-", "--parquet", dirname(path)], fs.readFileSync(CAPTURE));
    expect([code, stderr, read(path)]).toEqual([1, expect.stringContaining("a pipe's table never"), read(stored)]);
  });

  test("so a file keeps the table of a pipe", async () => {
    const [path, tables] = [join(newFolder(), "capture"), newFolder()];
    fs.cpSync(CAPTURE, path);
    await kwire(["capture", "-", "--parquet", tables], fs.readFileSync(path));
    expect((await kwire(["capture", path, "--parquet", tables])).stderr).toContain("another input");
  });

  test("also if the stored table has gzip", async () => {
    const path = join(newFolder(), "broker.pcap.gz.parquet");
    fs.cpSync(locateStored("tables/e8d0598/exchanges/broker.pcap.gz.parquet"), path);
    expect((await kwire(["capture", CAPTURE, "--parquet", dirname(path)])).code).toBe(0);
  });

  test("of a segment", async () => {
    const replica = join(newFolder(), "java-txn-0", basename(SEGMENT));
    const tables = newFolder();
    fs.cpSync(SEGMENT, replica);
    const write = async (path: string) => (await kwire(["log", path, "--parquet", tables])).code;
    expect([await write(SEGMENT), await write(replica), await write(SEGMENT)]).toEqual([0, 1, 0]);
  });

  test("and a refusal isn't damage in the log", async () => {
    const [copy, tables] = [join(newFolder(), "java-txn-0"), newFolder()];
    fs.cpSync(dirname(SEGMENT), copy, { recursive: true });
    await kwire(["log", dirname(SEGMENT), "--parquet", tables]);
    const { code, stderr } = await kwire(["log", copy, "--parquet", tables]);
    expect([code, stderr]).toEqual([1, expect.stringContaining("0 with errors")]);
  });

  test("and by the same command", async () => {
    const tables = newFolder();
    fs.cpSync(
      locateStored("tables/ec49830/records/java-txn-0.00000000000000000002.log.parquet"),
      `${tables}/broker.pcap.gz.parquet`,
    );
    expect((await kwire(["capture", CAPTURE, "--parquet", tables])).stderr).toContain("expected this command's table");
  });

  test("so two runs at once leave one whole table", async () => {
    const { first, second, tables } = copyCaptures();
    const errors = await Promise.all(
      [first, second].map((path) => runInShell("", ["capture", path, "--parquet", tables])),
    );
    const winner = errors[0]!.includes("another input") ? second : first;
    const rows = (await kwire(["capture", winner, "--ndjson"])).stdout.trim().split("\n");
    expect(errors.filter((error) => error.includes("another input"))).toHaveLength(1);
    expect([await countRows(`${tables}/dump.parquet`), fs.readdirSync(tables)]).toEqual([
      rows.length,
      ["dump.parquet"],
    ]);
  });
});
