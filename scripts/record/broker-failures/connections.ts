import { spawnSync } from "node:child_process";
import { connect as connectTls } from "node:tls";
import { requests } from "../../../src/core/messages/index.ts";
import { dial } from "../../../test/troubleshoot/tap/sockets.ts";
import { type Broker, startBroker } from "./broker.ts";
import { TOPIC } from "./client.ts";
import type { BrokerFailure } from "./failure.ts";
import { limitOpenFiles } from "./host.ts";
import { PORTS, SASL, type Settings, TLS } from "./settings.ts";

const HEADER = { correlationId: 1, clientId: "billing" };
const METADATA = requests.Metadata(12).encodeFrame(HEADER, { topics: [{ name: TOPIC }] });

/** Sends bytes on a new connection, which stays open. */
function send(port: number, ...parts: Uint8Array[]): void {
  dial(`127.0.0.1:${port}`).resume().write(Buffer.concat(parts));
}

function login(mechanism: string, message: string): Uint8Array[] {
  return [
    requests.SaslHandshake(1).encodeFrame(HEADER, { mechanism }),
    requests.SaslAuthenticate(1).encodeFrame(HEADER, { authBytes: Buffer.from(message) }),
  ];
}

/** Returns a Metadata request whose header names another API or version. */
function mislabeled(apiKey: number, apiVersion: number): Uint8Array {
  const frame = Buffer.from(METADATA);
  frame.writeInt16BE(apiKey, 4);
  frame.writeInt16BE(apiVersion, 6);
  return frame;
}

function byClient(id: string, proof: RegExp, changes: Settings, act: (broker: Broker) => unknown): BrokerFailure {
  return {
    id,
    proof,
    async cause() {
      const broker = await startBroker(changes);
      act(broker);
      return broker;
    },
  };
}

/** What a healthy broker logs about connections that it refuses. */
export const CONNECTION_FAILURES: readonly BrokerFailure[] = [
  byClient("tls-at-plain-port", /Invalid receive/, {}, () =>
    connectTls(PORTS.plain, "127.0.0.1").on("error", () => {}),
  ),
  byClient("http-at-plain-port", /Invalid receive/, {}, () =>
    send(PORTS.plain, Buffer.from("GET /health HTTP/1.1\r\nHost: broker-1\r\n\r\n")),
  ),
  byClient("request-too-large", /Invalid receive/, { "socket.request.max.bytes": 1_000_000 }, () => {
    const topicData = [{ name: TOPIC, partitionData: [{ index: 0, records: new Uint8Array(2_000_000) }] }];
    send(PORTS.plain, requests.Produce(9).encodeFrame(HEADER, { acks: 1, topicData }));
  }),
  byClient("plain-at-tls-port", /SSL handshake failed/, TLS, () => send(PORTS.tls, METADATA)),
  byClient("client-rejects-certificate", /SSL handshake failed/, TLS, () =>
    spawnSync("openssl", ["s_client", "-verify_return_error", "-connect", `127.0.0.1:${PORTS.tls}`]),
  ),
  byClient("wrong-password", /Invalid username or password/, SASL, () =>
    send(PORTS.sasl, ...login("PLAIN", "\0alice\0wrong")),
  ),
  byClient("scram-user-unknown", /invalid credentials/i, SASL, () =>
    send(PORTS.sasl, ...login("SCRAM-SHA-512", "n,,n=carol,r=nonce")),
  ),
  byClient("sasl-mechanism-not-enabled", /Unsupported SASL mechanism/, SASL, () =>
    send(PORTS.sasl, ...login("GSSAPI", "")),
  ),
  byClient("no-login-at-sasl-port", /during SASL handshake/, SASL, () => send(PORTS.sasl, METADATA)),
  byClient("unknown-api-key", /api key.*1234/i, {}, () => send(PORTS.plain, mislabeled(1234, 0))),
  // Kafka 4.0 removed Fetch v0 to v3.
  byClient("unsupported-version", /unsupported version|not enabled/i, {}, () => send(PORTS.plain, mislabeled(1, 2))),
  byClient(
    "acl-denied",
    /is Denied/,
    {
      ...SASL,
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "super.users": "User:ANONYMOUS",
    },
    () => send(PORTS.sasl, ...login("PLAIN", "\0alice\0alice-secret"), METADATA),
  ),
  byClient("too-many-connections-per-ip", /Rejected connection/, { "max.connections.per.ip": 10 }, () => {
    for (let i = 0; i < 11; i++) send(PORTS.plain, METADATA);
  }),
  byClient("too-many-open-files-to-accept", /Too many open files/, {}, ({ pid }) => {
    limitOpenFiles(pid, 10);
    for (let i = 0; i < 30; i++) send(PORTS.plain);
  }),
];
