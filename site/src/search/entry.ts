import type { KnownName } from "../../../src/core/names/index.ts";

/** The kinds of results, in the order in which they win if two match alike. */
export const KINDS = [
  "APIs",
  "Guides",
  "Errors",
  "Types",
  "Formats",
  "Pages",
  "Messages",
  "Values",
  "Fields",
  "Gotchas",
  "Rules",
  "Troubleshoot",
  "KIPs",
  "Releases",
  "Manual",
  "Commands",
  "Library",
] as const;

/** What a result is. */
export type Kind = (typeof KINDS)[number];

/** A paragraph, a row or a rule. It has a link, from the entry's page, if the entry's address doesn't lead to it. */
export type Passage = readonly [text: string, link?: string];

/** What the search knows of a place on the site. */
export interface Entry {
  kind: Kind;
  title: string;
  /** What it is, in a few words: `Returns the offsets your group has stored.` */
  about: string;
  /** A fact to recognize it by: `key 9`, `code 1`. */
  fact: string;
  /** Its address from the site's root. */
  url: string;
  /** Other names of it. What matches one exactly comes first. */
  aliases?: readonly string[];
  /** How the names of an API or an error are resolved. */
  naming?: KnownName;
  /** What you notice when you have this problem: `slow consumer`. A query that has all words of one finds it first. */
  symptoms?: readonly string[];
  /** More words to search in, which are never shown. */
  words?: string;
  /** What its page says besides `about`, in whole sentences that can answer a question. */
  passages?: readonly Passage[];
  /** The rest of the text that `about` starts. */
  more?: string;
  /** Only in a result whose `about` answers a question: the address of that sentence. */
  answerUrl?: string;
  /** The key of an API or the code of an error. */
  number?: number;
  /** Kafka's own topic that stores this message, and its record type there. */
  stored?: readonly [topic: string, type: number];
  /** Whether an API was removed or renamed. */
  isPast?: boolean;
  /** The first version that has a field. */
  since?: number;
  /** The versions of an API or message that have pages. */
  versions?: readonly number[];
}

/** Returns the address of a passage, from the site's root. */
export function locatePassage({ url }: Entry, [, link]: Passage): string {
  if (link === undefined) return url;
  const { pathname, hash } = new URL(link, `file:///${url}`);
  return pathname.slice(1) + hash;
}
