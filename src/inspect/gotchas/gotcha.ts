import type { Shown } from "./shown.ts";

/** Topics of the gotchas, in the order of their page. */
export const GOTCHA_GROUPS: Readonly<Record<GotchaGroup, string>> = {
  frames: "Headers and frames",
  lengths: "Lengths and null",
  tags: "Tagged fields",
  numbers: "Numbers and IDs",
  records: "Records",
  conversations: "Conversations",
  foreign: "Not Kafka at all",
};

/** A topic of gotchas. */
export type GotchaGroup = "frames" | "lengths" | "tags" | "numbers" | "records" | "conversations" | "foreign";

/** A common mistake with the protocol, and the correct rule. */
export interface Gotcha {
  /** Anchor on the page of all gotchas: `client-id`. */
  id: string;
  group: GotchaGroup;
  /** The rule in a few words. */
  title: string;
  /** The rule, then what happens if you break it. Code is in backticks. */
  text: string;
  /** Page that explains the rule, from the site's root: `types/compact-string/`, `headers/`. */
  rule: string;
  /** Pages with an example, from the site's root: `Vote/v2`. */
  pages: readonly string[];
  /**
   * Relevance for a page: it's about exactly this page, about a feature that some pages have, about all flexible
   * versions, or about nearly every page.
   */
  reach: "page" | "feature" | "encoding" | "every";
  /** Whether to show it on a page. */
  applies: (shown: Shown) => boolean;
  /** Returns values and their bytes. They are only computed when needed. */
  examples?: () => GotchaExample[];
}

/** An example of a gotcha. */
export interface GotchaExample {
  what: string;
  /** Bytes as hex, or other text to show as it is. */
  code: string;
}

/** A gotcha in the file of its topic. */
export type GotchaEntry = Omit<Gotcha, "group">;
