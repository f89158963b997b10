import type { MessageSchema } from "../schema/index.ts";
import { VersionRange } from "../schema/index.ts";

/** A message's schema, which stayed the same for one or more releases. */
export interface SchemaForm {
  /** The first and the last of these releases: `2.3`, `2.6`. */
  first: string;
  last: string;
  readonly schema: MessageSchema;
}

/** The releases that have a version of a message. If its API was renamed, releases with either name count. */
export interface VersionReleases {
  /** The first release that has it. */
  first: string;
  /** The last release that has it. */
  last: string;
  /** The release that removed it; undefined if the newest one still has it. */
  removedIn: string | undefined;
  /**
   * The first release in which it is stable, so that servers advertise it by default; undefined if it was never stable.
   */
  stableFrom: string | undefined;
}

/** The data of a history. */
export interface HistoryFacts {
  /** Every minor release of Kafka, oldest first. */
  releases: readonly string[];
  /** The newest form of each message, by name. */
  newest: ReadonlyMap<string, SchemaForm>;
  /** Returns the older forms of a message, oldest first. */
  past: (name: string) => readonly SchemaForm[];
  /**
   * Versions of each API in releases without schemas, by release and by the API's current name: `{ "0.8.0": {
   * "Produce": "0" } }`.
   */
  early: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** The history of Kafka's messages: the schema of each message in each release. */
export class MessageHistory {
  readonly releases: readonly string[];
  /** Every name that a message ever had, in alphabetical order. */
  readonly names: readonly string[];
  readonly #newest: HistoryFacts["newest"];
  readonly #past: HistoryFacts["past"];
  readonly #early: HistoryFacts["early"];
  readonly #versions = new Map<string, ReadonlyMap<number, VersionReleases>>();

  constructor({ releases, newest, past, early }: HistoryFacts) {
    this.releases = releases;
    this.names = [...newest.keys()].sort();
    this.#newest = newest;
    this.#past = past;
    this.#early = early;
  }

  /** Returns the releases that have schemas. For older ones, only the versions of each API are known. */
  get schemaReleases(): readonly string[] {
    return this.releases.filter((release) => !(release in this.#early));
  }

  /** Returns the forms of a message's schema, oldest first; empty if no release has the message. */
  forms(name: string): readonly SchemaForm[] {
    const newest = this.#newest.get(name);
    return newest ? [...this.#past(name), newest] : [];
  }

  /** The newest form of a message's schema. Cheaper than {@link forms}. */
  newestForm(name: string): SchemaForm | undefined {
    return this.#newest.get(name);
  }

  /** Returns every version that a release ever had, in order, with its releases. */
  versions(name: string): ReadonlyMap<number, VersionReleases> {
    const known = this.#versions.get(name) ?? this.#findVersions(name);
    this.#versions.set(name, known);
    return known;
  }

  /** Returns the schema that defines a version. It comes from the last release that has the version. */
  schema(name: string, version: number): MessageSchema | undefined {
    return this.forms(name).findLast(({ schema }) => schema.validVersions.contains(version))?.schema;
  }

  /** Returns a message's schema in a release; undefined if the release doesn't have the message. */
  schemaAt(name: string, release: string): MessageSchema | undefined {
    return this.#formAt(name, release)?.schema;
  }

  #formAt(name: string, release: string): SchemaForm | undefined {
    const at = this.releases.indexOf(release);
    const newest = this.newestForm(name);
    if (!newest || at > this.releases.indexOf(newest.last)) return undefined;
    return at >= this.releases.indexOf(newest.first)
      ? newest
      : this.#past(name).find(({ first, last }) => this.#between(first, last).includes(release));
  }

  /** Returns the names of a release's messages. */
  namesAt(release: string): string[] {
    return this.names.filter((name) => this.#formAt(name, release) !== undefined);
  }

  /** Returns the versions of an API in a release without schemas. */
  earlyVersions(apiName: string, release: string): VersionRange {
    return VersionRange.parse(this.#early[release]?.[apiName] ?? "none") ?? VersionRange.none;
  }

  /** Returns the previous name of a request or response; undefined if it has only had this one. */
  formerName(name: string): string | undefined {
    const [oldest] = this.forms(name);
    if (!oldest || !/Request$|Response$/.test(name)) return undefined;
    const { apiKey, type } = oldest.schema;
    const before = this.releases[this.releases.indexOf(oldest.first) - 1];
    // There are no older schemas to search.
    if (before === undefined || before in this.#early) return undefined;
    return this.names.find((other) => {
      const last = this.newestForm(other)!;
      return last.last === before && last.schema.apiKey === apiKey && last.schema.type === type;
    });
  }

  /** Returns the next name of a request or response; undefined if this is the newest one. */
  laterName(name: string): string | undefined {
    const newest = this.newestForm(name);
    if (!newest || this.#after(newest.last) === undefined) return undefined;
    return this.names.find((other) => this.formerName(other) === name);
  }

  /** Returns the next name of a request or response, and the release that introduced it. */
  renameOf(name: string): { name: string; release: string } | undefined {
    const later = this.laterName(name);
    return later === undefined ? undefined : { name: later, release: this.forms(later)[0]!.first };
  }

  #findVersions(name: string): Map<number, VersionReleases> {
    const found = this.#versionsUntilRename(name);
    const later = this.laterName(name);
    if (later === undefined) return found;
    for (const [version, releases] of this.versions(later)) if (found.has(version)) found.set(version, releases);
    return found;
  }

  #versionsUntilRename(name: string): Map<number, VersionReleases> {
    const found = new Map<number, VersionReleases>();
    const former = this.formerName(name);
    const older = former === undefined ? this.#earlySpans(name) : this.#versionsUntilRename(former);
    for (const { first, last, schema } of this.forms(name)) {
      for (const version of schema.validVersions) {
        const known = found.get(version) ?? older.get(version);
        const stable = (release: string): boolean => !this.#isUnstable(name, version, release);
        found.set(version, {
          first: known?.first ?? first,
          last,
          removedIn: this.#after(last),
          stableFrom: known?.stableFrom ?? this.#between(first, last).find(stable),
        });
      }
    }
    return new Map([...found].sort(([a], [b]) => a - b));
  }

  #earlySpans(name: string): Map<number, VersionReleases> {
    const found = new Map<number, VersionReleases>();
    const newest = this.laterName(name) ?? name;
    const apiName = newest.replace(/(?:Request|Response)$/, "");
    if (apiName === newest) return found;
    for (const release of Object.keys(this.#early)) {
      for (const version of this.earlyVersions(apiName, release)) {
        const first = found.get(version)?.first ?? release;
        found.set(version, { first, last: release, removedIn: this.#after(release), stableFrom: first });
      }
    }
    return found;
  }

  /**
   * Whether a version is unstable in a release. Kafka marks the newest version of an API as unstable during
   * development.
   */
  #isUnstable(name: string, version: number, release: string): boolean {
    const request = this.schemaAt(name.replace(/Response$/, "Request"), release);
    return request?.latestVersionUnstable === true && request.validVersions.highest === version;
  }

  #between(first: string, last: string): readonly string[] {
    return this.releases.slice(this.releases.indexOf(first), this.releases.indexOf(last) + 1);
  }

  #after(release: string): string | undefined {
    return this.releases[this.releases.indexOf(release) + 1];
  }
}
