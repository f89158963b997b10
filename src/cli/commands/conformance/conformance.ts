import { resolve } from "node:path";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { Terminal } from "../../io/terminal.ts";
import { ADD_SCHEMAS_OPTION, collect, countProgramWords, RELEASE_OPTION, SCHEMAS_OPTION, usage } from "../arguments.ts";
import { addBrokerFlags, givenBrokerFlags } from "../send/broker-flags.ts";
import { type ConformanceFlags, chooseSubject } from "./flags.ts";
import { FLAG_HELP, SUBJECT_HELP, type TestSubject } from "./help.ts";
import { printAdapter } from "./print-adapter.ts";

const MAX_JOBS = 64;
const UNIT_MS: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000 };
const ADAPTER_GROUP = "For a client or a codec:";
const CLIENT_GROUP = "For a client:";
const CODEC_GROUP = "For a codec:";
const BROKER_GROUPS = ["For a broker:", "Connection:"];
const FOREIGN_GROUPS = {
  broker: [ADAPTER_GROUP, CLIENT_GROUP, CODEC_GROUP],
  client: [...BROKER_GROUPS, CODEC_GROUP],
  codec: [...BROKER_GROUPS, CLIENT_GROUP],
};

/** Adds `kwire conformance`. */
export function addConformance(program: Command, terminal: Terminal): void {
  const command = program
    .command("conformance")
    .description("Check whether a broker, codec or client follows the protocol.")
    .usage("[options] [host:port | --client|--codec -- command…]")
    .argument("[host:port]", "the broker; the same as --to")
    .allowExcessArguments()
    .option("--list", "print the checks and their rules, and run nothing")
    .option("--suite <number>", "the set of checks: 1 by default, or latest")
    .option("--strict", "also fail if kwire had to skip a check")
    .option("--only <id>", "only this check, or those below it; * is any text; can be repeated", collect)
    .option("--skip <id>", "leave out these checks, in the same form", collect)
    .option("--known-failures <file>", "IDs of checks that may fail, one on each line")
    .addOption(
      new Option("--baseline <file>", "only fail if a check that passed, as this file says, no longer does").conflicts([
        "explore",
        "case",
      ]),
    )
    .option("--update-baseline", "write the checks that pass to that file")
    .option("--json", "print JSON")
    .option("--junit <file>", "also write the results as JUnit XML")
    .optionsGroup(ADAPTER_GROUP)
    .option("--client", "test a client library, through the adapter after --")
    .addOption(new Option("--codec", "test a codec, through the adapter after --").conflicts("client"))
    .option("--print-adapter [library]", "print a library's adapter; without a name, list the libraries")
    .option("--save <folder>", "write the traffic and log of each failed check, or a codec's failed vectors")
    .option("--jobs <count>", "how many adapters run at once", parseJobs)
    .optionsGroup(CLIENT_GROUP)
    .addOption(
      new Option(
        "--explore <time>",
        "run random cases for this long, such as 90s, 5m or 8h, and shrink those that fail",
      )
        .argParser(parseExploreTime)
        .conflicts(["suite", "case", "serve"]),
    )
    .option("--seed <number>", "the seed of those cases; random by default", parseSeed)
    .addOption(
      new Option("--case <path>", "run this case file or folder instead of a suite; can be repeated")
        .argParser(collect)
        .conflicts("suite"),
    )
    .option("--fail-on-notes", 'also fail for a note, unless --known-failures has a line "note ID"')
    .option("--serve", "serve one check's cluster, so that you can start the adapter in a debugger")
    .optionsGroup(BROKER_GROUPS[0]!)
    .option("--to <host:port,…>", "the broker, or a list to try in turn; by default, those in --config")
    .option("--allow-changes, --write", "also run the checks that create topics and groups")
    .option("--keep", "don't remove the topics and groups, so that you can repeat a request");
  addBrokerFlags(command).optionsGroup(CODEC_GROUP);
  // Other commands share these options, and an option keeps its group.
  for (const option of [SCHEMAS_OPTION, ADD_SCHEMAS_OPTION, RELEASE_OPTION]) command.addOption(Object.create(option));
  for (const subject of ["client", "codec"] as const)
    command.on(`option:${subject}`, () => narrowHelp(command, subject));
  command.addHelpText("after", () => SUBJECT_HELP[chooseSubject(command.opts())]);
  command.action(async (to: string | undefined, flags: ConformanceFlags) => {
    const subject = chooseSubject(flags);
    rejectForeignFlags(command, subject);
    checkBaselineFlags(flags);
    if (subject === "broker") {
      if (command.args.length > 1)
        throw usage("conformance", "expected one broker. To run an adapter, add --client or --codec");
      return (await import("./broker/broker-command.ts")).testBroker(terminal, to, flags, givenBrokerFlags(command));
    }
    const adapter = readAdapterCommand(command);
    if (flags.printAdapter !== undefined) return printAdapter(terminal, subject, flags.printAdapter);
    if (subject === "client") return (await import("./client/client-command.ts")).testClient(terminal, adapter, flags);
    return (await import("./codec/codec-command.ts")).testCodec(terminal, adapter, flags);
  });
}

