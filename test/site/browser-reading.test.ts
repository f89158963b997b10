import { expect, test } from "vitest";
import { isReadableInBrowser } from "../../site/src/lib/browser-reading.ts";
import { extendCatalog } from "../../src/core/catalog/index.ts";
import { loadSchema } from "../../src/core/schema/index.ts";
import { presetDoc } from "../../src/inspect/edit/index.ts";

const fields = [{ name: "Note", type: "string", versions: "0+" }];
const schemasOf = (api: string, apiKey: number) =>
  [
    { type: "request", name: `${api}Request`, listeners: ["broker"] },
    { type: "response", name: `${api}Response` },
  ].map((own) =>
    loadSchema(JSON.stringify({ ...own, apiKey, validVersions: "0", flexibleVersions: "0+", fields }), own.name),
  );
const catalog = extendCatalog([...schemasOf("Ping", 1000), ...schemasOf("Vote", 52)]);

test.each([
  ["Ping", false],
  ["Vote", false],
  ["Heartbeat", true],
])("on a fork's site, the browser can read %s: %s", (api, isReadable) => {
  const doc = presetDoc(
    catalog,
    { kind: "frame", api, direction: "request", version: 0, sizePrefix: true },
    "smallest",
  );
  expect(isReadableInBrowser(catalog, doc)).toBe(isReadable);
});
