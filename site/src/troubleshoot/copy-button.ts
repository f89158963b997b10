import { button } from "../workbench/dom.ts";

const SAID_MS = 2000;

/** Adds a button that copies the commands of a block. If the browser doesn't allow copying, it selects the first one. */
export function withCopyButton(block: HTMLElement): HTMLElement {
  const commands = [...block.querySelectorAll("code")];
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(commands.map(({ textContent }) => textContent).join("\n"));
      control.textContent = "Copied";
    } catch {
      getSelection()?.selectAllChildren(commands[0]!);
      control.textContent = "Selected";
    }
    setTimeout(() => control.replaceChildren("Copy"), SAID_MS);
  };
  const control = button("Copy", copy, { className: "button", ariaLive: "polite" });
  block.append(control);
  return block;
}
