import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { createServer } from "node:tls";
import { STORES } from "./temporary-files.ts";

/** Reads a file of `data/stores`. */
export const stored = (name: string): string => readFileSync(`${STORES}/${name}`, "utf8");

/** Returns the lines for a trust store of Java. */
export function trustStore(name: string, password?: string): string {
  const type = name.endsWith(".pem") ? "\nssl.truststore.type=PEM" : "";
  return `ssl.truststore.location=${STORES}/${name}${type}${password ? `\nssl.truststore.password=${password}` : ""}`;
}

/** Returns the lines for a key store. */
export function keyStore(name: string, password = "store-secret"): string {
  return `ssl.keystore.location=${STORES}/${name}\nssl.keystore.password=${password}`;
}

const ROOT = trustStore("root-a.pem");
const CA = `ssl.ca.location=${STORES}/root-a.pem`;

/** Settings, and who the broker sees with them. Undefined means no connection. CI checks each with the real client. */
export type TrustCase = [settings: string, user: "client" | "nobody" | undefined];

const PLAIN = "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required";
const UNVERIFIED = "enable.ssl.certificate.verification=0";

/** Lines that Java accepts and kcat refuses. */
export const JAVA_LINES: string[] = [
  `${PLAIN} \\\n  username="alice" \\\n  password="secret";`,
  `${PLAIN} password="secret" username="alice";`,
  "client.id=a\\\n  b",
  "client.id: a",
  "client.id = a",
  "! comment",
  "ssl.protocol=TLSv1.3",
  "max.poll.records=1",
];

/** Cases for Java. */
export const JAVA_CASES: TrustCase[] = [
  ...JAVA_LINES.map((line): TrustCase => [`${line}\n${UNVERIFIED}`, undefined]),
  [`${ROOT}\n${keyStore("trust.p12")}`, "nobody"],
  [`${ROOT}\n${keyStore("trust.jks")}`, "nobody"],
  [ROOT, "nobody"],
  [trustStore("middle.pem"), "nobody"],
  [trustStore("broker.pem"), "nobody"],
  [trustStore("root-b.pem"), undefined],
  [trustStore("trust.jks"), "nobody"],
  [trustStore("trust.jks", "store-secret"), "nobody"],
  [trustStore("trust.jks", "wrong"), undefined],
  [trustStore("trust-b.jks"), undefined],
  [trustStore("trust.p12", "store-secret"), "nobody"],
  [trustStore("trust.p12"), undefined],
  [trustStore("trust-java8.p12", "store-secret"), "nobody"],
  [trustStore("trust-open.p12"), "nobody"],
  // The CAs in the chain of a key aren't trusted.
  [trustStore("client.p12", "store-secret"), undefined],
  [trustStore("client.jks", "store-secret"), undefined],
  [`${trustStore("root-b.pem")}\n${keyStore("client.p12")}`, undefined],
  [keyStore("client-openssl.p12"), undefined],
  [`${trustStore("root-b.pem")}\nenable.ssl.certificate.verification=false`, undefined],
  [`${ROOT}\n${keyStore("client.p12")}`, "client"],
  [`${ROOT}\n${keyStore("client-java8.p12")}`, "client"],
  [`${ROOT}\n${keyStore("client-openssl.p12")}`, "client"],
  [`${ROOT}\n${keyStore("client.jks")}\nssl.key.password=key-secret`, "client"],
  [`${ROOT}\n${keyStore("client.jks")}`, undefined],
  [`${ROOT}\n${keyStore("client-empty.p12", "")}`, "client"],
  [`${trustStore("both.p12", "store-secret")}\n${keyStore("both.p12")}`, "client"],
];

/** Cases for kcat. */
export const KCAT_CASES: TrustCase[] = [
  [CA, "nobody"],
  [`${PLAIN} username="alice" password="secret";\n# comment\ntopic.acks=1\n${UNVERIFIED}`, "nobody"],
  [`${CA}\n${keyStore("client-backslash.p12", "a\\bc")}`, "client"],
  [`ssl.ca.location=${STORES}/middle.pem`, undefined],
  [`ssl.ca.location=${STORES}/root-b.pem\nenable.ssl.certificate.verification=0`, "nobody"],
  [`ssl.ca.location=${STORES}/root-b.pem\nenable.ssl.certificate.verification=False`, "nobody"],
  [`ssl.ca.location=${STORES}/root-b.pem\nenable.ssl.certificate.verification=t`, undefined],
  [`${CA}\nssl.crl.location=${STORES}/none-revoked.crl`, "nobody"],
  [`${CA}\nssl.crl.location=${STORES}/broker-revoked.crl`, undefined],
  [`ssl.ca.location=${STORES}/root-b.pem\n${keyStore("client-openssl.p12")}`, undefined],
  [`${CA}\n${keyStore("client-umlaut.p12", "größe")}`, "client"],
  [
    `${CA}\nssl.certificate.location=${STORES}/client.pem\nssl.key.location=${STORES}/client-locked.key\nssl.key.password=key-secret`,
    "client",
  ],
];

/** Starts a TLS server that notes who sent a request, and responds with an empty ListGroups v0. */
export async function startTlsServer(): Promise<{ to: string; users: string[] } & Disposable> {
  const users: string[] = [];
  const options = {
    cert: stored("broker.pem") + stored("middle.pem"),
    key: stored("broker.key"),
    ca: stored("middle.pem") + stored("root-a.pem"),
    requestCert: true,
    rejectUnauthorized: false,
  };
  const server = createServer(options, (socket) =>
    socket
      .on("error", () => {})
      .once("data", () => {
        users.push(socket.authorized ? String(socket.getPeerCertificate().subject.CN) : "nobody");
        socket.end(Buffer.from("0000000a00000001000000000000", "hex"));
      }),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  const to = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { to, users, [Symbol.dispose]: () => void server.close() };
}
