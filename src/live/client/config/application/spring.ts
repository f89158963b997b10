import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { Property } from "../properties.ts";
import { squashName } from "./documents.ts";
import { findProperty } from "./profiles.ts";
import { type ClientSection, splitName } from "./sections.ts";

/** Spring's names, for all clients and for each role. Kafka's key follows from the name, or comes after `=`. */
const NAMES: Readonly<Record<string, string>> = {
  common: `bootstrap-servers client-id security.protocol ssl.protocol ssl.key-password ssl.key-store-location
    ssl.key-store-password ssl.key-store-type ssl.key-store-key ssl.key-store-certificate-chain ssl.bundle=ssl.bundle
    ssl.trust-store-location ssl.trust-store-password ssl.trust-store-type ssl.trust-store-certificates`,
  consumer: `group-id auto-offset-reset enable-auto-commit isolation-level max-poll-records key-deserializer
    value-deserializer heartbeat-interval=heartbeat.interval.ms max-poll-interval=max.poll.interval.ms`,
  producer: `acks retries compression-type batch-size buffer-memory key-serializer value-serializer
    transaction-id-prefix=transactional.id`,
};
const UNITS = new Map(
  Object.entries({ ms: 1, s: 1e3, m: 6e4, h: 36e5, d: 864e5, b: 1, kb: 1024, mb: 2 ** 20, gb: 2 ** 30 }),
);
const SPRING_KEY =
  /^spring[._]kafka[._](?:(consumer|producer|admin|streams)[._])?(properties[._[]{1,2})?([\w.-]+)\]?$/i;

function listNames(role: string): { name: string; key: string }[] {
  return `${NAMES.common} ${NAMES[role] ?? ""}`.match(/\S+/g)!.map((entry) => {
    const [name = "", key = splitName(name)!.key] = entry.split("=");
    return { name, key };
  });
}

/** Returns the name under which Spring Boot takes one of Kafka's keys. */
export function nameForSpring(prefix: string, key: string): string {
  const typed = listNames(prefix.split(".").at(-1)!).find((entry) => entry.key === key);
  return `${prefix}.${typed?.name ?? `properties.${key}`}`;
}

/**
 * Returns the settings of each role in the file, and the properties that Spring Boot does and doesn't bind.
 * @source KafkaProperties: a role wins over the common settings, and `properties` wins on its level.
 */
export function bindSpring(
  properties: readonly Property[],
  expand: (property: Property) => Property,
): { sections: ClientSection[]; bound: Property[]; unbound: Property[] } {
  const latest = new Map<string, { role: string; isMap: boolean; property: Property }>();
  const unbound: Property[] = [];
  for (const written of properties) {
    const [, anyCase = "", isMap, rest = ""] = SPRING_KEY.exec(written.key) ?? [];
    const role = anyCase.toLowerCase();
    const isVariable = !written.key.includes(".");
    const relax = isVariable ? squashName : (name: string) => name.toLowerCase().replace(/[-_]/g, "");
    const mapKey = isVariable ? rest.toLowerCase().replaceAll("_", ".") : rest;
    const key = isMap ? mapKey : rest && listNames(role).find(({ name }) => relax(name) === relax(rest))?.key;
    const meant = isMap && splitName(mapKey);
    const isMisspelled = meant && meant.prefix === "" && meant.key !== key;
    if (!key || isMisspelled || (role === "admin" && !isMap && key === "bootstrap.servers")) {
      unbound.push(written);
      continue;
    }
    const property = { ...expand(written), key, name: written.key };
    latest.set(`${role} ${Boolean(isMap)} ${key}`, { role, isMap: Boolean(isMap), property });
  }
  const bound: { role: string; rank: number; property: Property }[] = [];
  for (const { role, isMap, property } of latest.values()) {
    const { key, value } = property;
    property.isBarePath = !isMap && key.endsWith(".location") && !/^\s*[a-z]{2,}:/.test(value);
    if (!isMap && value === "") continue;
    // Spring Boot sets the servers again after it has applied `properties`.
    const rank = isMap && key === "bootstrap.servers" ? -1 : (role ? 2 : 0) + (isMap ? 1 : 0);
    if (key === "ssl.bundle")
      for (const part of readBundle(property, properties, expand)) bound.push({ role, rank, property: part });
    else bound.push({ role, rank, property: isMap ? property : convertValue(property) });
  }
  bound.sort((a, b) => a.rank - b.rank);
  const roles = new Set(bound.map(({ role }) => role));
  if (roles.size > 1) roles.delete("");
  const login = readJaasOptions(properties, expand);
  const sections = [...roles].map((role) => {
    const applied = bound.flatMap((entry) => (entry.role === role || entry.role === "" ? entry.property : []));
    const settings = new Map([...login, ...applied].map((property) => [property.key, property]));
    // KafkaAutoConfiguration sets the protocol again too. In 3.5, a consumer gets the common one.
    for (const level of role === "consumer" ? [""] : ["", role]) {
      const typed = latest.get(`${level} false security.protocol`)?.property;
      if (typed?.value) settings.set(typed.key, typed);
    }
    return { prefix: `spring.kafka${role && "."}${role}`, isSpring: true, settings };
  });
  return { sections, bound: bound.map(({ property }) => property), unbound };
}

