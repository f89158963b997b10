import { expect, test } from "vitest";
import { type Doc, readShare, shareFragment } from "../../../src/inspect/edit/index.ts";
import { readStored } from "../../stored/stored-files.ts";

const TRUNCATED = "the link is truncated: copy all of it, or ask for the message as a file";

const docOf = (bytes: Uint8Array): Doc => ({
  subject: { kind: "frame", api: "Vote", direction: "request", version: 2, sizePrefix: true },
  bytes,
  locks: [],
});
const linkOf = (bytes: Uint8Array): string => shareFragment({ doc: docOf(bytes), select: undefined });
const stored: { fragment: string }[] = JSON.parse(readStored("links/995ee40/links.json"));

/** Deflate stores these bytes, or compresses them with its fixed or with its own codes. */
const LINKS = Object.entries({
  "no bytes": linkOf(new Uint8Array()),
  zeros: linkOf(new Uint8Array(5000)),
  "bytes that don't repeat": linkOf(Uint8Array.from({ length: 256 }, (_, i) => i)),
  text: linkOf(Buffer.from(Array.from({ length: 300 }, (_, i) => i * i).join())),
  "all parts": shareFragment({
    doc: { ...docOf(Uint8Array.of(1, 2, 3)), locks: [":size"] },
    select: "voterId",
    expected: { name: "Vote", version: 2, direction: "request" },
  }),
  ...Object.fromEntries(stored.map(({ fragment }, i) => [`stored link ${i}`, fragment.replace(/^#/, "")])),
});

function outcomeOf(link: string): string {
  try {
    const { subject, bytes } = readShare(link)!.doc;
    return JSON.stringify([subject, bytes.toHex()]);
  } catch (error) {
    return (error as Error).message;
  }
}

test.each(LINKS)("wherever a link ends, it opens the same message or says that it's truncated: %s", (_, link) => {
  const whole = outcomeOf(link);
  expect(whole).toMatch(/^\[/);
  const outcomes = new Set<string>();
  for (let end = "m=".length; end <= link.length; end++)
    for (const ellipsis of ["", "...", "…"]) outcomes.add(outcomeOf(link.slice(0, end) + ellipsis));
  expect(outcomes).toEqual(new Set([TRUNCATED, whole]));
});

test.each([
  { locks: [":size"], select: undefined, expected: undefined },
  { locks: [], select: "topics[0].partitions", expected: undefined },
  { locks: [":size"], select: "voterId", expected: { name: "Vote", version: 2, direction: undefined } },
])("a link that lacks a part of its locks, selection or expectation is truncated: %o", ({ locks, ...rest }) => {
  const shared = { doc: { ...docOf(Uint8Array.of(1)), locks }, ...rest };
  const link = shareFragment(shared).replace(/\.+$/, "");
  expect(readShare(link)).toEqual(shared);
  for (let end = "m=".length; end < link.length; end++) expect(outcomeOf(link.slice(0, end))).toBe(TRUNCATED);
});

test("a link opens without the dots at its end", () => {
  const bytes = Uint8Array.of(1, 2, 3);
  expect(readShare(linkOf(bytes).slice(0, -"..".length))).toEqual({ doc: docOf(bytes) });
});

test("a link that has its end isn't called truncated", () => {
  expect(outcomeOf("m=1.cmVjb3Jkcw.____..YQ")).toBe("the link is damaged: copy it again, or ask for a new one");
});

test("an error quotes only the start of an unknown version", () => {
  expect(outcomeOf(`m=${"9".repeat(500)}.cmVjb3Jkcw`)).toBe("expected link version 1, got 9999999999");
});
