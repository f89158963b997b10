import { statSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { listFolder } from "../../folders/index.ts";
import { squashName } from "./application/documents.ts";
import { listVariables } from "./application/overrides.ts";
import { APPLICATION_FILE } from "./application/profiles.ts";
import { findProjectFolder } from "./application/spring.ts";
import type { ConfigFile } from "./config-file.ts";

const FRAMEWORK_FILE = /^(application|appsettings|compose|\.env)\b/;
const EXTENSION = /(?<=.)\.(?:ya?ml|properties|json|env)$/;
const IN_EVERY_PROFILE = /(?:^|\.)(?:local|override)$/;
const OVERRIDE = /^(?:local|override)$/;
const TEMPLATE = /(?:^|\.)(?:example|sample|template|dist|bak)$/;

/** A file that the application may read, and that kwire didn't apply in full. */
export interface RelatedFile {
  path: string;
  /** Whether the tested file wins for a key that both have. `bench/settings/orders.sh` proves that. */
  isOutranked: boolean;
  /** Whether it is meant to change the tested file, as `.env.local` and `.env.dev.local` are for `.env.dev`. */
  isOverride: boolean;
}

/** Returns the start of the names of an application's files, such as `appsettings`. A client's own file has none. */
export function findFamily({ path, application }: ConfigFile): string | undefined {
  return FRAMEWORK_FILE.exec(getUsualName(path))?.[1] ?? (application && basename(path).split(".")[0]);
}

/** Lists the files near the tested one. That one is among them if it could run with another profile. */
export function listRelatedFiles(file: ConfigFile): RelatedFile[] {
  const { application } = file;
  const family = findFamily(file);
  const profiles = listChosenProfiles(file);
  const tested = resolve(file.path);
  // Spring reads a folder and its `config`, and Quarkus its `META-INF` too.
  const root = family === "application" ? dirname(tested).replace(/[\\/](?:config|META-INF)$/, "") : dirname(tested);
  const project = findProjectFolder(join(root, basename(tested)));
  const roots = family === "application" ? [root, project, join(project, "src/main/resources")] : [root, project];
  const configs = roots.flatMap((folder) => [join(folder, "config"), join(folder, "META-INF")]);
  const folders = new Set([...roots, ...configs, ...configs.flatMap(listPaths)]);
  const isInSpringConfig = application?.sections[0]?.isSpring === true && dirname(tested) === join(root, "config");
  return [...folders].flatMap(listPaths).flatMap((path) => {
    const variant = findVariant(path, family);
    const isBase = variant === "" && [path, tested].every((name) => APPLICATION_FILE.test(basename(name)));
    const isApplied = path === tested || (application && isBase && dirname(path) === dirname(tested));
    if (isApplied ? profiles || !application?.profiles.length : !isLayer(path, family, profiles)) return [];
    const suffix = variant?.replace(`${findVariant(tested, family)}.`, "") ?? "";
    const isOverride = basename(path) === ".env" ? family === "application" : OVERRIDE.test(suffix);
    return { path, isOutranked: isInSpringConfig && isBase && dirname(path) === root, isOverride };
  });
}

/** Compose, Spring Cloud and Quarkus each read files under a second name. */
function getUsualName(path: string): string {
  return basename(path)
    .replace(/^docker-(?=compose)/, "")
    .replace(/^(?:bootstrap|microprofile-config)\b/, "application");
}

/** Returns `prod` for `config.prod.yml` in the family `config`, "" for its base file, and undefined for any other. */
function findVariant(path: string, family: string | undefined): string | undefined {
  const name = getUsualName(path);
  if (!family || !name.startsWith(family) || !(family === ".env" || EXTENSION.test(name))) return undefined;
  return /^(?:$|[.-])(.*)/.exec(name.replace(EXTENSION, "").slice(family.length))?.[1];
}

/** Undefined if the application may run with any profile: none is chosen, or a variable names another. */
export function listChosenProfiles(file: ConfigFile): string[] | undefined {
  const { application } = file;
  const variant = findVariant(file.path, findFamily(file));
  if (!application?.isProfileChosen) return variant && !OVERRIDE.test(variant) ? [variant] : undefined;
  const named = listVariables()
    .filter(({ key }) => variant && /^(?:springprofilesactive|quarkusprofile)$/.test(squashName(key)))
    .flatMap(({ value }) => value.match(/[\w.-]+/g) ?? []);
  return named.every((profile) => application.profiles.includes(profile)) ? application.profiles : undefined;
}

function isLayer(path: string, family: string | undefined, profiles: string[] | undefined): boolean {
  const variant = basename(path) === ".env" ? "" : findVariant(path, family);
  const isInEveryProfile = !variant || (family !== "application" && IN_EVERY_PROFILE.test(variant));
  const isActive = variant !== undefined && !TEMPLATE.test(variant) && (isInEveryProfile || mayRun(variant, profiles));
  return isActive && Boolean(statSync(path, { throwIfNoEntry: false })?.isFile());
}

/** Whether the application may run with a profile. */
export function mayRun(profile: string, chosen: string[] | undefined): boolean {
  return !chosen || chosen.map(squashName).includes(squashName(profile));
}

function listPaths(folder: string): string[] {
  try {
    return listFolder(folder).map((name) => join(folder, name));
  } catch {
    return [];
  }
}
