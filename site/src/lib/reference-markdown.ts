// The Markdown of the reference pages that are lists of facts. It has the lines of llms-full.txt for that page.

import { listRuleAreas } from "../../../src/core/rules/index.ts";
import { types } from "../../../src/inspect/encodings/index.ts";
import { renderFieldLists } from "../../../src/inspect/render/index.ts";
import { listStatements, type Statement } from "../../../src/inspect/specification/index.ts";
import { apis, apisByKey, catalog, subjects } from "./catalog.ts";
import { escapeMarkdown, fence, joinParagraphs } from "./markdown.ts";

/** A page with its folder, from the site's root. */
export interface MarkdownPage {
  folder: string;
  title: string;
  markdown: string;
}

const statements = listStatements(catalog);
const apiNames = new Set(apis.map(({ name }) => name));
const versionStatements = statements.filter(({ address }) => /^\w+\/v\d+\/$/.test(address));

/** The pages that cover all APIs. */
export const overviewPages: readonly MarkdownPage[] = [
  makePage("reference/", "All APIs"),
  makePage("api-keys/", "API keys", [], apisByKey.map(({ api, name }) => `- ${api!.apiKey}: ${name}`).join("\n")),
  makePage("types/", "Types"),
  makePage("headers/", "Headers", findStatements(/^\w+Header\/|\/#(?:request|response)$|^rules\/.*#.*header/)),
  makePage("errors/", "Errors"),
  makePage("values/", "Values"),
  makePage("nodes/", "Which node gets each API"),
  makePage("gotchas/", "Gotchas"),
  makePage("formats/", "Formats", findStatements(/^formats\/(?:#.*|[^#]*)$/)),
  makePage(
    "rules/",
    "Rules",
    listRuleAreas().map(({ id, about }) => ({ address: `rules/${id}/`, text: about })),
  ),
  makePage(
    "compat/",
    "API versions by Kafka release",
    versionStatements.filter(({ address }) => apiNames.has(address.split("/")[0]!)),
  ),
  makePage(
    "kips/",
    "KIPs",
    versionStatements.filter(({ text }) => text.includes("KIP-")),
  ),
];

/** Those pages, and one for each type and for all versions of each API or message. */
export const referencePages: readonly MarkdownPage[] = [
  ...overviewPages,
  ...types.map(({ slug, name }) => makePage(`types/${slug}/`, name)),
  ...subjects.map(({ name, schemas }) => {
    const messages = schemas.map((schema) => schema.name);
    return makePage(`${name}/`, name, undefined, fence("text", renderFieldLists(catalog, messages)));
  }),
];

function findStatements(addresses: RegExp): Statement[] {
  return statements.filter(({ address }) => addresses.test(address));
}

function makePage(
  folder: string,
  title: string,
  shown: readonly Statement[] = statements.filter(({ address }) => address.startsWith(folder)),
  opening?: string,
): MarkdownPage {
  const items = shown.map(({ address, text }) => `- ${escapeMarkdown(`\`${address}\` ${text}`)}`);
  const legend = items.length > 0 ? "Each line begins with its address, from the site's root." : "";
  return {
    folder,
    title,
    markdown: `${joinParagraphs(`# ${escapeMarkdown(title)}`, opening, legend, items.join("\n"))}\n`,
  };
}
