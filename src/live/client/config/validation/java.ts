import { statSync } from "node:fs";
import { isStore } from "../../../net/index.ts";
import { decodeLatin1, readSmallFile } from "../../small-files.ts";
import { JAVA_KEYS } from "../client-keys.ts";
import type { ConfigFile } from "../config-file.ts";
import { JAAS, LOGIN_MODULES } from "../config-login.ts";
import { handlerOf, TOKEN_URL } from "../config-oauth.ts";
import { protocolOf } from "../config-servers.ts";
import { hasSemicolon } from "../jaas.ts";
import {
  checkIdempotence,
  checkNewGroupProtocol,
  checkValues,
  forbidKeys,
  readNumber,
  requireKey,
  requireValue,
  type SettingFlaw,
} from "./flaw.ts";

/** Finds the settings with which Java's clients don't start or can't connect. */
export function* validateForJava(file: ConfigFile): Generator<SettingFlaw> {
  yield* checkValues(file, JAVA_KEYS, (text) => (/^[+-]?\d+$/.test(text) ? Number(text) : Number.NaN));
  const servers = file.peek("bootstrap.servers")?.split(",") ?? [];
  const hasDefaultPort = /binder.brokers$/i.test(file.spell("bootstrap.servers"));
  if (!hasDefaultPort && servers.some((server) => !/^(?:\S+:\d+)?$/.test(server.trim())))
    yield {
      key: "bootstrap.servers",
      reason: "needs a port in each address, and commas between them",
      fix: "Write each address as HOST:PORT. For an address without a port, kwire assumes 9092.",
    };
  yield* replaceKey(file, "metadata.broker.list", "bootstrap.servers");
  const role = file.prefix;
  if (!/(?:producer|admin)$/i.test(role)) yield* checkConsumer(file);
  if (!/(?:consumer|admin)$/i.test(role)) yield* checkProducer(file);
  const { hasTls, hasLogin } = protocolOf(file);
  if (hasLogin) yield* checkLogin(file);
  if (hasTls && !file.has("ssl.engine.factory.class")) yield* checkTls(file);
}

/** kwire reads librdkafka's keys in any file, which would hide that Java doesn't. */
function replaceKey(file: ConfigFile, key: string, javaKey: string): SettingFlaw[] {
  if (!file.has(key) || file.has(javaKey) || file.application?.sections[0]?.isSpring === false) return [];
  return [{ key, reason: "is librdkafka's setting, and Java ignores it", fix: `Use \`${javaKey}\`.` }];
}

/** @source ConsumerConfig, Heartbeat, AutoOffsetResetStrategy */
function* checkConsumer(file: ConfigFile): Generator<SettingFlaw> {
  if (!/^(?:earliest|latest|none|by_duration:.+)$/.test(file.peek("auto.offset.reset") ?? "none"))
    yield {
      key: "auto.offset.reset",
      reason: "must be earliest, latest, none or by_duration:DURATION",
      fix: "Correct the value.",
    };
  if (file.peek("group.protocol")?.toLowerCase() === "consumer") return yield* checkNewGroupProtocol(file);
  if (file.peek("group.remote.assignor"))
    yield* forbidKeys(file, ["group.remote.assignor"], "with the classic group protocol");
  const session = readNumber(file, "session.timeout.ms", 45_000);
  if (readNumber(file, "heartbeat.interval.ms", 3000) >= session)
    yield requireValue(
      "heartbeat.interval.ms",
      Math.floor(session / 3),
      `must be lower than \`session.timeout.ms\` (${session})`,
    );
}

/** @source ProducerConfig, KafkaProducer. `linger.ms` has its default from before 4.0, which is the lower one. */
function* checkProducer(file: ConfigFile): Generator<SettingFlaw> {
  yield* checkIdempotence(file, true);
  const least = readNumber(file, "linger.ms", 0) + readNumber(file, "request.timeout.ms", 30_000);
  if (readNumber(file, "delivery.timeout.ms") < least)
    yield requireValue(
      "delivery.timeout.ms",
      Math.max(least + 5, 120_000),
      "must be at least `linger.ms` plus `request.timeout.ms`",
    );
}

