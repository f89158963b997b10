// `kwire show librdkafka`
import { groupsOf } from "../../core/collections/index.ts";
import { counted } from "../../core/text/index.ts";
import {
  describeChecks,
  describeReleases,
  describeRemedies,
  describeWrappers,
  findKnownLibrary,
  type KnownLibrary,
  type KnownProblem,
} from "../../troubleshoot/known-problems/index.ts";
import { formatSiteLink } from "../io/served-site.ts";
import { style } from "../io/style.ts";
import type { Terminal } from "../io/terminal.ts";
import { prose } from "../io/wrap.ts";
import { usage } from "./arguments.ts";

const HEADINGS: Readonly<Record<KnownProblem["harm"], string>> = {
  lost: "Lost records",
  duplicated: "Duplicates",
  reordered: "Records out of order",
  stalled: "Stalls",
  stopped: "Stops with an error",
  other: "Other failures",
};
const ORDINARY_HARMS =
  "This only lists the library's own faults. With any library, you can lose records with `acks` below `all`, or if you commit before you process. " +
  "Without idempotence, a retry can store a record twice. To test your own settings, see `kwire tap --help`.";
const LABEL_COLUMNS = 10;

/**
 * Prints the known problems of a client library. Returns false if the name isn't that of one.
 * @param text its name, or `kafkajs@2.2.4`
 * @param rest may be its release. That selects nothing, because each problem names the releases that were tried
 * @param part the flag that selects a part of a page: `json`
 */
export async function showLibrary(
  terminal: Terminal,
  text: string,
  rest: readonly string[],
  part: string | undefined,
): Promise<boolean> {
  const [, name, release = rest[0]] = /^(.+?)(?:(?:@|==)(v?\d[\d.]*))?$/s.exec(text) ?? [];
  const library = findKnownLibrary(name ?? "");
  if (!library || !rest.every((word) => /^v?\d+(?:\.\d+)*$/.test(word))) return false;
  if (part !== undefined && part !== "json") throw usage("show", `--${part} needs an API or a message, got ${name}`);
  await (part ? terminal.writeJson(library) : terminal.print(renderLibrary(library, name!, release)));
  return true;
}

function renderLibrary(library: KnownLibrary, askedName: string, askedRelease: string | undefined): string {
  const { problems, caveat } = library;
  const lead = [summarize(library), caveat, describeWrappers(library, askedName), warnOfRelease(library, askedRelease)]
    .filter(Boolean)
    .join(" ");
  const sections = groupsOf(problems, ({ harm }) => harm).flatMap((group) => [
    style("bold", HEADINGS[group[0].harm]),
    ...group.map((problem) => renderProblem(problem, library)),
  ]);
  const origin =
    "A language model wrote these texts from the library's source, and its maintainers haven't reviewed them.";
  const link = formatSiteLink("Causes, steps to repeat them and upstream's reports", `clients/${library.name}/`);
  return `${[prose(lead), prose(ORDINARY_HARMS), ...sections, prose(`${describeChecks(library)} ${origin}`), link].join("\n\n")}\n`;
}

function summarize({ title, problems }: KnownLibrary): string {
  const losses = problems.filter(({ harm }) => harm === "lost");
  const otherCount = problems.length - losses.length;
  const confirmedCount = losses.filter(({ realKafka }) => realKafka).length;
  const evidence = confirmedCount === losses.length ? "" : `${confirmedCount} of them `;
  const others = otherCount > 0 ? ` It found ${counted(otherCount, "other problem")}.` : "";
  if (losses.length === 0)
    return `kwire found no lost records with ${title}, which doesn't prove that it loses none.${others}`;
  return `kwire found ${counted(losses.length, "way")} to lose records with ${title}, ${evidence}confirmed on real Kafka.${others}`;
}

function warnOfRelease({ release, problems }: KnownLibrary, asked: string | undefined): string {
  const tested = [release, ...problems.flatMap(({ releases }) => releases.map((trial) => trial.release))];
  return asked === undefined || tested.includes(asked.replace(/^v/, "")) ? "" : `We didn't test release ${asked}.`;
}

function renderProblem(problem: KnownProblem, library: KnownLibrary): string {
  const { title, conditions, realKafka } = problem;
  const rows = realKafka
    ? [
        ...formatRows(
          "When",
          conditions.map((condition) => `- ${prose(condition)}`),
        ),
        ...describeRemedies(problem).flatMap(([label, text]) => formatRows(label, [prose(text)])),
        ...formatRows("Releases", [prose(describeReleases(problem, library))]),
      ]
    : formatRows("When", [prose(`${conditions.join(" ")} Only seen on the simulated cluster. No remedy was tried.`)]);
  return [`  ${prose(title)}`, ...rows].join("\n");
}

function formatRows(label: string, texts: readonly string[]): string[] {
  return texts.map((text, i) => `    ${(i === 0 ? label : "").padEnd(LABEL_COLUMNS)}${text}`);
}
