import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import type { AddressKeys } from "../../core/text/index.ts";

/** What kwire reads from its own package.json. */
export interface PackageManifest extends AddressKeys {
  version: string;
}

/** Returns the path of a file or folder in the installed package, or in the checkout. */
export function findPackagePath(path = ""): string {
  return join(dirname(createRequire(import.meta.url).resolve("kafka-wire/package.json")), path);
}

/** Reads kwire's own package.json. */
export function readManifest(): PackageManifest {
  return createRequire(import.meta.url)("kafka-wire/package.json");
}
