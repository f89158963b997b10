import type { Catalog } from "../../../core/catalog/index.ts";
import {
  applyFix,
  areMessagesValid,
  countMistakes,
  describeFraming,
  describeGuess,
  describeRemoval,
  describeUncheckedMember,
  type Explanation,
  findFraming,
  findRecordedVersion,
  JSON_FORMAT,
  listMessageVerdicts,
  nameAssumedFraming,
  numberFaults,
  type Verdict,
} from "../../../inspect/recognize/index.ts";
import { counted } from "../../../inspect/render/index.ts";
import { formatFaultLine, formatFix } from "../../io/mistakes-text.ts";
import { printHex, printLines } from "../../io/print-pieces.ts";
import { style } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import { colouredTreeLines } from "../../io/tree-text.ts";
import { prose } from "../../io/wrap.ts";
import { leadLines, logLines, situationHead, situationLines } from "./situation-text.ts";

/** The options that change a report. */
export interface ExplanationFlags {
  tree: boolean;
  descriptions: boolean;
  hex?: boolean;
  body?: boolean;
  sizePrefix: boolean;
}

/** A response that lacks an int32 can read as valid, with its size or its correlation ID in that place. */
const OTHER_FRAMINGS = {
  frame: [],
  "no-size-prefix": ["If the first 4 bytes aren't a correlation ID, add --frame or --body."],
  body: ["If the first 4 bytes are a correlation ID, add --no-size-prefix."],
};

/** The title, and how sure it is if it isn't a fact. */
function headOf(verdict: Verdict): string {
  if (verdict.kind === "log-line") return situationHead(verdict);
  const { title, certainty } = verdict;
  const isFact = certainty === "certain" || certainty === "unknown";
  return `${style("bold", title)}${isFact ? "" : ` (${certainty})`}`;
}

/** Writes a verdict as one line. */
export function briefly(verdict: Verdict): string {
  const fault =
    verdict.faults[0] ??
    verdict.ruleNotes?.find(({ broken }) => broken)?.text ??
    (verdict.kind === "foreign" ? verdict.advice[0] : undefined);
  return [
    `${headOf(verdict)}${fault ? ":" : ""}`,
    fault,
    verdict.fix ? `Fix: ${verdict.fix.text}.` : "",
    ...describeAssumption(verdict),
  ]
    .filter(Boolean)
    .join(" ");
}

/** Prints the answer, and then each frame with its tree. */
export async function printReport(
  terminal: Terminal,
  catalog: Catalog,
  question: string,
  explanation: Explanation,
  options: ExplanationFlags,
): Promise<void> {
  const { verdicts, frames } = explanation;
  await terminal.print(await reportWithPointer(catalog, question, explanation, options));
  if (frames.length === 0) await printDecoded(terminal, catalog, verdicts[0]!, options);
  for (const [i, { start, end, verdicts }] of frames.entries()) {
    const title = style("gray", `${i + 1}. Bytes 0x${start.toString(16)} to 0x${end.toString(16)}`);
    const best = verdicts[0]!;
    const rivals = verdicts
      .filter(({ assumedFraming }) => assumedFraming && assumedFraming !== best.assumedFraming)
      .map((other) => formatOther(other, best));
    await terminal.print(`\n${title}\n${[...verdictLines(best), ...rivals].join("\n")}\n`);
    await printDecoded(terminal, catalog, best, options);
  }
}

/** A question about the protocol gets its reference page, instead of the advice for an unknown error. */
async function reportWithPointer(
  catalog: Catalog,
  question: string,
  explanation: Explanation,
  options: ExplanationFlags,
): Promise<string> {
  const text = report(explanation);
  const { certainty, lead } = explanation.verdicts[0]!;
  if (certainty !== "unknown") return text + formatNextSteps(catalog, explanation, options);
  const pointer = (await import("./reference-pointer.ts")).pointToReference(catalog, question);
  if (pointer === undefined) return text;
  return lead?.kind === "nothing" ? pointer : `${pointer}\n${text}`;
}

function report({ format, notes, bytes, verdicts }: Explanation): string {
  const [first] = verdicts;
  const inLog = first!.seen || first!.lead ? verdicts.filter(({ seen }) => seen) : [];
  const others = verdicts.slice(1).filter((verdict) => !inLog.includes(verdict));
  const lines = [
    ...firstLines(first!),
    ...logLines(inLog, first!),
    ...others.map((other) => formatOther(other, first!)),
  ];
  if (bytes && format && format !== "binary")
    lines.push(style("gray", `  ${counted(bytes.length, "byte")}, read from ${format}.`));
  for (const note of notes) lines.push(block(`Note: ${note}`));
  return `${lines.join("\n")}\n`;
}

