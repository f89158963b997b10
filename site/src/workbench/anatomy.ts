import type { Catalog } from "../../../src/core/catalog/index.ts";
import { type Anatomy, anatomyOf, bytesAt, idOf, type Place, type View } from "../../../src/inspect/edit/index.ts";
import { explainNode } from "../../../src/inspect/render/index.ts";
import { make } from "./dom.ts";
import { createFold } from "./view-options.ts";

const TITLES: Record<Anatomy["kind"], string> = {
  varint: "How the varint works",
  uuid: "Both forms of the UUID",
  time: "Date and time",
  number: "Other forms",
};

/** How bytes make a value, closed at first. */
export function anatomyDetails(catalog: Catalog, view: View, place: Place): HTMLElement | undefined {
  const anatomy = anatomyOf(catalog, place.node, bytesAt(view, place));
  if (!anatomy) return undefined;
  const about = explainNode(place.node, place.parent?.node);
  const rows = rowsOf(anatomy).map(([label, value]) => make("div", {}, make("dt", {}, label), make("dd", {}, value)));
  const notes = [about, "note" in anatomy ? anatomy.note : ""].filter(Boolean).map((text) => make("p", {}, text));
  const fold = createFold(`anatomy ${idOf(place)}`, make("summary", {}, TITLES[anatomy.kind]));
  fold.className = "anatomy";
  fold.append(make("dl", {}, ...rows), ...notes);
  return fold;
}

function rowsOf(anatomy: Anatomy): [label: string, value: string][] {
  switch (anatomy.kind) {
    case "varint": {
      const { bytes, raw, value } = anatomy;
      const rows = bytes.map(({ hex, more, bits }): [string, string] => [
        hex,
        `${bits}, ${more ? "continues" : "last byte"}`,
      ]);
      return [
        ...rows,
        ["Number", raw],
        ...(raw === value ? [] : [["Means", value === "-1" ? "null" : value] as [string, string]]),
      ];
    }
    case "uuid":
      return [
        ["Hex", anatomy.hex],
        ["Kafka's form", anatomy.base64url],
      ];
    case "time":
      return [
        ["UTC", anatomy.utc],
        ["Milliseconds since 1970", anatomy.ms],
      ];
    case "number":
      return [
        ["Hex", anatomy.hex],
        ["Unsigned", anatomy.unsigned],
        ["Bits", anatomy.binary],
      ];
  }
}
