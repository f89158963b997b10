import { statSync } from "node:fs";
import { basename, dirname, relative, resolve, sep } from "node:path";
import { KwireError } from "../../../core/error/index.ts";
import { decodeLeniently } from "../../../core/text/index.ts";
import { readSmallFile } from "../small-files.ts";
import { parseDocuments, squashName } from "./application/documents.ts";
import { listVariables, PROFILE_VARIABLE } from "./application/overrides.ts";
import { listKeyProfiles } from "./application/profiles.ts";
import { splitName } from "./application/sections.ts";
import type { ConfigFile } from "./config-file.ts";
import type { Property } from "./properties.ts";
import { findFamily, listChosenProfiles, listRelatedFiles, mayRun, type RelatedFile } from "./related-files.ts";
import { parseListedVariables, pickConnectionSettings, TLS_VALUE, type UnusedSetting } from "./unused.ts";

const CREDENTIAL_KEY = /^sasl\.(?:jaas\.config|username|password)$/;

/** Lists the settings that the file's application may get, and kwire didn't apply. Another file's have its name. */
export function listUnappliedSettings(file: ConfigFile): UnusedSetting[] {
  const own = file.unused.filter(({ name }) => !PROFILE_VARIABLE.test(name) || !(name in process.env));
  if (TLS_VALUE.test(file.peek("bootstrap.servers") ?? ""))
    own.unshift({ name: file.spell("bootstrap.servers"), explains: "all", tls: "switch" });
  // Kafka's tools read nothing but their file. A program that loads it could still apply these two variables.
  if (file.statesProtocol && !findFamily(file) && !file.prefix) {
    const variables = listVariables().filter(({ key }) =>
      /^kafka(?:securityprotocol|saslmechanisms?)$/.test(squashName(key)),
    );
    return [...pickConnectionSettings(variables), ...own];
  }
  const nameFile = (path: string, settings: UnusedSetting[]): UnusedSetting[] => {
    const name = relative(dirname(file.path), path).replaceAll(sep, "/");
    return settings.map((setting) => ({ ...setting, name }));
  };
  return [
    ...readEnvironment(file),
    ...own,
    ...(file.application?.contested ?? []).flatMap((property) => nameFile(property.path!, judge([property], file))),
    ...listRelatedFiles(file).flatMap((related) => nameFile(related.path, readRelatedFile(related, file))),
  ];
}

function readEnvironment(file: ConfigFile): UnusedSetting[] {
  const profiles = listChosenProfiles(file);
  const variables = listVariables().filter(({ key, value }) => {
    const profile = PROFILE_VARIABLE.exec(key)?.[1] ?? listKeyProfiles({ key })[0];
    return resolve(value) !== resolve(file.path) && (!profile || mayRun(profile, profiles));
  });
  // A variable such as SSL_CERT_FILE is for all programs, so an option doesn't count.
  const settings = judge(variables, file).filter(({ tls }) => tls !== "option");
  // `findOverrides` has judged the variables that have a setting's own name.
  const indirect = variables.filter(
    (variable) =>
      PROFILE_VARIABLE.test(variable.key) || variable.key.startsWith("%") || findFilledSetting(variable, file),
  );
  return [...settings, ...findOtherCredentials(indirect, file)];
}

