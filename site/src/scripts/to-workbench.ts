// Sends dropped files, chosen files and pasted share links to the workbench.
import { shareFragmentIn } from "./workbench-links.ts";

/** Listens for drops and pastes on a page other than the workbench. */
export function forwardToWorkbench(): void {
  addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
  });
  addEventListener("drop", (event) => {
    if (!event.dataTransfer?.files.length) return;
    event.preventDefault();
    void forwardFiles([...event.dataTransfer.files]);
  });
  addEventListener("paste", (event) => {
    const fragment = shareFragmentIn(event.clipboardData?.getData("text") ?? "");
    if (!fragment) return;
    event.preventDefault();
    location.assign(`${document.body.dataset.root}workbench/${fragment}`);
  });
}

/** Opens files in the workbench. */
export async function forwardFiles(files: readonly File[]): Promise<void> {
  const { openInWorkbench } = await import("./dropped-files.ts");
  await openInWorkbench(files);
}
