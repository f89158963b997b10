import { describeLibraryStops } from "kafka-wire/internal/library-outcomes";
import type { Specimen } from "kafka-wire/internal/protocol";
import { listVersionFields, type VersionField, valuePaths } from "kafka-wire/internal/render";
import type { ProtocolRule } from "kafka-wire/internal/rules";
import { capital } from "kafka-wire/internal/text";
import { catalog } from "./catalog.ts";
import { escapeHtml } from "./html.ts";
import { linkNames } from "./link-names.ts";
import type { PageModel } from "./page-model.ts";

/** More letters than a closed row has room for. */
const PREVIEW_LENGTH = 130;

/** Writes a line for each field of a message. It opens the field's description, with links to its bytes and its rules. */
export function renderVersionFields({ layout, root, direction }: Specimen, { name: page, rules }: PageModel): string {
  // A field's first bytes may be in a later element of an array.
  const pathsWithBytes = new Map(
    [...valuePaths(root).values()]
      .toReversed()
      .map((path) => [path.replace(/\[\d+\]/g, ""), path.replace(/\[\d+\]$/, "")]),
  );
  const renderItem = ({ field, wireType, notes, isNew, fields }: VersionField): string => {
    const { name, tag, schema, schemaPath } = field;
    const marks = `${tag === undefined ? "" : ` <small class="tagged">tag ${tag}</small>`}${isNew ? " <mark>new</mark>" : ""}`;
    const preview = escapeHtml(schema.about.replaceAll("`", "").slice(0, PREVIEW_LENGTH));
    const type = wireType.replace(" of struct", "");
    const summary = `<summary><span><b>${escapeHtml(name)}</b>${marks}</span> <i>${type}</i> <span aria-hidden="true">${preview}</span></summary>`;
    const path = pathsWithBytes.get(schemaPath);
    const sentences = [
      linkNames(schema.about, { page }),
      escapeHtml(describeLibraryStops(layout.name, schemaPath)),
      ...notes.map((note) => `${escapeHtml(capital(note))}.`),
      path === undefined
        ? "<i>This sample leaves it out.</i>"
        : `<a href="#${direction ?? "message"}.${escapeHtml(path)}">Show its bytes</a>`,
    ];
    return `<li><details>${summary}<p>${sentences.filter(Boolean).join(" ")}</p>${linkRules(name, rules)}</details>${renderList(fields)}</li>`;
  };
  const renderList = (fields: readonly VersionField[]): string =>
    fields.length > 0 ? `<ol>${fields.map(renderItem).join("\n")}</ol>` : "";
  return renderList(listVersionFields(catalog, layout.name, layout.version)) || "<p>The body has no fields.</p>";
}

/** Links the rules that name a field. A name of one word, such as Name, could mean anything there. */
function linkRules(name: string, rules: readonly ProtocolRule[]): string {
  if (!/[a-z][A-Z]/.test(name)) return "";
  const links = rules
    .filter(({ text }) => text.includes(name) && text.split(/\W/).includes(name))
    .map(({ id, page }) => `<a href="../../${page}">${id}</a>`);
  return links.length > 0 ? `<p><i>Rules that name it:</i> ${links.join(", ")}</p>` : "";
}
