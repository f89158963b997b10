import { type CodecResult, runCodecChecks } from "../../../../conformance/codec/index.ts";
import {
  chooseVectorSets,
  describeVector,
  formatVectorLines,
  type Vector,
  type VectorSet,
} from "../../../../conformance/vectors/index.ts";
import { getRule } from "../../../../core/rules/index.ts";
import { interruptible } from "../../../io/interruptible.ts";
import { limitHeap } from "../../../io/limit-heap.ts";
import type { Terminal } from "../../../io/terminal.ts";
import { openCatalog } from "../../arguments.ts";
import { DEFAULT_TIMEOUT_SECONDS, runAndReport, saveFile } from "../adapter-run.ts";
import { type ConformanceFlags, chooseSuite } from "../flags.ts";
import { compilePatterns, requireMatches } from "../patterns.ts";
import { printAdapter } from "../print-adapter.ts";
import { progressOf } from "../progress.ts";
import { type CodecCause, type CodecRun, findCauses } from "./codec-causes.ts";
import { formatCodecJson, listCodecCases } from "./codec-data.ts";
import { formatCodecReport } from "./codec-text.ts";

const LEFT_OUT = { result: "skipped", symptom: "left-out", reason: "You left it out with --skip." } as const;

/** Runs `kwire conformance --codec`. */
export async function testCodec(
  terminal: Terminal,
  adapter: readonly string[],
  flags: ConformanceFlags,
): Promise<void> {
  if (flags.printAdapter !== undefined) return printAdapter(terminal, "codec", flags.printAdapter);
  limitHeap();
  const run: CodecRun = { adapter, suite: chooseSuite(flags, 1), checks: [], error: undefined };
  const sets = chooseVectorSets(await openCatalog(terminal, flags));
  if (flags.list) return listChecks(terminal, sets, flags);
  let causes: CodecCause[] | undefined;
  const getCauses = (): CodecCause[] => (causes ??= findCauses(run, flags));
  return runAndReport(terminal, flags, run, {
    flag: "--codec",
    allChecks: sets.flatMap(({ vectors }) => vectors),
    runChecks: (known) => runChecks(terminal, run, sets, flags, known),
    formatJson: () => formatCodecJson(run, getCauses()),
    listJunitCases: () => listCodecCases(run, getCauses()),
    formatReport: () => formatCodecReport(run, getCauses(), terminal.columns),
  });
}

function selectVectors(
  sets: readonly VectorSet[],
  { only, skip = [] }: ConformanceFlags,
): { wanted: Set<Vector>; skipped: Set<Vector> } {
  const vectors = sets.flatMap((set) => set.vectors);
  const isChosen = only && compilePatterns(requireMatches("--only", only, vectors));
  const isSkipped = compilePatterns(requireMatches("--skip", skip, vectors));
  const wanted = new Set<Vector>();
  const skipped = new Set<Vector>();
  // No vector runs without the plain one.
  for (const set of sets)
    for (const vector of set.vectors)
      if (isChosen?.(vector.id) ?? true)
        (isSkipped(vector.id) || isSkipped(set.vectors[0]!.id) ? skipped : wanted).add(vector);
  return { wanted, skipped };
}

function listChecks(terminal: Terminal, sets: readonly VectorSet[], flags: ConformanceFlags): Promise<void> {
  const { wanted } = selectVectors(sets, flags);
  const entries = sets.flatMap(({ vectors, api, schema, version }) =>
    vectors
      .filter((vector) => wanted.has(vector))
      .map((vector) => {
        const { id: ruleId, text: rule, page } = getRule(vector.ruleId);
        return { id: vector.id, api: api?.name ?? schema, version, story: describeVector(vector), rule, ruleId, page };
      }),
  );
  if (flags.json) return terminal.writeJson(entries);
  return terminal.write(entries.map(({ id, story, ruleId }) => `${id}  ${story} Rule: ${ruleId}\n`).join(""));
}

async function runChecks(
  terminal: Terminal,
  run: CodecRun,
  sets: readonly VectorSet[],
  flags: ConformanceFlags,
  known: readonly string[],
): Promise<void> {
  const { wanted, skipped } = selectVectors(sets, flags);
  const isKnownId = compilePatterns(known);
  const addResult = ({ id, set, vector, result, size, deviation }: CodecResult): void => {
    const isKnown = isKnownId(id);
    const isMissed =
      flags.strict === true && result === "skipped" && deviation !== LEFT_OUT && deviation?.symptom !== "plain-failed";
    run.checks.push({
      id,
      set,
      vector,
      result,
      size,
      deviation,
      isKnown,
      isProblem: !isKnown && (result === "fail" || isMissed),
    });
  };
  const progress = progressOf(terminal);
  await interruptible((signal) =>
    runCodecChecks(sets, {
      command: run.adapter,
      timeoutMs: 1000 * (flags.timeout ?? DEFAULT_TIMEOUT_SECONDS),
      jobs: flags.jobs ?? 1,
      signal,
      isWanted: (vector) => wanted.has(vector),
      onResult(result) {
        addResult(result);
        progress.add(result, wanted.size);
      },
    }),
  ).finally(progress.end);
  for (const set of sets)
    for (const vector of set.vectors)
      if (skipped.has(vector))
        addResult({ id: vector.id, set, vector, result: "skipped", size: 0, deviation: LEFT_OUT });
  if (flags.save === undefined) return;
  const failed = run.checks.filter(({ result }) => result === "fail");
  saveFile(
    flags.save,
    "failed.jsonl",
    failed.map(({ set, vector }) => formatVectorLines({ ...set, vectors: [vector] })).join(""),
  );
}
