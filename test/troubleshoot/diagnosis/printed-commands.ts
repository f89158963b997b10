import { execFileSync } from "node:child_process";
import { allSituations, commandsOf } from "../../../src/troubleshoot/situations/index.ts";
import { filesBelow, readText } from "../../source-file.ts";
import { readGoldenFixes } from "./golden-fixes.ts";

const TABLE = "src/troubleshoot/advice/commands.ts";
/** A tool of Kafka, up to the end of its code, its sentence or its line. */
const COMMAND = /\bkafka-(?:[a-z-]+\.(?:sh|bat)\b|[a-z-]+(?= --[a-z])(?<!kafka-wire)).*?(?=[`"<]|\.(?:[\s`"]|$)|$)/gm;

/** Finds the commands for Kafka's tools in a text. */
export function commandsIn(text: string): string[] {
  return text.replace(/\\\n\s*/g, "").match(COMMAND) ?? [];
}

/** Returns the commands that are written out in the code, the site, the catalogue or the manual. */
export function writtenCommands(): string[] {
  const files = [
    ...["src", "site/src", "catalog", "docs", "examples"].flatMap((folder) =>
      filesBelow(folder, /\.(?:ts|astro|json|md|txt|lua|html)$/),
    ),
    "README.md",
  ];
  return files.filter((file) => file !== TABLE).flatMap((file) => commandsIn(readText(file)));
}

/** Returns the commands of the pages under "Troubleshoot". */
export function pageCommands(): string[] {
  return allSituations().flatMap(({ steps }) => steps.flatMap((step) => commandsOf(step)));
}

/** Returns the commands of the findings in all recorded incidents. */
export function findingCommands(): string[] {
  return readGoldenFixes().flatMap(({ commands }) => commands);
}

/** Returns the words that a real shell makes of a command. */
export function wordsOf(line: string): string[] {
  return execFileSync("sh", ["-c", `printf '%s\\0' ${line}`], { encoding: "utf8" })
    .split("\0")
    .slice(0, -1);
}
