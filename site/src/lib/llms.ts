// The site's index for language models, llms.txt.

import { listRuleAreas } from "../../../src/core/rules/index.ts";
import { allGotchas } from "../../../src/inspect/gotchas/index.ts";
import {
  FAULTS_NOTE,
  findBestRemedy,
  type KnownLibrary,
  listKnownLibraries,
} from "../../../src/troubleshoot/known-problems/index.ts";
import { PARTS, type PageLink } from "../manual/contents.ts";
import { apis, otherMessages } from "./catalog.ts";
import { releases } from "./compat.ts";
import { formats } from "./formats.ts";
import { guideList } from "./guides.ts";
import { entries } from "./library/entries.ts";
import { examples } from "./library/examples.ts";
import { overviewPages } from "./reference-markdown.ts";

function renderManualPart(title: string, pages: readonly PageLink[]): string {
  const links = pages.map(({ name, slug, about }) => `- [${name}](docs/${slug}/index.md): ${about}`);
  return `## The manual: ${title.toLowerCase()}\n\n${links.join("\n")}`;
}

function linkLosses({ name, problems }: KnownLibrary): string[] {
  return problems
    .filter(({ harm, realKafka }) => harm === "lost" && realKafka)
    .map((problem) => {
      const remedy = findBestRemedy(problem);
      return `- [${problem.wrapper ?? name}: ${problem.title}](${problem.page}): Fault: ${problem.fault}${remedy ? ` Remedy: ${remedy}` : ""}`;
    });
}

/** Writes llms.txt. */
export function renderLlmsText(): string {
  const link = (name: string, version: number): string =>
    `- [${name}](${name}/index.md), [v${version}](${name}/v${version}/index.md)`;
  const newestRelease = releases.at(-1);
  const areas = listRuleAreas();
  return `# kwire

> The workbench for the Kafka wire protocol: look up a message, find the wrong byte, and test your broker, codec or client.

## Start here

- [Write a client or a broker](docs/write/index.md): What to load, in which order to build, and which command to run after each step.
- [The whole specification](llms-full.txt): One fact and its address on each line. It is large, so search it.
- [The catalogue](catalog.json): Every schema, rule and format, for programs.

Each reference page has an index.md in its folder. Fetch/index.md covers all versions of Fetch, and Fetch/v12/index.md one version.
A version's folder also has its sample: request.bin, request.txt (the tree) and request.json (the value), and the same for the response. The files recorded-request.bin, recorded-response.json and so on are from an exchange with a real Kafka, and refused-… from a refusal, where one was recorded. Other messages have message.bin and so on.
Fetch/diff/12-13/ compares two versions, and releases/${newestRelease}/index.md lists what a Kafka release changed. A list of ${allGotchas().length} common mistakes is at gotchas/.

## Reference

${overviewPages.map(({ title, folder }) => `- [${title}](${folder}index.md)`).join("\n")}

## Guides

${guideList.map(({ title, slug, about }) => `- [${title}](guides/${slug}/index.md): ${about}`).join("\n")}

## Rules that clients and brokers must follow

${areas.map(({ id, title, about }) => `- [${title}](rules/${id}/index.md): ${about}`).join("\n")}

## How client libraries lose records, and how to avoid it

Default settings can lose records, and each library's page begins with them. The losses below happened on real Kafka. ${FAULTS_NOTE} The libraries' maintainers haven't reviewed the results. The page has the conditions of each, its remedy and the tested releases, and so has \`kwire show LIBRARY --json\`.

${listKnownLibraries().flatMap(linkLosses).join("\n")}

## Formats that no schema describes

${formats.map(({ slug, title, about }) => `- [${title}](formats/${slug}/index.md): ${about}`).join("\n")}

${PARTS.map(({ title, groups }) =>
  renderManualPart(
    title,
    groups.flatMap(({ pages }) => pages),
  ),
).join("\n\n")}
- [Troubleshoot](troubleshoot/): A page for each known problem, with its causes and fixes.

## The library, a page for each module with every export, signature and docstring

- [The library](library/): how it is installed, what values and errors are
${entries.map(({ name, slug, about }) => `- [${name}](library/${slug}/): ${about}`).join("\n")}

Whole programs with what they print: ${examples.map(({ id, entry, title }) => `[${title}](library/${entry}/#example-${id})`).join("; ")}.

## APIs, with their newest version

${apis.map(({ name, newest }) => link(name, newest)).join("\n")}

## Other messages

${otherMessages.map(({ name, defaultVersion }) => link(name, defaultVersion)).join("\n")}
`;
}
