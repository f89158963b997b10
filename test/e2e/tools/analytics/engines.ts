import { join } from "node:path";
import { installPackages } from "../../clients/python/pip.ts";

const PACKAGES = ["duckdb==2.0.1", "pyarrow==27.0.0", "pyspark==4.3.0"];
const VERSIONS = PACKAGES.map((name) => name.split("==")[1]);
/** The folder with the installed packages. */
export const ENGINES: string = join(import.meta.dirname, "../../../../.cache", `analytics-${VERSIONS.join("-")}`);

/** Installs DuckDB, pyarrow and Spark. */
export function installEngines(): void {
  installPackages(ENGINES, PACKAGES);
}
