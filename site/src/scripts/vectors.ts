// The vectors of all pages have 40 MB, so the browser makes them.
import { download } from "../workbench/dom.ts";

for (const button of document.querySelectorAll<HTMLElement>("[data-vectors]"))
  button.addEventListener("click", () => downloadVectors(button.dataset.vectors!));

function downloadVectors(messages: string): void {
  const worker = new Worker(new URL("./vectors-worker.ts", import.meta.url), { type: "module" });
  worker.addEventListener("message", ({ data: lines }: MessageEvent<string>) => {
    download(`${messages.replace(":", "-v").replace(",", "-")}.jsonl`, lines);
    worker.terminate();
  });
  worker.postMessage(messages);
}
