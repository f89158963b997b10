import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { initWasm, Resvg } from "@resvg/resvg-wasm";
import { formatVersions } from "../../../src/core/catalog/index.ts";
import type { Specimen } from "../../../src/core/protocol/index.ts";
import { fillSpecimen } from "../../../src/inspect/samples/index.ts";
import { guides } from "../guides/index.ts";
import { catalog, type Subject, subjects } from "../lib/catalog.ts";
import { guideList } from "../lib/guides.ts";
import { specimensOf } from "../lib/page-model.ts";
import { listOfferedPresets } from "../lib/samples.ts";
import { tracedBytes } from "../message/traced.ts";
import { previewSvg } from "./preview-svg.ts";

const FONTS = ["sans-400", "sans-600", "mono-400", "mono-600"];

/** Writes the pictures that links to the site show: one for each API, message and guide, and one for all other pages. */
export async function writePreviews(directory: URL): Promise<void> {
  await initWasm(readFileSync(createRequire(import.meta.url).resolve("@resvg/resvg-wasm/index_bg.wasm")));
  const fontBuffers = FONTS.map((name) => readFileSync(new URL(`fonts/${name}.ttf`, import.meta.url)));
  const write = (folder: string, svg: string): void => {
    mkdirSync(new URL(folder, directory), { recursive: true });
    const image = new Resvg(svg, { font: { fontBuffers, loadSystemFonts: false } }).render();
    writeFileSync(new URL(`${folder}preview.png`, directory), image.asPng());
  };
  for (const subject of subjects) write(`${subject.name}/`, subjectSvg(subject));
  for (const { slug, parts } of guides) {
    const title = guideList.find((guide) => guide.slug === slug)!.title;
    const [message] = parts.flatMap((part) => (part.kind === "talk" && part.message.subject ? [part.message] : []));
    write(`guides/${slug}/`, previewSvg(title, "A guide, byte by byte", message!.traced));
  }
  const hello = subjects.find(({ name }) => name === "ApiVersions") ?? subjects[0]!;
  write("", previewSvg("Every byte of Kafka, explained", "All APIs, all versions", traced(specimenOf(hello))));
}

function subjectSvg(subject: Subject): string {
  const { name, api, versions } = subject;
  const known = `versions ${formatVersions(versions)}`;
  return previewSvg(name, api ? `API key ${api.apiKey}, ${known}` : known, traced(specimenOf(subject)));
}

function specimenOf(subject: Subject): Specimen {
  const [, preset] = listOfferedPresets(subject, subject.defaultVersion);
  return fillSpecimen(catalog, specimensOf(subject, subject.defaultVersion)[0]!, preset!);
}

function traced({ bytes, root, direction }: Specimen): ReturnType<typeof tracedBytes> {
  return tracedBytes(bytes, root, direction ?? "body");
}
