import type { Catalog } from "../../core/catalog/index.ts";
import { frameSpecimen } from "../../core/protocol/index.ts";
import { PRESETS, presetDoc, RECORDED_PRESETS } from "../edit/index.ts";
import { findExchange } from "./recorded-exchanges.ts";

/** Returns the frames of a request's samples. The recorded ones are of all versions, because you can convert them. */
export function listSampleRequests(catalog: Catalog, name: string, version: number): Uint8Array[] {
  const api = catalog.api(name);
  const subject = { kind: "frame", api: name, version, direction: "request", sizePrefix: true } as const;
  const recorded = catalog
    .versions(api.request.name)
    .flatMap((version) =>
      RECORDED_PRESETS.flatMap((preset) => findExchange(catalog, { schema: api.request, version }, preset) ?? []),
    );
  return [
    frameSpecimen(catalog, api, "request", version).bytes,
    ...PRESETS.map((preset) => presetDoc(catalog, subject, preset).bytes),
    ...recorded.map(({ request }) => request),
  ];
}
