import { expect, test } from "vitest";
import { renderLlmsText } from "../../site/src/lib/llms.ts";
import { outputHtml } from "../../site/src/lib/output-html.ts";
import { commandPages } from "../../site/src/manual/command-pages.ts";
import { renderHelpMarkdown } from "../../site/src/manual/help-markdown.ts";
import { type ManualPage, manual } from "../../site/src/manual/pages.ts";
import { renderPage } from "../../site/src/manual/render-page.ts";
import { kwire } from "../cli/run.ts";

function makePage(slug: string, text: string): ManualPage {
  const markdown = `# Title\n\n${text}`;
  return { slug, name: "", about: "", file: "", markdown, ...renderPage(markdown, "docs/a.md", "../../") };
}

test.each([
  ['js title="<a>.mjs"', "let a;", '<div class="snippet-title">&lt;a&gt;.mjs</div>'],
  ['js title="a.mjs"', "let a;", "<code><i>let</i> a;</code>"],
  [
    'diff title="a.mjs"',
    " a - b\n-<c\n@@\n+d",
    "> a - b\n<del><span>-</span>&lt;c</del>\n<i>@@</i>\n<ins><span>+</span>d</ins></pre>",
  ],
  ["console", "$ a \\\n  b\n1 $ <\n$ c", ">$ <code>a \\\n  b</code><samp>\n1 $ &lt;\n</samp>$ <code>c</code></pre>"],
  ["console", "only output", "<code>only output</code>"],
])("a block of %s has the markup for %j", (info, text, html) => {
  expect(makePage("a", `\`\`\`${info}\n${text}\n\`\`\``).html).toContain(html);
});

test("a table in output gets cells, and keeps its text", () => {
  const text = "Result:\n       a      b  c\nrow 1  x (1)  y  z\nThe end.";
  expect(outputHtml(text)).toContain('row 1  <span class="output-cells"><span>x (1)  </span>');
  expect(outputHtml(text).replace(/<.*?>/g, "")).toBe(text);
});

test("a row whose last cells are blank keeps its columns", () => {
  expect(outputHtml("     a  b  c\nrow  x  y")).toContain("<span>x  </span><span>y</span><span></span></span>");
});

test.each(["  a  b  c\n  d  e  f", "     a  b  c\nrow  x     z", "     a  b  c\nrow  w  x  y  z"])(
  "%j isn't a table with named rows",
  (text) => {
    expect(outputHtml(text)).toBe(text);
  },
);

test("llms.txt has each page of the manual in one part", () => {
  const parts = renderLlmsText()
    .split("\n## ")
    .filter((part) => part.startsWith("The manual"));
  const findParts = (slug: string): string[] =>
    parts.filter((part) => part.includes(`(docs/${slug}/index.md)`)).map((part) => part.split("\n")[0]!);
  expect(manual.filter(({ slug }) => findParts(slug).length !== 1)).toEqual([]);
  expect(["codecs", "codecs-reference", "commands"].flatMap(findParts)).toEqual([
    "The manual: tasks",
    "The manual: details",
    "The manual: details",
  ]);
});

const [index, ...commands] = commandPages;

test("the index links to each command and sub-command, but to no hidden one", () => {
  const slugs = commands.map(({ slug }) => slug);
  expect(index!.html.match(/(?<=href="..\/..\/docs\/)[^"]+(?=\/")/g)).toEqual(slugs);
  expect(slugs).toContain("commands/test-broker");
  expect(slugs).not.toContain("commands/completion-complete");
});

test.each(commands)("the page of $name has every word of its help", async ({ name, sections }) => {
  const { stdout } = await kwire(["help", ...name.split(" ").slice(1), "--all"]);
  const words = stdout.replace(/^Usage:|^\S.*:$|.*display help for command/gm, "").split(/\s+/);
  const pageText = sections.map(({ text }) => text).join(" ");
  expect(words.length).toBeGreaterThan(10);
  expect(words.filter((word) => !pageText.includes(word))).toEqual([]);
});

test.each([
  ["A * and <b> for --only.", "A \\* and \\<b> for `--only`."],
  ["Forms:\n  a    one\n       more\n  b cd two\nThe end.", "Forms:\n- `a`: one\n  more\n- `b cd`: two\n\nThe end."],
  ["Examples:\n  a b   why\n  c |\n    d", '```sh title="why"\na b\n```\n\n```sh\nc |\n    d\n```'],
  ["Example:\n  a\n      why", '```sh title="why"\na\n```'],
])("the help text %j keeps its structure", (text, markdown) => {
  const help = { path: [], group: "", description: "", usage: "", parameters: [], commands: [], text };
  expect(renderHelpMarkdown(help)).toContain(markdown);
});
