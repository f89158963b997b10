// The workbench's first view: a box for text, and the ways to begin.
import type { Catalog } from "../../../src/core/catalog/index.ts";
import { visitOfText } from "./asked-visit.ts";
import { byId, showOnly } from "./page.ts";
import { PresetForm } from "./preset-form.ts";
import { go, goBack, recall } from "./tab-history.ts";
import type { StartVisit } from "./visit.ts";

/** Shows the visits of the kind `start`. */
export class StartView {
  readonly box: HTMLTextAreaElement = byId("ask");
  readonly #note = byId("file-note");
  readonly #usualNote = this.#note.textContent;
  readonly #presets: PresetForm;

  constructor(catalog: Catalog) {
    const { box } = this;
    const form = byId<HTMLFormElement>("ask-form");
    this.#presets = new PresetForm(catalog, (doc) => go({ kind: "message", doc }));
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      if (box.value.trim()) go(visitOfText(box.value));
    });
    box.addEventListener("keydown", ({ key, ctrlKey, metaKey }) => {
      if (key === "Enter" && (ctrlKey || metaKey)) form.requestSubmit();
    });
    byId("cancel-edit").addEventListener("click", () => goBack());
    for (const example of document.querySelectorAll<HTMLButtonElement>("[data-example]"))
      example.addEventListener("click", () => go(visitOfText(example.dataset.example!)));
    byId("example-capture").addEventListener("click", () =>
      go({ kind: "list", source: { kind: "site", id: "rebalances.pcap.gz" } }),
    );
  }

  show({ text, canCancel, preset, note }: Omit<StartVisit, "kind">): void {
    // The reader may have typed while the page was loading.
    if (text !== undefined || byId("begin").hidden) this.box.value = text ?? "";
    if (preset) this.#presets.values = preset;
    byId("cancel-edit").hidden = !canCancel;
    this.#note.textContent = note ?? this.#usualNote;
    showOnly("begin");
    const token = recall<string>("tap");
    if (token) void import("./listing/offer-tap.ts").then(({ offerTap }) => offerTap(token));
  }

  read(shown: StartVisit): StartVisit {
    return { ...shown, text: this.box.value, preset: this.#presets.values };
  }
}
