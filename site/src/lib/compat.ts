import { apiHistory, BROKERS, defaultCatalog, type MatrixRow, releaseMatrix } from "../../../src/core/catalog/index.ts";
import { apiGroups } from "./api-groups.ts";

/** Kafka's releases. A catalogue of one's own schemas has none, so this is always the shipped one. */
export const history = apiHistory(defaultCatalog().history!);

/** All releases, oldest first. */
export const releases: readonly string[] = history.releases;

const rows = new Map(releaseMatrix(history, releases, { listeners: BROKERS }).map((row) => [row.name, row]));

/** What brokers support in each release, in the groups of the navigation. */
export const matrix: readonly { title: string; rows: readonly MatrixRow[] }[] = apiGroups
  .map(({ title, apis }) => ({ title, rows: apis.flatMap(({ name }) => rows.get(name) ?? []) }))
  .filter((group) => group.rows.length > 0);
