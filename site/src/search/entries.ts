import { nameApi, nameError } from "../../../src/core/catalog/index.ts";
import { LOG_TOPICS } from "../../../src/core/protocol/index.ts";
import { indexNames, type ReferenceName } from "../../../src/inspect/specification/index.ts";
import { findBestRemedy, listLibraryNames } from "../../../src/troubleshoot/known-problems/index.ts";
import { allSituations, type Situation, stepsOf, withSettings } from "../../../src/troubleshoot/situations/index.ts";
import { type ClientPage, listClientPages } from "../clients/published.ts";
import type { Guide } from "../guides/guide.ts";
import { guides } from "../guides/index.ts";
import { plainText } from "../guides/inline.ts";
import { catalog, type Subject, subjects } from "../lib/catalog.ts";
import { formats } from "../lib/formats.ts";
import { guideGroups, guideList } from "../lib/guides.ts";
import { entries as entryPoints } from "../lib/library/entries.ts";
import { summaryOf } from "../lib/library/export-html.ts";
import { releasePages } from "../lib/release-pages.ts";
import { commandPages } from "../manual/command-pages.ts";
import { type ManualPage, manual } from "../manual/pages.ts";
import { findIncident } from "../troubleshoot/incidents.ts";
import { searchedText } from "../troubleshoot/settings.ts";
import type { Entry, Kind } from "./entry.ts";
import { listApiPassages, listFormatPassages, listGuidePassages } from "./passages.ts";
import { shorten, splitSentences } from "./sentences.ts";

/** These pages mention nearly every word, and answer no question. Only their names find them. */
const HISTORY_PAGES: ReadonlySet<string> = new Set(["changelog", "performance"]);

const names = indexNames(catalog);

/** Everything that the search finds. */
export const searchEntries: readonly Entry[] = [
  ...subjects.map(subjectEntry),
  ...guideGroups.flatMap(({ title: group, guides }) =>
    guides.map(
      ({ slug, title, about, aliases }): Entry => ({
        kind: "Guides",
        title,
        about,
        fact: group,
        url: `guides/${slug}/`,
        aliases,
      }),
    ),
  ),
  ...names.errors.map((name) => ({ ...toEntry(name), naming: nameError(name.error), number: name.error.code })),
  ...names.types.map(toEntry),
  ...formats.map(
    (format): Entry => ({
      kind: "Formats",
      title: format.title,
      ...splitAbout(format.about),
      fact: format.group,
      url: `formats/${format.slug}/`,
      aliases: format.aliases,
      passages: listFormatPassages(format),
    }),
  ),
  ...names.values.map(toEntry),
  ...guides.flatMap(chapterEntries),
  ...names.gotchas.map(toEntry),
  ...names.rules.map(toEntry),
  ...allSituations().map(situationEntry),
  ...names.kips.map(toEntry),
  ...pageEntries(),
  ...manual.flatMap(manualEntries),
  ...commandPages.map(commandEntry),
  ...releasePages.map(
    ({ release, summary }): Entry => ({
      kind: "Releases",
      title: `Kafka ${release}`,
      about: summary,
      fact: "",
      url: `releases/${release}/`,
      aliases: [release, `what changed in Kafka ${release}`, `new in Kafka ${release}`],
    }),
  ),
  ...names.fields.map((name) => ({ ...toEntry(name), since: [...name.history.byVersion.keys()][0]! })),
  ...names.recordFields.map(toEntry),
  ...entryPoints.flatMap(({ slug, name: entry, exports }) =>
    exports
      .filter(({ home }) => home.slug === slug)
      .map(
        ({ name, declaration }): Entry => ({
          kind: "Library",
          title: name,
          about: summaryOf(declaration),
          fact: entry,
          url: `library/${slug}/#${name}`,
        }),
      ),
  ),
];

const NAME_KINDS: ReadonlySet<Kind> = new Set(["APIs", "Messages", "Errors", "Types"]);

/** What the search finds while it loads the rest, without the texts that only the index needs. */
export const nameEntries: readonly Entry[] = searchEntries
  .filter(({ kind }) => NAME_KINDS.has(kind))
  .map(({ passages, more, stored, ...entry }) => entry);

