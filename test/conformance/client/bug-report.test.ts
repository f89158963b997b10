import { copyFileSync, mkdtempSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, join } from "node:path";
import { expect, test, vi } from "vitest";
import { CheckRun } from "../../../src/conformance/client/check-run.ts";
import { defineConsumerChecks } from "../../../src/conformance/client/consumer-check.ts";
import { formatBugReport, type RunFacts } from "../../../src/conformance/client/explore/bug-report.ts";
import { toCheck } from "../../../src/conformance/client/fault-cases/case-check.ts";
import { type CaseSpec, completeCase } from "../../../src/conformance/client/fault-cases/fault-case.ts";
import type { ClientCheck, ClientEntry } from "../../../src/conformance/client/index.ts";
import { defineProducerChecks, round } from "../../../src/conformance/client/producer-check.ts";
import { checkModel } from "../../cli/conformance/with-model.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import {
  confirmAll,
  connect,
  deliver,
  fetchFrom,
  print,
  repeat,
  runHistory,
  type Step,
  testHistories,
  write,
} from "./made-up-client.ts";

const { folder, file } = temporaryFiles();
const ADAPTERS = join(import.meta.dirname, "../../../adapters/client");
const LIBRARY = { name: "kafkajs", version: "2.2.4", settings: { acks: -1, groupId: "g" } };
const FAULT = "Produce topic=a partition=0 times=1 error=NOT_ENOUGH_REPLICAS";

const makeCheck = (spec: Partial<CaseSpec>) =>
  toCheck(completeCase({ id: "x", story: "", workload: "plain", ...spec }));
const makeProducer = (partitions: string, needs: ClientCheck["needs"] = []) =>
  defineProducerChecks("x", needs, [{ id: "x", story: "", rule: "write-once", rounds: [round(partitions)] }])[0]!;
const printLibrary = (changes: object = {}): Step => print({ event: "library", ...LIBRARY, ...changes });

function format(entry: Partial<ClientEntry>, facts: Partial<RunFacts> = {}): string {
  const whole = { check: makeCheck({}), result: "fail", ruleId: "resume-after-fault", ...entry } as ClientEntry;
  return formatBugReport(whole, {
    manifest: { version: "1.2.3" },
    library: LIBRARY,
    adapterCommand: [],
    timeoutMs: 30_000,
    steps: [],
    ...facts,
  });
}

/** Returns the reason, and the steps of the diagram with their marks. */
async function trace(check: ClientCheck, history: Step[]): Promise<string[]> {
  const spy = vi.spyOn(CheckRun.prototype, "run");
  try {
    const { reason, judgement } = await runHistory(check, history);
    const steps = (spy.mock.contexts[0] as CheckRun).trail.listSteps(["Produce"], judgement);
    return [reason!, ...steps.map(({ text, mark }) => (mark ? `${text} <- ${mark}` : text))];
  } finally {
    spy.mockRestore();
  }
}

testHistories(makeProducer("a-0"), [
  ["the library's line is no result", [printLibrary(), write([0]), confirmAll], "pass"],
  [
    "absent and lacks may follow it",
    [printLibrary(), print({ event: "lacks", feature: "partitioner" }), print({ event: "absent", feature: "produce" })],
    "absent: The adapter lacks `produce`.",
  ],
  ["a long name", [connect, printLibrary({ name: "x".repeat(101) })], 'adapter: "name": expected 1 to 100 characters'],
  ...[null, [], { long: "x".repeat(4000) }].map((settings): [string, Step[], string] => [
    "settings that aren't a small object",
    [connect, printLibrary({ settings })],
    'adapter: "settings": expected an object of at most 4000 characters',
  ]),
]);

test("the report names the library, or says what to fill in", () => {
  expect(format({ harm: "lost" })).toMatch(
    /^# `kafkajs 2.2.4`: the producer loses records\n.*acks = -1\ngroupId = g\n/s,
  );
  expect(format({ harm: "lost" }, { library: undefined })).toMatch(
    /^# The producer loses.*fill in the library's name/s,
  );
});

