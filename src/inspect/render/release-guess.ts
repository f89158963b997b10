import { type ApiHistory, type Listener, nearestGuesses, type ReleaseGuess } from "../../core/catalog/index.ts";
import { counted } from "./words/index.ts";

/** A release and kind of server that an ApiVersions response may come from. */
export interface GuessText {
  title: string;
  /** The similarities or differences. */
  details: string[];
}

const SERVERS: Record<Listener, string> = {
  broker: "a broker",
  zkBroker: "a broker with ZooKeeper",
  controller: "a controller",
};

/** Maximum number of equally similar releases whose differences are shown. If there are more, only their names are. */
const MAX_DETAILED = 3;

/**
 * Describes which release a server looks like: those with the same versions, or the most similar ones with their
 * differences.
 * @param guesses result of `guessRelease`
 */
export function describeGuesses(history: ApiHistory, guesses: readonly ReleaseGuess[]): GuessText[] {
  const groups = new Map<string, { guess: ReleaseGuess; releases: string[] }>();
  for (const guess of nearestGuesses(guesses)) {
    const key = [serverText(guess), ...differenceTexts(guess)].join("\n");
    const group = groups.get(key);
    if (group) group.releases.push(guess.release);
    else groups.set(key, { guess, releases: [guess.release] });
  }
  return [...groups.values()].map(({ guess, releases }, i) => {
    const names = `Kafka ${releaseRuns(history, releases)}, ${serverText(guess)}`;
    const isExact = guess.distance === 0;
    const start = isExact ? "It looks like" : i > 0 ? "Equally similar is" : `${openingOf(guess)} The most similar is`;
    const title = `${start} ${names}${isExact && releases.length > 1 ? ", which advertise the same" : ""}`;
    const details = [sameText(guess), ...differenceTexts(guess), ...unsetTexts(guess)];
    return { title, details: i < MAX_DETAILED ? details : [] };
  });
}

/** Writes ascending releases as text: `3.3 or 3.4`, `2.0 to 2.2, 2.4`. */
function releaseRuns({ releases }: ApiHistory, named: readonly string[]): string {
  const runs: string[][] = [];
  for (const release of named) {
    const run = runs.at(-1);
    if (run && releases.indexOf(run.at(-1)!) === releases.indexOf(release) - 1) run.push(release);
    else runs.push([release]);
  }
  return runs.map((run) => (run.length > 2 ? `${run[0]} to ${run.at(-1)}` : run.join(" or "))).join(", ");
}

function serverText({ listener, unstable }: ReleaseGuess): string {
  return unstable ? `${SERVERS[listener]} with unstable API versions enabled` : SERVERS[listener];
}

function openingOf({ sameCount, differences }: ReleaseGuess): string {
  const otherCount = differences.filter(({ advertised }) => advertised).length;
  return sameCount < otherCount ? "It doesn't look like any Kafka release." : "No release matches exactly.";
}

function sameText({ sameCount, distance }: ReleaseGuess): string {
  return `advertises the same versions of ${distance === 0 ? "all " : ""}${counted(sameCount, "API")}`;
}

function differenceTexts({ release, differences }: ReleaseGuess): string[] {
  const lacking = differences.filter(({ advertised }) => !advertised);
  const other = differences.filter(({ advertised, expected }) => advertised && expected);
  const more = differences.filter(({ expected }) => !expected);
  const list = (verb: string, some: typeof differences, text: (difference: (typeof some)[0]) => string): string[] =>
    some.length === 0 ? [] : [`${verb} ${some.map((one) => `${apiText(one)} ${text(one)}`).join(", ")}`];
  return [
    ...list("doesn't have", lacking, ({ expected }) => String(expected)),
    ...list("has", other, ({ advertised, expected }) => `${advertised} (${release}: ${expected})`),
    ...list("also has", more, ({ advertised }) => String(advertised)),
  ];
}

function unsetTexts({ unset }: ReleaseGuess): string[] {
  return unset.length === 0 ? [] : [`doesn't have ${unset.join(" and ")}, like a broker without a metrics plug-in`];
}

/** Returns the name of an API, or its key if no release has it: `Fetch`, `API 999`. */
export function apiText({ apiKey, name }: { apiKey: number; name: string | undefined }): string {
  return name ?? `API ${apiKey}`;
}
