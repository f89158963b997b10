import { escapeMarkup } from "../../core/error/index.ts";
import { type OutputKind, recognizeByStart } from "./output-file.ts";
import { toPrintable } from "./style.ts";

/** Other tools lay out their first lines in other ways. */
export const JUNIT: OutputKind = recognizeByStart(
  "a JUnit report",
  /^<\?xml [^>]*>\s+<testsuites>\s*<testsuite name="[^"]*" tests="\d+" failures="\d+" errors="\d+" skipped="\d+">/,
);

/** A test case in JUnit XML. Its texts can come from the wire. */
export interface JunitCase {
  classname: string;
  name: string;
  /** Undefined if it has passed. */
  result: { kind: "failure" | "error" | "skipped"; message: string; details?: string } | undefined;
  /** CI servers show it next to the result. */
  output?: string;
}

/** Returns a JUnit XML file with one suite. */
export function junitXml(suite: string, cases: readonly JunitCase[]): string {
  const countOf = (kind: string): number => cases.filter(({ result }) => result?.kind === kind).length;
  const counts = `failures="${countOf("failure")}" errors="${countOf("error")}" skipped="${countOf("skipped")}"`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites><testsuite name="${escaped(suite)}" tests="${cases.length}" ${counts}>`,
    ...cases.map(caseXml),
    "</testsuite></testsuites>\n",
  ].join("\n");
}

function caseXml({ classname, name, result, output }: JunitCase): string {
  const content = (result ? resultXml(result) : "") + (output ? `<system-out>${escaped(output)}</system-out>` : "");
  return `<testcase classname="${escaped(classname)}" name="${escaped(name)}">${content}</testcase>`;
}

function resultXml({ kind, message, details }: NonNullable<JunitCase["result"]>): string {
  const start = `<${kind} message="${escaped(message)}"`;
  return details === undefined ? `${start}/>` : `${start}>${escaped(details)}</${kind}>`;
}

/** XML can't have control characters, U+FFFE or U+FFFF in any form. */
function escaped(text: string): string {
  return escapeMarkup(toPrintable(text, false).replace(/[\ufffe\uffff]/g, "\ufffd"));
}