test("a title only names a fault if the case has one", () => {
  expect(format({ harm: "stalled" })).toContain("the producer stalls\n");
  expect(format({ harm: "stalled", check: makeCheck({ faults: [FAULT] }) })).toContain(
    "stalls after a temporary fault",
  );
});

test("only a stall says that the library's error wasn't fatal", () => {
  const judgement = { result: "fail", reason: "", hasLibraryError: true } as const;
  expect(format({ harm: "stalled", judgement })).toContain("wasn't fatal");
  expect(format({ harm: "stopped", judgement }) + format({ harm: "stalled", reason: "No progress." })).not.toContain(
    "fatal",
  );
});

test.each([
  ['File "/opt/venv/lib/kafka/conn.py", line 3', 'File "…/conn.py", line 3'],
  ["at run (file:///srv/jo/adapter.mjs:3:1)", "at run (…/adapter.mjs:3:1)"],
  ["\u001b[2m/srv/jo/go/pkg/mod/sarama@v1.62.0/broker.go:12", "…/broker.go:12"],
  [String.raw`open "C:\\Users\\jo\\a.py"`, 'open "…/a.py"'],
  ["path=~/jo/a:../jo/b", "path=…/a:…/b"],
  [`in ${join(homedir(), "jo/a")}`, "in …/a"],
  ["producer 1/0/2 at https://example.com/a/b", "producer 1/0/2 at https://example.com/a/b"],
])("a path loses its folders: %s", (text, hidden) => {
  const report = format({ reason: text, stderr: [text] }, { library: { ...LIBRARY, settings: { text } } });
  expect(report.split(`${hidden}\n`)).toHaveLength(4);
});

test("a library's text stays text", () => {
  const exchanges = [
    { text: "", exchange: { message: "Fetch v12", nodeId: 1, fault: "the request is lost" } },
    { text: "…" },
    { text: "", exchange: { message: "Metadata v12", nodeId: 2, request: "topic <b>;#", response: "OK" } },
  ];
  const report = format(
    { reason: "```", stderr: ["\u001b[31merror\u001b[0m\tin\0\u202e\r"] },
    {
      library: { name: "`@a\n# b", version: "\u202e", settings: { a: "\n````" } },
      steps: [...exchanges, { text: "x to node 1;\nend", mark: "Here" }],
    },
  );
  expect(report).toContain("# `\\u0060@a\\u000a# b \\u202e`: the producer");
  expect(report).toContain("`````text\na = \n````\n`````");
  expect(report).toContain("```text\nerror\tin\\u0000\\u202e\\u000d\n```");
  expect(report).toContain("````text\n```\n````");
  expect(report).toContain(`  Note over Client,N1: Fault at Fetch v12 - the request is lost
  Note over Client: more requests
  Client->>N2: Metadata v12 topic #60;b#62;#59;#35;
  N2-->>Client: OK
  rect rgba(255, 0, 0, 0.15)
  Note over Client: x to node 1#59;#10;end
  Note over Client: Here
  end`);
});

test.each([
  ["kafkajs.mjs", (own: string) => ["node", join(own, "adapter.mjs")], "node adapter.mjs"],
  ["sarama.go", (own: string) => [join(own, "adapter")], "./adapter"],
  ["java.java", (own: string) => ["java", "-cp", `libs${delimiter}${own}`], 'java -cp "$KAFKA_HOME/libs/*:." Adapter'],
])("a stranger gets the unchanged %s from kwire", (shipped, toCommand, command) => {
  const own = mkdtempSync(`${folder}/`);
  const [name, extension] = shipped.split(".");
  copyFileSync(join(ADAPTERS, shipped), join(own, `adapter.${extension}`));
  const report = format({}, { adapterCommand: toCommand(own) });
  expect(report).toContain(`kwire test client --print-adapter ${name} > adapter.${extension}\n`);
  expect(report).toContain(`kwire test client --case bug.case -- ${command}\n`);
  expect(report).not.toContain(own);
});

