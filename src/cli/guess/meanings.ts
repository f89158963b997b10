import { type Catalog, defaultCatalog, type NamedValues, nameApi, nameError } from "../../core/catalog/index.ts";
import { formatApis } from "../../core/rules/index.ts";
import { RECORD_PAGES } from "../../inspect/encodings/index.ts";
import { listFormats } from "../../inspect/formats/index.ts";
import { describeField } from "../../inspect/render/index.ts";
import { type FieldName, indexNames, listSubjects, type PageSubject } from "../../inspect/specification/index.ts";
import {
  type KnownLibrary,
  listKnownLibraries,
  listLibraryNames,
  listWrappers,
} from "../../troubleshoot/known-problems/index.ts";
import { allSituations } from "../../troubleshoot/situations/index.ts";
import { formatRuleList, formatRules, formatSourceLinks } from "../commands/guide.ts";
import { style, UNBROKEN } from "../io/style.ts";
import { table } from "../io/table.ts";
import { prose } from "../io/wrap.ts";
import type { Meaning } from "./meaning.ts";
import { listSettings } from "./settings.ts";

/** Lists everything that has a name, with the way to show it in a terminal. */
export function listMeanings(catalog: Catalog): Meaning[] {
  const { errors, types, values, gotchas, rules, kips, fields, recordFields } = indexNames(catalog);
  return [
    ...listSubjects(catalog).flatMap((subject) => listMessages(catalog, subject)),
    ...errors.map(({ error }) => ({ ...nameError(error), command: ["errors", error.name], since: error.since })),
    ...types.map(({ title, aliases = [] }) => toPage("type", "show", [title, ...aliases])),
    ...RECORD_PAGES.map(({ name, aliases }) => toPage("format", "show", [name, ...aliases])),
    ...listFormats().map(({ slug, title, aliases }) => toPage("format", "show", [slug, title, ...aliases])),
    ...gotchas.map(({ id, title }) => toPage("gotcha", "gotchas", [id, title])),
    ...rules.map(({ rule }) =>
      toText(
        "rule",
        [rule.id],
        () => `A rule of ${rule.apis.length > 0 ? formatApis(rule.apis) : "all APIs"}\n\n${formatRules([rule], true)}`,
      ),
    ),
    ...listFormats().flatMap((format) =>
      format.rules.map((rule) =>
        toText(
          "rule",
          [rule.id],
          () => `A rule of ${format.title}\n\n${formatRuleList([rule], true)}\n${formatSourceLinks([rule])}`,
        ),
      ),
    ),
    ...listSettings(),
    ...kips.map(({ title, kip, changes }) => ({
      ...toPage("KIP", "show", [`KIP-${kip.number}`, kip.title]),
      render: () => {
        const rows = changes.map(({ name, version, lines }) => `${name} v${version}\n  ${prose(lines.join(" "))}\n`);
        return `${style("bold", title)}\n${UNBROKEN}${kip.url}\n\nIts versions, with all that changed in each:\n\n${rows.join("")}`;
      },
    })),
    ...values.map(({ title, aliases = [], set }) =>
      toText("value", title === set.name ? [title, ...aliases] : [`${set.name}.${title}`, title], () =>
        renderValues(set),
      ),
    ),
    ...recordFields.map(({ title, fact, text }) =>
      toText(
        "field",
        [`${fact}.${title}`, title],
        () => `${style("bold", `${fact}.${title}`)}\n  ${prose(text)}\n\nIts bytes: kwire show ${fact}\n`,
      ),
    ),
    ...fields.map((field) => ({ ...toText("field", listFieldNames(field), () => renderField(catalog, field)), field })),
    ...allSituations().map(({ id, aliases = [] }) => toPage("problem", "explain", [id, ...aliases])),
    ...listKnownLibraries().flatMap(listClientPages),
    ...defaultCatalog().history!.releases.map((release) => ({
      kind: "release",
      names: [release, `Kafka ${release}`],
      command: ["compat", "--release", release, "--ranges"],
    })),
  ];
}

function toPage(kind: string, command: string, names: readonly string[]): Meaning {
  return { kind, names, command: [command, names[0]!] };
}

/** A wrapper's names and languages lead to its own page, and not to that of its library. */
function listClientPages(library: KnownLibrary): Meaning[] {
  const wrapperNames = listWrappers(library).map(({ name, aliases, languages }) => [name, ...aliases, ...languages]);
  const takenNames = wrapperNames.flat();
  const libraryNames = [...listLibraryNames(library), ...library.languages].filter(
    (name) => !takenNames.includes(name),
  );
  return [libraryNames, ...wrapperNames].map((names) => toPage("client", "show", names));
}

function toText(kind: string, names: readonly string[], render: () => string): Meaning {
  return { kind, names, command: ["show", kind, names[0]!], render };
}

function listMessages(catalog: Catalog, subject: PageSubject): Meaning[] {
  const { api, schemas } = subject;
  const messages = schemas.map(({ name }) => ({ ...toPage("message", "show", [name]), subject }));
  if (!api) return messages;
  return [{ ...nameApi(catalog, api), command: ["show", api.name], subject }, ...messages];
}

/** A field is named by any end of its path, alone or after its message or API. */
function listFieldNames({ subject, message, path }: FieldName): string[] {
  return path.flatMap((_, i) => {
    const end = path.slice(i).join(".");
    return [`${message.name}.${end}`, `${subject.name}.${end}`, end];
  });
}

function renderField(catalog: Catalog, { message, path, history, text }: FieldName): string {
  const set = catalog.namedValues(message.name, path.join("."));
  const values = set && catalog.enumerations.includes(set) ? `\n${renderValues(set)}` : "";
  return `${style("bold", [message.name, ...path].join("."))}: ${describeField(history)}\n  ${prose(text)}\n${values}`;
}

function renderValues({ name, about, values }: NamedValues): string {
  const rows = values.map(({ value, name, about = "" }) => ({ value, name, meaning: about.replaceAll("`", "") }));
  return `${style("bold", name)}\n\n${prose(about)}\n\n${table(rows)}`;
}
