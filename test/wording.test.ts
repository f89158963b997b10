import { readdirSync } from "node:fs";
import { Visitor } from "oxc-parser";
import { describe, expect, test } from "vitest";
import { filesBelow, parseSource, readText } from "./source-file.ts";

/** Words and phrases that read like a translation, and what to write instead. A space also matches a line break. */
const RULED_OUT: readonly [pattern: RegExp, instead: string][] = [
  [/\bdress(?:es|ed)?\b/, "format"],
  [/\bmend(?:s|ed|ing)?\b|\bput(?:s|ting)? right\b/, "fix, correct"],
  [/\bbeside\b/, "next to, besides"],
  [/\bstands\b(?! for\b)/, "is, has"],
  [/\bcut short\b|\b(?:is|are|was|were) cut(?: off)?(?=[.,:;)"]| (?:and|or|that|within|before|after)\b)/, "truncated"],
  [/\bwants an?\b|\bwhole numbers?\b/, "expected an integer"],
  [/\bshall\b/, "must, should"],
  [/\banew\b/, "again"],
  [/\b(?:is|are) none of\b|\b(?:which|that|it) is none\b/, "unknown, invalid"],
  [/(?<!\bthere )\bis no (?!longer\b|more than\b)/, "isn't"],
  [/\bis no more\b(?! than)|\btook away\b/, "removed"],
  [/\bthere is nothing that\b|\bcalled so\b/, "no results, unknown"],
  [/\b(?:undefined|none|null|empty|absent) where\b|\bwhere (?:there (?:is|are) (?:no|none)|none)\b/, "if"],
  [/\banswers (?:undefined|with|whether|how|what)\b/, "returns"],
  [/\b(?:correlation|client|topic|group|member|producer|node|broker) ids?\b/, "ID"],
  [/\bWho (?!else\b)[a-z]+s\b[^.?!\0]*[.!]/, "you"],
  [/\bWhat (?:is|are|may|must|was) [^.?!\0]*[.!]/, "a noun"],
];

const PATTERNS = RULED_OUT.map(([{ source }, instead]) => ({
  pattern: new RegExp(source.replace(/(?<!\()\? | /g, "[\\s*/]+"), "g"),
  instead,
}));

/** Finds ruled-out phrases in the prose of a file, as `file:line: phrase (write: …)`. */
function findRuledOut(file: string, text: string): string[] {
  const prose = proseOf(file, text);
  return PATTERNS.flatMap(({ pattern, instead }) =>
    [...prose.matchAll(pattern)].map(({ 0: phrase, index }) => {
      const line = text.slice(0, index).split("\n").length;
      return `${file}:${line}: ${phrase.replace(/[\s*/]+/g, " ")} (write: ${instead})`;
    }),
  );
}

/** Replaces everything that isn't prose, such as code. Positions stay the same. */
function proseOf(file: string, text: string): string {
  if (!file.endsWith(".ts"))
    return withoutCode(text.replace(/^( *)```[\s\S]*?^\1```/gm, blank).replace(/\n(?=\n)/g, "\0"));
  const { program, comments } = parseSource(file, text);
  const ranges: { start: number; end: number }[] = [...comments];
  new Visitor({
    Literal: (literal) => void (typeof literal.value === "string" && ranges.push(literal)),
    // Its range includes the delimiters, which would look like inline code.
    TemplateElement: ({ start, end }) => void ranges.push({ start: start + 1, end: end - 1 }),
  }).visit(program);
  let prose = "";
  for (const { start, end } of ranges.sort((a, b) => a.start - b.start))
    prose += blank(text.slice(prose.length, start)) + withoutCode(text.slice(start, end));
  return prose;
}

/** Replaces code in backticks and quotations, which can have any words. */
function withoutCode(text: string): string {
  return text.replace(/`[^`\n]+`|“[^”]+”/g, blank);
}

function blank(text: string): string {
  return text.replace(/\S/g, "\0");
}

/** `catalog/texts/` isn't checked, because it's kept word for word. */
const files = [
  ...filesBelow("src", /^src\/.*\.ts$/),
  ...filesBelow("site/src", /\.(?:ts|astro)$/),
  ...filesBelow("scripts", /\.ts$/),
  ...filesBelow("examples", /\.ts$/),
  ...filesBelow("docs", /\.md$/),
  ...filesBelow("catalog", /(?:apis|descriptions)\/\w+\.json$|(?:notes|named-values)\.json$|\.md$/),
  ...readdirSync(new URL("..", import.meta.url)).filter((name) => name.endsWith(".md")),
];

describe("texts use plain English", () => {
  test("in every file", () => {
    expect(files.flatMap((file) => findRuledOut(file, readText(file)))).toEqual([]);
  });

  test.each([
    ["a comment", "a.ts", "\n// The bytes shall fit.", 2],
    ["a docstring, over two lines", "a.ts", "/**\n * A number, undefined\n * where there is one.\n */", 2],
    ["a string", "a.ts", 'throw new Error("voterId: wants a number");', 1],
    ["a template", "a.ts", "const text = `this is no number`;", 1],
    ["text on a page", "a.astro", "---\n---\n<p>Who skips it fails.</p>", 3],
    ["a description", "a.json", '{\n"": "Sent anew."\n}', 2],
    ["a document", "a.md", "# Title\n\nWhat is sent comes back.", 3],
  ])("%s is checked", (_, file, text, line) => {
    expect(findRuledOut(file, text)).toEqual([expect.stringMatching(`^${file}:${line}: `)]);
  });

  test.each([
    ["code", "a.ts", "const shall = mend(anew);"],
    ["code in a comment", "a.ts", "/** Calls `mend`. */"],
    ["a quotation", "a.json", '"Kafka says “Correlation id for response”."'],
    ["a block of code", "a.md", "```sh\nmend anew\n```"],
    ["a question", "a.md", "What is kwire?"],
  ])("%s can have any words", (_, file, text) => {
    expect(findRuledOut(file, text)).toEqual([]);
  });
});
