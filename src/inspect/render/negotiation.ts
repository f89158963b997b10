import { type ApiHistory, listenersOf, type Negotiated, type ReleaseGuess } from "../../core/catalog/index.ts";
import { apiText } from "./release-guess.ts";

/** APIs that a client and a server can't use together, grouped by reason. */
export interface UnusedApis {
  title: string;
  names: string[];
}

/** Text and facts about the server. */
export interface ServerWords {
  /** Kind of server: `broker`. */
  serverName: string;
  /** Returns the servers of its release that support an API; by default, none are known. */
  listenersAt?: (apiKey: number) => readonly string[];
}

/**
 * Describes a server that is only known by its ApiVersions response.
 * @param guess the release that it looks most like
 */
export function describeGuessedServer(history: ApiHistory, guess: ReleaseGuess | undefined): ServerWords {
  const listenersAt = (apiKey: number): readonly string[] => {
    if (guess?.distance !== 0) return [];
    const listeners = listenersOf(history, apiKey, guess.release);
    // If its own kind of server can have the API, this one isn't configured for it.
    return listeners.includes(guess.listener) ? [] : listeners;
  };
  return { serverName: "server", listenersAt };
}

/** Groups the APIs that a client and a server can't use together by reason. Empty groups are omitted. */
export function unusedApis(
  rows: readonly Negotiated[],
  { serverName, listenersAt = () => [] }: ServerWords,
): UnusedApis[] {
  const without = (reason: Negotiated["reason"]): Negotiated[] => rows.filter((row) => row.reason === reason);
  const isElsewhere = ({ apiKey }: Negotiated): boolean => listenersAt(apiKey).length > 0;
  const clientOnly = without("only the client supports it");
  const groups = [
    {
      title: "No version in common",
      names: without("no version in common").map((row) => `${apiText(row)} (${row.client} and ${row.server})`),
    },
    { title: "Only the client supports", names: clientOnly.filter((row) => !isElsewhere(row)).map(apiText) },
    {
      title: `Only on other servers, not on this ${serverName}`,
      names: clientOnly.filter(isElsewhere).map((row) => `${apiText(row)} (${listenersAt(row.apiKey).join(", ")})`),
    },
    { title: `Only the ${serverName} supports`, names: without("only the server supports it").map(apiText) },
  ];
  return groups.filter(({ names }) => names.length > 0);
}
