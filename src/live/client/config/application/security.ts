import type { Property } from "../properties.ts";
import { squashName } from "./documents.ts";
import type { ClientSection } from "./sections.ts";

const PROTOCOL = "security.protocol";
const TLS_SWITCH = /^(?:use|enable)?(?:ssl|tls)(?:enabled?)?$/;
const SASL_SWITCH = /^(?:use|enable)?(?:sasl|auth)(?:enabled?)?$/;
const ON = /^(?:true|yes|on|1)$/i;
const OFF = /^(?:false|no|off|0)$/i;
/** @source confluent-kafka-dotnet, the enums `SecurityProtocol` and `SaslMechanism` */
const DOTNET_VALUES = new Map([
  ["SaslPlaintext", "SASL_PLAINTEXT"],
  ["SaslSsl", "SASL_SSL"],
  ["ScramSha256", "SCRAM-SHA-256"],
  ["ScramSha512", "SCRAM-SHA-512"],
]);

/** Completes a section that the application's code reads: a login means SASL, and a switch turns TLS on. */
export function deriveSecurity(
  section: ClientSection,
  properties: readonly Property[],
  expand: (property: Property) => Property,
): void {
  const { prefix, settings } = section;
  // These keys go to Java's client as they are.
  if (settings.has("sasl.jaas.config") || settings.has("ssl.truststore.location")) return;
  for (const key of [PROTOCOL, "sasl.mechanism"]) {
    const setting = settings.get(key);
    const value = DOTNET_VALUES.get(setting?.value ?? "");
    if (setting && value) settings.set(key, { ...setting, value });
  }
  const mechanism = settings.get("sasl.mechanism") ?? settings.get("sasl.mechanisms");
  if (mechanism && !mechanism.failures?.length)
    settings.set(mechanism.key, { ...mechanism, value: mechanism.value.toUpperCase() });
  if (settings.has(PROTOCOL)) return;
  const root = squashName(prefix).replace(/(?:consumer|producer|admin)$/, "");
  const findSibling = (pattern: RegExp): Property | undefined => {
    const sibling = properties.findLast(
      ({ key }) => squashName(key).startsWith(root) && pattern.test(squashName(key).slice(root.length)),
    );
    return sibling && { name: sibling.key, ...expand(sibling) };
  };
  const tlsSwitch = findSibling(TLS_SWITCH);
  const hasTls = ON.test(tlsSwitch?.value ?? "");
  // A password must not go out in plaintext because kwire didn't understand a TLS setting.
  if (!hasTls && !OFF.test(tlsSwitch?.value ?? "") && findSibling(/ssl|tls|secur|protocol|cert|^ca/)) return;
  const user = settings.get("sasl.username");
  const loginSwitch = findSibling(SASL_SWITCH);
  if (user || OFF.test(loginSwitch?.value ?? "")) section.loginSwitch = loginSwitch?.name;
  const hasLogin = Boolean(user?.value) && ON.test(loginSwitch?.value ?? "true");
  if (!hasLogin && !tlsSwitch) return;
  const value = `${hasLogin ? "SASL_" : ""}${hasTls ? "SSL" : "PLAINTEXT"}`;
  settings.set(PROTOCOL, { ...(tlsSwitch ?? user!), key: PROTOCOL, value, failures: [] });
  section.protocolSource = tlsSwitch ? "switch" : "login";
  if (hasLogin && !mechanism) {
    const problem = "the file doesn't name the mechanism of this login. Add --sasl MECHANISM";
    settings.set("sasl.mechanism", { ...user!, key: "sasl.mechanism", value: "", problem });
  }
}
