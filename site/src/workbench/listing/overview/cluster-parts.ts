import type { DiagnosisReport, Status } from "../../../../../src/troubleshoot/diagnosis/index.ts";
import { flowRowsOf, legendOf, type TopicFlow } from "../../../../../src/troubleshoot/ledger/index.ts";
import { make, withCode } from "../../dom.ts";

/**
 * Shows what follows the findings about a cluster: the statuses, the lag, and what wasn't checked.
 * @param picture the place for the picture of the lag
 */
export function clusterParts(
  { statuses = [], flows, notChecked }: DiagnosisReport,
  picture: HTMLElement,
): HTMLElement[] {
  const parts: HTMLElement[] = [];
  if (statuses.length > 0) parts.push(make("dl", { className: "statuses" }, ...statuses.map(statusRow)));
  if (flows.length > 0) parts.push(make("div", { className: "lags" }, lagTable(flows), picture));
  if (notChecked.length > 0) {
    const items = notChecked.map((text) => make("li", {}, ...withCode(text)));
    parts.push(make("div", { className: "unchecked" }, make("h3", {}, "Not checked"), make("ul", {}, ...items)));
  }
  return parts;
}

function statusRow({ part, result, text }: Status): HTMLElement {
  const verdict = make("dd", { attributes: { "data-result": result } }, result);
  return make("div", {}, make("dt", {}, part), verdict, make("dd", {}, ...withCode(text)));
}

function lagTable(flows: readonly TopicFlow[]): HTMLElement {
  const rows = flowRowsOf(flows);
  const rowOf = (tag: "th" | "td", cells: readonly string[]): HTMLElement =>
    make("tr", {}, ...cells.map((cell) => make(tag, {}, cell)));
  const body = make("tbody");
  for (const row of rows) body.append(rowOf("td", Object.values(row)));
  const table = make("table", { ariaLabel: "Lag" }, make("thead", {}, rowOf("th", Object.keys(rows[0]!))), body);
  const legend = ["in/s and out/s are records per second.", legendOf(flows)].join(" ");
  return make("div", {}, table, make("p", {}, legend));
}
