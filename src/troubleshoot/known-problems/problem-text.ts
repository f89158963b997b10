// The sentences about a known problem, for the command, the site and the reports to maintainers.
import { counted } from "../../core/text/index.ts";
import type { KnownLibrary, KnownProblem, Remedy, UpstreamThread, WrapperFinding } from "./known-problem.ts";

const MATCH_LABELS: Readonly<Record<UpstreamThread["match"], string>> = {
  cause: "Same cause",
  symptom: "Only the same symptom",
  related: "Related, but neither the same cause nor the same symptom",
};

/** Stands for the remedy, if a wrapper allows none of those that were tried. */
export const NO_WRAPPER_REMEDY = "We don't know one for this wrapper.";

/** What a list of conditions proves. */
export const CONDITIONS_NOTE = "A problem's conditions are enough to cause it, and others may cause it too.";

/** Where the faults came from. Some problems need none. */
export const FAULTS_NOTE = "We injected the named faults.";

/** Who hasn't checked the results of a library. */
export const REVIEW_NOTE = "The library's maintainers haven't reviewed this page.";

/** A paragraph with its label: `Cost`. */
export type LabelledText = readonly [label: string, text: string];

/** Says what each remedy is, what it costs, and how its tries ended. Those that didn't help come last. */
export function describeRemedies({ remedies, inWrapper }: KnownProblem): LabelledText[] {
  if (inWrapper?.applies === false && !inWrapper.remedy) return [];
  if (inWrapper?.remedy !== undefined) return [["Remedy", inWrapper.remedy || NO_WRAPPER_REMEDY]];
  if (remedies.length === 0) return [["Remedy", "None was tried."]];
  const helpful = remedies.filter(({ result }) => result !== "failed");
  const failed = remedies.filter(({ result }) => result === "failed");
  const helpfulRows = helpful.flatMap((remedy, i): LabelledText[] => {
    const doubt = remedy.result === "unproven" ? " That is too rare, so this remedy is unproven." : "";
    return [
      [i === 0 ? "Remedy" : "Or", remedy.text],
      ["Cost", remedy.cost],
      ["Tries", describeTries(remedy) + doubt],
    ];
  });
  return [
    ...(helpful.length > 0 ? helpfulRows : [["Remedy", "None of those that we tried avoided it."] as const]),
    ...failed.map(
      (remedy): LabelledText => [
        isWorse(remedy) ? "Worse" : "No help",
        `This didn't avoid it: ${remedy.text} ${describeTries(remedy)}`,
      ],
    ),
  ];
}

/** Returns the remedy to try first. */
export function findBestRemedy({ remedies, inWrapper }: KnownProblem): string | undefined {
  if (inWrapper?.remedy !== undefined) return inWrapper.remedy || undefined;
  return remedies.find(({ result }) => result === "proven")?.text;
}

/** Says what a wrapper's source shows about a problem, and how its runs ended. */
export function describeWrapperFinding({ finding, source, runs }: WrapperFinding): string {
  const results = runs.map(({ label, without, with: withRemedy }) => {
    const remedied = withRemedy ? `, and in ${withRemedy.failures} of ${withRemedy.tries} with the remedy` : "";
    return `With ${label}, it showed in ${without.failures} of ${without.tries} tries${remedied}.`;
  });
  return `${finding} See \`${source}\`. ${results.join(" ") || "We didn't run that."}`;
}

/** Small counts differ by chance, so it must have failed more than twice as often. */
function isWorse({ without, with: withRemedy }: Remedy): boolean {
  return withRemedy.failures > 2 * without.failures;
}

function describeTries({ release, without, with: withRemedy }: Remedy): string {
  return `In ${release}, the problem showed in ${withRemedy.failures} of ${withRemedy.tries} tries with this, and in ${without.failures} of ${without.tries} without it.`;
}

/** Says in which releases of its library a problem showed, and claims nothing about the others. */
export function describeReleases({ releases }: KnownProblem, library: KnownLibrary): string {
  if (releases.length === 0) return `Seen in ${library.release}. No other release was tried.`;
  const seen = releases.filter(({ failures }) => failures > 0).map(({ release }) => release);
  const unseen = releases
    .filter(({ failures }) => failures === 0)
    .map(({ release, tries }) => `${release} (${tries === 1 ? "1 try" : `${tries} tries`})`);
  return [
    seen.length > 0 && `Seen in ${seen.join(", ")}.`,
    unseen.length > 0 && `Not seen in ${unseen.join(", ")}, which doesn't rule out a race.`,
    "No other release was tried.",
  ]
    .filter(Boolean)
    .join(" ");
}

/** Says what a thread has in common with a problem: `Same cause`. */
export function labelThread({ match }: UpstreamThread): string {
  return MATCH_LABELS[match];
}

/** Says what the checks covered, and that they prove no absence. */
export function describeChecks({ title, release, checks }: KnownLibrary): string {
  return (
    `On ${checks.date}, kwire ran ${counted(checks.tested, "check")} with ${title} ${release} on a simulated cluster. ` +
    "They look for lost records, duplicates and stalls under faults. They can miss a problem, so they don't prove that there is no other."
  );
}

/** Names a library in a sentence: `kafkajs`, or `the Apache Kafka Java client`. */
export function nameLibrary({ name, title }: KnownLibrary): string {
  return title === name ? title : `the ${title}`;
}

/** Says how the library was tested if it has wrappers, or nothing. */
export function describeWrappers(library: KnownLibrary): string {
  const { wrappers, testedWrapper, wrapper } = library;
  if (wrappers.length === 0) return "";
  const name = nameLibrary(library);
  const tested = testedWrapper ? `${name} through ${testedWrapper}, and name its releases` : `${name} itself`;
  return wrapper ? `We tested ${tested}.` : `We tested ${tested}. Wrappers can have other defaults.`;
}
