// Turns addresses and texts into visits.
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import { MAX_LARGE_LINK_BYTES, MAX_LINK_BYTES, openDoc, readShare } from "../../../src/inspect/edit/index.ts";
import { shareFragmentIn } from "../scripts/workbench-links.ts";
import type { ListSource, Visit } from "./visit.ts";

/** Returns the visit of a share link, a served file, a tap or a capture of the site, if a fragment names one. */
export function visitOfFragment(fragment: string): Visit | undefined {
  if (shareFragmentIn(fragment)) return visitOfText(fragment);
  const source = sourceOf(fragment);
  return source && { kind: "list", source };
}

/** Returns the visit of a text, or of a share link from any copy of the site. */
export function visitOfText(text: string): Visit {
  const fragment = shareFragmentIn(text);
  if (!fragment) return { kind: "input", pasted: { input: text } };
  try {
    const { doc, expected, select } = readShare(fragment, MAX_LARGE_LINK_BYTES)!;
    // This throws for an API or a version that only a newer kwire knows.
    openDoc(defaultCatalog(), { ...doc, bytes: new Uint8Array() });
    return { kind: "message", doc, expected, work: { selected: select }, asksFirst: doc.bytes.length > MAX_LINK_BYTES };
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    return { kind: "refusal", state: "wrong", title: "This link can't be read", sentences: [error.message] };
  }
}

function sourceOf(fragment: string): ListSource | undefined {
  const [, key, id = ""] = /^#(\w+)=([^/]*)$/.exec(fragment) ?? [];
  if (key === "file") return { kind: "served", id };
  if (key === "tap") return { kind: "tap", id };
  if (key === "guide") return { kind: "site", id: `guides/${id}.pcap`, firstTab: "Exchanges" };
  if (key === "incident") return { kind: "site", id: `troubleshoot/${id}.pcap.gz` };
  return undefined;
}
