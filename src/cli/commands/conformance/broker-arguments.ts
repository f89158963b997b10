import type { Command } from "commander";
import { countProgramWords } from "../arguments.ts";

/** The arguments of a broker's test. */
export interface BrokerArguments {
  /** A correct call has at most one. */
  addresses: readonly string[];
  /** The command that starts the broker, or nothing. */
  program: readonly string[];
}

/** Splits the arguments at `--`. If the only one comes after it and isn't a path, it is the address. */
export function splitBrokerArguments(command: Command): BrokerArguments {
  const { args, parent } = command;
  const isAddress = args.length === 1 && !command.opts().to && !/^[^:]*[/\\]/.test(args[0]!);
  const programLength = isAddress ? 0 : (countProgramWords(parent!) ?? 0);
  return { addresses: args.slice(0, args.length - programLength), program: args.slice(args.length - programLength) };
}
