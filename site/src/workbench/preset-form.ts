import type { Catalog } from "../../../src/core/catalog/index.ts";
import type { Doc, Subject } from "../../../src/inspect/edit/index.ts";
import { ERROR_MS, showNotice } from "./notice.ts";
import { listPresets, openPreset } from "./open-preset.ts";
import { byId } from "./page.ts";

/** Fills the form "Start from a message", which opens the message that you choose. */
export function setUpPresetForm(catalog: Catalog, open: (doc: Doc) => void): void {
  const api = byId<HTMLSelectElement>("api");
  const version = byId<HTMLSelectElement>("version");
  const direction = byId<HTMLSelectElement>("direction");
  const preset = byId<HTMLSelectElement>("preset");
  const fillVersions = (): void => {
    const versions = catalog.versions(catalog.api(api.value).request.name);
    version.replaceChildren(...versions.toReversed().map((number) => new Option(`v${number}`, String(number))));
  };
  for (const [name, label] of listPresets("frame")) preset.add(new Option(label, name));
  fillVersions();
  api.addEventListener("change", fillVersions);
  byId("start").addEventListener("submit", (event) => {
    event.preventDefault();
    const subject: Subject = {
      kind: "frame",
      api: api.value,
      direction: direction.value as "request" | "response",
      version: Number(version.value),
      sizePrefix: true,
    };
    openPreset(catalog, subject, preset.value, (doc, about) => {
      open(doc);
      showNotice(about, ERROR_MS);
    });
  });
}
