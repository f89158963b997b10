// Each sample of a version has its own page. So the choice is in the address, and you only load the sample that you see.
import { type PagePreset, RECORDED_PRESETS } from "../../../src/inspect/edit/index.ts";
import { findExchange } from "../../../src/inspect/samples/index.ts";
import { catalog, type Subject, subjects } from "./catalog.ts";

/** The labels of a page's switch. */
export const PRESET_TITLES: Readonly<Record<PagePreset, string>> = {
  smallest: "Smallest",
  recorded: "Recorded",
  refused: "Refused",
  realistic: "Made up",
};

const offeredPresets = new Map<string, readonly PagePreset[]>();

/** Lists the samples in a version's switch. Made-up values are only offered if no success was recorded. */
export function listOfferedPresets({ name, schemas }: Subject, version: number): readonly PagePreset[] {
  const key = `${name} ${version}`;
  if (!offeredPresets.has(key)) {
    const recorded = RECORDED_PRESETS.filter((preset) =>
      findExchange(catalog, { schema: schemas[0]!, version }, preset),
    );
    offeredPresets.set(
      key,
      recorded.includes("recorded") ? ["smallest", ...recorded] : ["smallest", "realistic", ...recorded],
    );
  }
  return offeredPresets.get(key)!;
}

/** Lists the pages of all samples. Made-up values always have one, because stored links with `#realistic` lead there. */
export function listSamplePages(): { subject: Subject; version: number; preset: PagePreset }[] {
  return subjects.flatMap((subject) =>
    subject.versions.flatMap((version) =>
      [...new Set<PagePreset>([...listOfferedPresets(subject, version), "realistic"])].map((preset) => ({
        subject,
        version,
        preset,
      })),
    ),
  );
}

/** Returns the folder of a sample's page: `v2/`, `v2-recorded/`. */
export function toFolder(version: number, preset: PagePreset): string {
  return preset === "smallest" ? `v${version}/` : `v${version}-${preset}/`;
}

/** Returns the name of a sample's files, which are all in the version's first folder: `request`, `recorded-request`. */
export function toFileName(id: string, preset: PagePreset): string {
  return preset === "smallest" ? id : `${preset}-${id}`;
}
