import type { Catalog } from "./catalog.ts";

/**
 * The version that Kafka writes, for the messages whose newest version it never writes.
 * @source Kafka 4.4.0, `ControlRecordUtils`, `GroupCoordinatorRecordHelpers`
 */
const WRITTEN_VERSIONS: Readonly<Record<string, number>> = { LeaderChangeMessage: 0, GroupMetadataValue: 3 };

/**
 * Returns the version to show or suggest if the user names none: the newest one that Kafka writes.
 * @throws KwireError `unknown-message`
 */
export function defaultVersionOf(catalog: Catalog, messageName: string): number {
  const written = catalog.versions(messageName).find((version) => version === WRITTEN_VERSIONS[messageName]);
  return written ?? catalog.newestVersion(messageName);
}
