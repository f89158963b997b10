import type { MessageType } from "../schema/index.ts";
import type { ApiGuide, PackedApiError } from "./api-guide.ts";

/** A field in the catalogue. It has Kafka's own properties, as written by `npm run catalog`. */
export interface PackedField {
  name: string;
  type: string;
  versions?: string;
  nullableVersions?: string;
  taggedVersions?: string;
  flexibleVersions?: string;
  tag?: number;
  mapKey?: boolean;
  zeroCopy?: boolean;
  ignorable?: boolean;
  default?: string;
  entityType?: string;
  fields?: PackedField[];
  /** Position in the text of the message, if the catalogue stores that text. */
  range?: [start: number, end: number];
}

/** The fields of a schema. */
export interface PackedFields {
  fields: PackedField[];
  commonStructs?: PackedStruct[];
}

/** A message in the catalogue, without its fields. */
export interface PackedHead {
  name: string;
  type: MessageType;
  apiKey?: number;
  listeners?: string[];
  validVersions: string;
  deprecatedVersions?: string;
  flexibleVersions?: string;
  /** The header version for each range of versions: `{ "0-1": "1", "2+": "2" }`. */
  headerVersions?: Record<string, string>;
  latestVersionUnstable?: boolean;
  /** Full text of the schema, if it is kept word for word. */
  text?: string;
}

/** A message in the catalogue. */
export interface PackedSchema extends PackedHead, PackedFields {}

/** A common struct in the catalogue. */
export interface PackedStruct {
  name: string;
  versions: string;
  fields: PackedField[];
  range?: [start: number, end: number];
}

/** The form of a schema in one or more releases. Its {@link PackedFields} are in a line of `catalogParts`. */
export type PackedForm = [first: string, last: string, head: PackedHead, fieldsAt: number];

/** A message in the package. */
export interface PackedMessage {
  /** The newest form of its schema. */
  newest: PackedForm;
  /** The line of `catalogParts` with the older forms, a list of {@link PackedForm}, oldest first. */
  pastAt?: number;
}

/**
 * The part of the catalogue that is always needed. The others are in `catalogParts`, a line of JSON each, and are only
 * parsed when they are needed.
 */
export interface PackedCatalog {
  /** The newest patch of each release that has schemas, oldest first: `3.9.2`. */
  releases: string[];
  /** Every message that a release ever had. */
  messages: PackedMessage[];
  /** Versions of each API in releases without schemas, by release. */
  early: Record<string, Record<string, string>>;
  /** The line of `catalogFacts` for each fact. */
  factsAt: Record<keyof PackedFacts, number>;
}

/** The facts besides the schemas. */
export interface PackedFacts {
  /** The jar of a message and the file in it, by its name; `kafka-clients/common/message/NAME.json` by default. */
  files: Record<string, string>;
  /** Numbers of the KIPs that changed a message, by its name and version. */
  kips: Record<string, Record<string, number[]>>;
  /** The schemas that are kept word for word, by the line of their fields. */
  schemaTexts: Record<number, string>;
  errors: PackedError[];
  /** The errors that each API can return, the most common first. */
  apiErrors: Record<string, PackedApiError[]>;
  /** Enumerations and bit fields: purpose, whether the numbers are bits, and names. */
  namedValues: Record<string, [about: string, isBits: 0 | 1, values: [value: string, name: string, about: string][]]>;
  /** The enumeration or bit field of each field that has one, by message and dotted path. */
  valueFields: Record<string, Record<string, string>>;
  /** Dotted paths of the fields that contain times, by message. */
  timeFields: Record<string, string[]>;
}

/** The texts about APIs, versions and KIPs. */
export interface CatalogTexts {
  /** Guides by API name. */
  guides: Record<string, ApiGuide>;
  /** For each error in {@link PackedFacts.apiErrors}: why the API returns it, and what to do. */
  reasons: Record<string, [cause: string, action: string][]>;
  /** Changes in a version that its fields don't show, by message and version. */
  versionNotes: Record<string, Record<string, string>>;
  /** KIPs by number. `page` is the end of the address, if it isn't the usual one. */
  kips: Record<string, { title: string; page?: string }>;
}

/**
 * The descriptions of a message, then of each of its {@link packedPaths}. A number is the index of a shared sentence.
 *
 * `catalog-words.ts` has the catalogue's texts as lines of JSON, so you only need to parse the lines you use. First
 * come the {@link CatalogTexts}, then the words of each message, then the shared sentences. They are separate from the
 * schemas, because similar texts compress well and a page can load them later.
 */
export type PackedWords = readonly (string | number)[];

/** An error code in the package. */
export type PackedError = [
  code: number,
  name: string,
  retriable: 0 | 1,
  about: string,
  since: string | undefined,
  lastSent: string | undefined,
  formerNames: { name: string; until: string }[],
];

/** Returns the dotted paths of all fields that a message ever had, in the order of its descriptions. */
export function packedPaths(schemas: readonly PackedFields[]): string[] {
  const paths = new Set<string>();
  const visit = (fields: readonly PackedField[], parent: string): void => {
    for (const { name, fields: inner = [] } of fields) {
      const path = parent === "" ? name : `${parent}.${name}`;
      paths.add(path);
      visit(inner, path);
    }
  };
  for (const { fields, commonStructs = [] } of schemas) {
    visit(fields, "");
    for (const struct of commonStructs) visit(struct.fields, struct.name);
  }
  return [...paths];
}
