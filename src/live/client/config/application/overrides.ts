import { existsSync } from "node:fs";
import { join, parse } from "node:path";
import { JAVA_KEYS } from "../client-keys.ts";
import type { Property } from "../properties.ts";
import { pickConnectionSettings, type UnusedSetting } from "../unused.ts";
import { squashName } from "./documents.ts";
import { type ClientSection, splitName } from "./sections.ts";

const JVM_OPTIONS = /^(?:JAVA_TOOL_OPTIONS|JDK_JAVA_OPTIONS|_JAVA_OPTIONS|JAVA_OPTS|JAVA_OPTS_APPEND)$/;
const LOGIN_WORD = /jaas|sasl.?(?:user|password)|security.?protocol/i;
const USER_OR_PASSWORD = /^sasl\.(username|password)$/;
const CLIENT_PREFIX = /(?:kafka|client|consumer|producer|admin|streams|auth|jaas.options)$/i;
/** Every channel prefers its connector's keys to `kafka.`. A profile's keys don't count, because other profiles use the common login. */
const CONNECTOR_PREFIX = "mp.messaging.connector.smallrye-kafka.";
/** A variable for one profile of Quarkus. */
export const PROFILE_VARIABLE: RegExp = /^_(\w+?)_(KAFKA|MP_MESSAGING)_/;

/** Whether an unused key of the file gives Quarkus another login or protocol than the tested one. */
export function replacesQuarkusLogin({ key: name, value }: Property, tested: ClientSection): boolean {
  const key = name.replace(CONNECTOR_PREFIX, "");
  const isPreferred = tested.prefix === "kafka" && key !== name && JAVA_KEYS.has(key);
  return isPreferred && LOGIN_WORD.test(key) && tested.settings.get(key)?.value !== value;
}

/**
 * Finds the variables of kwire's environment that an application would prefer to its file.
 * @param placeholders the squashed names that the file refers to, and that kwire has therefore used
 * @param written the values as the file has them
 */
export function findOverrides(
  sections: readonly ClientSection[],
  placeholders: ReadonlySet<string>,
  written: ReadonlyMap<string, string>,
): UnusedSetting[] {
  const isSpring = sections.some(({ prefix }) => /^spring/i.test(prefix));
  const roots = isSpring
    ? ["springsslbundle"]
    : sections.map(({ prefix }) => squashName(/^.*kafka/i.exec(prefix)?.[0] ?? prefix));
  const mayBeQuarkus = roots.includes("kafka");
  const settings = sections.flatMap((section) => [...section.settings.values()]);
  return listVariables().flatMap((variable): UnusedSetting[] => {
    const { key: name, value } = variable;
    const squashed = squashName(name);
    const replaced = settings.find((setting) => squashName(setting.name ?? "") === squashed);
    const isApplied = replaced
      ? isSameValue(replaced, value) || written.get(replaced.name!) === value
      : placeholders.has(squashed);
    if (isApplied) return [];
    if (isSpring && /^springprofiles(?:include|group|default)/.test(squashed))
      return [{ name, explains: "all", tls: "switch" }];
    const isRead = isSpring
      ? squashed.startsWith("spring")
      : roots.some((root) => (root ? squashed.startsWith(root) : /^(?:SASL_|SECURITY_PROTOCOL$)/.test(name)));
    if (mayBeQuarkus && PROFILE_VARIABLE.exec(name)?.[2] === "KAFKA") return pickConnectionSettings([variable]);
    const isForChannels = mayBeQuarkus && squashed.startsWith("mpmessaging");
    if (!replaced && !isRead && !isForChannels) return [];
    const split = splitName(name);
    const key = replaced?.key ?? split?.key ?? name;
    const differs = sections.some((section) => !hasSetting(section, key, value));
    // Without `sasl` in it, a name such as KAFKA_TRUSTSTORE_PASSWORD says whose password it is.
    const isForOther =
      !replaced && USER_OR_PASSWORD.test(key) && !squashed.includes("sasl") && !CLIENT_PREFIX.test(split?.prefix ?? "");
    const replacesLogin = differs && !isForOther && LOGIN_WORD.test(squashed === "springapplicationjson" ? value : key);
    return pickConnectionSettings([variable], roots).map((setting) => ({ ...setting, replacesLogin }));
  });
}

/** A user or a password can also be an option in `sasl.jaas.config`. */
function hasSetting({ settings }: ClientSection, key: string, value: string): boolean {
  const option = USER_OR_PASSWORD.exec(key)?.[1];
  if (!option || settings.has(key)) return isSameValue(settings.get(key), value);
  const jaas = settings.get("sasl.jaas.config")?.value ?? "";
  return [`"${value}"`, `'${value}'`].some((quoted) => jaas.includes(`${option}=${quoted}`));
}

/** A protocol has several spellings, and kwire derives it from a switch such as `KAFKA_SSL=true`. */
function isSameValue(setting: Property | undefined, value: string): boolean {
  if (setting?.key !== "security.protocol") return setting?.value === value;
  return [squashName(setting.value), String(/ssl$/i.test(setting.value))].includes(squashName(value));
}

/** Finds the files that Spring Boot or Compose would prefer to this one. */
export function findOverridingFiles(path: string): UnusedSetting[] {
  const { dir, name: stem } = parse(path);
  return ["yml", "yaml", "properties"]
    .map((extension) => `${stem.startsWith("application") ? "config/application" : `${stem}.override`}.${extension}`)
    .flatMap((name) => (existsSync(join(dir, name)) ? { name, explains: "all" } : []));
}

/** Lists the variables of kwire's environment. A JVM's `-Dname=value` counts as one. */
export function listVariables(): Property[] {
  return Object.entries(process.env).flatMap(([key, value = ""]) =>
    JVM_OPTIONS.test(key)
      ? Array.from(value.matchAll(/-D([\w.%[\]-]+)=(\S*)/g), (option) => ({
          key: option[1]!,
          value: option[2]!,
          line: 0,
        }))
      : { key, value, line: 0 },
  );
}
