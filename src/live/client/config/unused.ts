import { squashName } from "./application/documents.ts";
import { splitName } from "./application/sections.ts";
import { CONNECTION_KEY, isClientKey } from "./client-keys.ts";
import type { Property } from "./properties.ts";

/** A key, variable or file that could change the address, TLS or the login, and that kwire didn't use. */
export interface UnusedSetting {
  name: string;
  /** The failures that it could prevent. `security` means those of TLS and the login. */
  explains: "all" | "security" | "none";
  /** Whether the application would send another password than the file's, or send it in another way. */
  replacesLogin?: boolean;
}

const ADDRESS_WORD =
  /bootstrap|(?:server|broker|host|hostname|port|ur[li]|addr|address|endpoint|seed)e?s?\b|connection.?string/;
const SECURITY_WORD =
  /ssl|tls|sasl|scram|secur|jaas|passw|secret|cert|credential|protocol|mechanism|kerberos|keytab|(?:trust|key).?store|(?:api|access|private|client).?key|user.?name|\b(?:o?auth|authentication|login|token|ca|cafile)\b|\b(?:user|pass|pwd?|key)(?:.(?:id|file|path))?$/;
const KAFKA_WORD =
  /kafka|confluent|sasl|jaas|^mp.messaging|^(?:ssl|tls|bootstrap|broker|cluster)\b|^admin.(?:override.)?ssl|\b(?:consumer|producer)\b/;
const OTHER_SERVICE = /registry|(?:basic|bearer).auth|^logging|^quarkus.log|listeners.https|^spring.kafka.listener/;
const MORE_SETTINGS =
  /^(?:spring|quarkus|smallrye).(?:config.(?:import|name|location|additional)|application.json)|^services\..*\.(?:env.file|extends)\b/;
/** Settings of Kafka's clients that kwire can't apply. */
const NOT_APPLIED = /^(?:ssl\.(?:cipher|curves|sigalgs|engine|provider)|security\.providers|plugin\.library)/;

/**
 * Picks the settings whose names are about a connection to Kafka.
 * @param prefixes those of the tested clients, which need not have `kafka` in them
 */
export function pickConnectionSettings(properties: readonly Property[], prefixes: string[] = []): UnusedSetting[] {
  const roots = prefixes.map(squashName).map((prefix) => prefix.replace(/(?:consumer|producer|admin)$/, ""));
  return properties.flatMap(({ key, name = key }): UnusedSetting | [] => {
    // Anything else may be a piece of a password.
    if (!/^[\w.%,[\]-]{1,200}$/.test(name)) return [];
    const words = name
      .replace(/(?<=[a-z])(?=[A-Z])|[_-]/g, ".")
      .toLowerCase()
      .replace(/^%[^.]*\./, "");
    if (MORE_SETTINGS.test(words)) return { name, explains: "all" };
    const clientKey = splitName(name)?.key;
    const isOtherKey = clientKey ? !CONNECTION_KEY.test(clientKey) : words.includes("topic");
    if (isOtherKey || OTHER_SERVICE.test(words)) return [];
    if (clientKey === "bootstrap.servers") return { name, explains: "all" };
    const isSibling = roots.some((root) =>
      root ? squashName(name).startsWith(root) : words.search(SECURITY_WORD) === 0,
    );
    if (!isSibling && !KAFKA_WORD.test(words) && clientKey !== "security.protocol") return [];
    const ending = words.replace(/^.*(?:kafka|environment)\b/, "");
    if (SECURITY_WORD.test(ending)) return { name, explains: "security" };
    return ADDRESS_WORD.test(ending) ? { name, explains: "all" } : [];
  });
}

/** Finds the unused ones among the settings that a client gets. */
export function findUnusedClientKeys(properties: readonly Property[]): UnusedSetting[] {
  return properties.flatMap((property): UnusedSetting[] => {
    const { key, name = key, value } = property;
    if (!value.trim() || /bundle$/i.test(name)) return [];
    if (isClientKey(key))
      return NOT_APPLIED.test(key) ? [{ name, explains: key.includes("engine") ? "security" : "none" }] : [];
    // The client ignores a misspelled key, just as kwire does.
    const isMisspelled = /^(?:ssl|sasl|security|bootstrap)\./.test(key);
    return pickConnectionSettings([{ ...property, name: key }]).map(({ explains }) => ({
      name,
      explains: isMisspelled ? "none" : explains,
    }));
  });
}
