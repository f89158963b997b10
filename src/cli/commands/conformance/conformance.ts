import { type Command, InvalidArgumentError, Option } from "commander";
import type { Terminal } from "../../io/terminal.ts";
import { ADD_SCHEMAS_OPTION, collect, countProgramWords, RELEASE_OPTION, SCHEMAS_OPTION, usage } from "../arguments.ts";
import { addBrokerFlags, givenBrokerFlags } from "../send/broker-flags.ts";
import type { ConformanceFlags } from "./flags.ts";

const MAX_JOBS = 64;
const ADAPTER_GROUP = "For a client or a codec:";
const CODEC_GROUP = "For a codec:";
const BROKER_GROUPS = ["For a broker:", "Connection:"];

const EXAMPLES = `
With --client, kwire tests a client library. It needs no Kafka: each check has its own scripted cluster. An adapter is a small
program that does one job with your library. --timeout is then how long a check may go without progress, 30 seconds by default.

With --codec, kwire tests only the encoding, with the vectors of kwire generate vectors. The adapter reads a line of JSON with
"id", "schema", "version" and "hex". It replies with a line that has the "id", and "hex", "value", "error" or "absent".

Otherwise it tests a broker, proxy or mock. It sends unusual requests, which can crash them. Don't run it against
a cluster that matters.

bytes       Each advertised version responds, and the response decodes to its last byte.
manners     Unknown API keys, versions and tags, null client IDs, pipelining, split frames and acks=0.
behaviour   Records, offsets, idempotence, transactions, groups and topics, compared with Kafka 3.9 and 4.4.

Without --allow-changes, checks that can change the cluster are skipped. With it, kwire only uses topics and groups that start
with kwire-conformance-, and removes them. Exit code 3 means that a check failed.

Examples:
  kwire conformance --client --print-adapter kafkajs > adapter.mjs
  kwire conformance --client -- node adapter.mjs
  kwire conformance --client --only producer --save captures -- node adapter.mjs
  kwire conformance --codec --print-adapter aiokafka > adapter.py
  kwire conformance --codec --only Fetch/v11 -- python3 adapter.py
  kwire conformance --list --only manners
  kwire conformance localhost:9092
  kwire conformance localhost:9092 --allow-changes --strict --junit results.xml --known-failures known.txt
  kwire conformance localhost:9092 --allow-changes --only behaviour/idempotence --only 'bytes/*/v0'`;

/** Adds `kwire conformance`. */
export function addConformance(program: Command, terminal: Terminal): void {
  const command = program
    .command("conformance")
    .description("Check whether a client, codec or broker follows the protocol.")
    .usage("[options] [host:port | --client|--codec -- command…]")
    .argument("[host:port]", "the broker; the same as --to")
    .allowExcessArguments()
    .option("--list", "print the checks and their rules, and run nothing")
    .option("--suite <number>", "the set of checks: 1 by default, or latest")
    .option("--strict", "also fail if checks were skipped, for example for lack of a permission")
    .option("--only <id>", "only this check, or those below it; * is any text; can be repeated", collect)
    .option("--skip <id>", "leave out these checks, in the same form", collect)
    .option("--known-failures <file>", "IDs of checks that may fail, one on each line")
    .option("--json", "print JSON")
    .option("--junit <file>", "also write the results as JUnit XML")
    .optionsGroup(ADAPTER_GROUP)
    .option("--client", "test a client library, through the adapter after --")
    .addOption(new Option("--codec", "test a codec, through the adapter after --").conflicts("client"))
    .option("--print-adapter [library]", "print a library's adapter; without a name, list the libraries")
    .option("--save <folder>", "write a capture of each failed check, or a codec's failed vectors")
    .option(
      "--jobs <count>",
      "how many adapters run at once; by default 4 for each core, up to 16, and 1 for a codec",
      parseJobs,
    )
    .optionsGroup(BROKER_GROUPS[0]!)
    .option("--to <host:port,…>", "the broker, or a list to try in turn; by default, those in --config")
    .option("--allow-changes, --write", "also run the checks that create topics and groups")
    .option("--keep", "don't remove the topics and groups, so that you can repeat a request");
  addBrokerFlags(command).optionsGroup(CODEC_GROUP);
  // Other commands share these options, and an option keeps its group.
  for (const option of [SCHEMAS_OPTION, ADD_SCHEMAS_OPTION, RELEASE_OPTION]) command.addOption(Object.create(option));
  command.addHelpText("after", EXAMPLES).action(async (to: string | undefined, flags: ConformanceFlags) => {
    rejectForeignFlags(command, flags);
    if (flags.client)
      return (await import("./client/client-command.ts")).testClient(terminal, readAdapterCommand(command), flags);
    if (flags.codec)
      return (await import("./codec/codec-command.ts")).testCodec(terminal, readAdapterCommand(command), flags);
    if (command.args.length > 1)
      throw usage("conformance", "expected one broker. To run an adapter, add --client or --codec");
    return (await import("./broker-command.ts")).testBroker(terminal, to, flags, givenBrokerFlags(command));
  });
}

function rejectForeignFlags(command: Command, { client, codec }: ConformanceFlags): void {
  const groups = [...(client || codec ? BROKER_GROUPS : [ADAPTER_GROUP]), ...(codec ? [] : [CODEC_GROUP])];
  const foreign = command.options.find(
    (option) =>
      groups.includes(option.helpGroupHeading ?? "") &&
      option.long !== "--timeout" &&
      command.getOptionValue(option.attributeName()) !== undefined,
  );
  if (!foreign) return;
  const flag = foreign.short ?? foreign.long;
  if (foreign.helpGroupHeading === CODEC_GROUP) throw usage("conformance", `${flag} needs --codec`);
  if (foreign.helpGroupHeading === ADAPTER_GROUP) throw usage("conformance", `${flag} needs --client or --codec`);
  throw usage("conformance", `${flag} is for a broker, and doesn't go with ${client ? "--client" : "--codec"}`);
}

function readAdapterCommand(command: Command): string[] {
  if (command.args.length > (countProgramWords(command) ?? 0))
    throw usage("conformance", `unexpected ${JSON.stringify(command.args[0])}. Put -- before the adapter's command`);
  return command.args;
}

function parseJobs(text: string): number {
  if (/^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= MAX_JOBS) return Number(text);
  throw new InvalidArgumentError(`expected a number from 1 to ${MAX_JOBS}`);
}
