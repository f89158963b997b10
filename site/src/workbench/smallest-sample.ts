import type { Catalog } from "../../../src/core/catalog/index.ts";
import { frameSpecimen } from "../../../src/core/protocol/index.ts";
import { isSameBytes } from "../../../src/core/wire/index.ts";
import { type Doc, presetDoc } from "../../../src/inspect/edit/index.ts";

/** If the bytes are the smallest sample of a request or response, returns its recorded sample, or else the made-up one. */
export async function findFullerSample(
  catalog: Catalog,
  { subject, bytes }: Doc,
): Promise<{ doc: Doc; kind: "recorded" | "made-up" } | undefined> {
  if (subject.kind !== "frame") return undefined;
  const specimen = frameSpecimen(catalog, catalog.api(subject.api), subject.direction, subject.version);
  // The reference's pages and the workbench's form each have a smallest sample.
  const isSmallest = [specimen, presetDoc(catalog, subject, "smallest")].some((sample) =>
    isSameBytes(sample.bytes, bytes),
  );
  if (!isSmallest) return undefined;
  const samples = await import("../../../src/inspect/samples/index.ts").catch(() => undefined);
  return samples?.findExchange(catalog, specimen.layout, "recorded")
    ? { doc: samples.fillDoc(catalog, subject, "recorded").doc, kind: "recorded" }
    : { doc: presetDoc(catalog, subject, "realistic"), kind: "made-up" };
}
