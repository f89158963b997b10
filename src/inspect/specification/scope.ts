import type { Api, Catalog } from "../../core/catalog/index.ts";
import { listRuleAreas, type ProtocolRule } from "../../core/rules/index.ts";
import { RECORD_PAGES } from "../encodings/index.ts";
import { type BytesContent, listBytesContents, listFormats } from "../formats/index.ts";

/** Whose part of the specification to write. */
export type SpecificationSide = "client" | "broker";

/** What a reader asks for. Without either key, it is everything. */
export interface Selection {
  side?: SpecificationSide | undefined;
  apis?: readonly Api[] | undefined;
}

/** The parts of the catalogue that a selection needs. */
export interface SpecificationScope {
  catalog: Catalog;
  side: SpecificationSide | undefined;
  isWhole: boolean;
  apis: readonly Api[];
  /** The names of all messages, those of the APIs first. */
  messages: readonly string[];
  contents: readonly BytesContent[];
  /** The slugs of formats, and the names of record structures. */
  formats: ReadonlySet<string>;
  rules: readonly ProtocolRule[];
}

const HEADERS = ["RequestHeader", "ResponseHeader"];
/** In a control batch, and in no `bytes` field. */
const MARKER = "EndTxnMarker";

/** Finds the chosen APIs' messages, what their bytes contain, and the rules for them. */
export function findScope(catalog: Catalog, { side, apis: chosen }: Selection): SpecificationScope {
  const isWhole = !side && !chosen;
  const apis = (chosen ?? catalog.apis.filter((api) => !side || isForClients(catalog, api))).filter(
    ({ request }) => catalog.versions(request.name).length > 0,
  );
  const apiMessages = apis.flatMap(({ request, response }) => [request.name, response.name]);
  const contents = new Set<BytesContent>();
  const names = new Set([...apiMessages, ...HEADERS, ...(isWhole ? catalog.messages.keys() : [])]);
  // The loop also visits the names that it adds, because a subscription has bytes of its own.
  for (const name of names)
    for (const content of listBytesContents())
      if (content.fields.some((field) => field.startsWith(`${name}.`))) {
        contents.add(content);
        for (const link of content.links) names.add(link);
      }
  const hasRecords = names.has("RecordBatch");
  if (hasRecords) names.add(MARKER);
  const isRelated = (name: string): boolean => names.has(name) || apis.some((api) => api.name === name);
  const formats = [
    ...RECORD_PAGES.filter(() => isWhole || hasRecords).map(({ name }) => name),
    ...listFormats()
      .filter(({ slug, related }) => isWhole || names.has(slug) || related.some(isRelated))
      .map(({ slug }) => slug),
  ];
  const rules = listRuleAreas().flatMap((area) => {
    // The metadata log is read with Fetch too, but neither a consumer nor its broker has that log's rules.
    const named = apis.map(({ name }) => name).filter((name) => !side || area.id !== "quorum" || name !== "Fetch");
    return area.rules
      .filter((rule) => rule.apis.length === 0 || rule.apis.some(({ name }) => named.includes(name)))
      .filter((rule) => !side || isForSide(rule, side));
  });
  const messages = [...names].filter((name) => catalog.messages.has(name) && catalog.versions(name).length > 0);
  return { catalog, side, isWhole, apis, messages, contents: [...contents], formats: new Set(formats), rules };
}

function isForSide({ who, alsoForBrokers }: ProtocolRule, side: SpecificationSide): boolean {
  return side === "client" ? who !== "receiver" : who !== "sender" || alsoForBrokers === true;
}

/** Whether clients use an API. The others are for the traffic between the nodes of a cluster. */
export function isForClients(catalog: Catalog, { name, listeners }: Api): boolean {
  return listeners.includes("broker") && !catalog.guideOf(name)?.acl?.startsWith("ClusterAction");
}
