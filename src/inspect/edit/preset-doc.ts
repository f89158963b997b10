import type { Catalog } from "../../core/catalog/index.ts";
import { withOwnVersion } from "../../core/protocol/index.ts";
import type { Doc, Subject } from "./doc.ts";
import { bytesOf, messageName } from "./new-doc.ts";
import type { Preset } from "./preset.ts";
import { presetBatch } from "./preset-payloads.ts";
import { presetValue } from "./presets.ts";

/**
 * Creates a doc from a preset, with a matching header.
 * @throws KwireError `unknown-message`, `unknown-version`
 */
export function presetDoc(catalog: Catalog, subject: Subject, preset: Preset): Doc {
  if (subject.kind === "records") return { subject, bytes: presetBatch(preset), locks: [] };
  const name = messageName(catalog, subject);
  const layout = catalog.layout(name, subject.version);
  const value = withOwnVersion(layout, presetValue(catalog, layout, preset));
  const client = subject.kind === "frame" && subject.direction === "request" && { clientId: "my-client" };
  const header = preset === "realistic" || preset === "everything" ? { correlationId: 42, ...client } : {};
  const own: typeof subject = { ...subject };
  if (own.kind === "frame") delete own.headerVersion;
  return { subject: own, bytes: bytesOf(catalog, own, header, value), locks: [] };
}
