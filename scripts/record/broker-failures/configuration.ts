import { once } from "node:events";
import { createServer } from "node:net";
import { Broker } from "./broker.ts";
import type { BrokerFailure } from "./failure.ts";
import { PORTS, SASL, type Settings, TLS } from "./settings.ts";

function wrong(id: string, proof: RegExp, changes: Settings): BrokerFailure {
  return { id, proof, cause: async () => new Broker().format().launch(changes) };
}

/** Settings that keep a broker from starting. */
export const CONFIGURATION_FAILURES: readonly BrokerFailure[] = [
  {
    id: "port-in-use",
    proof: /Address already in use/,
    async cause() {
      const server = createServer().listen(PORTS.plain);
      await once(server, "listening");
      const broker = new Broker().format().launch();
      await broker.waitFor(this.proof).finally(() => server.close());
      return broker;
    },
  },
  wrong("listener-address-not-local", /Cannot assign requested address/, {
    listeners: "PLAINTEXT://192.0.2.10:9092,CONTROLLER://:9093",
  }),
  wrong("listener-host-unresolved", /Unresolved address/, {
    listeners: "PLAINTEXT://kafka.test:9092,CONTROLLER://:9093",
  }),
  wrong("listeners-share-port", /different port/, { listeners: "PLAINTEXT://:9092,CONTROLLER://:9092" }),
  wrong("advertised-wildcard-address", /nonroutable/, { "advertised.listeners": "PLAINTEXT://0.0.0.0:9092" }),
  wrong("inter-broker-listener-not-advertised", /inter.broker.listener.name must/, {
    "inter.broker.listener.name": "SSL",
  }),
  wrong("listener-without-security-protocol", /No security protocol defined/, {
    listeners: "PLAINTEXT://:9092,CONTROLLER://:9093,EXTERNAL://:29092",
  }),
  wrong("controller-listener-names-missing", /Exception.*controller.listener.names/, {
    "controller.listener.names": undefined,
  }),
  wrong("process-roles-missing", /Exception.*process.roles/, {
    "process.roles": undefined,
    "node.id": undefined,
    "controller.quorum.voters": undefined,
    "controller.listener.names": undefined,
    listeners: "PLAINTEXT://:9092",
    "broker.id": 1,
    "zookeeper.connect": "localhost:2181",
  }),
  wrong("invalid-setting-value", /Invalid value/, { "log.retention.hours": "7d" }),
  wrong("keystore-missing", /NoSuchFileException/, { ...TLS, "ssl.keystore.location": "/etc/kafka/missing.p12" }),
  wrong("keystore-wrong-password", /password was incorrect/, { ...TLS, "ssl.keystore.password": "wrong-password" }),
  wrong("jaas-config-missing", /entry in the JAAS configuration/, {
    ...SASL,
    "listener.name.sasl_plaintext.plain.sasl.jaas.config": undefined,
  }),
  // Kafka 4.0 removed this class.
  wrong("authorizer-class-not-found", /Exception.*AclAuthorizer/, {
    "authorizer.class.name": "kafka.security.authorizer.AclAuthorizer",
  }),
  {
    id: "heap-too-small",
    proof: /OutOfMemoryError/,
    // By default, the log cleaner alone takes 128 MB.
    cause: async () =>
      new Broker({ "log.cleaner.dedupe.buffer.size": undefined }).format().launch({}, { heap: "128m" }),
  },
];
