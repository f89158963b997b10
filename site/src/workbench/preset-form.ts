import type { Catalog } from "kafka-wire/internal/catalog";
import { type Doc, PRESETS, type Preset, type Subject } from "kafka-wire/internal/edit";
import { whenLoaded } from "./notice.ts";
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
  for (const name of PRESETS) preset.add(new Option(name, name, false, name === "realistic"));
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
    whenLoaded("Opening the message", import("./later.ts"), ({ presetDoc }) =>
      open(presetDoc(catalog, subject, preset.value as Preset)),
    );
  });
}
