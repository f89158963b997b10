import { KEYSTORE } from "./host.ts";

/** A broker's properties. `undefined` leaves one out. */
export type Settings = Record<string, string | number | undefined>;

/** The ports of node 1. */
export const PORTS = { plain: 9092, controller: 9093, tls: 9094, sasl: 9095 };

/** Node 1, which is a broker and the only controller. */
export const FIRST: Settings = {
  "process.roles": "broker,controller",
  "node.id": 1,
  "controller.quorum.voters": "1@broker-1:9093",
  "controller.listener.names": "CONTROLLER",
  listeners: "PLAINTEXT://:9092,CONTROLLER://:9093",
  "advertised.listeners": "PLAINTEXT://broker-1:9092",
  "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT",
  "log.cleaner.dedupe.buffer.size": 4194304,
  "offsets.topic.replication.factor": 1,
  "offsets.topic.num.partitions": 1,
  "transaction.state.log.replication.factor": 1,
  "transaction.state.log.min.isr": 1,
  "transaction.state.log.num.partitions": 1,
  "group.initial.rebalance.delay.ms": 0,
};

/** The changes for node 2, which is only a broker. */
export const SECOND: Settings = {
  "process.roles": "broker",
  "node.id": 2,
  listeners: "PLAINTEXT://:19092",
  "advertised.listeners": "PLAINTEXT://broker-2:19092",
};

/** The changes that add a TLS listener to node 1. */
export const TLS: Settings = {
  listeners: `${FIRST.listeners},SSL://:9094`,
  "advertised.listeners": `${FIRST["advertised.listeners"]},SSL://broker-1:9094`,
  "ssl.keystore.location": KEYSTORE,
  "ssl.keystore.password": "changeit",
};

/** The changes that add a SASL listener to node 1. Only PLAIN has an account. */
export const SASL: Settings = {
  listeners: `${FIRST.listeners},SASL_PLAINTEXT://:9095`,
  "advertised.listeners": `${FIRST["advertised.listeners"]},SASL_PLAINTEXT://broker-1:9095`,
  "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-512",
  "listener.name.sasl_plaintext.plain.sasl.jaas.config":
    'org.apache.kafka.common.security.plain.PlainLoginModule required user_alice="alice-secret";',
  "listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config":
    "org.apache.kafka.common.security.scram.ScramLoginModule required;",
};
