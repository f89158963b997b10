import { amount, amountOf, counted } from "../../../core/text/index.ts";
import type { Judgement, Trial } from "../../../live/verdict/index.ts";
import type { TopicFlow } from "../../../traffic/ledger/index.ts";
import { oneLine, style, UNBROKEN } from "../../io/style.ts";
import { flowsText } from "../capture/flow-text.ts";
import { captureCommand, findingText } from "../diagnose/diagnose-text.ts";

const COLOURS = { passed: "green", failed: "red", unknown: "yellow" } as const;

/** Changes the verdict to `failed` if the program failed. */
export function withProgram<Result extends Pick<Judgement, "verdict" | "reasons">>(
  result: Result,
  exitCode = 0,
): Result {
  if (exitCode === 0) return result;
  return {
    ...result,
    verdict: "failed",
    reasons: [`The program ended with exit code ${exitCode}.`, ...result.reasons],
  };
}

/**
 * Writes the verdict, and then its evidence. The last line has the result again, because findings can be long.
 * @param recording the file of `--write`
 */
export function verdictText(judgement: Judgement, trial: Trial, recording: string | undefined): string {
  const { verdict, reasons, findings, flows, limits } = judgement;
  const lines = (verdict === "passed" ? [passedText(judgement)] : reasons).map(oneLine);
  const title = style(COLOURS[verdict], `Verdict: ${verdict}`);
  const command = recording === undefined ? undefined : captureCommand([recording]);
  const repeat = trial.rules.some(({ isRandom }) => isRandom)
    ? `. To get the same faults again, add --seed ${trial.seed}`
    : "";
  const parts = [
    [title, ...lines].join("\n  "),
    hitsText(trial),
    flowTable(flows),
    ...findings.map((finding) => findingText(finding, command)),
    limits.length > 0 && ["Not checked", ...limits.map(oneLine)].join("\n  "),
    (findings.length > 0 || repeat) && title + repeat,
  ];
  return `\n${parts.filter(Boolean).join("\n\n")}`;
}

/** Writes a line for each rule. */
export function hitsText({ rules }: Trial): string {
  return rules.map(({ hits, rule }) => `${counted(hits, "hit")}: ${rule}`).join("\n");
}

/** Writes the flows as lines that a terminal doesn't wrap. Empty without flows. */
export function flowTable(flows: readonly TopicFlow[] = []): string {
  return flows.length > 0 ? flowsText(flows).trimEnd().replace(/^/gm, UNBROKEN) : "";
}

function passedText({ records: { sent, stored } }: Judgement): string {
  if (sent === 0) return "No record was produced through the tap, so none was checked.";
  const reached = `${amountOf(sent, "record")} reached the tap.`;
  const intact = "no failure has duplicated or reordered one";
  if (sent === 1 && stored === 1) return `${reached} It is stored once.`;
  if (sent === stored) return `${reached} All are stored, and ${intact}.`;
  return `${reached} The program aborted ${amount(sent - stored)}. The others are stored, and ${intact}.`;
}
