// The verdict is the worst row, or the worst fact about the whole run.
import { groupsOf } from "../../core/collections/index.ts";
import type { Remark } from "./remarks.ts";
import type { RowName, TapReport, VerdictRow } from "./tap-report.ts";

/** All that a verdict is made of. */
export interface Remarks {
  /** About the traffic and the log. */
  own: readonly Remark[];
  /** About the program, and the tester's check. */
  outside: readonly Remark[];
  isTest: boolean;
  /** Whether records were lost, written twice or reordered. More time for the program wouldn't undo that. */
  hasLastingHarm: boolean;
  /** Whether committed input lacks its output, or a share group has left records by its own fault. */
  hasCommittedLoss: boolean;
}

/** A verdict with its sentences. */
export type Weighed = Pick<TapReport, "verdict" | "reasons" | "checked" | "rows"> & { limits: string[] };

/** The reason of the verdict `untested`. */
const UNTESTED = "No harm seen. Nothing was asserted.";
const DOUBTS: readonly Remark[0][] = ["survivor", "early-stop", "gap", "doubt"];
const MISSED = "The tap has missed a part of the run.";

/** Returns the verdict, and that of each row. */
export function weigh(remarks: Remarks): Weighed {
  const { isTest, hasLastingHarm, hasCommittedLoss } = remarks;
  const mayBeUnfinished = has(remarks.outside, ["early-stop"]) || (has(remarks.outside, ["excuse"]) && !hasLastingHarm);
  const isExcused = has(remarks.outside, ["survivor"]) || (mayBeUnfinished && !hasCommittedLoss);
  const hasGap = has(remarks.own, ["gap"]);
  const outside = isExcused ? remarks.outside.map(toDoubt) : remarks.outside;
  const own = isExcused || hasGap ? remarks.own.map(toDoubt) : remarks.own;
  const all = [...outside, ...own];
  const rows = rowsOf(all, hasGap);
  const causes = textsOf(outside, ["excuse", "failure", ...DOUBTS]);
  const checked = textsOf([...own, ...outside], ["checked"]);
  if (has(all, ["failure"])) {
    const reasons = [...causes, ...textsOf(own, ["gap", "failure"]), ...textsOf(all, ["advice"])];
    return {
      verdict: "failed",
      reasons,
      checked,
      rows,
      limits: [...textsOf(own, ["doubt"]), ...textsOf(all, ["limit"])],
    };
  }
  if (has(all, DOUBTS)) {
    const reasons = [...causes, ...textsOf(own, DOUBTS), ...textsOf(all, ["advice"])];
    return { verdict: "unknown", reasons, checked, rows, limits: textsOf(all, ["limit"]) };
  }
  const limits = textsOf(all, ["excuse", "limit"]);
  if (!isTest) return { verdict: "untested", reasons: [UNTESTED], checked, rows, limits };
  const concluded = [...textsOf(own, ["checked", "conclusion"]), ...textsOf(outside, ["checked"])];
  return { verdict: "passed", reasons: [], checked: concluded, rows, limits };
}

function has(remarks: readonly Remark[], kinds: readonly Remark[0][]): boolean {
  return remarks.some(([kind]) => kinds.includes(kind));
}

function textsOf(remarks: readonly Remark[], kinds: readonly Remark[0][]): string[] {
  return kinds.flatMap((wanted) => remarks.filter(([kind]) => kind === wanted).map(([, text]) => text));
}

function toDoubt(remark: Remark): Remark {
  const [kind, text, rows] = remark;
  return kind === "failure" ? ["doubt", text, rows] : remark;
}

/** A row takes the weight of its worst remarks. Topics come first. */
function rowsOf(remarks: readonly Remark[], hasGap: boolean): VerdictRow[] {
  const marks = remarks.flatMap(([weight, text, rows = []]) => rows.map((row) => ({ weight, detail: text, ...row })));
  const rows = groupsOf(marks, ({ kind, name }) => `${kind} ${name}`).map((ofRow): VerdictRow => {
    const [{ kind, name }] = ofRow;
    const worst = (["failure", "doubt"] as const).find((wanted) => ofRow.some(({ weight }) => weight === wanted));
    if (!worst && hasGap) return { kind, name, verdict: "unknown", detail: MISSED };
    const details = new Set(ofRow.filter(({ weight }) => !worst || weight === worst).map(({ detail }) => detail));
    const verdict = worst ? ({ failure: "failed", doubt: "unknown" } as const)[worst] : "passed";
    return { kind, name, verdict, detail: [...details].join(" ") };
  });
  return rows.sort(compareRows);
}

function compareRows(a: RowName, b: RowName): number {
  return Number(a.kind === "group") - Number(b.kind === "group") || (a.name < b.name ? -1 : 1);
}
