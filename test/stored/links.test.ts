import { expect, test } from "vitest";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { fromHex } from "../../src/core/wire/index.ts";
import { MAX_LARGE_LINK_BYTES, openDoc, placeOf, readShare } from "../../src/inspect/edit/index.ts";
import { readStored } from "./stored-files.ts";

/** A link's fragment, and what was shared. The selected field is also locked. */
interface StoredLink {
  fragment: string;
  subject: object;
  hex: string;
  select: string;
}

const LINKS: StoredLink[] = ["995ee40", "df88185b"].flatMap((commit) =>
  JSON.parse(readStored(`links/${commit}/links.json`)),
);

test.each(LINKS)("a link opens with its bytes and its lock, at $select", ({ fragment, subject, hex, select }) => {
  const shared = readShare(fragment)!;
  expect(shared).toEqual({ doc: { subject, bytes: fromHex(hex), locks: [select] }, select });
  expect(placeOf(openDoc(defaultCatalog(), shared.doc), select)).toBeDefined();
});

test("a link with more than 256 KiB opens with the limit for large links", () => {
  const fragment = readStored("links/995ee40/large-link.txt").trim();
  const { subject, bytes } = readShare(fragment, MAX_LARGE_LINK_BYTES)!.doc;
  expect(subject).toMatchObject({ api: "Metadata", direction: "request", version: 9 });
  expect(bytes.length).toBeGreaterThan(256 * 1024);
  expect(Buffer.from(bytes).readInt32BE()).toBe(bytes.length - 4);
});
