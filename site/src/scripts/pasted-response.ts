// What a pasted ApiVersions response says of its server. Fetched when somebody first pastes one.
import {
  type ApiHistory,
  type ApiVersionRanges,
  cautions,
  guessRelease,
  negotiate,
  supportedVersions,
} from "../../../src/core/catalog/index.ts";
import { readApiVersions } from "../../../src/core/protocol/index.ts";
import { type MessageSchema, VersionRange } from "../../../src/core/schema/index.ts";
import {
  describeGuessedServer,
  describeGuesses,
  type GuessText,
  type UnusedApis,
  unusedApis,
} from "../../../src/inspect/render/index.ts";

/** What the page shows about a client and this server. */
export interface Met {
  texts: GuessText[];
  /** Undefined if there is nothing to compare. */
  title: string | undefined;
  rows: { name: string; href: string | undefined; version: string; range: string }[];
  groups: UnusedApis[];
}

interface Facts {
  history: ApiHistory;
  /** The schema of ApiVersionsResponse. */
  schema: MessageSchema;
}

let facts: Facts | undefined;

/** Compares a client of a release with the server that sent an ApiVersions response, in hex or JSON. */
export async function meetResponse(client: string, text: string): Promise<Met> {
  facts ??= await load();
  const { history, schema } = facts;
  let versions: ApiVersionRanges;
  const texts: GuessText[] = [];
  try {
    const read = readApiVersions(schema, new TextEncoder().encode(text));
    versions = read.versions;
    if (read.errorCode !== 0) return only(`The response has error ${read.errorCode}`, read.warnings);
    if (read.warnings.length > 0) texts.push({ title: "Kafka brokers never send this", details: read.warnings });
  } catch (error) {
    if (!(error instanceof Error && "reason" in error)) throw error;
    const { hint } = error as Error & { hint?: string };
    return only(error.message, hint ? [hint] : []);
  }
  const guesses = versions.size > 0 ? guessRelease(history, versions) : [];
  const rows = negotiate(history, supportedVersions(history, client), versions);
  const used = rows.filter(({ version }) => version !== undefined);
  return {
    texts: [...describeGuesses(history, guesses), ...cautions(rows).map((title) => ({ title, details: [] })), ...texts],
    title: `Client ${client} and this server: ${used.length} APIs in common`,
    rows: used.map(({ apiKey, name, server, version }) => ({
      name: name ?? `API ${apiKey}`,
      href: name && `../${name}/v${version}/`,
      version: `v${version}`,
      range: String(server),
    })),
    groups: unusedApis(rows, describeGuessedServer(history, guesses[0])),
  };
}

function only(title: string, details: string[]): Met {
  return { texts: [{ title, details }], title: undefined, rows: [], groups: [] };
}

/** Ranges of versions lost their class in JSON. */
async function load(): Promise<Facts> {
  const answer = await fetch(`${document.body.dataset.root}compat.json`);
  return JSON.parse(await answer.text(), (_key, value) =>
    typeof value?.highest === "number" ? VersionRange.of(value.lowest, value.highest) : value,
  );
}
