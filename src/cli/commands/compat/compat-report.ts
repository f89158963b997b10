import { type Negotiated, nearestGuesses, type ReleaseGuess } from "../../../core/catalog/index.ts";
import { type ServerWords, type UnusedApis, unusedApis } from "../../../inspect/render/index.ts";
import { style } from "../../io/style.ts";
import { table } from "../../io/table.ts";
import { prose } from "../../io/wrap.ts";

/**
 * Returns the versions that a client and a server use: a table of the APIs that they have in common, then the other
 * APIs.
 */
export function negotiationText(title: string, rows: readonly Negotiated[], words: ServerWords): string {
  const common = rows.filter(({ version }) => version !== undefined);
  const used = common.map(({ apiKey, name, client, server, version }) => ({
    key: apiKey,
    API: name ?? "?",
    version: version!,
    client: String(client),
    [words.serverName]: String(server),
  }));
  return [
    `${style("bold", title)}: ${common.length} of ${rows.length} APIs can be used`,
    "",
    table(used),
    ...unusedApis(rows, words).flatMap(wrapped),
  ].join("\n");
}

/** Returns a list after its title. */
function wrapped({ title, names }: UnusedApis): string[] {
  return [`${title}:`, `  ${prose(names.join(", "))}`, ""];
}

/** Returns the rows for `--json`: ranges are text, missing values are null. */
export function negotiationJson(rows: readonly Negotiated[]): object[] {
  return rows.map(({ apiKey, name = null, client, server, version = null, reason = null }) => ({
    apiKey,
    name,
    version,
    client: client ? String(client) : null,
    server: server ? String(server) : null,
    reason,
  }));
}

/** Returns the most similar releases for `--json`. */
export function guessJson(guesses: readonly ReleaseGuess[]): object[] {
  return nearestGuesses(guesses).map(({ release, listener, unstable, distance, sameCount, differences, unset }) => ({
    release,
    listener,
    unstable,
    exact: distance === 0,
    sameCount,
    unset,
    differences: differences.map(({ apiKey, name = null, advertised, expected }) => ({
      apiKey,
      name,
      advertised: advertised ? String(advertised) : null,
      expected: expected ? String(expected) : null,
    })),
  }));
}
