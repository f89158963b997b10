import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseAddresses } from "../../src/core/text/index.ts";
import { readManifest } from "../../src/live/package/index.ts";
import {
  describeRemedies,
  describeWrappers,
  type KnownLibrary,
  type KnownProblem,
  labelThread,
} from "../../src/troubleshoot/known-problems/index.ts";
import { ROOT } from "./repository.mjs";

const FENCE = "```";

/** Writes a confirmed problem as a report for its library's maintainers. The comment at its top is for the sender. */
export function renderReport(library: KnownLibrary, problem: KnownProblem): string {
  const { id, title, conditions, realKafka, cause, place, releases, upstream = [], reportedAt } = problem;
  const sameCause = upstream.find(({ match }) => match === "cause");
  const destination = sameCause ? `Consider adding it to ${sameCause.url}` : `Send it to ${library.tracker}`;
  const threads = upstream.map((thread) => `${labelThread(thread)}: [${thread.name}](${thread.url}) ${thread.says}`);
  const counts = releases.map(({ release, failures, tries }) => `${release}: ${failures} of ${tries} tries failed`);
  return [
    `<!-- ${id}. ${reportedAt ? `Already reported: ${reportedAt}` : destination} -->`,
    `# ${title}`,
    "A language model wrote this analysis from your source, and may be wrong about the cause. The counts are from runs on real Kafka.",
    "## When it happens",
    formatList(conditions),
    "## What we saw",
    realKafka,
    formatList(counts),
    ["No other release was tried.", library.testedWrapper && describeWrappers(library)].filter(Boolean).join(" "),
    "## Likely cause",
    `${cause} See \`${place}\`${place.includes(" in ") ? "" : ` in ${library.release}`}.`,
    "## Steps to repeat it",
    problem.program ? formatProgram(problem.program) : formatCommands(problem),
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
  const language = file.endsWith(".py") ? "python" : "js";
  return `Save this as \`${file}\`. Its first lines say how to run it.\n\n${FENCE}${language}\n${source}${FENCE}`;
}

function formatCommands({ commands }: KnownProblem): string {
  const { homepage } = parseAddresses(readManifest());
  const kwire = homepage ? `[kwire](${homepage}docs/install/)` : "kwire, a test tool for Kafka clients,";
  return [
    `Install ${kwire} and run these commands in an empty folder. They need no broker, because kwire simulates one with the faults. The last one prints the requests and responses of the failure. A race may need several runs.`,
    `${FENCE}sh\n${commands.join("\n")}\n${FENCE}`,
    "“The tap” is kwire's proxy, which injected the faults in front of real Kafka.",
  ].join("\n\n");
}
