import { amountOf, describeHits } from "../../../../../src/core/text/index.ts";
import { make, withCode } from "../../dom.ts";
import type { ShownVerdict } from "./shown-verdict.ts";

type Line = (Node | string)[];

/** Returns the expectations of a verdict, its hits by client, and what it has and hasn't checked. */
export function verdictLists({ reasons, expectations, faults, checked, limits }: ShownVerdict): HTMLElement {
  const sentences = [...reasons, ...checked, ...limits];
  const lists: [string, Line[]][] = [
    ["Expectations", expectations.map((one) => expectationLine(one, sentences))],
    ["Faults", faultLines(faults)],
    ["Checked", checked.map(withCode)],
    ["Not checked", limits.map(withCode)],
  ];
  const rows = lists
    .filter(([, lines]) => lines.length > 0)
    .map(([name, lines]) => make("div", {}, make("dt", {}, name), ...lines.map((line) => make("dd", {}, ...line))));
  return make("dl", {}, ...rows);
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
  const lines = faults.filter(({ hits }) => hits > 0).map(faultLine);
  const rest = faults.length - lines.length;
  return rest > 0 ? [...lines, [`${amountOf(rest, "rule")} without a hit`]] : lines;
}

function faultLine({ rule, hits, clients }: ShownVerdict["faults"][number]): Line {
  const shares = withCode(` ${clients.map(describeHits).join(", ")}`);
  return [
    make("b", {}, amountOf(hits, "hit")),
    ": ",
    make("code", {}, rule),
    make("p", { className: "soft" }, ...shares),
  ];
}
