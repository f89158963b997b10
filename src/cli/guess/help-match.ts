import type { Command } from "commander";
import { stemsOf } from "../../troubleshoot/situations/index.ts";

/** How well a word fits a command, by the place in its help that has the word. */
export const FIT = { name: 16, typo: 12, description: 4, group: 2, help: 1 } as const;

/** Lists the commands that the help shows, with those inside them. */
export function listCommands(parent: Command): Command[] {
  const visible = parent.createHelp().visibleCommands(parent);
  return parent.commands.filter((child) => visible.includes(child)).flatMap((child) => [child, ...listCommands(child)]);
}

/** Returns the words that call a command: `test`, `broker`. */
export function pathOf(command: Command): string[] {
  return command.parent ? [...pathOf(command.parent), command.name()] : [];
}

/** Rates how well a command's own help fits some words. 0 if it has none of them. The first can have a typo. */
export function rateFit(command: Command, words: readonly string[]): number {
  const path = pathOf(command);
  const helper = command.createHelp();
  const places = [
    [FIT.name, listTerms(path[0]!)],
    [FIT.description, listTerms(`${command.name()} ${command.description()}`)],
    [FIT.group, listTerms(command.helpGroup())],
    [FIT.help, listTerms(helper.formatHelp(command, helper))],
  ] as const;
  const rate = (word: string, i: number): number => {
    const [stem = ""] = stemsOf(word);
    const fit = stem.length > 1 ? places.find(([, terms]) => terms.has(stem))?.[0] : 0;
    return Math.max(fit ?? 0, i === 0 && isMistyped(word, path[0]!) ? FIT.typo : 0);
  };
  return words.flatMap((word) => word.toLowerCase().split("-")).reduce((sum, word, i) => sum + rate(word, i), 0);
}

/** Two words also count as one: “look up” has `lookup`. */
function listTerms(text: string): Set<string> {
  const words = text.split(/\s+/);
  return stemsOf(words.map((word, i) => `${word} ${word}${words[i + 1] ?? ""}`).join(" "));
}

/** Whether a word is the start of a name, or has one wrong, missing, extra or moved letter. */
function isMistyped(word: string, name: string): boolean {
  if (word.length < 3 || word.length > name.length + 1) return false;
  const shorten = (text: string): string[] => [text, ...[...text].map((_, i) => text.slice(0, i) + text.slice(i + 1))];
  return name.startsWith(word) || shorten(word).some((short) => short.length > 2 && shorten(name).includes(short));
}
