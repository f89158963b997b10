import { KwireError } from "../../../core/error/index.ts";
import { type ConfigFile, jaasOf, KAFKA_HANDLER, LOGIN_MODULES, TOKEN_URL } from "../../../live/client/index.ts";
import type { Obstacle } from "../obstacle.ts";
import type { DialSetup } from "../setup.ts";

type ByDialect = Readonly<Record<DialSetup["dialect"], string[]>>;

/** The lines that name a CA. */
export const TRUST_LINES: ByDialect = {
  java: ["ssl.truststore.type=PEM", "ssl.truststore.location=ca.pem"],
  kcat: ["ssl.ca.location=ca.pem"],
  flags: [],
};

/** The lines that name a client certificate. */
export const CERTIFICATE_LINES: ByDialect = {
  java: ["ssl.keystore.type=PKCS12", "ssl.keystore.location=client.p12", "ssl.keystore.password=PASSWORD"],
  kcat: ["ssl.certificate.location=client.pem", "ssl.key.location=client.key"],
  flags: [],
};

/** The line that makes a client use its token endpoint. */
export const TOKEN_SWITCH_LINES: ByDialect = {
  java: [`sasl.login.callback.handler.class=${KAFKA_HANDLER}`],
  kcat: ["sasl.oauthbearer.method=oidc"],
  flags: [],
};

/** Returns the line of `security.protocol`, if these obstacles call for another one. */
export function protocolLines(obstacles: readonly Obstacle[], { tls, mechanism, dialect }: DialSetup): string[] {
  const has = (kind: Obstacle["kind"]): boolean => obstacles.some((one) => one.kind === kind);
  const togglesTls = has("tls-missing") || has("tls-unexpected");
  const togglesLogin = has("login-missing") || has("login-unexpected");
  if (dialect === "flags" || !(togglesTls || togglesLogin)) return [];
  const needsTls = (tls !== undefined) !== togglesTls;
  const needsLogin = (mechanism !== undefined) !== togglesLogin;
  return [`security.protocol=${needsLogin ? "SASL_" : ""}${needsTls ? "SSL" : "PLAINTEXT"}`];
}

/** Chooses the offered mechanism that is closest to the user's settings. Undefined if kwire knows none of them. */
export function closestMechanism(offered: readonly string[], { file, mechanism }: DialSetup): string | undefined {
  const known = Object.keys(LOGIN_MODULES).filter((name) => offered.includes(name));
  const plain = (name = ""): string => name.toUpperCase().replace(/[-_]/g, "");
  const { module, mechanism: written = mechanism } = writtenLoginOf(file);
  const misplaced = file?.application?.misplaced.find(({ key }) => key.startsWith("sasl.mechanism"));
  return (
    known.find((name) => plain(name) === plain(written)) ??
    known.find((name) => plain(name) === plain(misplaced?.value)) ??
    known.find((name) => LOGIN_MODULES[name] === module) ??
    known[0]
  );
}

/** Returns the lines that the file lacks for a mechanism. Secrets are words in capitals. */
export function loginLines(mechanism: string, { file, dialect }: DialSetup): string[] {
  if (!file || dialect === "flags") return [];
  const written = writtenLoginOf(file);
  const lines = written.mechanism === mechanism ? [] : [`${mechanismKeyOf(file)}=${mechanism}`];
  const jaas = (options: string): string => `sasl.jaas.config=${LOGIN_MODULES[mechanism]} required ${options};`;
  const hasModule = written.module === LOGIN_MODULES[mechanism];
  if (mechanism === "OAUTHBEARER") {
    if (hasModule || file.keys.includes(TOKEN_URL)) return lines;
    const credentials =
      dialect === "java"
        ? [jaas('clientId="CLIENT_ID" clientSecret="SECRET"')]
        : ["sasl.oauthbearer.client.id=CLIENT_ID", "sasl.oauthbearer.client.secret=SECRET"];
    return [...lines, ...TOKEN_SWITCH_LINES[dialect], `${TOKEN_URL}=URL`, ...credentials];
  }
  if (!hasPassword(mechanism)) return lines;
  if (dialect === "java") return hasModule ? lines : [...lines, jaas(`username="${written.user}" password="PASSWORD"`)];
  const missing = ["sasl.username=USER", "sasl.password=PASSWORD"].filter(
    (line) => !file.keys.includes(line.split("=")[0]!),
  );
  return [...lines, ...missing];
}

/** Whether a mechanism takes a user and a password. */
export function hasPassword(mechanism: string): boolean {
  return mechanism === "PLAIN" || mechanism.startsWith("SCRAM-");
}

/** Returns the key that sets the mechanism in a file. librdkafka has two. */
export function mechanismKeyOf(file: ConfigFile): string {
  return file.later("sasl.mechanism", "sasl.mechanisms");
}

/** A login that `security.protocol` doesn't turn on can be broken. */
function writtenLoginOf(file: ConfigFile | undefined): {
  mechanism?: string | undefined;
  module?: string | undefined;
  user: string;
} {
  if (!file) return { user: "USER" };
  try {
    const { module, written } = jaasOf(file);
    const user = /^[\w.@-]{1,100}$/.exec(written.get("username") ?? "")?.[0] ?? "USER";
    return { mechanism: file.get(mechanismKeyOf(file)), module, user };
  } catch (error) {
    if (error instanceof KwireError) return { user: "USER" };
    throw error;
  }
}
