/** Answers a wrong call of `kwire test` with the whole correct one. @module */

import { existsSync } from "node:fs";
import type { Command } from "commander";
import { KwireError } from "../../../core/error/index.ts";
import { shellWord } from "../../io/shell-word.ts";
import { oneLine, UNBROKEN } from "../../io/style.ts";
import { type ConformanceFlags, chooseSubject } from "./flags.ts";
import { findAdapterFile } from "./print-adapter.ts";

const ADDRESS = /^[^\s-]\S*:\d{1,5}$/;
const EXAMPLE_ADDRESS = "localhost:9092";
const EXAMPLE_ADAPTER = ["--", "./adapter"];

/** Writes a command of kwire that can be copied. */
export function formatCall(words: readonly string[]): string {
  return oneLine(`kwire ${words.map(shellWord).join(" ")}`);
}

function reject(reason: string, lines: readonly string[]): never {
  throw new KwireError(reason, { code: "usage", hint: lines.map((line) => UNBROKEN + line).join("\n  ") });
}

/** @param words those after `kwire test` */
export function rejectUnknownSubject(words: readonly string[]): never {
  const reason = "expected broker, client or codec after test. Run:";
  const start = words.includes("--")
    ? words.indexOf("--")
    : words.findIndex((word) => existsSync(word)) >= 0
      ? 0
      : words.length;
  const address = words.slice(0, start).find((word) => ADDRESS.test(word));
  if (address)
    reject(reason, [formatCall(["test", "broker", address, ...(words[0] === address ? words.slice(1) : [])])]);
  const named = ["broker", "client", "codec"].find((subject) => words[0] === `--${subject}`);
  const program = words.slice(Math.max(start, named ? 1 : 0)).filter((word, index) => index > 0 || word !== "--");
  const subjects = named ? [named] : [...(program.length > 0 ? [] : ["broker"]), "client", "codec"];
  const adapter = program.length > 0 ? ["--", ...program] : EXAMPLE_ADAPTER;
  return reject(
    reason,
    subjects.map((subject) => formatCall(["test", subject, ...(subject === "broker" ? [EXAMPLE_ADDRESS] : adapter)])),
  );
}

/** @throws KwireError `usage` unless the call names one broker */
export function checkBrokerCall({ args }: Command, { to, config, list, testWords }: ConformanceFlags): void {
  if (args.length === 1 || (args.length === 0 && (to || config || list))) return;
  const flags = testWords!.slice(2).filter((word) => word !== "--" && !args.includes(word));
  const address = [...args, args.join(":")].find((word) => ADDRESS.test(word)) ?? EXAMPLE_ADDRESS;
  reject("expected one address of a broker. For example:", [formatCall(["test", "broker", address, ...flags])]);
}

/** @throws KwireError `usage` unless the call has its adapter after `--`, or needs none */
export function checkAdapterCall(command: Command, flags: ConformanceFlags): void {
  const subject = chooseSubject(flags) as "client" | "codec";
  const { args } = command;
  const dashesAt = flags.testWords!.includes("--") ? flags.testWords!.indexOf("--") : Infinity;
  const [ownWords, program] = [flags.testWords!.slice(0, dashesAt), flags.testWords!.slice(dashesAt + 1)];
  const adapter = program.length > 0 ? ["--", ...program] : EXAMPLE_ADAPTER;
  const stray = args.length > program.length ? args[0] : undefined;
  if (stray === undefined) {
    if (program.length > 0 || flags.list || flags.serve || flags.printAdapter) return;
    reject("expected an adapter: a small program that uses your library. For example:", [
      formatCall([...ownWords, ...adapter]),
      `To list the adapters that kwire has: kwire test ${subject} --print-adapter`,
    ]);
  }
  if (stray.startsWith("-"))
    (command.allowUnknownOption(false) as Command & { unknownOption(flag: string): never }).unknownOption(stray);
  const strayAt = ownWords.lastIndexOf(stray);
  const insert = (word: string): string[] => ownWords.toSpliced(strayAt, 0, word);
  if (stray.endsWith(".case"))
    reject("expected --case before a case file. Run:", [formatCall([...insert("--case"), ...adapter])]);
  if (ADDRESS.test(stray))
    reject(`a ${subject}'s test needs no broker. Run:`, [formatCall([...ownWords.toSpliced(strayAt, 1), ...adapter])]);
  const file = args.length === 1 && !existsSync(stray) && findAdapterFile(subject, stray);
  if (file)
    reject("expected an adapter's command. Print this library's adapter, whose first lines say how to run it:", [
      `${formatCall(["test", subject, "--print-adapter", stray])} > adapter${file.slice(file.lastIndexOf("."))}`,
    ]);
  // `cargo run -- ARGS` has dashes of its own.
  reject("expected -- before the adapter's command. Run:", [
    formatCall([...insert("--"), ...flags.testWords!.slice(dashesAt)]),
  ]);
}
