import type { ClientSettingName } from "./client-settings.ts";
import { CONSUMER_SETTINGS } from "./consumer-settings.ts";
import { PRODUCER_SETTINGS } from "./producer-settings.ts";
import { NO_LIMIT, type Setting } from "./setting.ts";

/** The programs that contain the Java client, and have their own names or defaults for its settings. */
export const FRAMEWORKS = ["Connect", "Streams", "Spring"] as const;

/** A program that configures the Java client for you. */
export type Framework = (typeof FRAMEWORKS)[number];

/** The kind of client that gets a setting. */
export type Role = "producer" | "consumer";

/** The framework around a client. `role` is known for a task of Connect: a source produces, and a sink consumes. */
export interface FrameworkUse {
  framework?: Framework | undefined;
  role?: Role | undefined;
}

/** Classes, thread names and client IDs. The first that fits wins. */
const SIGNS: readonly (readonly [RegExp, FrameworkUse])[] = [
  [/\bconnector-(?:dlq-)?producer-|WorkerSourceTask/, { framework: "Connect", role: "producer" }],
  [/\bconnector-consumer-|WorkerSinkTask/, { framework: "Connect", role: "consumer" }],
  // A worker's own clients take Java's names.
  [/\[Worker clientId=|DistributedHerder|KafkaBasedLog|connect\.storage\.Kafka/, {}],
  [/org\.apache\.kafka\.connect\.|\|task-\d{1,9}\]/, { framework: "Connect" }],
  [/org\.apache\.kafka\.streams\.|-StreamThread-\d|\bstream-thread \[/, { framework: "Streams" }],
  [/org\.springframework\.kafka\.|\bo\.s\.k(?:afka)?\.|ntainer#\d{1,4}-\d{1,4}-C-\d/, { framework: "Spring" }],
];

/**
 * How a framework differs from the Java client. Null means that you can't set it.
 * @source Kafka's `Worker` and `StreamsConfig`, and Spring Boot's `KafkaProperties`
 */
const DIFFERENCES: Record<Framework, Partial<Record<ClientSettingName, Partial<Setting> | null>>> = {
  Connect: {
    "delivery.timeout.ms": { default: NO_LIMIT },
    "max.block.ms": { default: NO_LIMIT },
    "enable.auto.commit": null,
    "transactional.id": null,
    "value.serializer": { name: "value.converter", value: "org.apache.kafka.connect.storage.StringConverter" },
    "value.deserializer": { name: "value.converter", value: "org.apache.kafka.connect.storage.StringConverter" },
  },
  Streams: {
    "linger.ms": { default: 100 },
    "max.poll.records": { default: 1000 },
    "transaction.timeout.ms": { default: 10_000 },
    "group.id": { name: "application.id" },
    "enable.auto.commit": null,
    "transactional.id": null,
    "partition.assignment.strategy": null,
    "value.serializer": {
      name: "default.value.serde",
      value: "org.apache.kafka.common.serialization.Serdes$StringSerde",
    },
    "value.deserializer": {
      name: "default.value.serde",
      value: "org.apache.kafka.common.serialization.Serdes$StringSerde",
    },
  },
  Spring: {
    "bootstrap.servers": { name: "spring.kafka.bootstrap-servers" },
    "group.id": { name: "spring.kafka.consumer.group-id" },
    "transactional.id": { name: "spring.kafka.producer.transaction-id-prefix" },
  },
};

/**
 * Returns the framework that a line or a client ID shows.
 * @param program the program that has the line's message, if that is known
 */
export function frameworkIn(text: string, program?: string): FrameworkUse {
  return SIGNS.find(([sign]) => sign.test(text))?.[1] ?? { framework: FRAMEWORKS.find((own) => own === program) };
}

/** Returns a setting of the Java client as a framework takes it. Undefined if the framework doesn't let you set it. */
export function inFramework(
  { framework, role }: FrameworkUse,
  name: ClientSettingName,
  java: Setting,
): Setting | undefined {
  if (!framework) return java;
  const difference = DIFFERENCES[framework][name];
  if (difference === null) return undefined;
  const prefix = prefixOf(framework, role, roleOf(name));
  const renamed: Setting = { ...java, name: prefix + java.name };
  if (java.requires) renamed.requires = java.requires.map((other) => ({ ...other, name: prefix + other.name }));
  for (const key of ["alongWith", "atMost", "atLeast", "below", "above"] as const)
    if (java[key]) renamed[key] = prefix + java[key];
  return { ...renamed, ...difference };
}

/** Returns undefined for a setting that both kinds of client have. */
function roleOf(name: ClientSettingName): Role | undefined {
  if (name in PRODUCER_SETTINGS) return "producer";
  return name in CONSUMER_SETTINGS ? "consumer" : undefined;
}

function prefixOf(framework: Framework, ofTask: Role | undefined, ofSetting: Role | undefined): string {
  if (framework === "Streams") return "";
  if (framework === "Spring") return ofSetting ? `spring.kafka.${ofSetting}.properties.` : "spring.kafka.properties.";
  // A source that reads from Kafka, as MirrorMaker does, makes that consumer itself.
  if (ofTask === "producer" && ofSetting === "consumer") return "";
  const role = ofSetting ?? ofTask;
  return role ? `${role}.override.` : "";
}
