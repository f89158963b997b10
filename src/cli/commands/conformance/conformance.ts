import { type Command, Option } from "commander";
import type { Terminal } from "../../io/terminal.ts";
import { ADD_SCHEMAS_OPTION, countProgramWords, RELEASE_OPTION, SCHEMAS_OPTION, usage } from "../arguments.ts";
import { addBrokerFlags } from "../send/broker-flags.ts";
import { splitBrokerArguments } from "./broker-arguments.ts";
import { type ConformanceFlags, chooseSubject, type TestSubject } from "./flags.ts";
import { createOptions } from "./options.ts";
import { startTest } from "./start-test.ts";

const ADAPTER_GROUP = "For a client or a codec:";
const CLIENT_GROUP = "For a client:";
const CODEC_GROUP = "For a codec:";
const BROKER_GROUPS = ["For a broker:", "Connection:"] as const;
const GROUPS_OF_SUBJECTS: Readonly<Record<string, string>> = {
  "client,codec": ADAPTER_GROUP,
  client: CLIENT_GROUP,
  broker: BROKER_GROUPS[0],
};
const FOREIGN_GROUPS = {
  broker: [ADAPTER_GROUP, CLIENT_GROUP, CODEC_GROUP],
  client: [...BROKER_GROUPS, CODEC_GROUP],
  codec: [...BROKER_GROUPS, CLIENT_GROUP],
};

const HELP = `
It runs suite 1 unless you add --suite, never asks for consent, and prints every failure in detail.
For an adapter, --timeout is 30 seconds by default. For more help, see kwire test --help.

Examples:
  kwire conformance --suite latest --list --only manners`;

/** Adds `kwire conformance`, which runs the same checks as `kwire test`. */
export function addConformance(program: Command, terminal: Terminal): void {
  const command = program
    .command("conformance")
    .description("The older form of test. By default, it runs suite 1, and prints the full report.")
    .usage("[options] [host:port|--client|--codec] [-- command…]")
    .argument("[host:port]", "the broker; the same as --to")
    .allowExcessArguments()
    .optionsGroup(ADAPTER_GROUP)
    .option("--client", "test a client library, through the adapter after --")
    .addOption(new Option("--codec", "test a codec, through the adapter after --").conflicts("client"))
    .optionsGroup(BROKER_GROUPS[0])
    .option("--to <host:port,…>", "the broker, or a list to try in turn; by default, those in --config")
    .option("--allow-changes, --write", "also run the checks that create topics and groups")
    .addHelpText("after", HELP);
  for (const { option, subjects } of createOptions())
    command.addOption(option.helpGroup(GROUPS_OF_SUBJECTS[subjects.join()] ?? "Options:"));
  addBrokerFlags(command).optionsGroup(CODEC_GROUP);
  // Other commands share these options, and an option keeps its group.
  for (const option of [SCHEMAS_OPTION, ADD_SCHEMAS_OPTION, RELEASE_OPTION]) command.addOption(Object.create(option));
  command.action((_to: unknown, flags: ConformanceFlags) => {
    const subject = chooseSubject(flags);
    rejectForeignFlags(command, subject);
    checkArguments(command, subject);
    return startTest(terminal, command, flags);
  });
}

function rejectForeignFlags(command: Command, subject: TestSubject): void {
  const isForeign = ({ long, helpGroupHeading = "" }: Option): boolean =>
    long !== "--timeout" && FOREIGN_GROUPS[subject].includes(helpGroupHeading);
  const foreign = command.options.find(
    (option) => isForeign(option) && command.getOptionValue(option.attributeName()) !== undefined,
  );
  if (!foreign) return;
  const flag = foreign.short ?? foreign.long;
  if (foreign.helpGroupHeading === CLIENT_GROUP) throw usage("conformance", `${flag} needs --client`);
  if (foreign.helpGroupHeading === CODEC_GROUP) throw usage("conformance", `${flag} needs --codec`);
  if (foreign.helpGroupHeading === ADAPTER_GROUP) throw usage("conformance", `${flag} needs --client or --codec`);
  throw usage("conformance", `${flag} is for a broker, and doesn't go with --${subject}`);
}

function checkArguments(command: Command, subject: TestSubject): void {
  const { args } = command;
  if (subject === "broker") {
    const { addresses, program } = splitBrokerArguments(command);
    const { to, config } = command.opts();
    if (addresses.length > 1 || (program.length > 0 && !(addresses[0] || to || config)))
      throw usage("conformance", "expected one broker. To run an adapter, add --client or --codec");
  } else if (args[0]?.endsWith(".case"))
    throw usage("conformance", "put --case before each file, or give it their folder");
  else if (args.length > (countProgramWords(command) ?? 0))
    throw usage("conformance", `unexpected ${JSON.stringify(args[0])}. Put -- before the adapter's command`);
}
