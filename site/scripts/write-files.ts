// Writes the files next to the pages: bytes, trees, values, Markdown and llms.txt. It doesn't need the pages, so it runs while Astro writes them.
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import type { ApiError, ApiGuide, Kip } from "kafka-wire/internal/catalog";
import { formatJson } from "kafka-wire/internal/codec";
import { allGotchas, type Gotcha } from "kafka-wire/internal/gotchas";
import type { MessageLayout } from "kafka-wire/internal/layout";
import {
  caption,
  catalogObject,
  gridTitle,
  guideFacts,
  kipText,
  limitsText,
  listAbsentFields,
  regionLeaves,
  renderHexGrid,
  renderSchemaJson,
  renderTree,
  stepLines,
} from "kafka-wire/internal/render";
import { listRuleAreas } from "kafka-wire/internal/rules";
import { guides } from "../src/guides/index.ts";
import { guideMarkdown } from "../src/guides/markdown.ts";
import { apis, catalog, otherMessages } from "../src/lib/catalog.ts";
import { formats, renderContentsMarkdown } from "../src/lib/formats.ts";
import { guideList } from "../src/lib/guides.ts";
import { entries } from "../src/lib/library/entries.ts";
import { examples } from "../src/lib/library/examples.ts";
import { fence, markdownTable } from "../src/lib/markdown.ts";
import { type PageModel, pages } from "../src/lib/page-model.ts";
import { realistic } from "../src/lib/realistic.ts";
import { redirects } from "../src/lib/redirects.ts";
import { formatApiRules } from "../src/lib/rules.ts";
import { FORMERLY_LINKED_FILES } from "../src/manual/moved.ts";
import { manual } from "../src/manual/pages.ts";
import { publishedName } from "../src/manual/render-page.ts";
import { absentFieldsMarkdown } from "../src/message/absent-fields.ts";
import { writePreviews } from "../src/previews/write-previews.ts";

const DIST = new URL("../dist/", import.meta.url);

for (const { name, version, make } of pages) {
  const directory = new URL(`${name}/v${version}/`, DIST);
  mkdirSync(directory, { recursive: true });
  const page = make();
  for (const specimen of page.specimens) {
    const { direction, bytes, root, json } = specimen;
    const file = direction ?? "message";
    writeFileSync(new URL(`${file}.bin`, directory), bytes);
    writeFileSync(new URL(`realistic-${file}.bin`, directory), realistic(specimen).bytes);
    writeFileSync(new URL(`${file}.txt`, directory), renderTree(root, { catalog, isSample: true }));
    writeFileSync(new URL(`${file}.json`, directory), `${formatJson(json, 2)}\n`);
  }
  writeFileSync(new URL("index.md", directory), markdown(page));
}
for (const guide of guides) writeFile(`guides/${guide.slug}/index.md`, guideMarkdown(guide));
for (const { slug, linkedMarkdown } of manual) writeFile(`docs/${slug}/index.md`, linkedMarkdown);
for (const { folder, html } of redirects) writeFile(`${folder}index.html`, html);
// Pages can only link to their preview if the address of the site is known.
if (process.env.KWIRE_URL) await writePreviews(DIST);
const linkedFiles = Object.fromEntries(manual.flatMap(({ files }) => files).map((file) => [file, file]));
for (const [name, file] of Object.entries({ ...linkedFiles, ...FORMERLY_LINKED_FILES }))
  cpSync(new URL(`../../${file}`, import.meta.url), new URL(`docs/files/${publishedName(name)}`, DIST));
writeFileSync(new URL("llms.txt", DIST), llms());
writeFileSync(new URL("catalog.json", DIST), JSON.stringify(catalogObject(catalog)));
console.log(`Wrote the bytes, trees, values and Markdown of ${pages.length} pages`);

function writeFile(path: string, text: string): void {
  const file = new URL(path, DIST);
  mkdirSync(new URL(".", file), { recursive: true });
  writeFileSync(file, text);
}

