import { describeLibraryStops } from "../../../src/core/library-outcomes/index.ts";
import type { Specimen } from "../../../src/core/protocol/index.ts";
import type { ProtocolRule } from "../../../src/core/rules/index.ts";
import { capital } from "../../../src/core/text/index.ts";
import {
  type FieldValue,
  listFieldValues,
  listVersionFields,
  type VersionField,
  valuePaths,
} from "../../../src/inspect/render/index.ts";
import { catalog } from "./catalog.ts";
import { breakable, escapeHtml } from "./html.ts";
import { linkNames } from "./link-names.ts";
import type { PageModel } from "./page-model.ts";

/**
 * Writes a row for each field of a message, with its description, or with its value if it was recorded. An open row has
 * the description with links, also to its bytes and its rules.
 */
export function renderVersionFields(specimen: Specimen, { name: page, rules, story }: PageModel): string {
  const { layout, root, direction } = specimen;
  // A field's first bytes may be in a later element of an array.
  const pathsWithBytes = new Map(
    [...valuePaths(root).values()]
      .toReversed()
      .map((path) => [path.replace(/\[\d+\]/g, ""), path.replace(/\[\d+\]$/, "")]),
  );
  const renderItem = ({ field, wireType, notes, isNew, fields, value }: VersionField): string => {
    const { name, tag, schema, schemaPath } = field;
    const marks = `${tag === undefined ? "" : ` <small class="tagged">tag ${tag}</small>`}${isNew ? " <mark>new</mark>" : ""}`;
    const noteTexts = notes.map((note) => `${escapeHtml(capital(note))}.`);
    const description = [escapeHtml(schema.about.replaceAll("`", "")), ...noteTexts].join(" ");
    const type = wireType.replace(" of struct", "");
    const lastColumn = value ? renderValue(value) : `<span class="field-about">${description}</span>`;
    const summary = `<summary><span><b>${escapeHtml(name)}</b>${marks}</span> <i>${type}</i> ${lastColumn}</summary>`;
    const path = value ? value.path : pathsWithBytes.get(schemaPath);
    const sentences = [
      linkNames(schema.about, { page }),
      escapeHtml(describeLibraryStops(layout.name, schemaPath)),
      ...noteTexts,
      path === undefined
        ? "<i>This sample leaves it out.</i>"
        : `<a href="#${direction ?? "message"}.${escapeHtml(path)}">Show its bytes</a>`,
    ];
    return `<li><details>${summary}<p>${sentences.filter(Boolean).join(" ")}</p>${linkRules(name, rules)}</details>${renderList(fields)}</li>`;
  };
  const renderList = (fields: readonly VersionField[]): string =>
    fields.length > 0 ? `<ol>${fields.map(renderItem).join("\n")}</ol>` : "";
  const fields = story ? listFieldValues(catalog, specimen) : listVersionFields(catalog, layout.name, layout.version);
  return renderList(fields) || "<p>The body has no fields.</p>";
}

function renderValue({ text, label, path, isError }: FieldValue): string {
  if (path === undefined) return `<samp class="unsent">${text}</samp>`;
  const meaning = label === undefined ? "" : ` <span>${breakable(label)}</span>`;
  return `<samp${isError ? ' class="refusal"' : ""}>${escapeHtml(text)}${meaning}</samp>`;
}

/** Links the rules that name a field. A name of one word, such as Name, could mean anything there. */
function linkRules(name: string, rules: readonly ProtocolRule[]): string {
  if (!/[a-z][A-Z]/.test(name)) return "";
  const links = rules
    .filter(({ text }) => text.includes(name) && text.split(/\W/).includes(name))
    .map(({ id, page }) => `<a href="../../${page}">${id}</a>`);
  return links.length > 0 ? `<p><i>Rules that name it:</i> ${links.join(", ")}</p>` : "";
}
