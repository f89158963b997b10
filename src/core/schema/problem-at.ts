import type { SchemaProblem } from "../error/index.ts";
import { readJson } from "./json-reader.ts";
import { LineIndex } from "./line-index.ts";
import type { MessageSchema } from "./message-schema.ts";
import { VersionRange } from "./version-range.ts";

type Places = Map<string, Pick<SchemaProblem, "line" | "column" | "path">>;

/** A file can have thousands of problems, so it's only parsed for the first. */
const placesBySchema = new WeakMap<MessageSchema, Places>();

/**
 * Returns an error at a property of a parsed schema.
 * @param versions the key of a range inside the property
 */
export function problemAt(
  schema: MessageSchema,
  property: string,
  text: string,
  versions?: VersionRange,
): SchemaProblem {
  const places = placesBySchema.get(schema) ?? findPlaces(schema.source.text);
  placesBySchema.set(schema, places);
  const place = places.get(`/${property}/${versions}`) ?? places.get(`/${property}`) ?? places.get("/")!;
  return { severity: "error", file: schema.source.file, ...place, text };
}

/** Locates the message, its properties, and the version ranges inside those. */
function findPlaces(text: string): Places {
  const { node } = readJson(text);
  const lines = new LineIndex(text);
  const places: Places = new Map([["/", { ...lines.locate(node?.range.start ?? 0), path: "/" }]]);
  for (const { name, value } of node?.kind === "object" ? node.members : []) {
    places.set(`/${name}`, { ...lines.locate(value.range.start), path: `/${name}` });
    for (const member of value.kind === "object" ? value.members : []) {
      const versions = VersionRange.parse(member.name);
      const place = { ...lines.locate(member.value.range.start), path: `/${name}/${member.name}` };
      if (versions) places.set(`/${name}/${versions}`, place);
    }
  }
  return places;
}
