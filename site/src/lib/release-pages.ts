// The page of each Kafka release: what changed since the release before it.
import { groupsOf } from "../../../src/core/collections/index.ts";
import {
  type ApiChange,
  describeLimits,
  describeNotes,
  diffReleases,
  listReleaseSections,
  type ReleaseLine,
  summarizeReleaseDiff,
} from "../../../src/inspect/specification/index.ts";
import { apis } from "./catalog.ts";
import { history } from "./compat.ts";
import { joinParagraphs } from "./markdown.ts";
import { listOfferedPresets, toFolder } from "./samples.ts";

/** All that the page of a release shows. */
export interface ReleasePage {
  release: string;
  summary: string;
  limits: string;
  notes: string[];
  sections: LinkedSection[];
}

interface LinkedSection {
  title: string;
  lines: LinkedLine[];
  /** What the release removed, joined by status and KIP. */
  removals: { status: string; kips: LinkedLine["links"]; lines: LinkedLine[] }[];
}

/** A change with its addresses, which start at the release's page. */
interface LinkedLine extends ReleaseLine {
  /** The page that compares it with the version before it, or after it for a removal. */
  diffHref?: string | undefined;
  /** The page of its subject. A catalogue of your own schemas may lack it. */
  href: string | undefined;
  links: { text: string; href: string; title?: string }[];
}

/** Oldest first. */
export const releasePages: readonly ReleasePage[] = history.releases.map((release, i) => {
  const diff = diffReleases(history.releases[i - 1], release);
  return {
    release,
    summary: summarizeReleaseDiff(diff),
    limits: describeLimits(diff).join(" "),
    notes: describeNotes(diff),
    sections: listReleaseSections(diff).map(({ title, lines }) => joinRemovals(title, lines.map(addLinks))),
  };
});

/** Returns the page of a release as Markdown. */
export function renderReleaseMarkdown({ release, summary, limits, notes, sections }: ReleasePage): string {
  const formatLine = ({ subject, href, status, details, links, rules }: LinkedLine): string => {
    const linked = links.map((link) => `[${link.text}](${link.href})`).join(", ");
    const row = [`- ${href ? `[${subject}](${href})` : subject}:`, `${status}.`, ...details, linked]
      .join(" ")
      .trimEnd();
    return [row, ...rules.map(({ text, page }) => `  - ${text} [Rule](../../${page})`)].join("\n");
  };
  const lists = sections.flatMap(({ title, lines, removals }) => {
    const allLines = [...lines, ...removals.flatMap((removal) => removal.lines)];
    return [`## ${title}`, allLines.map(formatLine).join("\n")];
  });
  const noteList = notes.length > 0 ? ["## Notes for clients", notes.map((note) => `- ${note}`).join("\n")] : [];
  return `${joinParagraphs(`# Kafka ${release}`, summary, lists, noteList, limits)}\n`;
}

function listKips({ change }: ReleaseLine): LinkedLine["links"] {
  const kips = "kips" in change ? change.kips : [];
  return kips.map(({ number, title, url }) => ({ text: `KIP-${number}`, href: url, title }));
}

function joinRemovals(title: string, lines: readonly LinkedLine[]): LinkedSection {
  const removed = lines.filter(({ mark }) => mark === "-");
  const groups = groupsOf(removed, (line) => [line.status, ...listKips(line).map(({ href }) => href)].join());
  return {
    title,
    lines: lines.filter(({ mark }) => mark !== "-"),
    removals: groups.map((group) => ({ status: group[0].status, kips: listKips(group[0]), lines: group })),
  };
}

function addLinks(line: ReleaseLine): LinkedLine {
  const { change } = line;
  if ("code" in change) return { ...line, href: `../../errors/#${change.name}`, links: [] };
  const { links, ...addresses } = findApiLinks(change);
  const details = change.kind === "fields-changed" ? [...line.details, suggestDiff(change)] : line.details;
  return { ...line, details, ...addresses, links: [...links, ...listKips(line)] };
}

/** No page compares one version in two releases. */
function suggestDiff({ api, versions, release }: ApiChange): string {
  const previous = history.releases[history.releases.indexOf(release) - 1];
  return `To compare the bytes, run \`kwire diff ${api} ${versions[0]} --release ${previous} --to-release ${release}\`.`;
}

function findApiLinks({ kind, apiKey, versions }: ApiChange): Pick<LinkedLine, "href" | "diffHref" | "links"> {
  const version = versions.at(-1)!;
  const subject = apis.find(({ api, rename }) => api?.apiKey === apiKey && !rename);
  if (!subject?.versions.includes(version)) return { href: undefined, links: [] };
  const folder = `../../${subject.name}/`;
  // After a removal, you want to know what the next version needs.
  const pair = kind === "version-removed" ? [version, version + 1] : [version - 1, version];
  const hasDiff = ["version-added", "version-removed", "stable"].includes(kind);
  const links: LinkedLine["links"] = [];
  const canCompare = hasDiff && pair.every((compared) => subject.versions.includes(compared));
  const diffHref = canCompare ? `${folder}diff/${pair.join("-")}/` : undefined;
  if (diffHref) links.push({ text: `Compare v${pair.join(" and v")}`, href: diffHref });
  if (listOfferedPresets(subject, version).includes("recorded"))
    links.push({ text: "Recorded exchange", href: folder + toFolder(version, "recorded") });
  return { href: folder + toFolder(version, "smallest"), diffHref, links };
}
