// One broker with a listener for each kind of connection, and the topics and ACLs that the failures need.
import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { requests } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/public/records.ts";
import { BROKER_SCRIPT, until } from "../../../test/e2e/kafka/cluster.ts";
import { ask } from "../../../test/troubleshoot/tap/sockets.ts";
import { STORE_PASSWORD, writeCertificates } from "./certificates.ts";
import { SILENT_IP } from "./network.ts";

interface Listener {
  port: number;
  protocol: string;
  advertised?: string;
  keyStore?: string;
}

const LISTENERS = {
  plaintext: { port: 9092, protocol: "PLAINTEXT" },
  sasl: { port: 9093, protocol: "SASL_PLAINTEXT" },
  tls: { port: 9094, protocol: "SSL", keyStore: "valid.p12" },
  expired: { port: 9096, protocol: "SSL", keyStore: "expired.p12" },
  mutual: { port: 9097, protocol: "SSL", keyStore: "valid.p12" },
  unresolved: { port: 9098, protocol: "PLAINTEXT", advertised: "broker-1.internal.test:9092" },
  refused: { port: 9099, protocol: "PLAINTEXT", advertised: "localhost:29092" },
  dropped: { port: 9100, protocol: "PLAINTEXT", advertised: `${SILENT_IP}:9092` },
} satisfies Record<string, Listener>;

/** Each topic has one partition. Producers write to `orders`, and consumers read `payments`. */
const TOPICS = {
  orders: {},
  payments: {},
  salaries: {},
  images: { "max.message.bytes": "10000" },
  customers: { "cleanup.policy": "compact" },
};

/** User `alice` may do everything, except with these. The types are topic, group and transactional ID. */
const DENIED = [
  { resourceType: 2, resourceName: "salaries" },
  { resourceType: 3, resourceName: "payroll" },
  { resourceType: 5, resourceName: "payroll" },
];

/** Returns the address at which clients reach a listener. */
export function addressOf(listener: keyof typeof LISTENERS): string {
  return `kafka.test:${LISTENERS[listener].port}`;
}

/** The address of the plaintext listener. */
export const BROKER = addressOf("plaintext");

/** Starts the broker, and waits until it serves records, groups and transactions. */
export async function startBroker(directory: string): Promise<void> {
  writeCertificates(directory);
  const extra = join(directory, "extra.properties");
  writeFileSync(extra, properties(directory).join("\n"));
  const env = { ...process.env, KAFKA_EXTRA: extra, KAFKA_HEAP: "512m", KAFKA_REQUEST_LOG: "0" };
  await promisify(execFile)(BROKER_SCRIPT, ["start", join(directory, "broker"), "--sasl"], { env });
  await createTopics();
  await createAcls();
  for (const keyType of [0, 1])
    await until("a coordinator", async () => {
      const { errorCode } = await ask(BROKER, requests.FindCoordinator(3), { key: "any", keyType });
      return errorCode === 0;
    });
  await until("a producer ID", async () => {
    const { errorCode } = await ask(BROKER, requests.InitProducerId(1), {
      transactionalId: "any",
      transactionTimeoutMs: 60_000,
    });
    return errorCode === 0;
  });
  await writePayment();
}

function properties(directory: string): string[] {
  const listeners: [string, Listener][] = Object.entries(LISTENERS);
  const list = (valueFor: (listener: Listener) => string): string =>
    listeners.map(([name, listener]) => `${name.toUpperCase()}:${valueFor(listener)}`).join(",");
  return [
    `listeners=CONTROLLER://127.0.0.1:9095,${list(({ port }) => `//0.0.0.0:${port}`)}`,
    `advertised.listeners=${list(({ port, advertised }) => `//${advertised ?? `kafka.test:${port}`}`)}`,
    `listener.security.protocol.map=CONTROLLER:PLAINTEXT,${list(({ protocol }) => protocol)}`,
    ...listeners
      .filter(([, { keyStore }]) => keyStore)
      .flatMap(([name, { keyStore }]) => [
        `listener.name.${name}.ssl.keystore.location=${directory}/${keyStore}`,
        `listener.name.${name}.ssl.keystore.password=${STORE_PASSWORD}`,
      ]),
    "listener.name.mutual.ssl.client.auth=required",
    "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256",
    "auto.create.topics.enable=false",
    "num.network.threads=1",
  ];
}

async function createTopics(): Promise<void> {
  const topics = Object.entries(TOPICS).map(([name, settings]) => ({
    name,
    numPartitions: 1,
    replicationFactor: 1,
    configs: Object.entries<string>(settings).map(([name, value]) => ({ name, value })),
  }));
  await ask(BROKER, requests.CreateTopics(7), { topics });
}

async function createAcls(): Promise<void> {
  const denyAll = { resourcePatternType: 3, principal: "User:alice", host: "*", operation: 2, permissionType: 2 };
  await ask(BROKER, requests.CreateAcls(3), { creations: DENIED.map((resource) => ({ ...resource, ...denyAll })) });
}

/** Gives consumers one record to read. Its value isn't JSON. */
async function writePayment(): Promise<void> {
  const records = encodeBatch({ records: [{ timestamp: -1, key: null, value: Buffer.from("paid 12.50") }] });
  const topicData = [{ name: "payments", partitionData: [{ index: 0, records }] }];
  await until("topic payments", async () => {
    const { responses } = await ask(BROKER, requests.Produce(9), { acks: 1, timeoutMs: 5000, topicData });
    return responses[0]!.partitionResponses[0]!.errorCode === 0;
  });
}
