import { KwireError } from "../../../core/error/index.ts";
import { decodeLeniently } from "../../../core/text/index.ts";
import { readSmallFile } from "../small-files.ts";
import { type ConfigChoice, readApplication } from "./application/application.ts";
import { detectSyntax } from "./application/documents.ts";
import { createExpander } from "./application/placeholders.ts";
import { splitName } from "./application/sections.ts";
import { CONNECTION_KEY, isClientKey } from "./client-keys.ts";
import { chooseClient } from "./client-section.ts";
import { ConfigFile } from "./config-file.ts";
import { checkJaasFile, findClientEntry } from "./jaas.ts";
import type { Property } from "./properties.ts";
import { HOW_TO_WRITE, type Readings, readingsOf } from "./readings.ts";
import { parseListedVariables, pickConnectionSettings } from "./unused.ts";

const BOM = [0xef, 0xbb, 0xbf];

/** Lets a command go on if an application's file is invalid or needs a choice. */
export interface ConfigFallback {
  /** The broker that the user named. */
  to: string | undefined;
  warn?: ((line: string) => void) | undefined;
}

/**
 * Reads a client's settings from a file in any format that kwire knows.
 * @throws KwireError `file`; `usage` if the user has to choose
 */
export function openConfig(
  configFile: string | undefined,
  choice: ConfigChoice,
  fallback?: ConfigFallback,
): ConfigFile | undefined {
  const { jaasFile } = choice;
  if (configFile === undefined)
    return jaasFile === undefined
      ? undefined
      : new ConfigFile(jaasFile, readJaasAlone(readSmallFile(jaasFile), jaasFile, !fallback));
  const readings = readWithFallback(configFile, choice, fallback);
  const isStrict = !fallback && !readings.likely.some(({ key }) => key === "sasl.jaas.config");
  const login = jaasFile === undefined ? [] : [readJaasEntry(readSmallFile(jaasFile), jaasFile, isStrict)];
  return new ConfigFile(configFile, { ...readings, likely: [...login, ...readings.likely] });
}

function readWithFallback(path: string, choice: ConfigChoice, fallback: ConfigFallback | undefined): Readings {
  const bytes = readSmallFile(path, HOW_TO_WRITE);
  const plain = readingsOf(path, bytes);
  try {
    return {
      ...readAnyFormat(path, bytes, plain, choice, !fallback),
      hasBom: BOM.every((byte, index) => bytes[index] === byte),
    };
  } catch (error) {
    const hasChosen = (choice.profile ?? choice.configSection ?? choice.jaasFile) !== undefined;
    const hasServers = plain.likely.some(({ key }) => key === "bootstrap.servers" || key === "metadata.broker.list");
    if (!(error instanceof KwireError) || !fallback || hasChosen || !(fallback.to || hasServers)) throw error;
    const effect = "kwire reads the file as Java properties instead, and may miss its TLS and login.";
    fallback.warn?.(`Warning: ${error.message}. ${error.hint ? `${error.hint} For now, ` : ""}${effect}`);
    return {
      ...plain,
      unused: pickConnectionSettings(plain.likely).filter(({ tls, avoidsPlain }) => tls === "switch" || avoidsPlain),
    };
  }
}

function readAnyFormat(
  path: string,
  bytes: Uint8Array,
  plain: Readings,
  choice: ConfigChoice,
  isStrict: boolean,
): Readings {
  const text = decodeLeniently(bytes);
  const syntax = detectSyntax(text, path);
  const keys = plain.likely.map(({ key }) => key);
  // A provider's variable would look like a placeholder with a default.
  const hasProviders = keys.includes("config.providers") && !keys.some((key) => key.startsWith("spring"));
  const isNested = syntax === "yaml" && !hasProviders && !/^(?:bootstrap\.servers|security\.protocol)=/m.test(text);
  const clientKeys = keys.filter(isClientKey);
  const isSpring =
    keys.some((key) => /^spring\.kafka\.(?:\w+\.)?bootstrap/.test(key)) && !keys.includes("bootstrap.servers");
  if (!isNested && !isSpring && clientKeys.some((key) => CONNECTION_KEY.test(key)))
    return chooseClient(plain, choice.configSection);
  if (!isNested && /^[ \t]*["']?Kafka(?:Client|Server)["']?\s*[{/]/m.test(text))
    return readJaasAlone(bytes, path, isStrict);
  const application = readApplication(bytes, path, syntax, choice);
  const listed = isNested ? pickConnectionSettings(parseListedVariables(text)) : [];
  if (!application) {
    const isKnown = keys.length === 0 || (!isNested && clientKeys.length > 0);
    return isKnown ? plain : { ...plain, format: "unknown", unused: listed };
  }
  const { settings, isSpring: isBound } = application.sections[0]!;
  const isJava = isBound || settings.has("sasl.jaas.config") || settings.has("ssl.truststore.location");
  // A client ID often has a value that only the running application knows.
  const likely = [...settings.values()].filter(({ key, failures }) => key !== "client.id" || !failures?.length);
  // The user may mean another service, which has its servers in a list.
  if (!choice.configSection)
    for (const variable of listed)
      if (splitName(variable.name)?.key === "bootstrap.servers") application.unused.push(variable);
  return { isOnlyForJava: isJava, isForKcat: !isJava && syntax === "env", likely, application };
}

/** @param isStrict whether to read only what Java reads. Otherwise, the environment fills placeholders. */
function readJaasEntry(bytes: Uint8Array, path: string, isStrict: boolean): Property {
  const entry = {
    ...findClientEntry(decodeLeniently(bytes), path),
    key: "sasl.jaas.config",
    name: "KafkaClient",
    isEntry: true,
    path,
  };
  if (!isStrict) return createExpander([], "spring")(entry);
  checkJaasFile(bytes, path);
  const reason = "Java fills this placeholder from a system property (-D), not from the environment. Write its value";
  return { ...entry, failures: entry.value.match(/\$\{[^{}"]*\}/g)?.map((variable) => ({ variable, reason })) ?? [] };
}

/** A JAAS file says nothing about TLS, or about SCRAM's hash. Flags add these. */
function readJaasAlone(bytes: Uint8Array, path: string, isStrict: boolean): Readings {
  const entry = readJaasEntry(bytes, path, isStrict);
  const module = /(Plain|OAuthBearer|Krb5)LoginModule/.exec(entry.value)?.[1];
  const value = module?.toUpperCase().replace("KRB5", "GSSAPI") ?? "";
  const problem = module
    ? undefined
    : "the file doesn't name the mechanism. Add --sasl SCRAM-SHA-256 or --sasl SCRAM-SHA-512";
  const likely = [
    entry,
    { ...entry, failures: [], key: "security.protocol", value: "SASL_PLAINTEXT" },
    { ...entry, failures: [], key: "sasl.mechanism", value, problem },
  ];
  return { isOnlyForJava: true, likely, format: "jaas" };
}