/** A file that is unreadable or adds profiles could set anything. */
function readRelatedFile({ path, isOutranked, isOverride }: RelatedFile, file: ConfigFile): UnusedSetting[] {
  const anything: UnusedSetting = { name: path, explains: "all", tls: "switch" };
  const service = /^services\.[^.]+\./.exec(file.prefix)?.[0] ?? "";
  const applied = new Map(listApplied(file).map((setting) => [setting.name, setting]));
  const isSettled = ({ key, line }: Property): boolean => {
    const setting = applied.get(key);
    return setting !== undefined && (isOutranked || (setting.line === line && resolve(setting.path ?? "") === path));
  };
  // A pipe can only be read once.
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return [anything];
  try {
    const bytes = readSmallFile(path);
    const properties = parseDocuments(bytes, path)
      .flat()
      .filter(({ key }) => !key.startsWith("services.") || key.startsWith(service))
      .filter((property) => !isSettled(property));
    const addsProfiles = properties.some(({ key }) => /^spring.profiles.(?:include|group)/i.test(key));
    const listed = parseListedVariables(decodeLeniently(bytes));
    const isVariable = ({ key }: Property): boolean =>
      basename(path).startsWith(".env") || /(?:^|\.)[A-Z\d_]+$/.test(key);
    const variables = isOverride ? [...properties, ...listed].filter(isVariable) : [];
    return [
      ...(addsProfiles && listChosenProfiles(file) ? [anything] : []),
      ...judge(properties, file),
      ...pickConnectionSettings(listed),
      ...findOtherCredentials(variables, file),
    ];
  } catch (error) {
    if (error instanceof KwireError) return [anything];
    throw error;
  }
}

/** A setting that fills a placeholder in the protocol or the mechanism counts as that key, whatever its name is. */
function judge(properties: readonly Property[], file: ConfigFile): UnusedSetting[] {
  return properties.flatMap((property) => {
    const filled = findFilledSetting(property, file);
    if (!filled || !/^(?:security\.protocol|sasl\.mechanisms?)$/.test(filled.key))
      return pickConnectionSettings([property], [file.prefix]);
    const settings = pickConnectionSettings([{ ...property, name: filled.key }]);
    return settings.map((setting) => ({ ...setting, name: property.key }));
  });
}

/** Finds the variables that give the user or the password another value, by its name or through a placeholder. */
function findOtherCredentials(variables: readonly Property[], file: ConfigFile): UnusedSetting[] {
  const credentials = listApplied(file).filter(({ key }) => CREDENTIAL_KEY.test(key));
  const replaces = (variable: Property, credential: Property): boolean =>
    identifySetting(credential.name ?? "") === identifySetting(variable.key)
      ? credential.value !== variable.value
      : findFilledSetting(variable, file) === credential && !hasWholeValue(credential.value, variable.value);
  // A JAAS line has the user and the password too.
  const replacesPart = ({ key, value }: Property, credential: Property): boolean =>
    identifySetting(key) === identifySetting(credential.name ?? "").replace(/ .*/, " sasl.jaas.config") &&
    !hasWholeValue(value, credential.value);
  return variables
    .filter((variable) =>
      credentials.some((credential) => replaces(variable, credential) || replacesPart(variable, credential)),
    )
    .map(({ key }) => ({ name: key, explains: "security", replacesLogin: true }));
}

/** Whether a credential is this value, or has it as the value of a JAAS option. */
function hasWholeValue(credential: string, value: string): boolean {
  return (
    credential === value ||
    [`"${value}"`, `'${value}'`, `=${value} `, `=${value};`].some((option) => credential.includes(option))
  );
}

/** Drops the spelling, service, profile, role and channel from a name. */
function identifySetting(name: string): string {
  const bare = name.replace(/^%[^.]*\.|^services\..*\.environment\./, "").replace(PROFILE_VARIABLE, "$2_");
  const { prefix = bare, key = "" } = splitName(bare) ?? {};
  const root = squashName(prefix).replace(/(?:consumer|producer|admin|streams)$/, "");
  return `${root.startsWith("mpmessaging") ? "kafka" : root} ${key}`;
}

/** kwire has filled the placeholders from its own environment, so those variables are applied, unless they have a profile. */
function findFilledSetting({ key }: Property, file: ConfigFile): Property | undefined {
  const uses = file.application?.placeholderUses;
  const [, profile, name] = /^[_%]([^_.]+)[_.](.+)/.exec(key) ?? [];
  if (profile && uses?.has(squashName(name!)))
    return mayRun(profile, listChosenProfiles(file)) ? uses.get(squashName(name!)) : undefined;
  return Object.hasOwn(process.env, key) ? undefined : uses?.get(squashName(key));
}

function listApplied({ application }: ConfigFile): Property[] {
  return application?.sections.flatMap(({ settings }) => [...settings.values()]) ?? [];
}
