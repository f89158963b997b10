import { statSync } from "node:fs";
import { dirname, join } from "node:path";
import { KwireError } from "../../../../core/error/index.ts";
import { readText } from "../../small-files.ts";
import { CONNECTION_KEY } from "../client-keys.ts";
import type { Property } from "../properties.ts";
import { pickConnectionSettings, type UnusedSetting } from "../unused.ts";
import { type FileSyntax, parseDocuments, parseVariables, squashName } from "./documents.ts";
import { findOverrides, findOverridingFiles, replacesQuarkusLogin } from "./overrides.ts";
import { createExpander } from "./placeholders.ts";
import { applyProfiles, findProperty, listContested, listKeyProfiles } from "./profiles.ts";
import { type ClientSection, findSections, splitName } from "./sections.ts";
import { deriveSecurity } from "./security.ts";
import { bindSpring, nameForSpring } from "./spring.ts";

/** Which settings of a file to use. */
export interface ConfigChoice {
  /** Spring's active profiles, with commas. */
  profile?: string | undefined;
  /** The prefix of one client's keys, or its last part, if the file has several clusters or logins. */
  configSection?: string | undefined;
  /** Path of a JAAS file with a `KafkaClient` entry. As in Java, `sasl.jaas.config` wins over it. */
  jaasFile?: string | undefined;
}

/** What kwire found in an application's own file. */
export interface ApplicationSettings {
  syntax: FileSyntax;
  profiles: string[];
  /** Whether the user named the profiles. Otherwise, the application may run with others. */
  isProfileChosen: boolean;
  /** The clients that connect in the same way. kwire uses the first. */
  sections: ClientSection[];
  /** The prefixes of Spring's clients that get no bootstrap servers. */
  withoutServers: string[];
  /** Kafka's keys under names that Spring Boot doesn't bind. */
  misplaced: { name: string; key: string; value: string; expected: string }[];
  unused: UnusedSetting[];
  /** Settings that kwire replaced with another file's, although the application may prefer them. */
  contested: Property[];
  /** The setting that each placeholder fills, by the placeholder's squashed name. */
  placeholderUses: ReadonlyMap<string, Property>;
  /** Whether `spring.kafka.jaas` has a login module, but no `enabled`. */
  lacksJaasSwitch: boolean;
}

