import { amountOf, describeHits } from "../../../../../src/core/text/index.ts";
import { make, withCode } from "../../dom.ts";
import type { ShownVerdict } from "./shown-verdict.ts";

type Line = (Node | string)[];

/** Returns the rows and expectations of a verdict, its hits by client, and what it has and hasn't checked. */
export function verdictLists({ reasons, rows, expectations, faults, checked, limits }: ShownVerdict): HTMLElement {
  const sentences = [...reasons, ...checked, ...limits];
  const lists: [string, Line[]][] = [
    ["Topics and groups", rows.map(rowLine)],
    ["Expectations", expectations.map((one) => expectationLine(one, sentences))],
    ["Faults", faultLines(faults)],
    ["Checked", checked.map(withCode)],
    ["Not checked", limits.map(withCode)],
  ];
  const sections = lists
    .filter(([, lines]) => lines.length > 0)
    .map(([name, lines]) => make("div", {}, make("dt", {}, name), ...lines.map((line) => make("dd", {}, ...line))));
  return make("dl", {}, ...sections);
}

function rowLine({ kind, name, verdict, detail }: ShownVerdict["rows"][number]): Line {
  const result = make("b", { attributes: { "data-result": verdict } }, verdict);
  return [result, `: ${kind} `, make("code", {}, name), make("p", { className: "soft" }, " ", ...withCode(detail))];
}

/** Leaves out a detail that one of the other sentences has. */
function expectationLine(
  { expectation, verdict, detail }: ShownVerdict["expectations"][number],
  sentences: readonly string[],
): Line {
  const result = make("b", { attributes: { "data-result": verdict } }, verdict);
  const rest = sentences.some((sentence) => sentence.includes(detail)) ? [] : withCode(detail);
  return [result, ": ", make("code", {}, expectation), make("p", { className: "soft" }, " ", ...rest)];
}

/** A scenario has rules for all kinds of clients, so those without a hit are only counted. */
function faultLines(faults: ShownVerdict["faults"]): Line[] {
  const lines = faults.filter(({ hits, removed }) => hits > 0 || removed).map(faultLine);
  const rest = faults.length - lines.length;
  return rest > 0 ? [...lines, [`${amountOf(rest, "rule")} without a hit`]] : lines;
}

function faultLine({ rule, hits, clients, removed }: ShownVerdict["faults"][number]): Line {
  const shares = withCode(` ${clients.map(describeHits).join(", ")}`);
  return [
    make("b", {}, amountOf(hits, "hit")),
    removed ? ", then removed: " : ": ",
    make("code", {}, rule),
    make("p", { className: "soft" }, ...shares),
  ];
}
