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
  /** A `switch` could turn TLS on. An `option`, such as a CA, only could if the file doesn't state its protocol. */
  tls?: "switch" | "option" | undefined;
  /** Whether it could choose another mechanism than PLAIN, the only one that sends the password itself. */
  avoidsPlain?: boolean | undefined;
}

/** Kafka's name for a login over TLS in any spelling but not in a path, or an address with TLS in its scheme. */
export const TLS_VALUE: RegExp = /(?<![\w/][-.]?)sasl.?ssl(?![\w/.-])|(?:ssl|tls):\/\//i;
const TLS_SWITCH =
  /(?:\b(?:ssl|tls|secure|security)|(?:^\.?|security.?)protocol)(?:.(?:enabled?|mode|on|required))?$|(?:use|enable)(?:ssl|tls)$/;
const BARE_TLS_SWITCH = /^(?:use|enable).?(?:ssl|tls)$/;
const TLS_OPTION = /ssl|tls|secur|cert|(?:trust|key).?store|\b(?:ca|cafile|crt|pem|jks|p12|pfx)\b/;
const NO_TLS = /^["'=\s]*(?:(?:false|no|off|0|none|disabled?|(?:sasl.?)?plaintext)["'\s]*)?$/i;
const SETTINGS_FILE = /(?<!\blog\w{0,8}.)(?:conf|config|properties).(?:file|path)/;

const MECHANISM_WORD = /mechanisms?\]?$/;
/** Other protocols have SASL mechanisms too. */
const OTHER_SASL_USER = /^(?!.*kafka)(?:(?:spring|quarkus)\.)?(?:amqp|imap|infinispan|ldap|mail|memcached|smtp)\b/;
const PLAIN_OR_EMPTY = /^["'=\s]*(?:plain["'\s]*)?$/i;
const OTHER_MECHANISM = /(?<![\w/.-])scram.?sha.?(?:256|512)(?![\w/.-])|(?:Scram|Krb5|OAuthBearer|IAM)LoginModule/i;
/** The end of a name that is Kafka's, whatever the user has called the channel or the client before it. */
const PROTECTION_KEY = /(?:security[._-]?protocol|sasl[._-]?(?:mechanisms?|jaas[._-]?config))(?=\]?$)/i;

const ADDRESS_WORD =
  /bootstrap|(?:server|broker|host|hostname|\bport|ur[li]|dsn|node|proxy|addr|address|endpoint|seed)e?s?\b(?!.id)|connection.?string|(?:conf|config|properties).(?:file|path)/;
const SECURITY_WORD =
  /ssl|tls|sasl|scram|secur|jaas|passw|passphrase|secret|cert|credential|encrypt|principal|krb5|protocol|mechanism|kerberos|keytab|(?:trust|key).?store|(?:api|access|private|client).?key|user.?name|\bo?auth(?!ors?\b)|\b(?:login|token|creds|iam|ca|cafile|crt|pem|jks|p12|pfx)\b|\b(?:use?r|pass|pwd?|key)(?:.(?:id|file|path))?$/;
const KAFKA_WORD =
  /kafka|confluent|redpanda|\bmsk\b|^node.(?:extra|tls)|sasl|jaas|^mp.messaging|^(?:ssl|tls|bootstrap|broker|cluster)\b|^admin.(?:override.)?ssl|\b(?:consumer|producer)\b/;
const OTHER_SERVICE = /registry|(?:basic|bearer).auth|^logging|^quarkus.log|listeners.https|^spring.kafka.listener/;
const MORE_SETTINGS =
  /^(?:spring|quarkus|smallrye).(?:config.(?:import|name|location|additional|profile.parent)|application.json|cloud.config.uri)|^services\..*\.(?:env.file|extends|spring.(?:profiles|config|application.json)|quarkus.profile)\b/;
/** Keys of the extensions that get settings from a server, from the platform or from code, or change their order. */
const SETTINGS_PROVIDERS = [
  /^(?:quarkus|smallrye|micronaut|spring\.cloud)\.(?!log\.|stream\.|gateway\.|openfeign\.|swagger\.|kafka\.|config\.(?:log|mapping))(?:\w+\.){0,3}(?:config(?:maps)?|app\.?configuration|(?:key)?vault|secrets|app\.secret|secrets?\.?manager|param(?:eter)?\.?store|service\.binding)\b/,
  /^(?:spring\.cloud\.(?:consul\.host|zookeeper\.connect|bootstrap)|apollo\.(?:meta|bootstrap)|nacos\.config|aws\.(?:paramstore|secretsmanager))\b/,
  /^(?:config\.ordinal|service\.binding\.root|vcap\.services|mp\.messaging\..*\.kafka\.configuration)$/,
];
const JVM_SECURITY_OPTION = /-[D-](?:java\.security\.(?:auth|krb5)|javax\.net\.ssl)/;
const PROGRAM_OPTION =
  /(?<=-[D-])((?:(?:spring\.)?kafka[.-]|spring\.config\.|bootstrap|sasl)[\w.[\]-]*)(?:[= ]([\w.]+))?/g;
/** Settings of Kafka's clients that kwire can't apply. */
const NOT_APPLIED = /^(?:ssl\.(?:cipher|curves|sigalgs|engine|provider)|security\.providers|plugin\.library)/;

/**
 * Picks the settings whose names are about a connection to Kafka.
 * @param prefixes those of the tested clients, which need not have `kafka` in them
 */
