import type { ProjectAddresses } from "../../../src/core/text/index.ts";

const FROM_NPM = `## From npm

\`\`\`shell
npm install -g kafka-wire
kwire serve
\`\`\`

To add the library and the command to a project instead, run \`npm install kafka-wire\`.

`;

/** Puts kwire's addresses into a document's instructions for installing. A second call changes nothing. */
export function fillAddresses(markdown: string, { repository, gitSource, isPublished }: ProjectAddresses): string {
  if (!repository) return markdown;
  const filled = markdown.replace(/^Below, `URL` is .*\n\n/m, "").replaceAll("git+URL", gitSource);
  if (!isPublished) return filled;
  return filled
    .replace(", and isn't on npm yet", "")
    .replace(/^The package isn't on the npm registry yet\. (.*\n\n)/m, `$1${FROM_NPM}`);
}