test("a changed adapter must be attached, and another version must be installed", () => {
  const source = readFileSync(join(ADAPTERS, "kafkajs.mjs"), "utf8");
  expect(format({}, { adapterCommand: [file(source.replace("500", "900"))] })).toContain("attach the adapter");
  const adapterCommand = [file(source)];
  expect(format({}, { adapterCommand })).not.toContain("instead of the version");
  expect(format({}, { adapterCommand, library: { ...LIBRARY, version: "2.2" } })).toContain(
    "Install `kafkajs 2.2` instead",
  );
});

test.each([
  [["python3", "tools/adapter.py", "--acks=1"], "python3 tools/adapter.py --acks=1"],
  [["sh", join(process.env.PATH!.split(delimiter).at(-1)!, "a.sh")], "sh ./a.sh"],
  [["/srv/jo/My Projects/adapter"], "./adapter"],
  [[join(process.env.PATH!.split(delimiter)[0]!, "node"), join(process.cwd(), "a.mjs")], "node ./a.mjs"],
  [
    ["./adapter", "--config=/srv/jo/a.json", "it's $HOME", ""],
    String.raw`./adapter --config=./a.json 'it'\''s $HOME' ''`,
  ],
])("the report has the command of your own adapter, without your folders: %j", (adapterCommand, shown) => {
  expect(format({}, { adapterCommand })).toContain(`--case bug.case -- ${shown}\n`);
});

test("the report says if it has shortened the command's paths", () => {
  expect(format({}, { adapterCommand: ["/opt/venv/bin/python", "a.py"] })).toContain("check its paths");
  expect(format({}, { adapterCommand: ["python", "a.py"] })).not.toContain("check its paths");
});

