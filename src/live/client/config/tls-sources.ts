import { readdirSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { KwireError } from "../../../core/error/index.ts";
import { decodeLeniently, readSmallFile } from "../small-files.ts";
import { parseDocuments, squashName } from "./application/documents.ts";
import { listVariables, PROFILE_VARIABLE } from "./application/overrides.ts";
import { findProjectFolder } from "./application/spring.ts";
import type { ConfigFile } from "./config-file.ts";
import { findListedVariables, pickConnectionSettings, TLS_VALUE, type UnusedSetting } from "./unused.ts";

const FRAMEWORK_FILE = /^(application|appsettings|compose|\.env)\b/;
const EXTENSION = /(?<=.)\.(?:ya?ml|properties|json|env)$/;
const IN_EVERY_PROFILE = /(?:^|\.)(?:local|override)$/;
const TEMPLATE = /(?:^|\.)(?:example|sample|template|dist|bak)$/;

/** Names a key, variable or file that kwire didn't apply, and that could turn TLS on in the file's application. */
export function findTlsSource(file: ConfigFile): string | undefined {
  const [section] = file.application?.sections ?? [];
  const statesProtocol = file.has("security.protocol") && !file.format && section?.protocolSource !== "login";
  const enablesTls = ({ tls }: UnusedSetting): boolean => tls === "switch" || (tls === "option" && !statesProtocol);
  if (TLS_VALUE.test(file.peek("bootstrap.servers") ?? "")) return file.spell("bootstrap.servers");
  const family = FRAMEWORK_FILE.exec(getUsualName(file.path))?.[1] ?? (section && basename(file.path).split(".")[0]);
  // Kafka's tools read nothing but their file. A program that loads it could still apply the protocol's own variable.
  const isComplete = statesProtocol && !family && !file.prefix;
  const profiles = listChosenProfiles(file, family);
  const variables = listVariables().filter(({ key, value }) => {
    if (isComplete) return squashName(key) === "kafkasecurityprotocol";
    const profile = PROFILE_VARIABLE.exec(key)?.[1];
    return resolve(value) !== resolve(file.path) && (!profile || mayRun(profile, profiles));
  });
  // A variable such as SSL_CERT_FILE is for all programs, so it only counts if it is a switch.
  const switches = pickConnectionSettings(variables, [file.prefix]).filter(({ tls }) => tls === "switch");
  const unused = file.unused.filter(({ name }) => !PROFILE_VARIABLE.test(name) || !(name in process.env));
  const setting = [...switches, ...unused].find(enablesTls);
  if (setting || isComplete) return setting?.name;
  const tested = resolve(file.path);
  // Spring reads a folder and its `config`, and Quarkus its `META-INF` too.
  const root = family === "application" ? dirname(tested).replace(/[\\/](?:config|META-INF)$/, "") : dirname(tested);
  const roots = [...new Set([root, findProjectFolder(tested)])];
  const configs = roots.flatMap((folder) => [join(folder, "config"), join(folder, "META-INF")]);
  const layer = [...roots, ...configs, ...configs.flatMap(listFolder)].flatMap(listFolder).find((path) => {
    const variant = findVariant(path, family);
    const isSibling = dirname(path) === dirname(tested);
    const isApplied =
      path === tested ||
      (isSibling && [path, tested].every((name) => basename(name).startsWith("application")) && variant === "");
    if (isApplied ? profiles || !file.application?.profiles.length : !isLayer(path, family, profiles)) return false;
    const isBase =
      variant === "" &&
      (isSibling ? Boolean(findVariant(tested, family)) : dirname(tested) === configs[0] && dirname(path) === root);
    return readLayer(path, file, isBase, Boolean(profiles)).some(enablesTls);
  });
  return layer && relative(dirname(tested), layer);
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

/** Undefined if the application may run with any profile: none is chosen, or Spring's variable names another. */
function listChosenProfiles({ application, path }: ConfigFile, family: string | undefined): string[] | undefined {
  const variant = findVariant(path, family);
  if (!application?.isProfileChosen) return variant && !/^(?:local|override)$/.test(variant) ? [variant] : undefined;
  const named = (variant && process.env.SPRING_PROFILES_ACTIVE?.match(/[\w.-]+/g)) || [];
  return named.every((profile) => application.profiles.includes(profile)) ? application.profiles : undefined;
}

function isLayer(path: string, family: string | undefined, profiles: string[] | undefined): boolean {
  const variant = basename(path) === ".env" ? "" : findVariant(path, family);
  const isInEveryProfile = !variant || (family !== "application" && IN_EVERY_PROFILE.test(variant));
  const isActive = variant !== undefined && !TEMPLATE.test(variant) && (isInEveryProfile || mayRun(variant, profiles));
  return isActive && Boolean(statSync(path, { throwIfNoEntry: false })?.isFile());
}

function mayRun(profile: string, chosen: string[] | undefined): boolean {
  return !chosen || chosen.map(squashName).includes(squashName(profile));
}

function listFolder(folder: string): string[] {
  try {
    return readdirSync(folder).map((name) => join(folder, name));
  } catch {
    return [];
  }
}

/** Leaves out a base's keys that the tested file redefines. A file that is unreadable or adds profiles could set any. */
function readLayer(path: string, tested: ConfigFile, isBase: boolean, hasProfiles: boolean): UnusedSetting[] {
  const anything: UnusedSetting[] = [{ name: path, explains: "all", tls: "switch" }];
  const service = /^services\.[^.]+\./.exec(tested.prefix)?.[0] ?? "";
  const shorten = (key: string): string => key.replace(`${service}environment.`, "");
  try {
    const bytes = readSmallFile(path);
    const [own = []] = isBase ? parseDocuments(readSmallFile(tested.path), tested.path) : [];
    const redefined = new Set(own.map(({ key }) => shorten(key)));
    const all = parseDocuments(bytes, path).flat();
    if (hasProfiles && all.some(({ key }) => /^spring.profiles.(?:include|group)/i.test(key))) return anything;
    const keys = all.filter(({ key }) => !key.startsWith("services.") || key.startsWith(service));
    const settings = [...pickConnectionSettings(keys, [tested.prefix]), ...findListedVariables(decodeLeniently(bytes))];
    return settings.filter(({ name }) => !redefined.has(shorten(name)));
  } catch (error) {
    if (error instanceof KwireError) return anything;
    throw error;
  }
}
