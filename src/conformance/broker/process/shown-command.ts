/** Writes a broker's command for reports. A variable of the shell takes the place of each secret, so that it still runs. @module */

import { existsSync } from "node:fs";
import { hasMarkedSecret } from "../../../inspect/explanation/index.ts";
import { joinShellWords } from "../../shared/index.ts";

/** What comes before a value in a longer text: `NAME=`, `--name ` or a key of JSON. */
const NAME = /(?<![\w.-])(?:([\w.-]+)(?:=|": ?)|(-[\w.-]+) +(?!-))/g;
const VALUE = /^(?:"([^"]*)"|'([^']*)'|([^\s"';]+))/d;
const URL_PASSWORD = /(?<=:\/\/[^\s/:]{0,99}:)(?!\d+[,/])\S+(?=@)/g;
const NAME_OF_NO_SECRET = /(?:file|path|dir|location|enabled?|mechanisms?|[._-]ms)$/i;
const VALUE_OF_NO_SECRET = /^(?:|true|false|none|plain|on|off|\$\{?[A-Z_]+\}?)$/;

/** A part of a word that may be a secret. */
interface NamedRange {
  name: string;
  start: number;
  end: number;
}

/** A command for a POSIX shell, and the variables that it needs. */
export interface ShownCommand {
  text: string;
  variables: string[];
}

/** Hides the values of the flags, variables and settings whose names announce a secret, and the passwords in URLs. */
export function hideSecretArguments(command: readonly string[]): ShownCommand {
  const secrets = new Map<string, string>();
  const quote = (text: string): string => text && joinShellWords([text]);
  const words = command.map((word, index) => {
    let shown = "";
    let position = 0;
    for (const { name, start, end } of listValues(word, command[index - 1] ?? "")) {
      const value = word.slice(start, end);
      if (start < position || !isSecret(name, value)) continue;
      let variable = name
        .replace(/^(?:-D|[\W\d]+)/, "")
        .replaceAll(/\W/g, "_")
        .toUpperCase();
      if ((secrets.get(variable) ?? value) !== value) variable += `_${secrets.size + 1}`;
      secrets.set(variable, value);
      shown += `${quote(word.slice(position, start))}"$${variable}"`;
      position = end;
    }
    return shown + quote(word.slice(position)) || "''";
  });
  return { text: words.join(" "), variables: [...secrets.keys()] };
}

function listValues(word: string, previousWord: string): NamedRange[] {
  const followsFlag = /^-[\w.-]+$/.test(previousWord) && !word.startsWith("--");
  const isScript = /^-[a-z]{0,3}c$/.test(previousWord);
  const ranges: NamedRange[] = followsFlag ? [{ name: previousWord, start: 0, end: word.length }] : [];
  for (const { 0: match, 1: setting, 2: flag, index } of word.matchAll(NAME)) {
    const valueStart = index + match.length;
    const rest = word.slice(valueStart);
    const takesRest = index === 0 && !isScript;
    const [start, end] = takesRest ? [0, rest.length] : (VALUE.exec(rest)?.indices?.findLast(Boolean) ?? [0, 0]);
    ranges.push({ name: setting ?? flag!, start: valueStart + start, end: valueStart + end });
  }
  for (const { 0: password, index } of word.matchAll(URL_PASSWORD))
    ranges.push({ name: "password", start: index, end: index + password.length });
  return ranges.sort((a, b) => a.start - b.start);
}

/** Without its dashes, `-p` is no mark. For a broker, it is the port. */
function isSecret(name: string, value: string): boolean {
  const isPath = /[./]/.test(value) && existsSync(value);
  if (isPath || NAME_OF_NO_SECRET.test(name) || VALUE_OF_NO_SECRET.test(value)) return false;
  return hasMarkedSecret(`${name.replace(/^-+/, "")}=value`);
}
