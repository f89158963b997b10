import { PAGES } from "../../site/src/manual/contents.ts";
import { fillAddresses } from "../../site/src/manual/fill-addresses.ts";
import { formatInstallCommand, type ProjectAddresses } from "../../src/core/text/index.ts";

/** Code, which has no links, or a relative link with its optional title. */
const CODE_OR_LINK = /```.*?```|`[^`\n]*`|\]\((?!\w+:|#)([^\s()#]+)(#[^\s()]*)?(?: "([^"\n]*)")?\)/gs;

/**
 * Rewrites the README's instructions for a reader who has no checkout.
 * @throws Error if a passage that it replaces has changed
 */
export function rewriteReadme(readme: string, addresses: ProjectAddresses): string {
  const passages: [RegExp, string][] = [
    [/^npm start +(#.*)\nnpm test .*/m, `${formatInstallCommand(addresses)}\nkwire serve   $1`],
    [/^In a checkout, type `\.\/kwire`.*/m, "For other ways to get kwire, see [Install](docs/install.md)."],
  ];
  let text = fillAddresses(readme, addresses);
  for (const [passage, replacement] of passages) {
    if (!passage.test(text)) throw new Error(`README.md: expected ${passage}. Update scripts/lib/packed-documents.ts`);
    text = text.replace(passage, replacement);
  }
  return text;
}

/** Points the links of a document in the root folder to the site, or else to the files of the release's tag. */
export function makeLinksAbsolute(markdown: string, { repository, homepage }: ProjectAddresses, tag: string): string {
  return markdown.replace(CODE_OR_LINK, (written, file: string | undefined, hash = "", title = "") => {
    if (!file) return written;
    // As on the site, a title names a page that has no Markdown file.
    if (homepage && title.startsWith("/")) return `](${homepage}${title.slice(1)})`;
    const page = PAGES.find((listed) => listed.file === file);
    if (homepage && page) return `](${homepage}docs/${page.slug}/${hash})`;
    return `](${repository}/${/\.(?:png|svg|gif|jpg)$/.test(file) ? "raw" : "blob"}/${tag}/${file}${hash})`;
  });
}