function subjectEntry(subject: Subject): Entry {
  const { name, api, about, defaultVersion, versions, isLive, rename, schemas } = subject;
  const fate = rename ? `, now ${rename.api.name}` : ", removed";
  const topic = Object.keys(LOG_TOPICS).find((topic) => LOG_TOPICS[topic]!.artifact === catalog.artifactOf(name));
  const type = schemas[0]!.apiKey;
  return {
    kind: api ? "APIs" : "Messages",
    title: name,
    ...splitAbout(about),
    fact: api ? `key ${api.apiKey}${isLive ? "" : fate}` : schemas[0]!.type,
    url: `${name}/v${defaultVersion}/`,
    ...(api ? { number: api.apiKey, naming: nameApi(catalog, api) } : {}),
    ...(api && isLive ? { passages: listApiPassages(subject) } : {}),
    ...(api && !isLive ? { isPast: true } : {}),
    ...(topic && type !== undefined ? { stored: [topic, type] } : {}),
    versions,
  };
}

/** Pages that aren't about one thing. */
function pageEntries(): Entry[] {
  const page = (title: string, about: string, url: string, aliases: readonly string[]): Entry => ({
    kind: "Pages",
    title,
    about,
    fact: "",
    url,
    aliases,
  });
  return [
    page("Errors", "Every error code, and what to do.", "errors/", ["error codes"]),
    page("What kwire diagnose checks", "Every finding, with its thresholds.", "troubleshoot/checks/", [
      "findings",
      "finding IDs",
    ]),
    page("Formats", "What is inside each bytes field.", "formats/", ["bytes fields"]),
    page("Types", "How each type is encoded.", "types/", ["primitive types"]),
    page("Headers", "Which header each request and response has.", "headers/", [
      "header v0",
      "header v1",
      "header v2",
      "client ID",
    ]),
    page(
      "Which node gets each API",
      "Lists the requests to send to a leader, a coordinator, the controller or any broker.",
      "nodes/",
      ["where to send", "routing"],
    ),
    page("Null and empty", "Two different values, with different bytes.", "types/#null", ["null"]),
    page("API versions by Kafka release", "Versions of each API in Kafka's releases.", "compat/", [
      "compatibility",
      "releases",
      "supported versions",
      "which kafka supports what",
    ]),
    page("Workbench", "Paste bytes, see what they are, and edit them.", "workbench/", [
      "decode",
      "explain",
      "hex",
      "pcap",
      "pcapng",
      "capture",
      "tcpdump",
    ]),
    page("Test your implementation", "One command tests a broker, a codec or a client.", "test/", [
      "test",
      "conformance",
    ]),
    page("Troubleshoot", "Paste an error, and get its cause and fix.", "troubleshoot/", [
      "troubleshooting",
      "incidents",
    ]),
    page("Rules", "What clients and brokers must do.", "rules/", ["protocol rules", "specification"]),
    page("Client libraries", "The defaults and known problems of each library.", "clients/", [
      "client conformance",
      "client bugs",
      "which clients lose records",
    ]),
    ...listClientPages().flatMap(clientEntries),
    page("Gotchas", "Common mistakes with the protocol.", "gotchas/", ["pitfalls", "mistakes"]),
    page("Named values", "Enumerations and bit fields.", "values/", ["enums", "constants"]),
    page("All messages", "Every API and message, with its versions.", "reference/", ["apis", "messages", "compare"]),
    page("API keys", "Every API, in the order of its key.", "api-keys/", ["api key", "api key list", "apikeys enum"]),
    page("Library", "Kafka messages in TypeScript.", "library/", ["typescript", "javascript", "npm", "node"]),
    page("Wireshark plugin", "Shows every Kafka API and version in Wireshark.", "wireshark/", ["wireshark", "tshark"]),
    page("Manual", "How to use the command and the library.", "docs/", ["docs", "documentation", "help"]),
    page("KIPs", "What each Kafka Improvement Proposal changed.", "kips/", ["kip"]),
  ];
}

