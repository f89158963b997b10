import { resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { escapeHtml } from "../../site/src/lib/html.ts";
import { codeHtml } from "../../site/src/lib/library/code-html.ts";
import { parseDocstring } from "../../site/src/lib/library/docstring.ts";
import { entries, homeOf } from "../../site/src/lib/library/entries.ts";
import { examples } from "../../site/src/lib/library/examples.ts";
import { exportHtml, GROUPS, pointerHtml, summaryOf } from "../../site/src/lib/library/export-html.ts";
import { listFolder } from "../../src/live/folders/index.ts";

test("every entry point of the package has a page and says what it is for", () => {
  const files = listFolder("src/public").filter((file) => file.endsWith(".ts"));
  const names = files.map((file) => `kafka-wire/${file}`.replace(/(\/index)?\.ts$/, ""));
  expect(entries.map(({ name }) => name).sort()).toEqual(names.sort());
  expect(entries.filter(({ about }) => about === "" || about.includes("@")).map(({ name }) => name)).toEqual([]);
});

describe.each(entries.map((entry) => [entry.name, entry] as const))("%s", (_, entry) => {
  const { slug, exports, inner } = entry;
  const shown = exports.map((one) =>
    one.home.slug === slug ? { ...one, html: exportHtml(entry, one) } : { ...one, html: pointerHtml(slug, one) },
  );

  test("has what the module exports at run time", async () => {
    const module = await import(resolve(`src/public/${slug.replace("kafka-wire", "index")}.ts`));
    const values = exports.filter(({ declaration }) => ["function", "class", "constant"].includes(declaration.kind));
    expect(values.map((value) => value.name).sort()).toEqual(Object.keys(module).sort());
  });

  test("has a docstring for every export", () => {
    expect(shown.filter(({ declaration }) => summaryOf(declaration) === "").map((one) => one.name)).toEqual([]);
  });

  test("shows every export once, with an anchor", () => {
    const ids = shown.map(({ html }) => /^<\w+ (?:class="[^"]*" )?id="([^"]+)"/.exec(html)?.[1]);
    expect(ids).toEqual(exports.map((one) => one.name));
    const fixed = [...GROUPS.map(({ id }) => id), "examples", ...inner.map((one) => one.name)];
    expect(new Set([...ids, ...fixed]).size).toBe(ids.length + fixed.length);
  });

  test("links to types that are there", () => {
    for (const { html } of shown)
      for (const [, other = slug, id] of html.matchAll(/href="(?:\.\.\/([\w-]+)\/)?#(\w+)"/g)) {
        const target = entries.find((one) => one.slug === other)!;
        expect([...target.exports, ...target.inner].map((one) => one.name)).toContain(id);
      }
  });

  test("hides no type that its signatures name", () => {
    const nameless = [...exports, ...inner].flatMap(({ declaration: { signatures, members } }) =>
      [...signatures, ...members.map(({ signature }) => signature)].flat().filter(({ type }) => type && !homeOf(type)),
    );
    expect(nameless.filter(({ type }) => type!.path !== "src/core/messages/message-types.ts")).toEqual([]);
  });
});

test("constants made from the catalogue are summed up", () => {
  const { exports } = entries.find(({ slug }) => slug === "messages")!;
  const { members, more } = exports.find(({ name }) => name === "errorCodes")!.declaration;
  expect(members.length).toBeLessThan(10);
  expect(more).toBeGreaterThan(100);
});

test("every program of examples/ is on a page, with what it prints", () => {
  const files = listFolder("examples").filter((file) => file.endsWith(".ts"));
  expect(examples.map(({ id }) => `${id}.ts`).sort()).toEqual(files.sort());
  for (const { entry, output } of examples) {
    expect(entries.map(({ slug }) => slug)).toContain(entry);
    expect(output).not.toBe("");
  }
});

test("coloured code has the same text, and the parts of a message", () => {
  for (const { code } of examples) {
    const text = codeHtml(code).replace(/<[^>]*>/g, "");
    expect(text).toBe(escapeHtml(code));
  }
  expect(codeHtml("  { id: 1 }, // header")).toBe('  <span class="f header">{ id: 1 }</span>, <i>// header</i>');
  expect(codeHtml('const a = requests.Vote(2); // "for"')).toBe(
    "<i>const</i> a = requests.<b>Vote</b>(2); <i>// &quot;for&quot;</i>",
  );
});

test("a docstring is a text and its tags", () => {
  const comment = `*
 * Writes a thing.
 *
 * Two lines,
 * one paragraph.
 * @param size in bytes,
 * of all
 * @returns the thing
 * @throws KwireError \`limit\`
 * @source KIP-1
 `;
  expect(parseDocstring(comment)).toEqual({
    text: "Writes a thing.\n\nTwo lines,\none paragraph.",
    params: [{ name: "size", text: "in bytes,\nof all" }],
    returns: "the thing",
    throws: ["KwireError `limit`"],
    source: "KIP-1",
  });
  expect(parseDocstring("* Reads. ").text).toBe("Reads.");
});
