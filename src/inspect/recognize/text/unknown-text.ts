import { command } from "../../../causes/advice/index.ts";
import { grouped } from "../../../core/text/index.ts";
import { type Verdict, verdictOf } from "../explanation.ts";
import { quote } from "../quote.ts";
import type { Entry } from "./entry.ts";
import { libraryIn, targetIn } from "./facts.ts";

/** Quotes the innermost exception of an entry, without secrets. */
export function rootText(text: string): string {
  return quote(text.replace(/^\s*(?:Caused by:?|nested exception is|\[cause\]:|--->)/, "").trim());
}

/** Says how many warnings and errors of a log match nothing, so that nobody takes the list for complete. */
export function unknownNote(count: number, first: Entry): string {
  return count === 1
    ? `kwire doesn't know the warning or error in line ${grouped(first.lineNumber)}.`
    : `kwire doesn't know ${grouped(count)} other warnings or errors. The first is in line ${grouped(first.lineNumber)}.`;
}

/**
 * Says what can be read from an entry that matches nothing, and how to go on.
 * @param isError whether the entry is a warning or an error
 */
export function unknownVerdict(entry: Entry | undefined, isError: boolean): Verdict {
  const text = entry?.text ?? "";
  const library = libraryIn(text);
  const target = targetIn(text);
  const facts = [
    library && `the library ${library}`,
    target.broker && `the address \`${target.broker}\``,
    target.topic && `topic \`${target.topic}\``,
    target.group && `group \`${target.group}\``,
    isError && `a warning or an error in line ${grouped(entry!.lineNumber)}`,
  ].filter(Boolean);
  const why = ["No bytes and no known Kafka error found in this text."];
  if (facts.length > 0) why.push(`kwire recognized ${facts.join(", ")}.`);
  if (entry?.root) why.push(`The root cause is ${rootText(entry.root.text)}.`);
  return verdictOf("unknown", "unknown", "Text", why, [
    "Paste more of the log if you have it: the cause is often in an earlier line.",
    `Or record a capture. Run \`${command("recordWithTap", {})}\`, give your client the address that it prints, and repeat the failure.`,
    `Then run \`${command("diagnose", {})}\`.`,
  ]);
}
