import type { Command, Option } from "commander";
import { defaultCatalog } from "../../core/catalog/index.ts";
import { findCommand } from "../help.ts";
import { listCommands, pathOf } from "./help-match.ts";
import { type Identified, identify } from "./identify.ts";

/** A call that was refused, taken apart. */
export interface GuessedCall {
  /** Undefined if there is no such command. */
  command: Command | undefined;
  /** The arguments, and the values of flags that can be arguments elsewhere. */
  values: Identified[];
  /** The other flags, each with its value if it has one. */
  flags: string[][];
  /** The arguments that belong to no flag. */
  operands: string[];
  /** `--` and what follows it. */
  tail: string[];
}

/** Two versions or releases in one argument: `v12..v13`, `12-13`, `3.9..4.0`. */
const RANGE = /^(v?\d{1,2}(?:\.\d+)*)(?:\.{2,3}|-)(v?\d{1,2}(?:\.\d+)*)$/i;

/** Finds a command's option by its flag. */
export function findOption({ options }: Command, flag: string): Option | undefined {
  return options.find(({ long, short }) => long === flag || short === flag);
}

/** Takes a call apart, also if its command or its flags don't exist. */
export function readGuess(program: Command, args: readonly string[]): GuessedCall {
  const called = findCommand(program, args);
  const command = called.commands.length === 0 ? called : undefined;
  const end = [...args, "--"].indexOf("--");
  const rest = args
    .slice(command ? pathOf(command).length : 0, end)
    .flatMap((arg) => /^(--[\w.-]+)=(.*)$/s.exec(arg)?.slice(1) ?? arg);
  const [operands, texts, flags]: [string[], string[], string[][]] = [[], [], []];
  for (let i = 0; i < rest.length; i++) {
    const [arg, next] = [rest[i]!, rest[i + 1]];
    if (!isFlag(arg)) {
      operands.push(arg);
      for (const text of RANGE.exec(arg)?.slice(1) ?? [arg]) texts.push(text);
      continue;
    }
    const [option] = (command ? [command] : listCommands(program)).flatMap(
      (candidate) => findOption(candidate, arg) ?? [],
    );
    if (next === undefined || isFlag(next) || (option && !option.required)) {
      flags.push([arg]);
      continue;
    }
    i++;
    const isKept =
      option &&
      arg !== "--to" &&
      !next.startsWith("{") &&
      (command !== undefined || !/^--(?:api|bytes|client|from|key)$/.test(arg));
    const carried = isKept ? undefined : readCarried(arg, next);
    if (carried) texts.push(carried);
    else if (!isKept && arg === "--as") for (const word of next.split(" ")) texts.push(word);
    else flags.push([arg, next]);
  }
  const port = flags.find(([flag]) => flag === "--port");
  const host = texts.findIndex(
    (text) => !text.includes(":") && identify(defaultCatalog(), [text])[0]!.kind === "address",
  );
  if (port && host >= 0 && !(command && findOption(command, "--port"))) {
    texts[host] += `:${port[1]}`;
    flags.splice(flags.indexOf(port), 1);
  }
  return { command, values: identify(defaultCatalog(), texts), flags, operands, tail: args.slice(end) };
}

function isFlag(arg: string): boolean {
  return /^--?[a-z]/i.test(arg);
}

/** Returns a flag's value, if it says what it is without the flag. */
function readCarried(flag: string, value: string): string | undefined {
  if (/pass|secret|token/i.test(flag)) return undefined;
  const read = (text: string): Identified => identify(defaultCatalog(), [text])[0]!;
  // `--api-key 18`, `--error 6`
  const qualified = `${flag.replace(/^-+/, "")} ${value}`;
  if (read(qualified).kind === "name") return qualified;
  // Other numbers can be anything, such as a port or a partition.
  if (/^\d{1,7}$/.test(value)) return /^-v$|version|^--(?:from|to)$/.test(flag) ? `v${value}` : undefined;
  const { kind, meanings } = read(value);
  return kind === "word" || (meanings && !meanings[0]!.subject) ? undefined : value;
}
