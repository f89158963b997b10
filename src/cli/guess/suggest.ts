import { type Command, CommanderError } from "commander";
import { defaultCatalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { HIDDEN_CHARACTER } from "../../core/text/index.ts";
import { pointToReference } from "../commands/explain/reference-pointer.ts";
import { findCommand } from "../help.ts";
import { style, UNBROKEN } from "../io/style.ts";
import { prose } from "../io/wrap.ts";
import { findMissingFeature } from "./missing-features.ts";
import { formatCommand, type Proposal } from "./proposal.ts";
import { rankProposals } from "./rank.ts";
import { type GuessedCall, readGuess } from "./read-guess.ts";
import { adviseOnRecords } from "./record-advice.ts";
import { type Execute, failsTrial } from "./trial.ts";

/** These commands can't run without a broker. */
const BROKER_COMMANDS = ["send", "tap"];
const MAX_COMMANDS = 4;
const MAX_NAMES = 12;
/** Nobody types a longer call. */
const MAX_ARGUMENTS = 300;
const MAX_LENGTH = 20_000;

/**
 * Writes the commands that may do what a refused call was meant to do. Empty if there are none.
 * @param program has all commands
 * @param error undefined if `kwire explain` ran, and identified nothing
 */
export async function suggestCommands(
  program: Command,
  args: readonly string[],
  error: Error | undefined,
  execute: Execute,
): Promise<string> {
  const line = args.join(" ");
  // Hidden characters are printed as escapes, so the copied command would differ.
  if (args.length > MAX_ARGUMENTS || line.length > MAX_LENGTH || line.search(HIDDEN_CHARACTER) >= 0) return "";
  const guess = readGuess(program, args);
  const missing = findMissingFeature(args) ?? adviseOnRecords(guess, error);
  if (missing) {
    const closest = Object.entries(missing.commands).map(([pipeline, about]) => {
      const [args, pipedTo] = pipeline.split(" | ").map((call) => call.split(" "));
      return { args: args!, pipedTo, uses: [], about };
    });
    return `\n${prose(missing.text)}\n${formatSuggestions(program, closest, [], 0)}`;
  }
  if (!isAboutArguments(error, guess) && !lacksBroker(error, args)) return "";
  for (const group of rankProposals(program, guess)) {
    const proposals = dropRepeats(group).filter((proposal) => !isSameCall(proposal, args, guess));
    // The arguments are where they belong, so the error has another cause.
    if (proposals.length === 0) return "";
    const areNames = proposals.some(({ about }) => about === "");
    const limit = areNames ? MAX_NAMES : MAX_COMMANDS;
    const working: Proposal[] = [];
    for (const proposal of proposals.slice(0, limit))
      if (onlyMovesInput(proposal, guess) || !(await failsTrial(execute, proposal))) working.push(proposal);
    if (working.length > 0)
      return formatSuggestions(program, working, guess.flags, areNames ? proposals.length - limit : 0);
  }
  return "";
}

/** Whether a proposal is the user's command with its JSON in a pipe. If that fails, its error is the one to read. */
function onlyMovesInput({ args, input }: Proposal, { command }: GuessedCall): boolean {
  return input !== undefined && args[0] === command?.name();
}

function lacksBroker(error: Error | undefined, args: readonly string[]): boolean {
  const isUsage = error instanceof KwireError && error.code === "usage";
  return isUsage && BROKER_COMMANDS.includes(args[0]!) && !args.some((arg) => /^--(?:to|config)(?:=|$)/.test(arg));
}

function isAboutOption({ code }: CommanderError, { command, operands }: GuessedCall): boolean {
  if (code !== "commander.invalidArgument")
    return code === "commander.optionMissingArgument" || code === "commander.conflictingOption";
  // Operands and the values of options share this code.
  try {
    for (const [i, operand] of operands.entries()) command?.registeredArguments[i]?.parseArg?.(operand, undefined);
    return true;
  } catch {
    return false;
  }
}

function isAboutArguments(error: Error | undefined, guess: GuessedCall): boolean {
  const { operands, values } = guess;
  if (!error) {
    const areKnown = values.every(({ kind }) => ["name", "version", "address", "release"].includes(kind));
    return areKnown && operands.length > 0 && pointToReference(defaultCatalog(), operands.join(" ")) === undefined;
  }
  if (error instanceof CommanderError) return !isAboutOption(error, guess);
  const message = error.message.toLowerCase();
  const isMisplaced = (operand: string): boolean =>
    values.some(({ kind, text }) => kind === "address" && (text.startsWith(operand) || operand.endsWith(text)));
  if (
    error instanceof KwireError &&
    (error.code === "file" || operands.some((operand) => operand.includes("*") && operand === error.location))
  )
    return values.some(({ kind, text }) => kind !== "file" && kind !== "word" && text === error.location);
  return operands.some((operand) => message.includes(operand.toLowerCase()) || isMisplaced(operand));
}

/** Keeps one of the commands that only differ in spelling, and no help for a command that is there itself. */
function dropRepeats(proposals: readonly Proposal[]): Proposal[] {
  const seen = new Set<string>();
  return proposals.filter(({ args }) => {
    const key = args
      .join(" ")
      .toLowerCase()
      .replace(/ v(?=\d)/g, " ")
      .replace(/(?<=\w)[-_]/g, "");
    const isCovered = (other: string): boolean => other.startsWith(key.replace(" --help", ""));
    if (args.includes("--help") ? [...seen].some(isCovered) : seen.has(key)) return false;
    seen.add(key);
    return true;
  });
}

/** Whether a proposal is the user's call, apart from flags that it keeps or drops. */
function isSameCall({ args, input }: Proposal, typed: readonly string[], { flags }: GuessedCall): boolean {
  const flagWords = flags.flat();
  const simplify = (words: readonly string[]): string =>
    words
      .filter((word) => !flagWords.includes(word))
      .map((word) => word.toLowerCase().replace(/^v(?=\d)/, ""))
      .join("\n");
  return input === undefined && simplify(args) === simplify(typed);
}

function formatSuggestions(
  program: Command,
  proposals: readonly Proposal[],
  flags: GuessedCall["flags"],
  moreCount: number,
): string {
  const rows = proposals.flatMap((proposal) => {
    const { args, about = findCommand(program, args).description() } = proposal;
    const dropped = flags.map(([flag]) => flag!).filter((flag) => !args.includes(flag));
    const note = [proposals.length > 1 && about, dropped.length > 0 && `This leaves out ${dropped.join(", ")}.`].filter(
      Boolean,
    );
    return [
      `  ${UNBROKEN}${style("bold", formatCommand(proposal))}`,
      ...(note.length > 0 ? [`      ${prose(note.join(" "))}`] : []),
    ];
  });
  const more = moreCount > 0 ? [`  … and ${moreCount} more. Add a word, such as the API, to see fewer.`] : [];
  return ["", proposals.length > 1 ? "Try one of these:" : "Try this:", ...rows, ...more].join("\n");
}
