// A page of the manual: code blocks get a Copy button, and the address of a moved section leads to its new place.
import { withCopyButton } from "../troubleshoot/copy-button.ts";

function followMovedSection(): void {
  const section = document.getElementById(location.hash.slice(1));
  if (section?.matches(".moved-section")) location.replace(section.querySelector("a")!.href);
}

followMovedSection();
addEventListener("hashchange", followMovedSection);
for (const block of document.querySelectorAll<HTMLElement>(".snippet:has(code)")) withCopyButton(block);
