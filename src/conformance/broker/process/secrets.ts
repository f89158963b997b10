/** Keeps the secrets in a broker's command and output out of reports. @module */

import { existsSync } from "node:fs";
import { HIDDEN, hasMarkedSecret, withoutMarkedSecrets } from "../../../inspect/explanation/index.ts";
import { joinShellWords } from "../../shared/index.ts";

/** What comes before a value in a longer text: `NAME=`, `--name `, or a key of JSON or YAML. */
const NAME = /(?<![\w.-])(?:([\w.-]+)(?:=|" ?: ?|: )|(-[\w.-]+) +(?!-))/g;
const VALUE = /^(?:"([^"]*)"|'([^']*)'|(\d+)(?=,"|\})|([^\s"';]+))/d;
/** The password or the token in an address, with or without a scheme. */
const URL_PASSWORD =
  /(?<=(?:^|=|:\/\/)[\w.%-]{0,99}:)(?!\d+[,/]|\/\/)\S{1,300}(?=@)|(?<=https?:\/\/)[\w.%-]{1,300}(?=@)/g;
const NAME_OF_LOGINS = /users?$/i;
/** Kafka's super users are principals, and have no passwords. */
const NAME_OF_SUPER_USERS = /super[._-]?users?$/i;
const PRINCIPALS = /^User:[^:]+(?:[;,]User:[^:]+)*$/;
const NAME_OF_NO_SECRET = /^-*(?:no|disable|max|min|num)[._-]|(?:file|path|dir|location|bypass)$/i;
/** The values that switch a feature or choose its mode. */
const MODE =
  /^(?:|true|false|on|off|yes|no|none|enabled|disabled|required|requested|optional|plain|sasl|scram(?:-sha-\d+)?|gssapi|oauth(?:bearer)?|ssl|m?tls)$/i;
/** The last words of names whose value is a setting, even if an earlier word is `token` or `password`. */
const SETTING_WORDS = new Set(
  `ms seconds minutes hours days ttl timeout interval lifetime expiry rotation size length bytes count limit max min
  iterations retries factor jitter enable enabled mechanism mechanisms mode type method algorithm protocol provider class
  name issuer audience scope claim url uri endpoint host port`.split(/\s+/),
);
const WORD = /[A-Z]?[a-z]+|[A-Z]+/g;
const DURATION = /^\d+(?:ms|[smhd])$/;
/** A shorter secret would match ordinary output. */
const SHORTEST_SEARCHED = 4;
/** Texts such as `api_key=18` explain a crash. A separator at these places keeps them from being hidden or unescaped. */
const INSIDE_EVIDENCE =
  /(?<=(?:[aA]pi|API|[uU]nknown)[ _-]?[kK])(?=ey\W{1,3}(?:\d{1,5}|(?:[A-Z][a-z]{2,14}){1,5})\b)|(?<=Unexpected t)(?=oken)|(?<=\\)(?=x[\da-f]{2})/g;
const SEPARATOR = "\ue000";

/** A part of a word that may be a secret. */
interface NamedRange {
  name: string;
  start: number;
  end: number;
}

/** A command for a POSIX shell. A variable takes the place of each secret, so that it still runs. */
export interface ShownCommand {
  text: string;
  /** By the name of the variable. */
  secrets: ReadonlyMap<string, string>;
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
      if ((secrets.get(variable) ?? process.env[variable] ?? value) !== value) variable += `_${secrets.size + 1}`;
      secrets.set(variable, value);
      shown += `${quote(word.slice(position, start))}"$${variable}"`;
      position = end;
    }
    return shown + quote(word.slice(position)) || "''";
  });
  return { text: words.join(" "), secrets };
}

/** Hides what a broker's output marks as secret, and the secrets of its command. */
export function hideSecretOutput(output: string, command: readonly string[]): string {
  let text = output;
  for (const secret of hideSecretArguments(command).secrets.values())
    if (secret.length >= SHORTEST_SEARCHED) text = text.replaceAll(secret, HIDDEN);
  return withoutMarkedSecrets(text.replace(INSIDE_EVIDENCE, SEPARATOR)).replaceAll(SEPARATOR, "");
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
    ranges.push({ name: "url-password", start: index, end: index + password.length });
  // In a script, `$NAME` and `$(…)` aren't the secret itself.
  return ranges.filter(({ start }) => !isScript || !"$`".includes(word[start]!)).sort((a, b) => a.start - b.start);
}

/** The last word of a name says what its value is: `--token-ttl` is a setting, but `TOKEN_ADMIN` may be a secret. */
function isSecret(name: string, value: string): boolean {
  const isPath = /[./]/.test(value) && existsSync(value);
  if (isPath || NAME_OF_NO_SECRET.test(name) || MODE.test(value)) return false;
  if (NAME_OF_SUPER_USERS.test(name) && PRINCIPALS.test(value)) return false;
  if (NAME_OF_LOGINS.test(name) && value.includes(":")) return true;
  if (!announcesSecret(name)) return false;
  const lastWord = (name.match(WORD)?.at(-1) ?? name).toLowerCase();
  if (announcesSecret(lastWord)) return true;
  // An address can have a secret in its query.
  const isSetting = (SETTING_WORDS.has(lastWord) && !value.includes("?")) || DURATION.test(value);
  return !isSetting;
}

/** Removes the name's dashes, because a broker's `-p` is a port and not a password. */
function announcesSecret(name: string): boolean {
  return hasMarkedSecret(`${name.replace(/^-+/, "")}=value`);
}
