import { PROSE } from "./style.ts";
import { wrap } from "./wrap.ts";

/** The source of a help text has 120 columns. A line of this length continues in the next one. */
const FULL_LINE = 100;
/** A name before its description: `FILE    A file to read`. It starts a row of a table, which can be indented. */
const LABEL = /^ {0,2}\S.{0,40}? {2,}/;

/** Wraps the paragraphs and examples that follow the options of a command. */
export function wrapHelp(text: string, columns: number): string {
  const lines: string[] = [];
  let inExamples = false;
  let isContinued = false;
  for (const line of text.split("\n")) {
    const label = LABEL.exec(line)?.[0] ?? "";
    if (line === "" || inExamples) lines.push(line);
    else if (isContinued && label === "") lines[lines.length - 1] += ` ${line.trim()}`;
    else lines.push(label + PROSE + line.slice(label.length));
    inExamples = line !== "" && (inExamples || /^Examples?:$/.test(line));
    isContinued = line.length >= FULL_LINE;
  }
  return lines.map((line) => (line.includes(PROSE) ? wrap(line, columns) : wrapExample(line, columns))).join("\n");
}

/** A command breaks after a pipe, or else with a backslash before a flag, so that it still runs if you copy it. */
function wrapExample(line: string, columns: number): string {
  const [, example = line, comment] = /^(.*?\S) {2,}(.*)/.exec(line) ?? [];
  if (example.length <= columns) return wrap(line, columns);
  if (comment) return `${wrapExample(example, columns)}\n${wrap(`      ${PROSE}${comment}`, columns)}`;
  const commands = line.replace(/'[^']*'| \| /g, (part) => (part === " | " ? " |\n    " : part)).split("\n");
  // A jq program may break after its own pipes too.
  return commands
    .flatMap((command) => (command.length > columns ? command.replaceAll(" | ", " |\n    ") : command).split("\n"))
    .map((command) => breakBeforeFlag(command, columns))
    .join("\n");
}

function breakBeforeFlag(command: string, columns: number): string {
  if (command.length <= columns) return command;
  const cut = command.lastIndexOf(" --", columns - " \\".length);
  const head = command.slice(0, Math.max(cut, 0));
  if (head.trim() === "") return command;
  return `${head} \\\n${breakBeforeFlag(`   ${command.slice(cut)}`, columns)}`;
}
