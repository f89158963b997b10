// The vectors of all pages have 40 MB, so the browser makes them.
import { download, make } from "../workbench/dom.ts";

for (const button of document.querySelectorAll<HTMLElement>("[data-vectors]"))
  button.addEventListener("click", ({ detail }) => detail < 2 && downloadVectors(button));

function downloadVectors(button: HTMLElement): void {
  const messages = button.dataset.vectors!;
  const worker = new Worker(new URL("./vectors-worker.ts", import.meta.url), { type: "module" });
  worker.addEventListener("message", ({ data: lines }: MessageEvent<string>) => {
    download(`${messages.replace(":", "-v").replace(",", "-")}.jsonl`, lines);
    worker.terminate();
  });
  worker.addEventListener("error", () => {
    button.replaceWith(make("span", { role: "alert" }, "The download failed. Reload the page and try again."));
    worker.terminate();
  });
  worker.postMessage(messages);
}
