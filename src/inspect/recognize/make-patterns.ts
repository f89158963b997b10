import { type Api, type Catalog, type Direction, headerVersionOf } from "../../core/catalog/index.ts";
import { messageBits, type Traffic } from "./prices.ts";
import { bodySteps, prefixSteps, type Step } from "./steps.ts";

/** How the bytes of a message are laid out in some of its versions. */
export interface Pattern {
  type: Direction | "message";
  /** Name of the API, or of a message that has none. */
  name: string;
  /** Its versions, and how rare each one is. */
  versions: [version: number, bits: number][];
  /** Indexes of its steps, from the correlation ID or the version in front of it to its end. */
  steps: number[];
  /** Index in `steps` where the body starts. */
  body: number;
  /** Equal for patterns that differ only in the names of fields. */
  layout: number;
  /** The error codes of a response, the most common first. */
  errors: number[];
}

/** The patterns of a catalogue, and the steps that they share. */
export interface Patterns {
  patterns: Pattern[];
  steps: Step[];
}

/** Makes the patterns of all messages and versions. For the shipped catalogue, the build script calls it. */
export function makePatterns(catalog: Catalog, traffic: Traffic): Patterns {
  const patterns = new Map<string, Pattern>();
  const shared = new Map<string, number>();
  const layouts = new Map<string, number>();
  for (const schema of [...catalog.messages.values(), ...catalog.pastMessages]) {
    const api = catalog.apiOf(schema);
    const isOldName = api && catalog.findApi(api.apiKey)?.name !== api.name;
    if (schema.type === "header" || isOldName) continue;
    const { name } = api ?? schema;
    const type = api ? (schema.type as Direction) : "message";
    const errors = type === "response" ? catalog.errorsOf(name).map(({ error }) => error.code) : [];
    const versions = catalog.versions(schema.name);
    for (const version of versions) {
      const head = type === "message" ? prefixSteps(catalog, name, version) : headerSteps(catalog, api!, type, version);
      const all = [...head, ...bodySteps(catalog, schema.name, version)];
      const layout = indexIn(layouts, type + JSON.stringify(all, ["kind", "size", "span", "value"]));
      const steps = all.map((step) => indexIn(shared, JSON.stringify(step)));
      const key = `${name} ${layout} ${all.map(({ nullable }) => nullable)}`;
      const known = patterns.get(key)?.versions ?? [];
      known.push([version, Number(messageBits(traffic, type, name, version, versions).toFixed(1))]);
      patterns.set(key, { type, name, versions: known, steps, body: head.length, layout, errors });
    }
  }
  return { patterns: [...patterns.values()], steps: [...shared.keys()].map((step) => JSON.parse(step)) };
}

function headerSteps(catalog: Catalog, api: Api, direction: Direction, version: number): Step[] {
  const header = direction === "request" ? "RequestHeader" : "ResponseHeader";
  const steps = bodySteps(catalog, header, headerVersionOf(catalog, api, direction, version));
  return steps.slice(0, -1).filter(({ name }) => !name.startsWith("RequestApi"));
}

function indexIn(indexes: Map<string, number>, key: string): number {
  if (!indexes.has(key)) indexes.set(key, indexes.size);
  return indexes.get(key)!;
}
