import { readFileSync } from "node:fs";
import { extname, join } from "node:path";
import results from "../../catalog/clients/results.json" with { type: "json" };
import type { ClientResults } from "../../site/src/clients/results.ts";
import { listOutcomes } from "../../site/src/clients/table.ts";
import { type AddressKeys, parseAddresses } from "../../src/core/text/index.ts";
import {
  describeRemedies,
  describeWrappers,
  type KnownLibrary,
  type KnownProblem,
  labelThread,
  listWrappers,
} from "../../src/troubleshoot/known-problems/index.ts";
import { ROOT } from "./repository.mjs";

type Manifest = AddressKeys & { version: string };

const FENCE = "```";

/** Writes a confirmed problem as a report for its library's maintainers. The comment at its top is for the sender. */
export function renderReport(library: KnownLibrary, problem: KnownProblem, manifest: Manifest): string {
  const { id, title, conditions, realKafka, cause, place, releases, upstream = [], reportedAt, documented } = problem;
  const { isPublished } = parseAddresses(manifest);
  const warning =
    isPublished || problem.program ? "" : " kwire isn't on npm yet, so attach its tarball (npm run package).";
  const wrapper = listWrappers(library).find(({ name }) => name === problem.wrapper);
  const destination = `The tracker is <${wrapper?.tracker ?? library.tracker}>.${warning}`;
  const threads = upstream.map((thread) => `${labelThread(thread)}: [${thread.name}](${thread.url}) ${thread.says}`);
  const counts = releases.map(
    ({ release, failures, tries }) => `${release}: it happened in ${failures} of ${tries} tries`,
  );
  return [
    `<!-- ${id}. ${reportedAt ? `Already reported: ${reportedAt}` : destination} -->`,
    `# ${title}`,
    "A language model wrote this analysis from your source, and may be wrong about the cause. The counts are from runs on real Kafka.",
    "## When it happens",
    formatList(conditions),
    "These conditions are enough to cause it, and others may cause it too.",
    documented && `This is partly documented. [Your manual](${documented.url}) ${documented.says}`,
    "## What we saw",
    !problem.program && "“The tap” is a proxy that injected the faults in front of real Kafka.",
    realKafka,
    formatList(counts),
    ["No other release was tried.", library.testedWrapper && !wrapper && describeWrappers(library)]
      .filter(Boolean)
      .join(" "),
    "## Likely cause",
    `${cause} See \`${place}\`${place.includes(" in ") ? "" : ` in ${library.release}`}.`,
    "## Steps to repeat it",
    problem.program ? formatProgram(problem.program) : formatCommands(library, problem, manifest),
    "## Workaround",
    formatList(describeRemedies(problem).map(([label, text]) => `**${label}:** ${text}`)),
    ...(threads.length > 0 ? ["## Earlier reports", formatList(threads)] : []),
  ]
    .filter(Boolean)
    .join("\n\n");
}

function formatList(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join("\n");
}

function formatProgram(file: string): string {
  const source = readFileSync(join(ROOT, "examples/losses", file), "utf8");
  const language = extname(file).slice(1).replace("mjs", "js");
  return `Save this as \`${file}\`. Its first lines say how to run it.\n\n${FENCE}${language}\n${source}${FENCE}`;
}

function formatCommands({ name }: KnownLibrary, { commands, page }: KnownProblem, manifest: Manifest): string {
  const checks = (results as ClientResults).checks;
  const { reason, exchanges = [] } = listOutcomes(checks, name, "fail", "timeout").find(({ id }) =>
    page.endsWith(`#${id}`),
  )!;
  const { homepage, isPublished } = parseAddresses(manifest);
  const install = isPublished
    ? `Install Node 26 or later for [kwire](${homepage})`
    : "Install kwire from the attached tarball with `npm install --global`";
  // Without --yes, npx would ask its question into the file of a redirected command.
  const program = isPublished ? `npx --yes kafka-wire@${manifest.version}` : "kwire";
  const script = commands.map((command) => command.replace(/^kwire(?= )/, program)).join("\n");
  return [
    `${install}, and run these commands in an empty folder. They need no broker, because kwire simulates one with the faults. The adapter is a small program with all the client's settings. A race may need several runs.`,
    `${FENCE}sh\n${script}\n${FENCE}`,
    `The check fails: ${reason} This excerpt has the faults, the errors and the last requests. \`a-0\` is partition 0 of topic \`a\`.`,
    `${FENCE}text\n${exchanges.join("\n")}\n${FENCE}`,
  ].join("\n\n");
}
