// The text of `kwire show LIBRARY`: one screen, or all the details.
import { groupsOf } from "../../core/collections/index.ts";
import { counted, listed } from "../../core/text/index.ts";
import {
  CONDITIONS_NOTE,
  DEFAULT_LABELS,
  describeChecks,
  describeDefault,
  describeDefaultEvidence,
  describeReleases,
  describeRemedies,
  describeWrapperFinding,
  describeWrappers,
  FAULTS_NOTE,
  findBestRemedy,
  type KnownLibrary,
  type KnownProblem,
  NO_WRAPPER_REMEDY,
  nameLibrary,
  REVIEW_NOTE,
  summarizeDefaults,
} from "../../troubleshoot/known-problems/index.ts";
import { formatSiteLink } from "../io/served-site.ts";
import { style } from "../io/style.ts";
import { prose, wrap } from "../io/wrap.ts";

const HEADINGS: Readonly<Record<KnownProblem["harm"], string>> = {
  lost: "Lost records",
  duplicated: "Duplicates",
  reordered: "Records out of order",
  stalled: "Stalls",
  stopped: "Stops with an error",
  other: "Other failures",
};
const DEFAULTS_HEADING = "Defaults: these are documented choices, not bugs";
const LABEL_COLUMNS = 9;
const SCREEN = { lines: 40, columns: 80 };

/** Renders the defaults and each loss. Confirmed duplicates follow, as far as the screen has room for them. */
export function renderLibraryScreen(library: KnownLibrary, askedRelease: string | undefined): string {
  const { problems, wrapper } = library;
  const replacedIds = wrapper ? problems.map(({ replaces }) => replaces) : [];
  const confirmed = problems.filter(
    (problem) => problem.mainCondition && !replacedIds.includes(problem.id) && (wrapper || !problem.wrapper),
  );
  const lossCount = confirmed.filter(({ harm }) => harm === "lost").length;
  for (let count = confirmed.length; ; count--) {
    const screen = renderScreen(library, askedRelease, confirmed.slice(0, count), count < confirmed.length);
    if (wrap(screen, SCREEN.columns).trimEnd().split("\n").length <= SCREEN.lines) return screen;
    // No loss may be left out, so the empty lines go instead.
    if (count === lossCount) return screen.replaceAll("\n\n", "\n");
  }
}

function renderScreen(
  library: KnownLibrary,
  askedRelease: string | undefined,
  shown: readonly KnownProblem[],
  omitsDuplicates: boolean,
): string {
  const { defaults, problems, wrapper } = library;
  const rows = defaults.flatMap((row) => formatRows(DEFAULT_LABELS[row.id], [describeDefault(row)], "  "));
  const tested = wrapper
    ? `, with ${nameLibrary(library)}${shown.some((problem) => problem.wrapper) ? " or this wrapper" : ""}`
    : "";
  const sections = groupsOf(shown, ({ harm }) => harm).map((group) => [
    style("bold", `${HEADINGS[group[0].harm]}: confirmed on real Kafka${tested}`),
    ...group.flatMap(summarizeProblem),
  ]);
  const hasLoss = shown.some(({ harm }) => harm === "lost");
  const caveat = hasLoss
    ? "Other triggers may exist."
    : "kwire found no other way to lose records, but it may have missed one.";
  const otherCount = problems.length - shown.length;
  const others = otherCount > 0 ? `, and ${counted(otherCount, "more problem")}` : "";
  const rest = `Add --verbose for ${omitsDuplicates ? "duplicates and other problems" : `the details${others}`}.`;
  const notes = [shown.length > 0 && FAULTS_NOTE, REVIEW_NOTE, caveat, rest];
  return joinBlocks([
    [prose(describeLead(library, askedRelease))],
    [style("bold", DEFAULTS_HEADING), ...rows],
    ...sections,
    [prose(notes.filter(Boolean).join(" "))],
  ]);
}

function summarizeProblem(problem: KnownProblem): string[] {
  const { title, mainCondition, fault, documented, inWrapper } = problem;
  const heading = `  ${prose(documented ? `${title} (documented)` : title)}`;
  if (inWrapper?.applies === false) return [heading, ...formatRows("Avoided", [inWrapper.finding])];
  const remedy = findBestRemedy(problem) ?? NO_WRAPPER_REMEDY;
  return [
    heading,
    ...formatRows("When", [inWrapper?.mainCondition ?? mainCondition!]),
    ...formatRows("Fault", [fault!]),
    ...formatRows("Remedy", [remedy]),
  ];
}

