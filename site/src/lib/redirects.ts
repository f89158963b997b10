import { REMOVED_PAGES } from "../manual/moved.ts";
import { subjects } from "./catalog.ts";
import { releases } from "./compat.ts";
import { recordFormats } from "./record-formats.ts";

/** Pages of the library's reference that are gone, by the page that replaces them. */
const MOVED: Readonly<Record<string, readonly string[]>> = {
  "kafka-wire/": ["kwire", "error", "trace", "protocol", "recognize", "render", "input"],
  "schema/": ["layout", "codec", "files"],
  "records/": ["compression"],
  "": ["edit", "generate", "words"],
};

/** Pages that only lead to another one, by path. They work on any static host. */
export const redirects: readonly { folder: string; html: string }[] = [
  ...REMOVED_PAGES.map(({ slug, address }) => redirect(`docs/${slug}/`, `../../${address}`)),
  ...Object.entries(MOVED).flatMap(([to, slugs]) => slugs.map((slug) => redirect(`library/${slug}/`, `../${to}`))),
  redirect("releases/", `${releases.at(-1)}/`),
  // People guess these addresses from those of the messages. A fork's message keeps its name.
  ...recordFormats
    .filter(({ title }) => !subjects.some(({ name }) => name === title))
    .flatMap(({ title, slug, magics }) => [
      redirect(`${title}/`, `../formats/${slug}/`),
      ...magics.map((magic) =>
        redirect(`${title}/v${magic}/`, `../../formats/${slug}/${magic === magics.at(-1) ? "" : `#v${magic}`}`),
      ),
    ]),
];

function redirect(folder: string, href: string): { folder: string; html: string } {
  const html = `<!doctype html><html lang="en"><meta charset="utf-8"><meta http-equiv="refresh" content="0; url=${href}">
<meta name="robots" content="noindex"><title>Moved – kwire</title><a href="${href}">This page has moved.</a></html>\n`;
  return { folder, html };
}
