import { type Catalog, defaultCatalog, type ErrorCodeFact, type NamedValues } from "../../core/catalog/index.ts";
import { formatApis, listRules, type ProtocolRule } from "../../core/rules/index.ts";
import type { MessageSchema } from "../../core/schema/index.ts";
import type { Node } from "../../core/trace/index.ts";
import { RECORD_PAGES, traceRecordPage, types } from "../encodings/index.ts";
import { allGotchas } from "../gotchas/index.ts";
import { type FieldHistory, kipText, linkFields, listFieldHistories, wordsOf } from "../render/index.ts";
import { type KipChanges, listKipChanges } from "./kip-changes.ts";
import { listSubjects, type PageSubject } from "./subjects.ts";

/** Something in the reference that has a name. */
export interface ReferenceName {
  kind: "Errors" | "Types" | "Values" | "Gotchas" | "Rules" | "KIPs" | "Fields";
  title: string;
  aliases?: readonly string[];
  /** What it is, with code in backticks. */
  text: string;
  /** A fact to recognize it by: `code 1`. */
  fact: string;
  /** Its address from the site's root. */
  url: string;
}

/** A field of a message. */
export interface FieldName extends ReferenceName {
  subject: PageSubject;
  message: MessageSchema;
  /** The names of its parents, and its own. */
  path: readonly string[];
  history: FieldHistory;
}

/** The names by kind, each with the thing that it names. */
export interface NameIndex {
  errors: (ReferenceName & { error: ErrorCodeFact })[];
  types: ReferenceName[];
  /** Each enumeration, followed by its values. */
  values: (ReferenceName & { set: NamedValues })[];
  gotchas: (ReferenceName & { id: string })[];
  rules: (ReferenceName & { rule: ProtocolRule })[];
  kips: (ReferenceName & KipChanges)[];
  /** Of fields with the same name, the one in the most versions is first. */
  fields: FieldName[];
  /** The fields of batches, records, their headers and message sets. The fact is the first page that has one. */
  recordFields: ReferenceName[];
}

/** Other names of named values. */
const ALIASES: Readonly<Record<string, readonly string[]>> = {
  CompressionType: ["compression", "codec"],
};

/** Lists the names that the site's search and `kwire show` find, besides those of messages and formats. */
export function indexNames(catalog: Catalog): NameIndex {
  return {
    errors: catalog.errors.map((error) => ({
      kind: "Errors",
      title: error.name,
      text: error.about,
      fact: `code ${error.code}${error.retriable ? ", retry" : ""}`,
      url: `errors/#${error.name}`,
      error,
    })),
    types: types.map(({ slug, name, rule, aliases = [] }) => ({
      kind: "Types",
      title: name,
      text: rule,
      fact: "type",
      url: `types/${slug}/`,
      aliases,
    })),
    values: catalog.enumerations.flatMap(listValues),
    gotchas: allGotchas().map(({ id, title, text }) => ({
      kind: "Gotchas",
      title,
      text,
      fact: "",
      url: `gotchas/#${id}`,
      id,
    })),
    rules: listRules().map((rule) => ({
      kind: "Rules",
      title: `Rule ${rule.id}`,
      text: `${rule.text} ${rule.effect ?? ""}`,
      fact: formatApis(rule.apis.slice(0, 3)),
      url: rule.page,
      rule,
    })),
    kips: listKipChanges(catalog).map(({ kip, changes }) => ({
      kind: "KIPs",
      title: kipText(kip),
      text: [...new Set(changes.map(({ name, version }) => `${name} v${version}`))].slice(0, 4).join(", "),
      fact: "",
      url: `kips/#KIP-${kip.number}`,
      aliases: [`KIP ${kip.number}`],
      kip,
      changes,
    })),
    fields: listSubjects(catalog)
      .flatMap((subject) => subject.schemas.flatMap((message) => listFields(catalog, subject, message)))
      .sort((a, b) => b.history.byVersion.size - a.history.byVersion.size),
    recordFields: listRecordFields(),
  };
}

function listValues(set: NamedValues): NameIndex["values"] {
  const shared = { kind: "Values", url: `values/#${set.name}`, set } as const;
  return [
    { ...shared, title: set.name, text: set.about, fact: "", aliases: ALIASES[set.name] ?? [] },
    ...set.values.map(({ name, value, about = "" }) => ({
      ...shared,
      title: name,
      text: about,
      fact: `${set.name} ${value}`,
    })),
  ];
}

/** Each field has the description of the newest version that has it. */
function listFields(catalog: Catalog, subject: PageSubject, message: MessageSchema): FieldName[] {
  const id = subject.api ? message.type : "message";
  let path: readonly string[] = [];
  return linkFields(listFieldHistories(catalog, message.name), id).map(({ history, depth, href }) => {
    path = [...path.slice(0, depth), history.name];
    return {
      kind: "Fields",
      title: history.name,
      text: [...history.byVersion.values()].at(-1)!.schema.about,
      fact: subject.api ? `${subject.name} ${id}` : subject.name,
      url: `${subject.name}/${href}`,
      subject,
      message,
      path,
      history,
    };
  });
}

function listRecordFields(): ReferenceName[] {
  const found = new Map<Node["of"], ReferenceName>();
  for (const page of RECORD_PAGES) {
    const magic = page.magics.at(-1)!;
    const { root } = traceRecordPage(defaultCatalog(), page, magic);
    for (const node of root.children) {
      if (!("key" in node.of) || found.has(node.of)) continue;
      const { name, remarks } = wordsOf(node, root);
      const url = `formats/${page.slug}/#v${magic}.${node.of.key}`;
      found.set(node.of, { kind: "Fields", title: name, text: remarks, fact: page.name, url });
    }
  }
  return [...found.values()];
}