/** Renders the defaults and all problems, with their evidence. */
export function renderLibraryDetails(library: KnownLibrary, askedRelease: string | undefined): string {
  const { name, defaults, problems, caveat } = library;
  const rows = defaults.flatMap((row) =>
    formatRows(DEFAULT_LABELS[row.id], [describeDefault(row), describeDefaultEvidence(row)], "  "),
  );
  const sections = groupsOf(problems, ({ harm }) => harm).flatMap((group) => [
    [style("bold", HEADINGS[group[0].harm])],
    ...group.map((problem) => renderProblem(problem, library)),
  ]);
  const origin =
    "A language model wrote these texts from the library's source, and its maintainers haven't reviewed them.";
  const notes = [
    problems.some(({ fault }) => fault) && FAULTS_NOTE,
    CONDITIONS_NOTE,
    !library.wrapper && describeWrappers(library),
    describeChecks(library),
    caveat,
    origin,
  ];
  return joinBlocks([
    [prose(describeLead(library, askedRelease))],
    [style("bold", DEFAULTS_HEADING), ...rows],
    ...(library.wrapper
      ? [[prose(`${describeWrappers(library)} Some remedies below use that API instead of yours.`)]]
      : []),
    ...sections,
    [prose(notes.filter(Boolean).join(" "))],
    [formatSiteLink("Causes, steps to repeat them and upstream's reports", `clients/${name}/`)],
  ]);
}

function describeLead(library: KnownLibrary, askedRelease: string | undefined): string {
  const sentences = [summarizeDefaults(library), warnOfRelease(library, askedRelease), describeOrigin(library)];
  return sentences.filter(Boolean).join(" ");
}

function describeOrigin(library: KnownLibrary): string {
  const { wrapper, wrappers, problems } = library;
  if (wrapper)
    return `It's built on ${nameLibrary(library)}.${wrapper.wasRun ? "" : " We read its source, but didn't run it."}`;
  const owners = problems.flatMap((problem) => problem.wrapper ?? []);
  if (owners.length > 0) return `Wrappers differ, and more can be lost with ${listed(owners)}.`;
  return wrappers.length > 0 ? `Wrappers differ: \`kwire show ${wrappers[0]}\`` : "";
}

function warnOfRelease({ release, problems, wrapper }: KnownLibrary, asked: string | undefined): string {
  // The library's releases are also those of the wrapper that it was tested with.
  const hasOwnReleases = wrapper !== undefined && !wrapper.isInChecks;
  const tried = problems
    .filter((problem) => (problem.wrapper !== undefined) === hasOwnReleases)
    .flatMap(({ releases }) => releases);
  const known = [wrapper?.release ?? release, ...tried.map((trial) => trial.release)];
  const isAsked = (name: string): boolean => `${name}.`.startsWith(`${asked?.replace(/^v/, "")}.`);
  return asked === undefined || known.some(isAsked) ? "" : `We didn't test release ${asked}.`;
}

function renderProblem(problem: KnownProblem, library: KnownLibrary): string[] {
  const { title, conditions, fault, realKafka, documented, wrapper, inWrapper } = problem;
  const heading = `  ${prose(wrapper ? `${wrapper}: ${title}` : title)}`;
  if (!realKafka)
    return [
      heading,
      ...formatRows("When", [`${conditions.join(" ")} Only seen on the simulated cluster. No remedy was tried.`]),
    ];
  return [
    heading,
    ...formatRows("When", conditions, "    ", "- "),
    ...(fault ? formatRows("Fault", [fault]) : []),
    ...(inWrapper ? formatRows("Wrapper", [describeWrapperFinding(inWrapper)]) : []),
    ...describeRemedies(problem).flatMap(([label, text]) => formatRows(label, [text])),
    ...formatRows("Releases", [describeReleases(problem, library)]),
    ...(documented ? formatRows("Manual", [`This is documented. Its manual ${documented.says}`, documented.url]) : []),
  ];
}

function formatRows(label: string, texts: readonly string[], indent = "    ", bullet = ""): string[] {
  return texts.map((text, i) => `${indent}${(i === 0 ? label : "").padEnd(LABEL_COLUMNS)}${bullet}${prose(text)}`);
}

function joinBlocks(blocks: readonly (readonly string[])[]): string {
  return `${blocks.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}
