import { type Catalog, formatVersions, resolveMessageName } from "../core/catalog/index.ts";
import { KwireError } from "../core/error/index.ts";
import { VersionRange } from "../core/schema/index.ts";
import type { GeneratedMessage } from "./message-module.ts";

/** Versions to generate: all versions of the release, only the newest, or a range. */
export type VersionChoice = "all" | "latest" | VersionRange;

/**
 * Looks up messages by name. An API's name selects its request and its response.
 * @param names if empty, all messages of the release. `Fetch:12` or `Fetch:4-12` selects versions for one name
 * @param choice versions for names that don't select their own
 * @throws KwireError `unknown-message` with similar names; `unknown-version` if a message that you named has none of
 * the versions
 */
export function chooseMessages(catalog: Catalog, names: readonly string[], choice: VersionChoice): GeneratedMessage[] {
  if (names.length === 0)
    return [...catalog.messages.keys()].flatMap((name) => {
      const versions = choose(catalog, name, choice);
      return versions.length > 0 ? [{ name, versions }] : [];
    });
  const chosen = new Map<string, Set<number>>();
  for (const text of names) {
    const [, named = "", range = ""] = /^((?:[^:]|::)*):?(.*)$/.exec(text)!;
    const { name: ownName = named, version } = resolveMessageName(catalog, named) ?? {};
    const versionText = range || String(version ?? "");
    const own = versionText === "" ? choice : parseVersions(versionText);
    if (own === undefined) throw new KwireError(`invalid version range: ${range}`, { code: "unknown-version" });
    for (const name of messagesOf(catalog, ownName)) {
      const versions = choose(catalog, name, own);
      if (versions.length === 0) {
        const has = formatVersions(catalog.versions(name));
        throw new KwireError(`expected ${name} v${has}, got v${own}`, { code: "unknown-version" });
      }
      const known = chosen.get(name) ?? new Set();
      chosen.set(name, known);
      for (const version of versions) known.add(version);
    }
  }
  return Array.from(chosen, ([name, versions]) => ({ name, versions: [...versions].sort((a, b) => a - b) }));
}

/** Parses `all`, `latest`, `12`, `4-12` or `12+`; undefined for any other text. */
export function parseVersions(text: string): VersionChoice | undefined {
  if (text === "all" || text === "latest") return text;
  return VersionRange.parse(text.replaceAll("v", ""));
}

function choose(catalog: Catalog, name: string, choice: VersionChoice): number[] {
  const all = [...catalog.versions(name)];
  // A range also selects removed versions.
  if (choice instanceof VersionRange) return all.filter((version) => choice.contains(version));
  const valid = catalog.messages.get(name)?.validVersions ?? VersionRange.none;
  const released = all.filter((version) => valid.contains(version));
  // A removed message only has removed versions.
  const versions = released.length > 0 || catalog.messages.has(name) ? released : all;
  return choice === "all" ? versions : versions.slice(-1);
}

function messagesOf(catalog: Catalog, name: string): string[] {
  const message = catalog.findApi(name) ? undefined : catalog.findMessage(name);
  if (message) return [message.name];
  const api = catalog.api(name);
  return [api.request.name, api.response.name];
}
