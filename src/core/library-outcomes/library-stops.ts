// Turns the recorded outcomes of the real libraries into sentences for the site's "Fields".

import { groupsByKey } from "../collections/index.ts";
import { listed } from "../text/index.ts";
import { listStoppedLibraries, type Oddity } from "./library-outcomes.ts";

const ODDITIES: readonly Oddity[] = ["null", "empty", "negative"];

/**
 * Says which libraries stop at which values of a response's field, or nothing.
 * @param schemaPath such as `Topics.Configs`
 */
export function describeLibraryStops(message: string, schemaPath: string): string {
  if (!message.endsWith("Response")) return "";
  const path = `${message.replace(/Response$/, "")}.${schemaPath}`.replace(/\.[A-Z]/g, (start) => start.toLowerCase());
  const stops = ODDITIES.flatMap((oddity) =>
    listStoppedLibraries(path, oddity).map(({ name, release }) => ({
      oddity,
      library: `${name} ${release.split(".", 2).join(".")}`,
    })),
  );
  const nameValues = (name: string): string =>
    stops.flatMap(({ library, oddity }) => (library === name ? oddity : [])).join(" or ");
  const sentences = [...groupsByKey([...new Set(stops.map(({ library }) => library))], nameValues)].map(
    ([values, libraries]) => `${listed(libraries)} ${libraries.length > 1 ? "stop" : "stops"} if this is ${values}.`,
  );
  return sentences.length > 0 ? `In a successful response, ${sentences.join(" ")}` : "";
}
