import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../lib/library/module.ts";
import { project } from "../lib/project.ts";
import { type ListedPage, PAGES } from "./contents.ts";
import { fillAddresses } from "./fill-addresses.ts";
import { type RenderedPage, renderPage } from "./render-page.ts";

/** A page of the manual, with its content. */
export interface ManualPage extends ListedPage, RenderedPage {
  markdown: string;
}

/** The pages of the manual, in the order of its contents. */
export const manual: readonly ManualPage[] = PAGES.map((page) => {
  const markdown = fillAddresses(readFileSync(join(ROOT, page.file), "utf8"), project);
  return { ...page, markdown, ...renderPage(markdown, page.file, "../../") };
});
