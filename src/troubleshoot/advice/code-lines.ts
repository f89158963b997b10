import { COMMANDS, type CommandName, command } from "./commands.ts";
import { JS_LOGIN } from "./connection-settings.ts";

let placeholder: RegExp | undefined;

/** Whether a line of code in a step is a setting, and not a command. */
export function isSettingLine(line: string): boolean {
  return !/^(?:kwire|kafka-\S+) /.test(line);
}

/** Returns the sentence that asks the reader to fill in some lines, if they have placeholders. */
export function placeholderNote(lines: readonly string[]): string | undefined {
  if (!placeholder) {
    const unfilled = [JS_LOGIN, ...Object.keys(COMMANDS).map((name) => command(name as CommandName, {}))];
    placeholder = new RegExp(`\\b(?:${unfilled.flatMap((line) => line.match(/[A-Z_]{2,}/g) ?? []).join("|")})\\b`);
  }
  return placeholder.test(lines.join("\n")) ? "Replace the words in capitals." : undefined;
}

/** Returns a sentence with the flags that these commands need for TLS or a login. Kafka's tools hang without them. */
export function loginNote(lines: readonly string[]): string | undefined {
  const lacks = (start: RegExp, flag: string): boolean =>
    lines.some((line) => start.test(line) && !line.includes(flag));
  const flags = [
    lacks(/^kafka-\S+ --bootstrap-server/, " --command-config ") && "`--command-config FILE` to Kafka's tools",
    lacks(/^kwire tap /, " --config ") && "`--config FILE` to `kwire tap`",
  ].filter(Boolean);
  return flags.length > 0 ? `For TLS or a login, add ${flags.join(", and ")}.` : undefined;
}
