// The rows of an API's table of fields by version.
import { formatVersions } from "../../../src/core/catalog/index.ts";
import type { FieldLayout } from "../../../src/core/layout/index.ts";
import {
  describeDefault,
  type FieldHistory,
  groupVersions,
  isNullable,
  linkFields,
  listFieldHistories,
} from "../../../src/inspect/render/index.ts";
import { catalog } from "./catalog.ts";

/** A field in all versions. */
export interface FieldRow {
  name: string;
  depth: number;
  /** Its row on the page of the newest version that has it. */
  href: string;
  types: Variant[];
  defaults: Variant[];
  tags: Variant[];
  spans: VersionSpan[];
}

/** A value of a property. It names its versions if the property has other values too. */
export interface Variant {
  text: string;
  versions: string;
}

/** Neighbouring versions in which a field is absent, present, or can be null. */
export interface VersionSpan {
  state: "absent" | "present" | "nullable";
  versions: number[];
}

/**
 * Lists the fields of a message, each before the fields of its struct.
 * @param id starts the anchors of the message's fields: `request`
 */
export function listFieldRows(message: string, id: string): FieldRow[] {
  return linkFields(listFieldHistories(catalog, message), id).map(({ history, depth, href }) => ({
    name: history.name,
    depth,
    href,
    types: listVariants(history, ({ typeName }) => typeName),
    defaults: listVariants(history, describeDefault),
    tags: listVariants(history, ({ tag }) => String(tag ?? "")),
    spans: listSpans(history, catalog.versions(message)),
  }));
}

function listVariants(history: FieldHistory, readText: (field: FieldLayout) => string): Variant[] {
  const groups = groupVersions(history.byVersion, readText);
  return groups
    .filter(({ value }) => value !== "")
    .map(({ value, versions }) => ({ text: value, versions: groups.length > 1 ? formatVersions(versions) : "" }));
}

function listSpans({ byVersion }: FieldHistory, versions: readonly number[]): VersionSpan[] {
  const spans: VersionSpan[] = [];
  for (const version of versions) {
    const field = byVersion.get(version);
    const presentState = field && isNullable(field.type) ? "nullable" : "present";
    const state = field ? presentState : "absent";
    const last = spans.at(-1);
    if (last?.state === state) last.versions.push(version);
    else spans.push({ state, versions: [version] });
  }
  return spans;
}
