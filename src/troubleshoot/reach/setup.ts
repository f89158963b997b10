import { X509Certificate } from "node:crypto";
import { KwireError } from "../../core/error/index.ts";
import { quoted } from "../../core/text/index.ts";
import {
  type BrokerOptions,
  type ConfigFile,
  draftOf,
  handlerOf,
  inOneLine,
  type Login,
  type LoginParts,
  loginOf,
  tlsOfSection,
  tokenSourceOf,
  validateConfig,
  type WithheldLogin,
} from "../../live/client/index.ts";
import { secureOptionsOf, type TlsSettings } from "../../live/net/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";

const MECHANISMS = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"];
/** Limits the time of the search. Reports show less of a name. */
const MAX_USER_LENGTH = 1000;
const SECRET_SETTING = /(?:pass(?:word|wd)?|pwd|secret)["']?\s*=|\s\S*(?:pass|pwd|secret|token|key)\w*["']?\s*[=:]/i;

/** What the user configured. */
export interface DialSetup {
  bootstrap: readonly Endpoint[];
  timeoutMs: number;
  tls: TlsSettings | undefined;
  /** The settings that TLS has, or would have if the file turned it on. */
  dormantTls: TlsSettings;
  /** The client certificate of `dormantTls`. */
  certificate: X509Certificate | undefined;
  /** Undefined without SASL. */
  mechanism: string | undefined;
  /** Undefined without SASL, and if kwire can't run the login. */
  login: Login | undefined;
  /** The login that kwire can't run, such as `Kerberos`, or that the application wouldn't send. */
  foreignLogin: string | undefined;
  withheld: WithheldLogin | undefined;
  file: ConfigFile | undefined;
  /** Where to change TLS and the login. Flags replace the file's settings. */
  dialect: "java" | "kcat" | "flags";
  /** Whether the bootstrap addresses are the file's. */
  hasFileAddresses: boolean;
}

/**
 * Reads the options and their files.
 * @throws KwireError `usage`, `file` or `invalid-value`
 */
export function setupOf(options: BrokerOptions, secrets: LoginParts): DialSetup {
  const { target, parts, file, withheld } = draftOf(options, secrets);
  const { bootstrap, timeoutMs, tls } = target;
  // Clients don't accept a mechanism in lower case. Only the flag does.
  const mechanism = options.sasl?.mechanism?.toUpperCase() ?? parts?.mechanism;
  const refused = file && parts ? describeRefusedLogin(file, parts, options.sasl) : undefined;
  if (file && parts) refusePlaceholders(file, options.sasl);
  const source = file && mechanism === "OAUTHBEARER" && !parts?.token ? tokenSourceOf(file) : undefined;
  const foreignLogin = refused ?? (parts && !source ? foreignLoginOf(mechanism!, parts, file) : undefined);
  if (file && parts && !withheld && !foreignLogin && mechanism !== "OAUTHBEARER")
    refuseBrokenLogin(file, parts, options.sasl);
  const dormantTls = tls ?? unusedTlsOf(file);
  const { cert } = secureOptionsOf(dormantTls);
  const hasFlags = Boolean(options.tls || options.sasl?.mechanism);
  return {
    bootstrap,
    timeoutMs,
    tls,
    dormantTls,
    certificate: typeof cert === "string" ? new X509Certificate(cert) : undefined,
    mechanism,
    login: parts && !withheld && !foreignLogin ? loginOf(parts, () => source) : undefined,
    foreignLogin,
    withheld,
    file,
    dialect: !file || file.format || hasFlags ? "flags" : hasKcatNames(file) ? "kcat" : "java",
    hasFileAddresses: options.to === undefined,
  };
}

/** Java's client has no `sasl.password`, so an application with that key, as in .NET, needs librdkafka's names. */
function hasKcatNames(file: ConfigFile): boolean {
  return file.isForKcat || (!file.isOnlyForJava && file.has("sasl.password"));
}

/** kwire doesn't send a password that the file's own program wouldn't send. */
function describeRefusedLogin(file: ConfigFile, parts: LoginParts, given: LoginParts = {}): string | undefined {
  if (given.password || given.token) return undefined;
  if (!parts.username || !parts.password || given.mechanism) return undefined;
  const { client, flaws } = validateConfig(file);
  return flaws.some(({ key, isNote }) => !isNote && key.startsWith("sasl."))
    ? `settings that ${client} refuses`
    : undefined;
}

/** A login with a placeholder would fail, and count against the account. */
function refusePlaceholders(file: ConfigFile, given: LoginParts | undefined): void {
  if (given?.password || given?.token) return;
  for (const key of file.keys.filter((key) => key.startsWith("sasl."))) {
    const name = /(?:^|["'])\$\{((?:env:)?[\w.-]{1,100})(?::[^{}]*)?\}(?:$|["'])/.exec(file.peek(key) ?? "")?.[1];
    if (name)
      throw file.error(
        key,
        `nothing replaces the placeholder \${${name}}`,
        "Write its value, or use a provider that config.providers declares.",
      );
  }
}

/** Names the line of an incomplete login. Reports and the broker's log show the user, so it must hold no secret. */
function refuseBrokenLogin(file: ConfigFile, parts: LoginParts, given: LoginParts | undefined): void {
  for (const name of ["username", "password"] as const) {
    const keys = ["sasl.jaas.config", `sasl.${name}`, "sasl.username"];
    const key = keys.find((candidate) => file.has(candidate));
    if (!key || given?.[name] !== undefined) continue;
    const fail = (reason: string, hint: string): KwireError =>
      new KwireError(`${file.spell(key)}: ${reason}`, { code: "usage", location: file.locate(key), hint });
    const isJaas = key === "sasl.jaas.config";
    const form = 'Write username="USER" password="PASSWORD"; after the login module and `required`.';
    if (name === "username" && SECRET_SETTING.test(parts.username?.slice(0, MAX_USER_LENGTH) ?? ""))
      throw fail("the user name runs into the next setting", isJaas ? form : "Put each setting on its own line.");
    if (parts[name]) continue;
    const fix = isJaas ? form : `Set ${file.spell(`sasl.${name}`)}.`;
    const isCut = isJaas && file.has(name);
    throw fail(
      `the login needs a ${name === "username" ? "user name" : name}`,
      isCut ? "The value ends too early. To continue a line, end it with a backslash." : fix,
    );
  }
}

function foreignLoginOf(mechanism: string, parts: LoginParts, file: ConfigFile | undefined): string | undefined {
  if (mechanism === "GSSAPI") return "Kerberos";
  if (mechanism === "AWS_MSK_IAM") return "AWS IAM";
  if (!MECHANISMS.includes(mechanism)) return `the mechanism ${quoted(inOneLine(mechanism))}`;
  const needsToken = mechanism === "OAUTHBEARER";
  if (!file || (needsToken ? parts.token : parts.password)) return undefined;
  const handler = handlerOf(file);
  if (handler?.includes(".msk.auth.iam.")) return "AWS IAM";
  if (handler) return `the Java class ${quoted(inOneLine(handler))}`;
  if (!needsToken && !parts.username && !file.isForKcat && !file.has("sasl.jaas.config"))
    return `a file without ${quoted(file.spell("sasl.jaas.config"))}. If the login is in a JAAS file, add \`--jaas-file FILE\``;
  return needsToken ? "a token that the application gets by itself" : undefined;
}

/** Settings that a client doesn't use can be broken. */
function unusedTlsOf(file: ConfigFile | undefined): TlsSettings {
  try {
    return file ? tlsOfSection(file, "") : {};
  } catch (error) {
    if (error instanceof KwireError) return {};
    throw error;
  }
}
