import { existsSync, readFileSync } from "node:fs";
import { KwireError } from "../../core/error/index.ts";
import { findPackagePath } from "../../live/package/index.ts";

/**
 * Returns the texts of the runtime's files by their paths. `scripts/bundle-runtime.ts` builds them.
 * @throws KwireError `file` in a checkout whose package isn't built
 */
export function readPackagedRuntime(path: string = findPackagePath("dist/runtime.json")): Record<string, string> {
  if (existsSync(path)) return JSON.parse(readFileSync(path, "utf8"));
  const hint = "In kwire's checkout, run: npm run build -- --package";
  throw new KwireError("expected the built runtime, got no file", { code: "file", location: path, hint });
}
