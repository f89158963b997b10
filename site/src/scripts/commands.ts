// The commands of a page get a button that copies them.
import { withCopyButton } from "../troubleshoot/copy-button.ts";

for (const block of document.querySelectorAll<HTMLElement>(".command")) withCopyButton(block);
