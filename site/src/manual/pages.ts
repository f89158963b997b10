import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../lib/library/module.ts";
import { type RenderedPage, renderPage } from "./render-page.ts";

/** A file in `docs/`, with its row in the README's table. */
export interface ManualPage extends RenderedPage {
  slug: string;
  name: string;
  /** Code is in backticks. */
  about: string;
  markdown: string;
}

const ROW = /^\| \[([^\]]+)\]\(docs\/([\w-]+)\.md\) \| (.+) \|$/gm;

const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");

/** The pages of the manual, in the order of the README's table. */
export const manual: readonly ManualPage[] = Array.from(read("README.md").matchAll(ROW), ([, name, slug, about]) => {
  const markdown = read(`docs/${slug}.md`);
  return { slug: slug!, name: name!, about: about!, markdown, ...renderPage(markdown, "../../") };
});
