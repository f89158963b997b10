import type { Catalog, Direction } from "../../../src/core/catalog/index.ts";
import type { Doc, Subject } from "../../../src/inspect/edit/index.ts";
import { ERROR_MS, showNotice } from "./notice.ts";
import { listPresets, openPreset } from "./open-preset.ts";
import { byId } from "./page.ts";

/** The form "Start from a message", which opens the message that you choose. */
export class PresetForm {
  readonly #catalog: Catalog;
  readonly #menus = ["api", "version", "direction", "preset"].map((id) => byId<HTMLSelectElement>(id));

  constructor(catalog: Catalog, open: (doc: Doc) => void) {
    this.#catalog = catalog;
    for (const [name, label] of listPresets("frame")) this.#menus[3]!.add(new Option(label, name));
    this.#fillVersions();
    byId("api").addEventListener("change", () => this.#fillVersions());
    byId("start").addEventListener("submit", (event) => {
      event.preventDefault();
      const [api, version, direction, preset] = this.values as [string, string, Direction, string];
      const subject: Subject = { kind: "frame", api, direction, version: Number(version), sizePrefix: true };
      openPreset(catalog, subject, preset, (doc, about) => {
        open(doc);
        showNotice(about, ERROR_MS);
      });
    });
  }

  /** The API, the version, the direction and the preset. */
  get values(): string[] {
    return this.#menus.map(({ value }) => value);
  }

  set values(values: string[]) {
    for (const [i, menu] of this.#menus.entries()) {
      menu.value = values[i]!;
      if (i === 0) this.#fillVersions();
    }
  }

  #fillVersions(): void {
    const [api, menu] = this.#menus;
    const versions = this.#catalog.versions(this.#catalog.api(api!.value).request.name);
    menu!.replaceChildren(...versions.toReversed().map((number) => new Option(`v${number}`, String(number))));
  }
}