function checkBaselineFlags({ baseline, updateBaseline, junit }: ConformanceFlags): void {
  if (updateBaseline && !baseline) throw usage("conformance", "--update-baseline needs --baseline FILE");
  if (baseline && junit && resolve(baseline) === resolve(junit))
    throw usage("conformance", "--junit would overwrite the baseline. Choose another file");
}

function isForeign({ long, helpGroupHeading = "" }: Option, subject: TestSubject): boolean {
  return long !== "--timeout" && FOREIGN_GROUPS[subject].includes(helpGroupHeading);
}

/** Makes the help show only the flags of a client or a codec, in one list. */
function narrowHelp(command: Command, subject: "client" | "codec"): void {
  for (const option of command.options)
    option.hideHelp(isForeign(option, subject) || ["client", "codec"].includes(option.name()));
  command.usage(`--${subject} [options] -- command…`).description(`Check whether a ${subject} follows the protocol.`);
  command.configureHelp({
    visibleArguments: () => [],
    groupItems: (_all, visible) => new Map([["Options:", visible]]),
    optionDescription: ({ long = "", description }) => FLAG_HELP[subject][long] ?? description,
  });
}

function rejectForeignFlags(command: Command, subject: TestSubject): void {
  const foreign = command.options.find(
    (option) => isForeign(option, subject) && command.getOptionValue(option.attributeName()) !== undefined,
  );
  if (!foreign) return;
  const flag = foreign.short ?? foreign.long;
  if (foreign.helpGroupHeading === CLIENT_GROUP) throw usage("conformance", `${flag} needs --client`);
  if (foreign.helpGroupHeading === CODEC_GROUP) throw usage("conformance", `${flag} needs --codec`);
  if (foreign.helpGroupHeading === ADAPTER_GROUP) throw usage("conformance", `${flag} needs --client or --codec`);
  throw usage("conformance", `${flag} is for a broker, and doesn't go with --${subject}`);
}

function readAdapterCommand(command: Command): string[] {
  if (command.args[0]?.endsWith(".case"))
    throw usage("conformance --client", "put --case before each file, or give it their folder");
  if (command.args.length > (countProgramWords(command) ?? 0))
    throw usage("conformance", `unexpected ${JSON.stringify(command.args[0])}. Put -- before the adapter's command`);
  return command.args;
}

function parseExploreTime(text: string): number {
  const ms = Number(text.slice(0, -1)) * (UNIT_MS[text.slice(-1)] ?? Number.NaN);
  if (ms > 0 && ms <= 24 * UNIT_MS.h!) return ms;
  throw new InvalidArgumentError("expected a time such as 90s, 5m or 8h, up to 24h");
}

function parseSeed(text: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new InvalidArgumentError("expected an integer of up to 15 digits");
}

function parseJobs(text: string): number {
  if (/^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= MAX_JOBS) return Number(text);
  throw new InvalidArgumentError(`expected a number from 1 to ${MAX_JOBS}`);
}
