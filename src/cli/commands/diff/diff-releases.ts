// `kwire diff 4.3 4.4`
import { apiHistory, defaultCatalog, findRelease, resolveApi } from "../../../core/catalog/index.ts";
import {
  describeLimits,
  describeNotes,
  diffReleases,
  listReleaseSections,
  type ReleaseLine,
  summarizeReleaseDiff,
} from "../../../inspect/specification/index.ts";
import { paintMark, style } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import { prose } from "../../io/wrap.ts";
import { usage } from "../arguments.ts";

/** Leaves room for the details in 80 columns. A longer subject only moves its own line. */
const SUBJECT_COLUMNS = 25;

/**
 * Prints the changes between two releases, or those of one release.
 * @param words releases, and the names of the APIs to limit the list to
 */
export async function printReleaseDiff(
  terminal: Terminal,
  words: readonly string[],
  { api = [], json }: { api?: string[]; json?: boolean },
): Promise<void> {
  const catalog = defaultCatalog();
  const isRelease = (word: string): boolean => /^v?\d|^latest$/.test(word);
  const releaseTexts = words.filter(isRelease).map((word) => (word === "latest" ? catalog.release! : word));
  const [from, to] = readReleases(releaseTexts);
  const apiNames = [...words.filter((word) => !isRelease(word)), ...api].filter(Boolean);
  const apis = apiNames.map((name) => resolveApi(catalog, name));
  const diff = diffReleases(from, to, apis.length > 0 ? apis.map(({ apiKey }) => apiKey) : undefined);
  if (json) return terminal.writeJson(diff);

  const scope = apis.length > 0 ? ` This list is limited to ${apis.map(({ name }) => name).join(", ")}.` : "";
  const sections = listReleaseSections(diff).map(({ title, lines }) =>
    [style("bold", title), ...lines.map(formatLine)].join("\n"),
  );
  const notes = describeNotes(diff).map((note) => `  * ${prose(note)}`);
  if (notes.length > 0) sections.splice(1, 0, [style("bold", "Notes for clients"), ...notes].join("\n"));
  const hasPatch = releaseTexts.some((text) => ![from, to].includes(text.replace(/^v/, "")));
  const limits = [
    ...(hasPatch ? ["kwire compares the newest patch of each release."] : []),
    ...(apis.length > 0 ? ["An error code only counts if Kafka returns it for one of these APIs."] : []),
    ...describeLimits(diff),
  ];
  const paragraphs = [prose(summarizeReleaseDiff(diff) + scope), ...sections, prose(limits.join(" "))];
  await terminal.print(`${paragraphs.join("\n\n")}\n`);
}

function readReleases(texts: readonly string[]): [from: string | undefined, to: string] {
  const history = apiHistory(defaultCatalog().history!);
  const [first, second, ...more] = texts.map((text) => findRelease(history, text));
  if (more.length > 0) throw usage("diff", `expected at most 2 releases, got ${texts.length}`);
  if (first === second)
    throw usage("diff", `expected two releases, got ${first} twice: kwire only knows the newest patch of each`);
  if (second !== undefined) return [first, second];
  return [history.releases[history.releases.indexOf(first!) - 1], first!];
}

/** A row isn't prose, so that it stays one line in a pipe. Its rules follow it. */
function formatLine({ change, mark, subject, status, details, rules }: ReleaseLine): string {
  const kips = "kips" in change ? change.kips.map(({ number }) => `KIP-${number}`) : [];
  const head = kips.length > 0 ? `${status} (${kips.join(", ")}).` : `${status}.`;
  const text = [head, ...details].join(" ").replaceAll("`", "");
  const row = `${paintMark(`${mark} ${subject.padEnd(SUBJECT_COLUMNS)}`, mark)}  ${text}`;
  return [row, ...rules.map((rule) => `  * ${prose(rule.text)}`)].join("\n");
}
