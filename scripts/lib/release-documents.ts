// What a release changes in the documents that GitHub and npm show as they are.
import { fillAddresses } from "../../site/src/manual/fill-addresses.ts";
import { formatInstallCommand, type ProjectAddresses } from "../../src/core/text/index.ts";

/** Text that is only true before the launch. */
const CHECKOUT_ONLY = /`\.\/kwire|on npm yet/;

/**
 * Makes the README's first screen lead to the site and to npm, if the package is published. A later call only updates the site's address.
 * @throws Error if a passage that it replaces has changed
 */
export function toPublishedReadme(readme: string, addresses: ProjectAddresses): string {
  if (!addresses.isPublished) return readme;
  const siteLink = `**[Open the site](${addresses.homepage})**`;
  const installation = `With npx, type \`npx kafka-wire\` wherever you see \`kwire\`. To install \`kwire\`, run \`${formatInstallCommand(addresses)}\`. There are [other ways to install it]`;
  const launched = fillAddresses(readme, addresses)
    .replace(/^```shell\nnpm start .*?```/ms, `${siteLink}, which needs no installation, or run a command:`)
    .replace(/^\*\*\[Open the site\]\(.*?\)\*\*/m, siteLink)
    .replace(/In a checkout, .*\[install it\]/, installation)
    .replaceAll("`./kwire ", "`npx kafka-wire ");
  const leftover = CHECKOUT_ONLY.exec(launched)?.[0];
  if (leftover || !launched.includes(siteLink))
    throw new Error(
      `README.md: couldn't replace "${leftover ?? "npm start"}". Update scripts/lib/release-documents.ts`,
    );
  return launched;
}

/** Makes the changelog's first section that of a version. */
export function dateChangelog(changelog: string, version: string, date: string): string {
  return changelog.replace(/^## .*\n(?:\nThe next release is .*\n)?/m, `## ${version} - ${date}\n`);
}
