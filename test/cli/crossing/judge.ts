// The rules that every run of the crossing must keep.
import { spacedHex, toHex } from "../../../src/core/wire/index.ts";
import { kwire, type Run } from "../run.ts";

/** What a run is held to, besides the rules for all runs. */
export interface Demands {
  /** The path of the input. Printed commands that name it are run. */
  path: string;
  /** Values that must not be in the output. */
  hiddenValues: readonly Uint8Array[];
  expected?: RegExp | undefined;
}

const ERROR_MARK = /^.*( <-- |\(warning: |\b(malformed|truncated) (request|response)\b).*|^(warning|error):.*/m;
/** A value counts as shown if its start is. Shorter values could be there by chance. */
const START_BYTES = 9;
/** `diagnose` exits with this if it has a finding. Sound bytes can tell of a problem, such as an unknown topic. */
const HAS_FINDING = 3;
/** A printed step with one of these options may show values. */
const ASKS_FOR_RECORDS = ["--records", "--offset", "--key"];

/** Returns the rules that a run breaks, and those that its printed steps break. */
export async function judge(args: readonly string[], run: Run, demands: Demands): Promise<string[]> {
  const faults = listFaults(args, run, demands);
  for (const step of listSteps(run, demands.path)) {
    const hiddenValues = step.some((word) => ASKS_FOR_RECORDS.includes(word)) ? [] : demands.hiddenValues;
    const ofStep = listFaults(step, await kwire(step), { path: demands.path, hiddenValues });
    faults.push(...ofStep.map((fault) => `step ${step.join(" ").replace(demands.path, "FILE")}: ${fault}`));
  }
  return faults;
}

function listFaults(args: readonly string[], { stdout, stderr, code }: Run, demands: Demands): string[] {
  const output = `${stdout}\n${stderr}`;
  const faults: string[] = [];
  if (code !== 0 && !(args[0] === "diagnose" && code === HAS_FINDING)) faults.push(`exit code ${code}`);
  const mark = ERROR_MARK.exec(output);
  if (mark) faults.push(`error mark: ${mark[0].trim()}`);
  const shown = listSpellings(demands.hiddenValues).find((spelling) => output.includes(spelling));
  if (shown) faults.push(`hidden value: ${shown}`);
  if (demands.expected && !demands.expected.test(stdout)) faults.push(`wrong answer: ${stdout.split("\n")[0]}`);
  return faults;
}

/** Returns the starts of values as text, hex and base64. */
function listSpellings(values: readonly Uint8Array[]): string[] {
  const starts = values.filter(({ length }) => length >= START_BYTES).map((value) => value.subarray(0, START_BYTES));
  const spellings = starts.flatMap((start) => {
    const text = Buffer.from(start).toString();
    return [
      text,
      JSON.stringify(text).slice(1, -1),
      toHex(start),
      spacedHex(start),
      Buffer.from(start).toString("base64"),
    ];
  });
  return [...new Set(spellings)];
}

/** Returns the arguments of each printed command that names a file. */
function listSteps({ stdout, stderr }: Run, path: string): string[][] {
  const commands = new Set(`${stdout}\n${stderr}`.match(/(?<=\bkwire ).*/g)?.filter((line) => line.includes(path)));
  return [...commands].map((command) => command.match(/'[^']*'|\S+/g)!.map((word) => word.replace(/^'(.*)'$/, "$1")));
}
