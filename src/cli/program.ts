import { readFileSync } from "node:fs";
import { Command } from "commander";
import { expandStars } from "./io/expand-stars.ts";
import { usePackagedExamples } from "./io/packaged-examples.ts";
import type { Terminal } from "./io/terminal.ts";
import { wrapHelp } from "./io/wrap-help.ts";

const EXAMPLES = `
Examples:
  kwire show Vote 2                         the reference page of Vote v2
  kwire serve                               the site and the workbench
  kwire diff 4.3 4.4                        what a Kafka release changed
  kwire explain 0000000b0012000000000001ffff
                                            the wrong byte in a message
  kwire encode Vote 2 --frame --set voterId=3 | kwire decode
  kwire send Metadata --to localhost:9092   what a real broker responds
  kwire test broker localhost:9092          what to fix in your broker
  kwire explain "Local: Queue full"         the causes and the fix of an error
  kwire diagnose --to localhost:9092        what is wrong in a live cluster
  kwire diagnose broker.pcap                what is wrong in a packet capture

Exit codes: 0 success, 1 bad input (the reason is on standard error), 2 wrong usage, 3 a check found a problem, 70 a bug in kwire.`;

const { version } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url), "utf8"));

type Adder = (program: Command, terminal: Terminal, programFor: (name: string | undefined) => Promise<Command>) => void;

/** The sub-commands by job, in the order of the help. Loading is most of the start-up, so each is loaded only if needed. */
const JOBS: Readonly<Record<string, Record<string, () => Promise<Adder>>>> = {
  "Look up a message:": {
    show: async () => (await import("./commands/show.ts")).addShow,
    serve: async () => (await import("./commands/serve.ts")).addServe,
    list: async () => (await import("./commands/list.ts")).addList,
    diff: async () => (await import("./commands/diff/diff.ts")).addDiff,
    errors: async () => (await import("./commands/errors.ts")).addErrors,
    gotchas: async () => (await import("./commands/gotchas.ts")).addGotchas,
    compat: async () => (await import("./commands/compat/compat.ts")).addCompat,
    catalog: async () => (await import("./commands/catalog.ts")).addCatalog,
  },
  "Find the wrong byte:": {
    explain: async () => (await import("./commands/explain/explain.ts")).addExplain,
    decode: async () => (await import("./commands/decode/decode.ts")).addDecode,
    encode: async () => (await import("./commands/encode.ts")).addEncode,
    send: async () => (await import("./commands/send/send.ts")).addSend,
  },
  "Test your implementation:": {
    test: async () => (await import("./commands/conformance/test-command.ts")).addTest,
    generate: async () => (await import("./commands/generate.ts")).addGenerate,
  },
  "Troubleshoot:": {
    diagnose: async () => (await import("./commands/diagnose/diagnose.ts")).addDiagnose,
    capture: async () => (await import("./commands/capture/capture.ts")).addCapture,
    log: async () => (await import("./commands/log/log.ts")).addLog,
    tap: async () => (await import("./commands/tap/tap.ts")).addTap,
  },
  "Other commands:": {
    schema: async () => (await import("./commands/schema-check.ts")).addSchema,
    conformance: async () => (await import("./commands/conformance/conformance.ts")).addConformance,
    completion: async () => (await import("./commands/completion/completion.ts")).addCompletion,
  },
};
const COMMANDS = Object.entries(JOBS).flatMap(([job, commands]) =>
  Object.entries(commands).map(([name, load]) => ({ job, name, load })),
);

/**
 * Creates the `kwire` command. It throws errors instead of exiting.
 * @param name the sub-command that will run; for any other text all are loaded, for the help and for errors
 */
export async function createProgram(terminal: Terminal, name: string | undefined): Promise<Command> {
  const program = new Command("kwire")
    .description(
      "The workbench for the Kafka wire protocol: look up a message, find the wrong byte, and test your implementation.",
    )
    .version(version)
    .addHelpText("after", EXAMPLES)
    .exitOverride()
    .hook("preAction", (_program, command) => expandStars(command))
    .hook("preAction", (_program, command) => usePackagedExamples(command, terminal))
    .configureHelp({ subcommandTerm: (command) => command.name() })
    .configureOutput({
      // Commander wraps its own part, and writes the added text separately.
      writeOut: (text) =>
        void terminal.write(terminal.columns && text.startsWith("\n") ? wrapHelp(text, terminal.columns) : text),
      writeErr: (text) => terminal.note(text.trimEnd()),
      getOutHelpWidth: () => terminal.columns ?? 80,
      getErrHelpWidth: () => terminal.columns ?? 80,
    });
  const wanted = COMMANDS.some((own) => own.name === name) ? COMMANDS.filter((own) => own.name === name) : COMMANDS;
  for (const [i, add] of (await Promise.all(wanted.map(({ load }) => load()))).entries())
    add(program.commandsGroup(wanted[i]!.job), terminal, (other) => createProgram(terminal, other));
  // For an unknown command, `suggestCommands` prints a whole call.
  program.helpCommand(true).showSuggestionAfterError(false);
  pointToHelp(program, "kwire");
  return program;
}

/** Makes usage errors end with the command that prints the help. */
function pointToHelp(command: Command, path: string): void {
  command.showHelpAfterError(`(see ${path} --help)`);
  for (const child of command.commands) pointToHelp(child, `${path} ${child.name()}`);
}
