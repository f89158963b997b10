import { expect, test } from "vitest";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import type { StructLayout } from "../../src/core/layout/index.ts";
import { generateWireshark } from "../../src/generate/index.ts";

/** A line of the plugin's layouts. */
interface Line {
  depth: number;
  text: string;
  name: string;
  first: number;
  last: number;
}

test("the layouts in the Wireshark plugin have the fields of every version, in the order of their bytes", () => {
  const catalog = defaultCatalog();
  const [, text] = /LAYOUTS = \[\[\n(.*?)\]\]/s.exec(generateWireshark(catalog))!;
  const lines = text!.trimEnd().split("\n").map(readLine);
  const heads = lines.flatMap(({ depth }, at) => (depth === 0 ? [at] : []));
  expect(heads).toHaveLength(catalog.apis.length * 2);
  for (const [i, head] of heads.entries()) {
    const { name, first, last } = lines[head]!;
    const fields = lines.slice(head + 1, heads[i + 1]);
    const versions = catalog.versions(name);
    expect([name, versions[0], versions.at(-1)]).toEqual([name, first, last]);
    for (const version of versions)
      expect([version, ...fieldsAt(fields, version)]).toEqual([
        version,
        ...fieldsOf(catalog.layout(name, version).struct, 1),
      ]);
  }
});

function readLine(line: string): Line {
  const [, indent, text, first = "0", last = "99"] = /^( *)(\S+ \S+)(?: (\d+)-(\d+))?/.exec(line)!;
  return { depth: indent!.length, text: text!, name: text!.split(" ")[0]!, first: Number(first), last: Number(last) };
}

/** Leaves out what a version lacks, with everything inside. */
function fieldsAt(lines: readonly Line[], version: number): string[] {
  let hidden = Number.POSITIVE_INFINITY;
  return lines.flatMap(({ depth, text, first, last }) => {
    if (depth > hidden) return [];
    hidden = version < first || version > last ? depth : Number.POSITIVE_INFINITY;
    return hidden === depth ? [] : [`${" ".repeat(depth)}${text.replace(/ time$/, " int64")}`];
  });
}

function fieldsOf(struct: StructLayout, depth: number): string[] {
  return [...struct.fields, ...struct.taggedFields].flatMap(({ name, type }) => {
    const inner = type.kind === "array" ? type.element : type;
    const kind =
      inner.kind === "struct" ? (type.kind === "array" ? "" : inner.presence ? "struct?" : "struct") : inner.kind;
    const line = `${" ".repeat(depth)}${name} ${type.kind === "array" ? "[]" : ""}${kind}`;
    return inner.kind === "struct" ? [line, ...fieldsOf(inner.struct, depth + 1)] : [line];
  });
}