/** @source JaasConfig, JaasContext. A module registers its mechanism, but the JDK itself has PLAIN. */
function* checkLogin(file: ConfigFile): Generator<SettingFlaw> {
  yield* replaceKey(file, "sasl.mechanisms", "sasl.mechanism");
  const mechanism = file.peek("sasl.mechanism") ?? "";
  const expected = Object.hasOwn(LOGIN_MODULES, mechanism) ? LOGIN_MODULES[mechanism] : undefined;
  const hasPassword = /^(?:PLAIN|SCRAM)/.test(mechanism);
  const settings = expected && hasPassword ? [`${JAAS}=${expected} required username="USER" password="PASSWORD";`] : [];
  for (const flaw of replaceKey(file, "sasl.username", JAAS)) yield { ...flaw, settings };
  if (mechanism === "OAUTHBEARER" && !handlerOf(file) && !/^(?:https?|file):/i.test(file.peek(TOKEN_URL) ?? "file:"))
    yield { key: TOKEN_URL, reason: "must start with https://, http:// or file:", fix: "Add the scheme." };
  const jaas = file.peek(JAAS);
  if (!jaas) return;
  if (!hasSemicolon(jaas))
    yield { key: JAAS, reason: "must end with a semicolon", fix: "Add `;` after the last option." };
  const module = /^[\w.$]*/.exec(jaas)![0];
  const isKafkas = /^org\.apache\.kafka\.|^\w+$/.test(module);
  const fits = module === expected || (mechanism === "PLAIN" && module === LOGIN_MODULES["SCRAM-SHA-256"]);
  if (expected && isKafkas && !fits)
    yield { key: JAAS, reason: `has the wrong login module for ${mechanism}`, fix: `Use \`${expected}\`.`, settings };
}

/** @source DefaultSslEngineFactory */
function* checkTls(file: ConfigFile): Generator<SettingFlaw> {
  yield* checkStore(file, "ssl.truststore", "ssl.truststore.certificates");
  yield* checkStore(file, "ssl.keystore", "ssl.keystore.key");
  yield* requireKey(file, "ssl.keystore.key", "ssl.keystore.certificate.chain");
  yield* requireKey(file, "ssl.keystore.certificate.chain", "ssl.keystore.key");
  if (!file.has("ssl.truststore.certificates")) yield* replaceKey(file, "ssl.ca.location", "ssl.truststore.location");
  if (!file.has("ssl.keystore.key")) yield* replaceKey(file, "ssl.certificate.location", "ssl.keystore.location");
  const protocols = (file.peek("ssl.enabled.protocols") || "TLSv1.3").split(",").map((name) => name.trim());
  if (protocols.some((name) => !/^(?:TLSv1(?:\.[123])?|SSLv3|SSLv2Hello)$/.test(name)))
    yield requireValue("ssl.enabled.protocols", "TLSv1.2,TLSv1.3", "has a name that Java doesn't know");
  else if (!protocols.some((name) => /[.][23]$/.test(name)))
    yield requireValue("ssl.enabled.protocols", "TLSv1.2,TLSv1.3", "has only versions that Java disables by default");
  if (!file.has("ssl.provider") && !/^(?:TLS(?:v1(?:\.[123])?)?|SSL(?:v3)?)$/i.test(file.peek("ssl.protocol") ?? "TLS"))
    yield requireValue("ssl.protocol", "TLSv1.3", "has a name that Java doesn't know");
  const identification = "ssl.endpoint.identification.algorithm";
  if (!/^(?:https|ldaps?|)$/i.test(file.peek(identification) ?? ""))
    yield requireValue(identification, "https", "must be `https` or empty");
}

function* checkStore(file: ConfigFile, store: string, inline: string): Generator<SettingFlaw> {
  const [type, location, password] = [`${store}.type`, `${store}.location`, `${store}.password`];
  const path = file.peek(location);
  const bytes = path && statSync(path, { throwIfNoEntry: false })?.isFile() ? readSmallFile(path) : undefined;
  const text = bytes && !isStore(bytes) ? decodeLatin1(bytes) : file.peek(inline);
  const written = file.has(type) ? file.peek(type) : "JKS";
  if (file.has(inline)) yield* forbidKeys(file, [location], `together with \`${inline}\``);
  else yield* requireKey(file, password, location);
  if (written === undefined) return;
  if (text?.includes("-----BEGIN")) {
    if (written !== "PEM") yield requireValue(type, "PEM", "must be `PEM`, because the store is in that format");
    yield* forbidKeys(file, [password], "for a store in PEM format");
    if (store === "ssl.keystore" && /BEGIN (?:RSA|EC) PRIVATE/.test(text))
      yield {
        key: bytes ? location : inline,
        reason: "needs a key in PKCS #8 format",
        fix: "Convert the key with `openssl pkcs8 -topk8`.",
      };
  } else if (bytes && !isStore(bytes)) {
    yield {
      key: location,
      reason: "must be a JKS, PKCS #12 or PEM file",
      fix: "Convert it to PEM with `openssl x509 -inform der`.",
    };
  } else if (bytes) {
    if (!/^(?:JKS|JCEKS|PKCS12)$/i.test(written) && !file.has("security.providers"))
      yield requireValue(type, bytes[0] === 0xfe ? "JKS" : "PKCS12", "doesn't match the format of the store");
    if (store === "ssl.keystore") yield* requireKey(file, location, password);
  }
}