test("the report says where to get kwire, as far as package.json knows", () => {
  const adapterCommand = [join(ADAPTERS, "kafkajs.mjs")];
  const manifest = { version: "1.2.3", repository: "https://example.com/jo/kwire" };
  expect(format({})).toMatch(/--install-links git\+URL\n.*replace `URL`/s);
  const fromGit = format({}, { adapterCommand, manifest });
  expect(fromGit).toContain("\nnpm install -g --install-links git+https://example.com/jo/kwire.git\n");
  const fromNpm = format({}, { adapterCommand, manifest: { ...manifest, homepage: "https://example.org/kwire" } });
  expect(fromNpm).toContain("\nnpm install -g kafka-wire\n");
  expect(fromNpm).toContain("[`resume-after-fault`](https://example.org/kwire/");
  expect(fromGit).toMatch(/kwire 1\.2\.3 found this .* run the case a few times.* isn't on npm/s);
  expect(fromNpm).not.toContain("isn't on npm");
  expect(fromGit + fromNpm).not.toMatch(/URL|Before you send/);
});

test("the diagram has both writes of a duplicate, and marks the second", async () => {
  const idempotent = (id: number, producerEpoch: number, baseSequence: number) =>
    write([id], { producerId: 7n, producerEpoch, baseSequence });
  const later = Array.from({ length: 10 }, (_, i) => idempotent(i + 1, 1, i + 1));
  const steps = await trace(makeProducer("a-0 ".repeat(11).trim(), ["idempotence"]), [
    idempotent(0, 0, 0),
    idempotent(0, 0, 0),
    idempotent(0, 1, 0),
    ...later,
    confirmAll,
  ]);
  expect(steps.slice(0, 5).map((step) => step.replace(/^Produce .*? a-0 /, ""))).toEqual([
    "Record 0 is stored 2 times in partition `a-0`.",
    "1 record, producer 7/0, sequence 0 (with record 0) → offset 0",
    "1 record, producer 7/0, sequence 0 (with record 0) → offset 0, as a retry",
    "1 record, producer 7/1, sequence 0 (with record 0) → offset 1 <- Record 0 is stored again, with a new epoch",
    "…",
  ]);
});

test("the diagram has the Fetch of a skipped offset, and marks the delivery after it", async () => {
  const steps = await trace(defineConsumerChecks("x", [], [{ id: "x", story: "", rule: "deliver-in-order" }])[0]!, [
    fetchFrom(0n),
    ...repeat(5, fetchFrom(4n), fetchFrom(99n)),
    deliver([0, 2, 3]),
  ]);
  expect([...steps.slice(0, 3), steps.at(-1)]).toEqual([
    "Offset 2 of partition `a-0` was delivered, but offset 1 was skipped.",
    "Fetch v12 to node 1: a-0 from 0 → batches 0-1, 2-3, 4",
    "…",
    "The application gets offset 2 of a-0 <- The failure shows here",
  ]);
});

test("the diagram marks the write that overtakes another", async () => {
  const steps = await trace(makeProducer("a-0 a-0"), [write([1]), write([0]), confirmAll]);
  expect(steps.filter((step) => step.includes("<-"))).toEqual([
    expect.stringContaining("(with record 1) → offset 0 <- Record 1 is stored before record 0"),
  ]);
});

test("the diagram marks the request that has made the check fail", async () => {
  const steps = await trace(makeProducer("a-0"), [connect, (client) => client.send("Produce", 2, { acks: -1 })]);
  expect(steps.filter((step) => step.includes("<-"))).toEqual(["Produce v2 to node 1 <- The failure shows here"]);
});

test("the diagram of a record shows where its producer got an ID", async () => {
  const steps = await trace(makeProducer("a-0"), [(client) => client.askCoordinator("InitProducerId", 4), write([0])]);
  expect(steps.slice(1).map((step) => step.split(" ")[0])).toEqual(["InitProducerId", "Produce"]);
});

test("a stall has no mark", async () => {
  const steps = await trace(makeProducer("a-0"), [write([0])]);
  expect(steps.map((step) => step.replace(/^Produce .*? a-0 /, ""))).toEqual([
    "The client made no progress for 2 s while kwire waited for the result of record 0.",
    "1 record (with record 0) → offset 0",
  ]);
});

test("the diagram has a case's polls, and marks a call that doesn't return", async () => {
  const check = makeCheck({ workload: "classic", calls: ["assign a-0", "poll", "seek a-0 +2", "poll"] });
  const returned = print({ event: "returned" });
  expect((await trace(check, [connect, returned, returned])).filter((step) => step.startsWith("The call"))).toEqual([
    "The call assign returns",
    "The call poll returns",
    "The call seek a-0 to 2 doesn't return <- The failure shows here",
  ]);
});

test("the diagram of a wrong result has no call that hangs", async () => {
  const check = makeCheck({ workload: "classic", calls: ["assign a-0", "poll", "close"] });
  const steps = await trace(check, [connect, print({ event: "returned" }), deliver([1])]);
  expect(steps.filter((step) => step.includes("<-"))).toEqual([
    "The application gets offset 1 of a-0 <- The failure shows here",
  ]);
});

test("a timeout is repeated with the same limit", () => {
  expect(format({ result: "timeout" }, { timeoutMs: 5000 })).toContain("--case bug.case --timeout 5 -- ");
});

test("--case with --save writes a bug report, and names it", async () => {
  const saved = mkdtempSync(`${folder}/`);
  const path = file(makeCheck({ rounds: ["a-0"], faults: [FAULT] }).caseFile!);
  const { stdout } = await checkModel(`--case ${path} --save ${saved} --json -- model confirms-errors`);
  const report = readFileSync(JSON.parse(stdout).checks[0].report, "utf8");
  expect(report).toContain("Record 0 was confirmed\n  Note over Client: The failure shows here");
  expect(report).not.toContain(folder);
});

test("the heading names no fault that hasn't hit", async () => {
  const result = await runHistory(makeCheck({ faults: [FAULT] }), [connect]);
  expect(format(result).split("\n")[0]).toMatch(/producer stalls$/);
});
