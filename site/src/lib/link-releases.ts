import { describeReleases } from "../../../src/inspect/render/index.ts";
import { catalog, type Subject } from "./catalog.ts";

/** Returns the releases that have a version as HTML; empty if they aren't known. Their pages only list APIs. */
export function linkReleases({ api, schemas }: Subject, version: number, root: string): string {
  const link = (release: string): string => `<a href="${root}releases/${release}/">${release}</a>`;
  return describeReleases(catalog, schemas[0]!.name, version, api ? link : String) ?? "";
}