/** Spring has types for resources, durations, sizes and constants. */
function convertValue(property: Property): Property {
  const { key, value, path = "" } = property;
  if (key.endsWith(".location")) return { ...property, value: locateResource(value.trim(), path) };
  if (key === "isolation.level") return { ...property, value: value.toLowerCase().replace(/^read[-_]?/, "read_") };
  if (key === "enable.auto.commit")
    return { ...property, value: value.replace(/^(?:on|yes|1)$/i, "true").replace(/^(?:off|no|0)$/i, "false") };
  if (!/\.(?:ms|size|memory)$/.test(key)) return property;
  const [, count, unit] = /^(?:pt)?(\d+) ?([a-z]*)$/.exec(value.trim().toLowerCase()) ?? [];
  const amount = Number(count) * (UNITS.get(unit || "b") ?? Number.NaN);
  return Number.isNaN(amount)
    ? { ...property, problem: "expected a number and a unit" }
    : { ...property, value: String(amount) };
}

/** Returns the folder of a file's project, in which an application usually runs. */
export function findProjectFolder(configPath: string): string {
  return resolve(dirname(configPath)).replace(/[\\/]src[\\/]\w+[\\/]resources(?:[\\/]config)?$/, "");
}

/** The class path has the file's folder. */
function locateResource(resource: string, configPath: string): string {
  const folder = dirname(configPath);
  const project = findProjectFolder(configPath);
  const path = resource.replace(/^classpath:|^file:(?:\/\/)?(?:\/(?=[A-Za-z]:))?/, "");
  const onClassPath = [folder, folder.replace(/config$/, ""), join(project, "src/main/resources")].map((root) =>
    join(root, path),
  );
  const onDisk = resource.startsWith("classpath:") ? [] : [path, resolve(project, path)];
  const candidates = resource.startsWith("file:") ? onDisk : [...onDisk, ...onClassPath];
  return candidates.find((candidate) => existsSync(candidate)) ?? candidates[0]!;
}

function readBundle(bundle: Property, all: readonly Property[], expand: (property: Property) => Property): Property[] {
  const parts = [
    ["jks", "truststore.location", "ssl.truststore.location"],
    ["jks", "truststore.password", "ssl.truststore.password"],
    ["jks", "keystore.location", "ssl.keystore.location"],
    ["jks", "keystore.password", "ssl.keystore.password"],
    ["jks", "key.password", "ssl.key.password"],
    ["pem", "truststore.certificate", "ssl.ca.location"],
    ["pem", "keystore.certificate", "ssl.certificate.location"],
    ["pem", "keystore.private-key", "ssl.key.location"],
    ["pem", "keystore.private-key-password", "ssl.key.password"],
  ] as const;
  const found = parts.flatMap(([format, name, key]) => {
    const written = findProperty(all, `spring.ssl.bundle.${format}.${bundle.value}.${name}`);
    if (!written) return [];
    const property = { ...expand(written), key, name: written.key };
    return property.value.includes("-----BEGIN")
      ? { ...property, key: key.replace("location", "pem") }
      : convertValue(property);
  });
  if (found.length > 0) return [{ ...bundle, key: "ssl.engine.factory.class" }, ...found];
  return [{ ...bundle, key: "ssl.truststore.location", problem: "expected a bundle that spring.ssl.bundle defines" }];
}

function readJaasOptions(all: readonly Property[], expand: (property: Property) => Property): Property[] {
  const enabled = findProperty(all, "spring.kafka.jaas.enabled");
  const module = findProperty(all, "spring.kafka.jaas.login-module");
  if (!enabled || !module || expand(enabled).value !== "true") return [];
  const options = all.filter(({ key }) => key.startsWith("spring.kafka.jaas.options.")).map(expand);
  const pairs = options.map(({ key, value }) => `${key.split(".options.")[1]}=${JSON.stringify(value)}`);
  const value = `${expand(module).value} required ${pairs.join(" ")};`;
  const failures = options.flatMap((option) => option.failures ?? []);
  return [{ ...module, key: "sasl.jaas.config", name: "spring.kafka.jaas", isEntry: true, value, failures }];
}
