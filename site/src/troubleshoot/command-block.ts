import { make } from "../workbench/dom.ts";
import { wordsOf } from "./command-words.ts";
import { withCopyButton } from "./copy-button.ts";

/** Shows a command, or lines of a settings file, with a button that copies them. */
export function commandBlock(text: string): HTMLElement {
  const lines = text.split("\n").map((line) => wordsOf(line).map((word) => make("span", {}, word)));
  const code = make("code", {}, ...lines.flatMap((words, i) => (i > 0 ? ["\n", ...words] : words)));
  const block = make("div", { className: "command" }, code);
  // A setting with a remark after it can't be pasted as it is.
  return text.includes("  (") ? block : withCopyButton(block);
}
