// The page of each Kafka release: what changed since the release before it.
import {
  type ApiChange,
  describeLimits,
  diffReleases,
  listReleaseSections,
  type ReleaseLine,
  summarizeReleaseDiff,
} from "kafka-wire/internal/specification";
import { apis } from "./catalog.ts";
import { history } from "./compat.ts";
import { joinParagraphs } from "./markdown.ts";
import { listOfferedPresets, toFolder } from "./samples.ts";

/** All that the page of a release shows. */
export interface ReleasePage {
  release: string;
  summary: string;
  limits: string;
  sections: { title: string; lines: LinkedLine[] }[];
}

/** A change with its addresses, which start at the release's page. */
interface LinkedLine extends ReleaseLine {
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
    sections: listReleaseSections(diff).map(({ title, lines }) => ({ title, lines: lines.map(addLinks) })),
  };
});

/** Returns the page of a release as Markdown. */
export function renderReleaseMarkdown({ release, summary, limits, sections }: ReleasePage): string {
  const formatLine = ({ subject, href, status, details, links }: LinkedLine): string => {
    const linked = links.map((link) => `[${link.text}](${link.href})`).join(", ");
    return [`- ${href ? `[${subject}](${href})` : subject}:`, `${status}.`, ...details, linked].join(" ").trimEnd();
  };
  const lists = sections.flatMap(({ title, lines }) => [`## ${title}`, lines.map(formatLine).join("\n")]);
  return `${joinParagraphs(`# Kafka ${release}`, summary, lists, limits)}\n`;
}

function addLinks(line: ReleaseLine): LinkedLine {
  const { change } = line;
  if ("code" in change) return { ...line, href: `../../errors/#${change.name}`, links: [] };
  const { href, links } = findApiLinks(change);
  const kips = change.kips.map(({ number, title, url }) => ({ text: `KIP-${number}`, href: url, title }));
  const details = change.kind === "fields-changed" ? [...line.details, suggestDiff(change)] : line.details;
  return { ...line, details, href, links: [...links, ...kips] };
}

/** No page compares one version in two releases. */
function suggestDiff({ api, versions, release }: ApiChange): string {
  const previous = history.releases[history.releases.indexOf(release) - 1];
  return `To compare the bytes, run \`kwire diff ${api} ${versions[0]} --release ${previous} --to-release ${release}\`.`;
}

function findApiLinks({ kind, apiKey, versions }: ApiChange): Pick<LinkedLine, "href" | "links"> {
  const version = versions.at(-1)!;
  const subject = apis.find(({ api, rename }) => api?.apiKey === apiKey && !rename);
  if (!subject?.versions.includes(version)) return { href: undefined, links: [] };
  const folder = `../../${subject.name}/`;
  // After a removal, you want to know what the next version needs.
  const pair = kind === "version-removed" ? [version, version + 1] : [version - 1, version];
  const hasDiff = ["version-added", "version-removed", "stable"].includes(kind);
  const links: LinkedLine["links"] = [];
  if (hasDiff && pair.every((compared) => subject.versions.includes(compared)))
    links.push({ text: `Compare v${pair.join(" and v")}`, href: `${folder}diff/${pair.join("-")}/` });
  if (listOfferedPresets(subject, version).includes("recorded"))
    links.push({ text: "Recorded exchange", href: folder + toFolder(version, "recorded") });
  return { href: folder + toFolder(version, "smallest"), links };
}
