import {
  type Api,
  type Catalog,
  formatVersions,
  isInPatchGap,
  PATCH_GAP,
  prefixOfMessage,
  type VersionReleases,
} from "../../core/catalog/index.ts";
import type { Specimen } from "../../core/protocol/index.ts";
import { type MessageSchema, VersionRange } from "../../core/schema/index.ts";
import type { PagePreset } from "../edit/index.ts";
import { findReleases } from "./first-releases.ts";
import { counted } from "./words/index.ts";

/** A fact on a page: its label and value. */
export interface Fact {
  label: string;
  value: string;
  /** The value without removed versions, for a page that shows them elsewhere. */
  short?: string;
}

/** Returns the facts on an API's page, in order. */
export function apiFacts(catalog: Catalog, api: Api, request: Specimen, response: Specimen): Fact[] {
  const { schema, version } = request.layout;
  return [
    { label: "API key", value: String(api.apiKey) },
    { label: "Encoded at", value: `v${version}` },
    { label: "Flexible versions", value: String(schema.flexibleVersions) },
    { label: "Headers", value: `req v${request.headerVersion}, resp v${response.headerVersion}` },
    versionsFact("Request versions", catalog, api.request),
    versionsFact("Response versions", catalog, api.response),
    { label: "Request size", value: counted(request.bytes.length, "byte") },
    { label: "Response size", value: counted(response.bytes.length, "byte") },
    ...(schema.listeners.length > 0 ? [{ label: "Listeners", value: schema.listeners.join(", ") }] : []),
    ...releaseFacts(catalog, schema.name, version),
  ];
}

/** Returns the facts on the page of any other message. */
export function messageFacts(catalog: Catalog, { layout, bytes }: Specimen): Fact[] {
  const { schema, version } = layout;
  const artifact = catalog.artifactOf(schema.name);
  const key = schema.apiKey === undefined ? [] : [{ label: keyLabel(schema), value: String(schema.apiKey) }];
  const prefix = prefixOfMessage(schema, version);
  return [
    { label: "Kind", value: schema.type },
    ...key,
    { label: "Encoded at", value: `v${version}` },
    { label: "Flexible versions", value: String(schema.flexibleVersions) },
    versionsFact("Versions", catalog, schema),
    { label: "Size", value: counted(bytes.length, "byte") },
    ...(prefix.length > 0
      ? [{ label: "Comes after", value: prefix.map(([name, type]) => `${name} ${type}`).join(", ") }]
      : []),
    ...(artifact ? [{ label: "Comes with", value: artifact }] : []),
    ...releaseFacts(catalog, schema.name, version),
  ];
}

/** `4-18; 0-3 removed`. */
function versionsFact(label: string, catalog: Catalog, { name }: MessageSchema): Fact {
  const current = currentVersions(catalog, name);
  const removed = catalog.versions(name).filter((version) => !current.contains(version));
  if (removed.length === 0) return { label, value: String(current) };
  const lost = `${formatVersions(removed)} removed`;
  return current.isEmpty ? { label, value: lost } : { label, value: `${current}; ${lost}`, short: String(current) };
}

/** Returns the versions of a message that the catalogue's release has, also under a later name. */
export function currentVersions(catalog: Catalog, messageName: string): VersionRange {
  const own = catalog.messages.get(messageName);
  if (own) return own.validVersions;
  const isLeft = (version: number): boolean => catalog.releasesOf(messageName, version)?.removedIn === undefined;
  const left = catalog.versions(messageName).filter(isLeft);
  return left.length === 0 ? VersionRange.none : VersionRange.of(left[0]!, left.at(-1)!);
}

/** Returns the next name of an API, and the release that introduced it; undefined if it still has this name. */
export function renameOfApi(catalog: Catalog, { request }: Api): { api: Api; release: string } | undefined {
  const rename = catalog.history?.renameOf(request.name);
  return rename && { api: catalog.apiOf(catalog.message(rename.name))!, release: rename.release };
}

