import type { VersionRange } from "../../schema/index.ts";
import type { ApiHistory } from "./api-history.ts";
import { type ServerOptions, supportedVersions } from "./supported-versions.ts";

/** Versions of an API in a release. */
export interface MatrixCell {
  /** Undefined if the release doesn't have the API. */
  range: VersionRange | undefined;
  /**
   * Whether the versions differ from those of the previous release in the matrix. Always false for the first release.
   */
  isNew: boolean;
}

/** An API and its versions in several releases. */
export interface MatrixRow {
  apiKey: number;
  name: string;
  /** One cell for each release. */
  cells: MatrixCell[];
}

/** Returns a row for each API that at least one of the releases has. Its cells are in the order of the releases. */
export function releaseMatrix(
  history: ApiHistory,
  releases: readonly string[],
  options: ServerOptions = {},
): MatrixRow[] {
  const columns = releases.map((release) => supportedVersions(history, release, options));
  return history.apis
    .filter(({ apiKey }) => columns.some((column) => column.has(apiKey)))
    .map(({ apiKey, name }) => ({
      apiKey,
      name,
      cells: columns.map((column, i) => {
        const range = column.get(apiKey);
        const before = columns[i - 1]?.get(apiKey);
        return { range, isNew: i > 0 && range !== undefined && !before?.equals(range) };
      }),
    }));
}