/** The page of a client library, and each of its problems that real Kafka has confirmed. */
function clientEntries({ title, description, path, known }: ClientPage): Entry[] {
  const names = listLibraryNames(known);
  const aliases = [...names, `${known.name} bugs`, `${known.name} loses records`, `${known.name} lost messages`];
  const problems = known.problems
    .filter(({ realKafka }) => realKafka)
    .map(
      (problem): Entry => ({
        kind: "Troubleshoot",
        title: `${problem.wrapper ?? known.name}: ${plainText(problem.title)}`,
        about: plainText(findBestRemedy(problem) ?? problem.conditions[0]!),
        fact: "",
        url: problem.page,
        words: [...names, ...known.languages].join(" "),
      }),
    );
  return [{ kind: "Pages", title, about: description, fact: "", url: path, aliases }, ...problems];
}

/** A page of the manual, and each of its sections. Code and acronyms in its description are other names of the page. */
function manualEntries({ slug, name, about, aliases: listedAliases = [], sections }: ManualPage): Entry[] {
  const url = `docs/${slug}/`;
  const aliases = [...listedAliases, ...(about.match(/`[^`]+`|\b[A-Z]{3,}\b/g) ?? [])];
  if (HISTORY_PAGES.has(slug)) return [{ kind: "Pages", title: name, about: "", fact: "", url }];
  return sections.map(({ id, title, text, firstParagraph }, i) => {
    const words = joinDistinctWords(text);
    return i === 0
      ? { kind: "Manual", title: name, about: firstSentence(about), fact: "", url, aliases, words }
      : {
          kind: "Manual",
          title,
          about: shorten(firstSentence(firstParagraph || text)),
          fact: name,
          url: `${url}#${id}`,
          words,
        };
  });
}

/** The page of a command is one result, because all those pages have the same headings. */
function commandEntry({ slug, name, about, aliases = [], sections }: ManualPage): Entry {
  const words = joinDistinctWords(sections.map(({ text }) => text).join(" "));
  return { kind: "Commands", title: name, about, fact: "", url: `docs/${slug}/`, aliases, words };
}

function joinDistinctWords(text: string): string {
  return [...new Set(text.match(/\w{2,}/g))].join(" ");
}

/** Each chapter of a guide, with all text up to the next one. */
function chapterEntries({ slug, parts }: Guide): Entry[] {
  const chapters = parts.filter((part) => part.kind === "chapter");
  return chapters.map((chapter, i) => {
    const next = chapters[i + 1];
    return {
      kind: "Guides",
      title: plainText(chapter.title),
      about: firstSentence(plainText(chapter.text)),
      fact: guideList.find((guide) => guide.slug === slug)!.title,
      url: `guides/${slug}/#${chapter.id}`,
      passages: listGuidePassages(parts.slice(parts.indexOf(chapter), next && parts.indexOf(next))),
    };
  });
}

/** Returns the names of Java exceptions in a text. */
function exceptionsIn(text: string): string[] {
  return text.match(/\b\w+Exception\b/g) ?? [];
}

/** Returns the names of settings and other code in a description. */
function codeIn(text: string): string {
  return text.match(/`[^`]+`/g)?.join(" ") ?? "";
}

/** The messages of a situation aren't in the index, because the recognizer finds those. */
function situationEntry(situation: Situation): Entry {
  const { id, title, happened, aliases = [] } = situation;
  const { logs = [], symptom = "" } = findIncident(id) ?? {};
  const lines = logs.map(([, line]) => line);
  const lead = withSettings(happened, "Java");
  return {
    kind: "Troubleshoot",
    title: plainText(title),
    about: firstSentence(plainText(lead)),
    fact: "",
    url: `troubleshoot/${id}/`,
    aliases: [id, ...aliases],
    symptoms: [...aliases, ...exceptionsIn([symptom, ...lines].join(" "))],
    words: [...lines, codeIn([lead, symptom, ...stepsOf(situation).map(searchedText)].join(" "))].join(" "),
  };
}

function toEntry({ kind, title, text, fact, url, aliases }: ReferenceName): Entry {
  return { kind, title, ...splitAbout(text), fact, url, ...(aliases && { aliases }) };
}

function firstSentence(text: string): string {
  return splitAbout(text).about;
}

function splitAbout(text: string): Pick<Entry, "about" | "more"> {
  const [about = "", ...rest] = splitSentences(text.replaceAll("`", "").trim());
  return rest.length > 0 ? { about, more: rest.join(" ") } : { about };
}