/** A text can contain several errors. For bytes, further verdicts are alternatives. */
function formatOther(other: Verdict, first: Verdict): string {
  const { title, faults, mistakes, why, certainty, assumedFraming } = other;
  if (assumedFraming && assumedFraming !== first.assumedFraming) {
    const texts = mistakes?.map(({ text }) => text) ?? [faults[0] ?? "The bytes are valid."];
    return block(
      [
        `Or, as ${nameAssumedFraming(other)} (--${assumedFraming}):`,
        ...(title === first.title ? [] : [`${title}.`]),
        ...texts,
      ].join(" "),
    );
  }
  return block(
    (certainty === "possible"
      ? `Or: ${title}. ${faults[0] ?? ""}`
      : `Also: ${title}. ${faults[0] ?? why[0] ?? ""}`
    ).trim(),
  );
}

/** Returns a sentence if a verdict's faults depend on an assumed framing. */
export function describeAssumption(verdict: Verdict): string[] {
  const framing = nameAssumedFraming(verdict);
  return framing ? [`kwire assumed ${framing} (--${verdict.assumedFraming}).`] : [];
}

/** If all bytes are valid, a mistake can only be in a value, or in the code that reads them. */
function formatNextSteps(catalog: Catalog, explanation: Explanation, { body, sizePrefix }: ExplanationFlags): string {
  if (!areMessagesValid(explanation)) return "";
  const { frames } = explanation;
  const messages = listMessageVerdicts(explanation);
  const doubt = messages.map((message) => describeUncheckedMember(catalog, message)).find(Boolean);
  if (doubt) return `${block(doubt)}\n`;
  const removals = new Set(messages.flatMap((message) => describeRemoval(catalog, message) ?? []));
  if (removals.size > 0) return [...removals].map((removal) => `${block(removal)}\n`).join("");
  const last = messages.at(-1)!;
  const recorded = findRecordedVersion(catalog, last);
  const isTold = body || !sizePrefix || explanation.format === JSON_FORMAT;
  const isAssumed = !isTold && last.kind === "response" && (frames.length === 0 || findFraming(last) === "body");
  const lines = [
    ...((isAssumed && OTHER_FRAMINGS[findFraming(last)!]) || []),
    "Valid bytes. Check the tree's values, or your reader: kwire test codec --help",
    ...(recorded ? [`See a real exchange: kwire show ${recorded.api} ${recorded.version} --preset recorded`] : []),
  ];
  return lines.map((line) => `${block(line)}\n`).join("");
}

function firstLines(verdict: Verdict): string[] {
  if (verdict.situation) return situationLines(verdict, verdict.situation);
  return verdict.lead ? leadLines(verdict, verdict.lead) : verdictLines(verdict);
}

function verdictLines(verdict: Verdict): string[] {
  const { ruleNotes = [], fix, advice } = verdict;
  const why = [...verdict.why, describeFraming(verdict), describeGuess(verdict)].filter((text) => text !== undefined);
  return [
    [headOf(verdict), countMistakes(verdict)].filter(Boolean).join(": "),
    ...numberFaults(verdict).map((line) => formatFaultLine(line)),
    ...ruleNotes.map(({ rule, broken, text }) =>
      block(`${broken ? style("yellow", `Breaks rule ${rule}:`) : "Note:"} ${text}`),
    ),
    ...(fix
      ? formatFix(fix.text, applyFix(verdict.decoded!.bytes, fix), "To print the corrected bytes, add --corrected.")
      : []),
    ...[...describeAssumption(verdict), ...why, ...advice].map(block),
  ];
}

function block(text: string): string {
  return `  ${prose(text)}`;
}

async function printDecoded(
  terminal: Terminal,
  catalog: Catalog,
  { decoded, reading }: Verdict,
  options: ExplanationFlags,
): Promise<void> {
  if (!decoded || !options.tree) return;
  const { bytes, root } = decoded;
  await terminal.write("\n");
  if (options.hex) await printHex(terminal, bytes, root, reading?.kind === "frame" ? reading.direction : "body");
  await printLines(terminal, colouredTreeLines(root, { catalog, isBare: !options.descriptions }));
}
