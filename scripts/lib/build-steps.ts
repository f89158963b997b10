import { rmSync } from "node:fs";
import { NODE, ROOT } from "./repository.mjs";
import { runStep } from "./step.ts";

/** Writes the catalogue module `src/core/catalog/catalog-data.ts` from `catalog/`. */
export function bundleCatalog(): Promise<boolean> {
  return runStep("catalogue", { command: NODE, args: ["scripts/bundle-catalog.ts"] });
}

/** Compiles `src/` and the codecs of all messages to a fresh `dist/`, the published package, and bundles its command. */
export async function buildPackage(): Promise<boolean> {
  rmSync(`${ROOT}dist`, { recursive: true, force: true });
  if (!(await runStep("package", { command: "tsc", args: ["-p", "tsconfig.build.json"] }))) return false;
  if (!(await runStep("codecs", { command: NODE, args: ["scripts/write-codecs.ts"] }))) return false;
  if (!(await runStep("codecs, compiled", { command: "tsc", args: ["-p", ".cache/codecs"] }))) return false;
  if (!(await runStep("package, trimmed", { command: NODE, args: ["scripts/trim-package.ts"] }))) return false;
  return runStep("command", { command: NODE, args: ["scripts/bundle-command.ts"] });
}

/**
 * Builds `site/dist/` from the built package, then packs it into the package.
 * @param schemas directory, checkout or jar with the message schemas; the catalogue by default
 */
export async function buildSite(schemas?: string): Promise<boolean> {
  const cwd = `${ROOT}site`;
  const env = { ASTRO_TELEMETRY_DISABLED: "1", ...(schemas === undefined ? {} : { KWIRE_SCHEMAS: schemas }) };
  const progress = (output: string): string => {
    const pages = output.match(/\/index\.html\b/g)?.length ?? 0;
    return pages === 0 ? "" : `${pages} page${pages === 1 ? "" : "s"}`;
  };
  if (!(await runStep("site", { command: "astro", args: ["build"], cwd, env, progress }))) return false;
  if (!(await runStep("site, other files", { command: NODE, args: ["scripts/post-build.ts"], cwd, env }))) return false;
  return runStep("site, packed", { command: NODE, args: ["scripts/pack-site.ts"] });
}