export function pickConnectionSettings(properties: readonly Property[], prefixes: string[] = []): UnusedSetting[] {
  const roots = prefixes.map(squashName).map((prefix) => prefix.replace(/(?:consumer|producer|admin)$/, ""));
  return properties.flatMap(({ key, name = key, value }): UnusedSetting | UnusedSetting[] => {
    const protectionKey = PROTECTION_KEY.exec(name)?.[0];
    // Anything else may be a piece of a password.
    if (!/^[\w.%,[\]-]{1,200}$/.test(name))
      return protectionKey ? pickConnectionSettings([{ key: protectionKey, value, line: 0 }]) : [];
    const options = judgeProgramOptions(value);
    if (options) return { name, ...options };
    const words = name
      .replace(/(?<=[a-z])(?=[A-Z])|[_-]/g, ".")
      .toLowerCase()
      .replace(/^%[^.]*\./, "");
    const ending = words.replace(/^.*(?:kafka|environment)\b/, "");
    const tls = judgeTls(ending, value);
    const isSibling = roots.some((root) =>
      root ? squashName(name).startsWith(root) : words.search(SECURITY_WORD) === 0,
    );
    const avoidsPlain = !isSibling && OTHER_SASL_USER.test(words) ? undefined : judgeMechanism(ending, value);
    if (protectionKey && (tls || avoidsPlain)) return { name, explains: "security", tls, avoidsPlain };
    if (!protectionKey && loadsSettings(words, value)) return { name, explains: "all", tls: "switch", avoidsPlain };
    const clientKey = splitName(name)?.key;
    // The tested client's prefix can have any word in it, as in `services.topic-registry`.
    const prefix = prefixes.find((tested) => name.startsWith(tested) && !tested.startsWith("spring")) ?? "";
    const subject = words.slice(prefix.length);
    const isOtherKey = clientKey
      ? !CONNECTION_KEY.test(clientKey) && !subject.includes("oauth")
      : subject.includes("topic");
    // A word in the name is weaker evidence than a value that asks for protection.
    const asksForTls = tls === "switch" && (TLS_VALUE.test(value) || /^["'=\s]*(?:true|yes|on|1|ssl)\b/i.test(value));
    const asksForProtection = (asksForTls || avoidsPlain) && !/schema.?registry/.test(ending);
    if ((isOtherKey || OTHER_SERVICE.test(subject)) && !asksForProtection && !protectionKey) return [];
    if (clientKey === "bootstrap.servers") return { name, explains: "all", tls };
    const isBareSwitch = tls !== undefined && BARE_TLS_SWITCH.test(words);
    const isProtocol = clientKey === "security.protocol" || /^["'=\s]*sasl.?ssl["'\s]*$/i.test(value) || isBareSwitch;
    if (!isSibling && !KAFKA_WORD.test(words) && !isProtocol) return [];
    if (SECURITY_WORD.test(ending) || avoidsPlain) return { name, explains: "security", tls, avoidsPlain };
    if (ADDRESS_WORD.test(ending)) return { name, explains: "all", tls };
    return isProtocol ? { name, explains: "security", tls } : [];
  });
}

function loadsSettings(words: string, value: string): boolean {
  const key = words.replace(/^services\..*\.environment\./, "");
  const isProvider = value !== "false" && SETTINGS_PROVIDERS.some((pattern) => pattern.test(key));
  return isProvider || MORE_SETTINGS.test(words);
}

/** A broker's list of mechanisms doesn't say which one a client uses. */
function judgeMechanism(words: string, value: string): true | undefined {
  if (/enabled.mechanisms|inter.broker|controller.protocol|listener.name/.test(words)) return undefined;
  return (MECHANISM_WORD.test(words) ? !PLAIN_OR_EMPTY.test(value) : OTHER_MECHANISM.test(value)) || undefined;
}

function judgeTls(words: string, value: string): UnusedSetting["tls"] {
  if (NO_TLS.test(value)) return undefined;
  const isAddress = /:\d+$/.test(value);
  const isSwitch = TLS_SWITCH.test(words) && !isAddress;
  if (isSwitch || SETTINGS_FILE.test(words) || TLS_VALUE.test(value)) return "switch";
  return TLS_OPTION.test(words) ? "option" : undefined;
}

/** Judges the options in a command line. Each counts like a setting with its name. */
function judgeProgramOptions(text: string): Pick<UnusedSetting, "explains" | "tls" | "avoidsPlain"> | undefined {
  const options = Array.from(text.matchAll(PROGRAM_OPTION), ([, key, value = "true"]) => ({
    key: key!,
    value,
    line: 0,
  }));
  const settings = pickConnectionSettings(options);
  if (settings.length === 0 && !JVM_SECURITY_OPTION.test(text)) return undefined;
  const levels = settings.map(({ tls }) => tls);
  return {
    explains: settings.some(({ explains }) => explains === "all") ? "all" : "security",
    tls: TLS_VALUE.test(text) || levels.includes("switch") ? "switch" : levels.find(Boolean),
    avoidsPlain: settings.some(({ avoidsPlain }) => avoidsPlain) || undefined,
  };
}

/** Reads the variables in YAML's lists, which kwire doesn't apply: `- NAME=value` and `- name: NAME`. */
export function parseListedVariables(yaml: string): Property[] {
  const items = yaml.matchAll(/^[ \t]*- +(?:name: +)?(["']?)([A-Z][A-Z\d]*_\w+)(.*)/gm);
  return Array.from(items, ([, quote, key, rest = ""]) => {
    const assignment = rest.split(" #")[0]!.trimEnd();
    const value = assignment.startsWith("=") ? assignment.slice(1, quote ? -1 : undefined) : "unknown";
    return { key: key!, value, line: 0 };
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
    return pickConnectionSettings([{ ...property, name: key }]).map(({ explains, tls, avoidsPlain }) => ({
      name,
      tls: isMisspelled ? undefined : tls,
      avoidsPlain: isMisspelled ? undefined : avoidsPlain,
      explains: isMisspelled ? "none" : explains,
    }));
  });
}