/** `Kafka 2.8 renamed this API to ListOffsets.` Undefined if it still has this name. */
export function renameText(catalog: Catalog, api: Api): string | undefined {
  const rename = renameOfApi(catalog, api);
  return rename && `Kafka ${rename.release} renamed this API to ${rename.api.name}.`;
}

function releaseFacts(catalog: Catalog, name: string, version: number): Fact[] {
  const value = describeReleases(catalog, name, version);
  return value ? [{ label: "Kafka releases", value }] : [];
}

/**
 * Says which releases have a version of a message; undefined if the catalogue has no history.
 * @param format formats the name of each minor release
 */
export function describeReleases(
  catalog: Catalog,
  messageName: string,
  version: number,
  format?: (release: string) => string,
): string | undefined {
  const releases = findReleases(catalog, messageName, version);
  const exception = isInPatchGap(messageName, version) ? `, except ${PATCH_GAP.release}` : "";
  return releases && formatReleases(releases, format) + exception;
}

/**
 * `2.7 and later`, `0.8.0 to 3.9, removed in 4.0`, `3.9 and later, stable since 4.0`.
 * @param format formats the name of each release
 */
function formatReleases(
  { first, last, removedIn, stableFrom }: VersionReleases,
  format: (release: string) => string = String,
): string {
  const end = removedIn === undefined ? " and later" : first === last ? "" : ` to ${format(last)}`;
  const stable =
    stableFrom === undefined ? ", never stable" : stableFrom === first ? "" : `, stable since ${format(stableFrom)}`;
  return `${format(first)}${end}${stable}${removedIn === undefined ? "" : `, removed in ${format(removedIn)}`}`;
}

function keyLabel(schema: MessageSchema): string {
  return schema.type === "metadata"
    ? "Record type"
    : schema.type.startsWith("coordinator")
      ? "Coordinator type"
      : "API key";
}

/** Returns the first paragraph of a page. It describes the sample, and how the version affects its bytes. */
export function openingParagraph(
  flexible: boolean,
  version: number,
  framed: boolean,
  preset: PagePreset = "smallest",
): string {
  const subject = framed ? "the request and the response" : "the message";
  const unedited =
    "Both were recorded on the wire, and no byte was edited. IDs, offsets and times differ on your cluster.";
  const sample = {
    smallest:
      `This page encodes the smallest legal instance of ${subject}: numeric fields are zero, strings and byte arrays are ` +
      "empty, every array carries exactly one sample element, and any records field holds one empty 61-byte RecordBatch v2.",
    recorded: `This page shows a request that a real Kafka cluster accepted, and the response. ${unedited}`,
    refused: `This page shows a request that a real Kafka cluster refused, and the response. ${unedited}`,
    realistic:
      `This page encodes ${subject} with made-up values in every field. Each value is guessed from its field's name, ` +
      "so Kafka may never write them together.",
  }[preset];
  const meaning = flexible
    ? `Version ${version} is a flexible version, so every struct is terminated by a uvarint tagged-field count and strings ` +
      "and arrays carry compact length-plus-one prefixes."
    : `Version ${version} isn't a flexible version, so strings carry int16 lengths, byte arrays and arrays carry int32 ` +
      "lengths, and there are no tagged fields.";
  const size = framed ? " Sizes below include the leading int32 size prefix." : "";
  return `${sample} ${meaning}${size}`;
}

/** Returns the title of a message's bytes: `VoteRequest v2, request header v2, 83 bytes on the wire`. */
export function caption(specimen: Specimen): string {
  const { layout, direction, headerVersion, bytes } = specimen;
  const size = counted(bytes.length, "byte");
  if (direction === undefined) return `${layout.name} v${layout.version}, ${size}`;
  return `${layout.name} v${layout.version}, ${direction} header v${headerVersion}, ${size} on the wire`;
}
