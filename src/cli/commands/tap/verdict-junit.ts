import { describeHits } from "../../../core/text/index.ts";
import { type TapReport, verdictTitle } from "../../../troubleshoot/verdict/index.ts";
import { type JunitCase, junitXml } from "../../io/junit-xml.ts";
import { oneLine } from "../../io/style.ts";
import { faultLine, warningLines } from "./verdict-text.ts";

/** A skipped case would leave a build green, so `unknown` is an error. */
const KINDS = { failed: "failure", unknown: "error", untested: "skipped" } as const;

/**
 * Returns a report as JUnit XML, with a case for the verdict, and one for each expectation and each row.
 * @param name that of the suite, and of the class of its cases
 */
export function verdictJunit(report: TapReport, name: string): string {
  const { verdict, reasons, expectations, rows } = report;
  const caseOf = (title: string, result: TapReport["verdict"], message: string, details: string): JunitCase =>
    result === "passed"
      ? { classname: name, name: title, result: undefined, output: details }
      : { classname: name, name: title, result: { kind: KINDS[result], message, details } };
  return junitXml(name, [
    caseOf("verdict", verdict, [`${verdictTitle(report)}.`, ...reasons].join(" "), detailsOf(report)),
    ...expectations.map((one) => caseOf(one.expectation, one.verdict, one.detail, one.detail)),
    ...rows.map((row) => caseOf(`${row.kind} ${row.name}`, row.verdict, row.detail, row.detail)),
  ]);
}

function detailsOf(report: TapReport): string {
  const { reasons, checked, notChecked, faults, seed, findings } = report;
  const list = (title: string, lines: readonly string[]): string[] => (lines.length > 0 ? [title, ...lines] : []);
  const paragraphs = [
    [verdictTitle(report), ...warningLines(report), ...reasons],
    list("Checked", checked),
    list(`Faults, with seed ${seed}`, faults.map(hitsLine)),
    ...findings.map(({ summary, details, fix }) => [summary, ...details, `Fix: ${fix}`]),
    list("Not checked", notChecked),
  ];
  return paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map(oneLine).join("\n  "))
    .join("\n\n");
}

function hitsLine(fault: TapReport["faults"][number]): string {
  const shares = fault.clients.map(describeHits).join(", ");
  return `${faultLine(fault)}${shares && ` (${shares})`}`;
}
