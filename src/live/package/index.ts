/** Finds the files of kwire's own package. @module */

export { findPackagePath, type PackageManifest, readManifest } from "./own-package.ts";