const SERVERS = "bootstrap.servers";
const BINDER = /^spring.cloud.stream.kafka.(?:streams.)?binder/i;
/** Any other empty variable counts as not set. */
const MATTERS_IF_EMPTY = /^(?:ssl\.endpoint\.identification\.algorithm|sasl\.(?:username|password))$/;
const BINDER_MAP = /^spring.cloud.stream.kafka.binder.configuration[._[]/i;
const COMPOSE_KEY = /^services\..+?\.(?:image$|build\b|environment\.)/;

/**
 * Finds the Kafka client in an application's file. Undefined if it has none.
 * @throws KwireError `file`; `usage` if the user has to choose
 */
export function readApplication(
  bytes: Uint8Array,
  path: string,
  syntax: FileSyntax,
  choice: ConfigChoice,
): ApplicationSettings | undefined {
  const documents = parseDocuments(bytes, path);
  const { properties, profiles, isProfileChosen, undecided } = applyProfiles(documents, path, choice.profile);
  // A Kubernetes manifest doesn't show which of its values reach the application, or under which names.
  if (["apiVersion", "kind"].every((name) => properties.some(({ key }) => key === name))) return undefined;
  const expand = chooseExpander(properties, path, syntax);
  const spring = bindSpring(properties, expand);
  const placeholders = new Set(properties.flatMap(({ value }) => listPlaceholders(value)));
  const unbound = spring.unbound.filter(({ key }) => spring.sections.length === 0 || !placeholders.has(key));
  const misplaced = unbound
    .filter((property) => findMisplaced(property).length > 0)
    .map(expand)
    .flatMap(findMisplaced);
  const others = findSections(unbound.filter((property) => findMisplaced(property).length === 0));
  for (const section of others) {
    const inherited = BINDER.test(section.prefix) ? (spring.sections[0]?.settings ?? []) : [];
    const expanded = [...section.settings].map(([key, property]) => [key, expand(property)] as const);
    const filled = expanded.filter(
      ([key, { value }]) => syntax !== "env" || value.trim() || MATTERS_IF_EMPTY.test(key),
    );
    section.settings = new Map([...inherited, ...filled]);
    if (!BINDER.test(section.prefix)) deriveSecurity(section, unbound, expand);
  }
  // A binder without servers of its own adds its settings to Spring Boot's.
  if (!others.some(({ prefix }) => BINDER.test(prefix)))
    for (const property of unbound.filter(({ key }) => BINDER_MAP.test(key))) {
      const { prefix = "", key = "" } = splitName(property.key) ?? {};
      if (/binder$/i.test(prefix) && CONNECTION_KEY.test(key))
        for (const { settings } of spring.sections) settings.set(key, { ...expand(property), key, name: property.key });
    }
  if (spring.sections.length === 0 && misplaced.length > 0)
    spring.sections.push({ prefix: "spring.kafka", isSpring: true, settings: new Map() });
  const all = [...spring.sections, ...others];
  if (all.length === 0) return undefined;
  const sections = chooseSections(all, path, choice.configSection);
  // In Quarkus, a profile inherits the keys without a profile.
  const [profile] = listKeyProfiles({ key: `${sections[0]!.prefix}.` });
  if (profile && choice.profile === undefined) {
    const configSection = sections[0]!.prefix.slice(`%${profile}.`.length);
    const inherited = readApplication(bytes, path, syntax, { profile, configSection });
    return inherited && { ...inherited, isProfileChosen: choice.configSection !== undefined };
  }
  // A channel inherits from other sections, so those aren't separate clients.
  const inherits = sections[0]!.prefix.startsWith("mp.messaging");
  const known = [...sections, ...all.filter(({ settings }) => settings.has(SERVERS) && !inherits)];
  const read = new Set(known.flatMap(({ settings }) => [...settings.values()].map(({ name }) => name)));
  for (const { loginSwitch } of known) read.add(loginSwitch);
  const values = new Map(properties.map(({ key, name = key, value }) => [name, value]));
  for (const name of read) for (const placeholder of listPlaceholders(values.get(name ?? ""))) read.add(placeholder);
  const prefixes = sections.map(({ prefix }) => prefix);
  const service = /^services\.[^.]+\./.exec(prefixes[0]!)?.[0] ?? "";
  // Spring Boot doesn't give these to the tested client either, so they explain none of its failures.
  const outranked = spring.bound.filter(({ key, value }) => sections[0]!.settings.get(key)?.value !== value);
  const ignored = new Set([...misplaced, ...outranked].map(({ name }) => name));
  // A channel often repeats a tested setting through a placeholder.
  const references = new Map(Array.from(sections[0]!.settings.values(), ({ name, value }) => [`\${${name}}`, value]));
  const unread = [...unbound, ...outranked]
    .filter(
      ({ key, name = key }) => !read.has(name) && key.startsWith(service) && !key.startsWith("spring.kafka.jaas."),
    )
    .filter(({ value }) => value !== "" || syntax === "yaml")
    .map((property) => ({ ...property, value: references.get(property.value) ?? property.value }));
  const keys = pickConnectionSettings([...unread, ...undecided], prefixes);
  const otherLogin = unread.find((property) => replacesQuarkusLogin(property, sections[0]!));
  for (const setting of keys) {
    if (ignored.has(setting.name)) setting.explains = "none";
    setting.replacesLogin = setting.name === (otherLogin?.name ?? otherLogin?.key);
  }
  const unused = [
    ...keys,
    ...findOverrides(sections, new Set([...placeholders].map(squashName)), values),
    ...findOverridingFiles(path),
  ];
  const withoutServers = spring.sections.flatMap(({ prefix, settings }) => (settings.has(SERVERS) ? [] : prefix));
  const hasJaas = (name: string): boolean => findProperty(properties, `spring.kafka.jaas.${name}`) !== undefined;
  const lacksJaasSwitch = hasJaas("login-module") && !hasJaas("enabled");
  const contested = /^spring/i.test(prefixes[0]!) ? [] : listContested(properties);
  const placeholderUses = tracePlaceholders(sections[0]!, values);
  return {
    syntax,
    profiles,
    isProfileChosen,
    sections,
    withoutServers,
    misplaced,
    unused,
    contested,
    placeholderUses,
    lacksJaasSwitch,
  };
}

function tracePlaceholders({ settings }: ClientSection, values: ReadonlyMap<string, string>): Map<string, Property> {
  const uses = new Map<string, Property>();
  const addUses = (name: string, setting: Property): void => {
    for (const placeholder of listPlaceholders(values.get(name)))
      if (!uses.has(placeholder)) uses.set(placeholder, setting);
  };
  for (const setting of settings.values()) if (CONNECTION_KEY.test(setting.key)) addUses(setting.name ?? "", setting);
  // The loop also visits the names that it adds.
  for (const [name, setting] of uses) addUses(name, setting);
  return new Map(Array.from(uses, ([name, setting]) => [squashName(name), setting]));
}

function listPlaceholders(value = ""): string[] {
  return value.match(/(?<=\$\{)[\w.-]+/g) ?? [];
}

function chooseExpander(properties: Property[], path: string, syntax: FileSyntax): (property: Property) => Property {
  if (syntax === "env") return createExpander(properties, "shell");
  if (properties.some(({ key }) => key.startsWith("spring."))) return createExpander(properties, "spring");
  if (!properties.some(({ key }) => COMPOSE_KEY.test(key))) return createExpander(properties, "unknown");
  const variables = join(dirname(path), ".env");
  const hasVariables = statSync(variables, { throwIfNoEntry: false })?.isFile();
  return createExpander(hasVariables ? parseVariables(readText(variables)) : [], "compose");
}

function findMisplaced({ key: name, value }: Property): ApplicationSettings["misplaced"] {
  const { prefix = "", key } = splitName(name) ?? {};
  if (!key || !/^spring.kafka(?:.(?:consumer|producer|admin))?$/i.test(prefix)) return [];
  const javaKey = key.replace(/^sasl\.(?:username|password)$/, "sasl.jaas.config");
  return [{ name, key: javaKey, value, expected: nameForSpring(prefix.toLowerCase().replaceAll("_", "."), javaKey) }];
}

function chooseSections(all: ClientSection[], location: string, wanted: string | undefined): ClientSection[] {
  const withServers = all.filter(({ settings }) => settings.has(SERVERS));
  const offered = withServers.length > 0 ? withServers : all;
  const delimit = (prefix: string): string => `.${prefix.toLowerCase().replaceAll("_", ".")}.`;
  const exact = all.filter(({ prefix }) => prefix === wanted);
  const matching = offered.filter(({ prefix }) => !wanted || delimit(prefix).includes(delimit(wanted)));
  const chosen = exact.length > 0 ? exact : matching;
  const connections = chosen.map(({ settings }) =>
    JSON.stringify(
      [...settings].flatMap(([key, { value }]) => (CONNECTION_KEY.test(key) ? `${key}=${value}` : [])).sort(),
    ),
  );
  if (new Set(connections).size === 1) return chosen;
  const prefixes = offered.slice(0, 20).map(({ prefix }) => prefix || '""');
  throw new KwireError(`expected one cluster and login out of ${prefixes.join(", ")}`, {
    code: "usage",
    location,
    hint: `Which one do you mean? Add ${prefixes.some((prefix) => prefix.startsWith("%")) ? "--profile" : "--config-section"} NAME.`,
  });
}
