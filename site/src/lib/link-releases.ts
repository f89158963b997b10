import { formatReleases } from "kafka-wire/internal/render";
import { catalog, type Subject } from "./catalog.ts";

/** Returns the releases that have a version as HTML; empty if they aren't known. Their pages only list APIs. */
export function linkReleases({ api, schemas }: Subject, version: number, root: string): string {
  const releases = catalog.releasesOf(schemas[0]!.name, version);
  const link = (release: string): string => `<a href="${root}releases/${release}/">${release}</a>`;
  return releases ? formatReleases(releases, api ? link : String) : "";
}
