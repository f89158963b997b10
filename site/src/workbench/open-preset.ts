import type { Catalog } from "../../../src/core/catalog/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import {
  type Doc,
  isRecordedPreset,
  PRESETS,
  type Preset,
  RECORDED_PRESETS,
  type Subject,
} from "../../../src/inspect/edit/index.ts";
import { ERROR_MS, showNotice, whenLoaded } from "./notice.ts";

/** Lists the presets for a menu. Only requests and responses were recorded. */
export function listPresets(kind: Subject["kind"]): [preset: string, label: string][] {
  const presets = [...(kind === "frame" ? RECORDED_PRESETS : []), ...PRESETS];
  return presets.map((preset) => [preset, preset === "realistic" ? "made up" : preset]);
}

/**
 * Loads a preset, or says that the message lacks it.
 * @param open also gets what happened in a recording, or an empty text
 */
export function openPreset(
  catalog: Catalog,
  subject: Subject,
  preset: string,
  open: (doc: Doc, about: string) => void,
): void {
  const loading =
    isRecordedPreset(preset) && subject.kind === "frame"
      ? import("../../../src/inspect/samples/index.ts").then(
          ({ fillDoc }) =>
            () =>
              fillDoc(catalog, subject, preset),
        )
      : import("./later.ts").then(({ presetDoc }) => () => ({
          doc: presetDoc(catalog, subject, preset as Preset),
          about: "",
        }));
  whenLoaded("Filling in the values", loading, (fill) => {
    try {
      const { doc, about } = fill();
      open(doc, about.replaceAll("`", '"'));
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      showNotice(`${error.message}. Choose another version, or other values.`, ERROR_MS);
    }
  });
}
