import { readdirSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { KwireError } from "../../../core/error/index.ts";
import { decodeLeniently, readSmallFile } from "../small-files.ts";
import { parseDocuments, squashName } from "./application/documents.ts";
import { listVariables } from "./application/overrides.ts";
import { findProjectFolder } from "./application/spring.ts";
import type { ConfigFile } from "./config-file.ts";
import { findListedVariables, pickConnectionSettings, TLS_VALUE, type UnusedSetting } from "./unused.ts";

/** The files that frameworks layer, such as `application-prod.yml`, `appsettings.Production.json` and `.env.local`. */
const LAYERED_FILE =
  /^(?:docker-)?(?<family>application|appsettings|compose|\.env)(?:[.-](?<variant>[\w.-]+?))??(?:\.(?:ya?ml|properties|json))?$/;
const IN_EVERY_PROFILE = /(?:^|\.)(?:local|override)$/;
const TEMPLATE = /(?:^|\.)(?:example|sample|template|dist|bak)$/;
const PROFILE_VARIABLE = /^_(\w+?)_(?:KAFKA|MP_MESSAGING)_/;

/** Names a key, variable or file that kwire didn't apply, and that could turn TLS on in the file's application. */
export function findTlsSource(file: ConfigFile): string | undefined {
  const [section] = file.application?.sections ?? [];
  const statesProtocol = file.has("security.protocol") && !file.format && section?.protocolSource !== "login";
  const enablesTls = ({ tls }: UnusedSetting): boolean => tls === "switch" || (tls === "option" && !statesProtocol);
  if (TLS_VALUE.test(file.peek("bootstrap.servers") ?? "")) return file.spell("bootstrap.servers");
  const profiles = listChosenProfiles(file);
  const variables = listVariables().filter(({ key, value }) => {
    if (resolve(value) === resolve(file.path)) return false;
    const profile = PROFILE_VARIABLE.exec(key)?.[1];
    return !profile || !profiles || profiles.includes(squashName(profile));
  });
  // A variable such as SSL_CERT_FILE is for all programs, so it only counts if it is a switch.
  const switches = pickConnectionSettings(variables, [file.prefix]).filter(({ tls }) => tls === "switch");
  const unused = file.unused.filter(({ name }) => !PROFILE_VARIABLE.test(name) || !(name in process.env));
  const setting = [...switches, ...unused].find(enablesTls);
  if (setting) return setting.name;
  const path = listLayers(file, profiles, statesProtocol).find((layer) => readLayer(layer, file).some(enablesTls));
  return path && relative(dirname(file.path), path);
}

/** Undefined if the user chose none, so that the application may run with any profile. */
function listChosenProfiles({ application, path }: ConfigFile): string[] | undefined {
  if (application?.isProfileChosen) return application.profiles.map(squashName);
  const { variant = "local" } = LAYERED_FILE.exec(basename(path))?.groups ?? {};
  return variant === "local" || variant === "override" ? undefined : [squashName(variant)];
}

/** Lists the files whose settings the application could prefer to the tested ones. */
function listLayers(file: ConfigFile, profiles: string[] | undefined, statesProtocol: boolean): string[] {
  const path = resolve(file.path);
  const own = LAYERED_FILE.exec(basename(path))?.groups ?? {};
  const roots = [...new Set([dirname(path), findProjectFolder(path)])];
  const configs = roots.map((root) => join(root, "config"));
  const paths = [...roots, ...configs, ...configs.flatMap(listFolder)].flatMap(listFolder);
  return paths.filter((other) => {
    if (other === path) return !profiles && Boolean(file.application?.profiles.length);
    const { family, variant } = LAYERED_FILE.exec(basename(other))?.groups ?? {};
    const isRelated = family ? family === own.family || basename(other) === ".env" : isOverrideOf(path, other);
    if (!isRelated || !statSync(other, { throwIfNoEntry: false })?.isFile()) return false;
    if (variant && TEMPLATE.test(variant)) return false;
    if (variant) return !profiles || IN_EVERY_PROFILE.test(variant) || profiles.includes(squashName(variant));
    const isBase = own.variant && family === own.family && dirname(other) === dirname(path);
    return !(isBase && statesProtocol);
  });
}

function isOverrideOf(path: string, other: string): boolean {
  return other.startsWith(path.replace(/\.\w+$/, ".override."));
}

function listFolder(folder: string): string[] {
  try {
    return readdirSync(folder).map((name) => join(folder, name));
  } catch {
    return [];
  }
}

/** A file that kwire can't read could have any setting. */
function readLayer(path: string, { prefix }: ConfigFile): UnusedSetting[] {
  try {
    const bytes = readSmallFile(path);
    const service = /^services\.[^.]+\./.exec(prefix)?.[0] ?? "";
    const properties = parseDocuments(bytes, path)
      .flat()
      .filter(({ key }) => !key.startsWith("services.") || key.startsWith(service));
    return [...pickConnectionSettings(properties, [prefix]), ...findListedVariables(decodeLeniently(bytes))];
  } catch (error) {
    if (error instanceof KwireError) return [{ name: path, explains: "all", tls: "switch" }];
    throw error;
  }
}