function markdown(page: PageModel): string {
  const { name, version, about, guide, opening, facts, notes, history, gotchas, specimens, errors } = page;
  const step = history.find((own) => own.version === version);
  const parts = [
    `# ${name} v${version}`,
    about,
    guide ? guideText(guide) : "",
    guide?.firstKip ? `**Added by:** ${kipLink(catalog.kip(guide.firstKip))}` : "",
    opening,
    ...notes,
    facts.map(({ label, value }) => `- ${label}: ${value}`).join("\n"),
    step
      ? `## What v${version} changed\n\n${[...stepLines(step), ...step.kips.map(kipLink)].map(item).join("\n")}`
      : "",
    gotchas.length > 0 ? `## Gotchas\n\n${gotchas.map(gotchaLine).join("\n")}` : "",
    ...specimens.flatMap((specimen) => {
      const { bytes, root, direction, layout } = specimen;
      const grid = renderHexGrid(bytes, regionLeaves(root, direction ?? "body"));
      return [
        `## ${caption(specimen)}`,
        `${gridTitle(bytes.length)}\n\n${fence("", grid)}`,
        `Object tree\n\n${fence("", renderTree(root, { catalog, isSample: true }))}`,
        renderContentsMarkdown(layout),
        absentFieldsMarkdown(listAbsentFields(layout, root)),
        `${schemaTitle(layout)}\n\n${fence("json", layout.schema.source.text || renderSchemaJson(layout.schema))}`,
      ];
    }),
    formatApiRules(page.name, page.rules),
    errors.length > 0 ? `## Errors\n\n${errors.map(errorLine).join("\n")}` : "",
  ];
  return `${parts.filter(Boolean).join("\n\n")}\n`;
}

function guideText(guide: ApiGuide): string {
  return guideFacts(guide)
    .map(
      ({ label, value, states }) =>
        `**${label}:** ${value}${states ? `\n\n${markdownTable(states.columns, states.rows)}` : ""}`,
    )
    .join("\n\n");
}

function errorLine(entry: ApiError): string {
  const limits = limitsText(entry);
  return `- [${entry.error.name}](../../errors/#${entry.error.name})${limits && ` (${limits})`}: ${entry.cause} ${entry.action}`;
}

function kipLink(kip: Kip): string {
  return `[${kipText(kip)}](${kip.url})`;
}

function schemaTitle({ name, version }: MessageLayout): string {
  const url = catalog.schemaUrl(name, version);
  return url === undefined ? "Message schema" : `[Message schema](${url})`;
}

function item(text: string): string {
  return `- ${text}`;
}

function gotchaLine({ id, title, text }: Gotcha): string {
  return `- [${title}](../../gotchas/#${id}). ${text}`;
}

function llms(): string {
  const link = (name: string, version: number): string => `- [${name} v${version}](${name}/v${version}/index.md)`;
  const areas = listRuleAreas();
  return `# kwire

> A reference of the Kafka wire protocol: every API and message, every version, with the bytes of its smallest legal
> instance and what each of them is.

A page is at NAME/vVERSION/, as Vote/v2/. Beside it: index.md (the page), request.bin, request.txt (the tree),
request.json (the value), and the same for the response; other messages have message.bin, message.txt, message.json.
What two versions differ in, fields and bytes, is at NAME/diff/OLDER-NEWER/, as Fetch/diff/12-13/, for any two of them.
How each type is written is at types/, which header an API's version has at headers/, which node gets it at nodes/, error codes at errors/, enumerations
and bit fields at values/, which versions each Kafka release has at compat/. catalog.json has every schema in every form that a release had, with the releases of each version.
What readers and writers get wrong, with bytes, is at gotchas/: ${allGotchas().length} of them, and a page has those that hold for it.

## Guides

${guideList.map(({ title, slug, about }) => `- [${title}](guides/${slug}/index.md): ${about}`).join("\n")}

## Rules that clients and brokers must follow

${areas.map(({ id, title, about }) => `- [${title}](rules/${id}/index.md): ${about}`).join("\n")}

## Formats that no schema describes

${formats.map(({ slug, title, about }) => `- [${title}](formats/${slug}/index.md): ${about}`).join("\n")}

## The manual

${manual.map(({ name, slug, about }) => `- [${name}](docs/${slug}/index.md): ${about}`).join("\n")}
- [Troubleshoot](troubleshoot/): A page for each known problem, with its causes and fixes.

## The library, a page for each module with every export, signature and docstring

- [The library](library/): how it is installed, what values and errors are
${entries.map(({ name, slug, about }) => `- [${name}](library/${slug}/): ${about}`).join("\n")}

Whole programs with what they print: ${examples.map(({ id, entry, title }) => `[${title}](library/${entry}/#example-${id})`).join("; ")}.

## APIs, at their newest version

${apis.map(({ name, newest }) => link(name, newest)).join("\n")}

## Other messages

${otherMessages.map(({ name, newest }) => link(name, newest)).join("\n")}
`;
}
