import { button } from "../workbench/dom.ts";

const SAID_MS = 2000;

/** Adds a button to the block of a command. If the browser doesn't allow copying, the button selects the command. */
export function withCopyButton(block: HTMLElement): HTMLElement {
  const line = block.querySelector("code")!;
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(line.textContent!);
      control.textContent = "Copied";
    } catch {
      getSelection()?.selectAllChildren(line);
      control.textContent = "Selected";
    }
    setTimeout(() => control.replaceChildren("Copy"), SAID_MS);
  };
  const control = button("Copy", copy, { className: "button", ariaLive: "polite" });
  block.append(control);
  return block;
}
