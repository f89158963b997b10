import type { Program } from "../../../src/troubleshoot/situations/index.ts";
import { goFolder, isGoSource, jarFolder, LIBRARIES, npmFolder, pythonFolder } from "../../catalog/client-sources.ts";

/** Where a program's warnings and errors are, and how its code writes them. */
export interface ProgramSource {
  /** Downloads its releases and returns their folders, the newest first. */
  folders: () => string[];
  isSource: (path: string) => boolean;
  /** Matches a call that logs a warning or an error, up to its opening bracket. */
  logs: RegExp;
  /** Matches a call that makes an error. */
  throws: RegExp;
  /** The files whose thrown errors count: the code for the network, groups, producers and the start. By default, all. */
  throwsIn?: RegExp;
}

const JVM_LOGS = /(?:\b(?:log|logger|LOG|LOGGER|\w+Logger|log\(\))\s*\.|(?<![\w.]))(?:warn|error|fatal)\(/g;
const JVM_THROWS = /\bnew \w+Exception\(|(?<![\w.])require\(|\bhandleFault\(/g;
const PYTHON = {
  isSource: (path: string): boolean => path.endsWith(".py") && !/\b(?:vendor|benchmarks|metrics|cli)\//.test(path),
  logs: /\b(?:log|logger|warnings)\.(?:warn|warning|error|exception|critical)\(/g,
  throws: /\b(?:raise [\w.]+|\w+(?:Error|Exception))\(/g,
  throwsIn: /conn|client|cluster|net\/|sasl|coordinator|consumer\/|producer\//,
};
const GO_THROWS = /\b(?:errors\.New|fmt\.Errorf|ConfigurationError)\(/g;
const BROKER_JARS = [
  "server",
  "server-common",
  "storage",
  "metadata",
  "raft",
  "group-coordinator",
  "coordinator-common",
];

const isJvmSource = (path: string): boolean =>
  /\.(?:java|scala)$/.test(path) && !/\b(?:message|generated|tools)\/|^kafka\/admin\/|\bMock/.test(path);

/** The programs whose sources are listed. Older releases are those that people still run. */
export const SOURCES: Partial<Record<Program, ProgramSource>> = {
  Java: {
    folders: () => [LIBRARIES.java, "3.9.1", "2.8.2", "1.1.1"].map((version) => jarFolder("kafka-clients", version)),
    isSource: isJvmSource,
    logs: JVM_LOGS,
    throws: JVM_THROWS,
    throwsIn:
      /\/(?:clients\/\w+|producer\/.*|network\/\w+|security\/(?:authenticator|ssl)\/\w+|\w*(?:Coordinator|KafkaConsumer|ConsumerConfig|(?:Heartbeat|Commit)RequestManager|MembershipManager))\.java$/,
  },
  broker: {
    folders: () => [
      ...["kafka_2.13", ...BROKER_JARS.map((name) => `kafka-${name}`)].map((jar) => jarFolder(jar, LIBRARIES.java)),
      jarFolder("kafka_2.13", "3.9.1"),
      jarFolder("kafka_2.13", "2.8.2"),
      jarFolder("kafka_2.11", "1.1.1"),
    ],
    isSource: isJvmSource,
    logs: JVM_LOGS,
    throws: JVM_THROWS,
    throwsIn:
      /\/(?:network\/\w+|Kafka|KafkaConfig|AbstractKafkaConfig|QuorumConfig|\w*Server|LogManager|MetaProperties\w*|Formatter|KafkaRaftManager|RaftManager)\.\w+$/,
  },
  Streams: {
    folders: () => [jarFolder("kafka-streams", LIBRARIES.java)],
    isSource: isJvmSource,
    logs: JVM_LOGS,
    throws: JVM_THROWS,
    throwsIn: /\/(?:KafkaStreams|StreamsConfig|StreamThread|InternalTopicManager|StateDirectory|RocksDBStore)\.java$/,
  },
  Connect: {
    folders: () => [jarFolder("connect-runtime", LIBRARIES.java)],
    isSource: isJvmSource,
    logs: JVM_LOGS,
    throws: JVM_THROWS,
    throwsIn:
      /\/(?:Worker|DistributedHerder|AbstractHerder|TopicAdmin|KafkaBasedLog|RestServer|RestClient|Plugins)\.java$/,
  },
  librdkafka: {
    folders: () =>
      [LIBRARIES.librdkafka, "node-rdkafka@2.13.0"].map((name) => `${npmFolder(name)}/deps/librdkafka/src`),
    isSource: (path) => /^rd\w+\.c$/.test(path) && !/mock|unittest/.test(path),
    logs: /\brd_(?:kafka|rkb)_log\((?=[^,]+,\s*LOG_(?:WARNING|ERR|CRIT|ALERT|EMERG))|\brd_kafka_(?:broker_fail|op_err|consumer_err|set_fatal_error0?)\(/g,
    throws: /\brd_snprintf\((?=\s*errstr)|\brd_kafka_(?:error_new\w*|txn_set_\w+_error\w*|idemp_drain_epoch_bump0?)\(/g,
    throwsIn:
      /^rdkafka(?:_(?:broker|transport|ssl|sasl\w*|cgrp|assignor|subscription|assignment|msg|txnmgr|idempotence|conf))?\.c$/,
  },
  kafkajs: {
    folders: () => [LIBRARIES.kafkajs, "kafkajs@1.16.0"].map((name) => `${npmFolder(name)}/src`),
    isSource: (path) => path.endsWith(".js") && !/\.spec\.|__tests__|fixtures/.test(path),
    logs: /\b(?:[lL]ogger\.(?:warn|error)|logError)\(/g,
    throws: /\bnew \w*(?:Error|KafkaJS\w+)\(/g,
    throwsIn: /^(?:network|broker|cluster|consumer|producer)\//,
  },
  "kafka-python": {
    folders: () =>
      [LIBRARIES.kafkaPython, "kafka-python==2.2.15", "kafka-python==2.0.2", "kafka-python==1.3.5"].map(pythonFolder),
    ...PYTHON,
  },
  aiokafka: { folders: () => [LIBRARIES.aiokafka, "aiokafka==0.8.1"].map(pythonFolder), ...PYTHON },
  Sarama: {
    folders: () =>
      [LIBRARIES.sarama, "github.com/IBM/sarama@v1.62.0", "github.com/Shopify/sarama@v1.30.0"].map(goFolder),
    isSource: (path) => isGoSource(path) && !path.startsWith("mock"),
    // Sarama has no levels. Its progress goes to DebugLogger.
    logs: /\bLogger\.Print(?:f|ln)?\(/g,
    throws: GO_THROWS,
  },
  "kafka-go": {
    folders: () => [goFolder(LIBRARIES.kafkaGo)],
    isSource: isGoSource,
    logs: /(?<=withErrorLogger\(func\([^)]*\) \{\s*\w+)\.Printf\(/g,
    throws: GO_THROWS,
    throwsIn: /^(?:conn|dialer|transport|reader|writer|consumergroup|error|batch|sasl\/.*)\.go$/,
  },
  "franz-go": {
    folders: () => [LIBRARIES.franzGo, "github.com/twmb/franz-go@v1.22.4"].map((module) => `${goFolder(module)}/pkg`),
    isSource: (path) => isGoSource(path) && /^(?:kgo|sasl)\//.test(path),
    logs: /\.Log\((?=LogLevel(?:Warn|Error))/g,
    throws: GO_THROWS,
  },
};
