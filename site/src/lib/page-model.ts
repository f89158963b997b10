import type { ApiError, ApiGuide } from "../../../src/core/catalog/index.ts";
import { frameSpecimen, messageSpecimen, type Specimen } from "../../../src/core/protocol/index.ts";
import { listApiRules, type ProtocolRule } from "../../../src/core/rules/index.ts";
import { isRecordedPreset, type PagePreset } from "../../../src/inspect/edit/index.ts";
import { type Gotcha, gotchasOf } from "../../../src/inspect/gotchas/index.ts";
import {
  apiFacts,
  type Fact,
  messageFacts,
  openingParagraph,
  renameText,
  type VersionStep,
} from "../../../src/inspect/render/index.ts";
import { describeExchange, fillSpecimen, findExchange, requireExchange } from "../../../src/inspect/samples/index.ts";
import { catalog, type Subject } from "./catalog.ts";
import { historyOf } from "./history.ts";
import { listOfferedPresets } from "./samples.ts";

/** All that a reference page shows. */
export interface PageModel {
  name: string;
  /** Whether it is a request and its response. */
  isApi: boolean;
  version: number;
  /** In order, with the removed ones. */
  versions: readonly number[];
  about: string;
  opening: string;
  facts: Fact[];
  /** The sample on this page. */
  preset: PagePreset;
  /** The samples that its switch offers. */
  presets: PagePreset[];
  /** What happened, if the sample was recorded. */
  story: string | undefined;
  /** The error in the sample `refused`. */
  refusedError: string | undefined;
  specimens: Specimen[];
  history: VersionStep[];
  flexible: readonly number[];
  /** Versions that the newest release lacks. */
  removed: readonly number[];
  notes: string[];
  /** How to use the API; undefined for other messages, and for some APIs that Kafka has removed. */
  guide: ApiGuide | undefined;
  /** The errors that the API can return at this version. */
  errors: ApiError[];
  /** What the sender and the receiver must do at this version. */
  rules: ProtocolRule[];
  /** The most particular first. */
  gotchas: Gotcha[];
}

/** The page of a subject at a version, with one of its samples. */
export function pageOf(subject: Subject, version: number, preset: PagePreset = "smallest"): PageModel {
  const { name, api, about, versions } = subject;
  const smallest = specimensOf(subject, version);
  const specimens = smallest.map((specimen) => fillSpecimen(catalog, specimen, preset));
  const { layout } = smallest[0]!;
  return {
    name,
    isApi: api !== undefined,
    version,
    versions,
    about,
    opening: openingParagraph(layout.flexible, version, api !== undefined, preset),
    facts: factsOf(subject, specimens),
    preset,
    presets: [...new Set([...listOfferedPresets(subject, version), preset])],
    story: isRecordedPreset(preset) ? describeExchange(requireExchange(catalog, layout, preset)) : undefined,
    refusedError: findExchange(catalog, layout, "refused")?.error,
    specimens,
    history: historyOf(subject),
    flexible: flexibleOf(subject),
    removed: versions.filter((other) => removedIn(subject, other) !== undefined),
    notes: notesOf(subject, version),
    guide: api && catalog.guideOf(name),
    errors: api ? catalog.errorsOf(name, version) : [],
    rules: listApiRules(name, version),
    gotchas: gotchasOf(smallest),
  };
}

function factsOf({ api }: Subject, specimens: readonly Specimen[]): Fact[] {
  const [first, second] = specimens as [Specimen, Specimen];
  const facts = api ? apiFacts(catalog, api, first, second) : messageFacts(catalog, first);
  // The groups of the navigation say it of the others.
  const hasListeners = !first.layout.schema.listeners.includes("broker");
  return facts
    .filter(({ label }) => label !== "Listeners" || hasListeners)
    .map(({ label, value, short }) => ({ label, value: short ?? value }));
}

/** The samples of a subject's messages at a version: of an API those of request and response. */
export function specimensOf({ name, api }: Subject, version: number): Specimen[] {
  if (!api) return [messageSpecimen(catalog, name, version)];
  return (["request", "response"] as const).map((direction) => frameSpecimen(catalog, api, direction, version));
}

/** The versions with compact lengths and tagged fields. */
export function flexibleOf({ versions, schemas }: Subject): number[] {
  return versions.filter((version) => catalog.layout(schemas[0]!.name, version).flexible);
}

/** The release that removed a version; undefined if the newest one has it. */
export function removedIn({ schemas }: Subject, version: number): string | undefined {
  return catalog.releasesOf(schemas[0]!.name, version)?.removedIn;
}

function notesOf(subject: Subject, version: number): string[] {
  const { api } = subject;
  const notes: string[] = [];
  const removed = removedIn(subject, version);
  const renamed = api && renameText(catalog, api);
  if (renamed) notes.push(renamed);
  if (removed !== undefined) notes.push(`Kafka ${removed} removed this version.`);
  if (!api) return notes;
  if (api.latestVersionUnstable && version === api.versions.highest)
    notes.push(`Version ${version} is unstable: brokers offer it only if you enable unstable versions.`);
  return notes;
}
