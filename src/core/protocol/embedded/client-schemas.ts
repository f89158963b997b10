import { type PackedField, unpackSchema } from "../../catalog/index.ts";
import { type FieldLayout, type MessageLayout, resolveLayout } from "../../layout/index.ts";
import type { MessageSchema } from "../../schema/index.ts";

/** Name, type, description and versions of a field, and the fields of a struct. */
function field(name: string, type: string, versions: string, about: string, more: Partial<Described> = {}): Described {
  return { name, type, versions, about, ...more };
}

interface Described extends PackedField {
  about: string;
  fields?: Described[];
}

const CONNECTORS = [
  field("Connector", "string", "0+", "Name of the connector."),
  field("Tasks", "[]int32", "0+", "Numbers of its tasks; -1 is the connector itself."),
];
const TASK_ID = [
  field("topicGroupId", "int32", "1+", "Number of the subtopology, the first part of a task ID such as 0_3."),
  field("partition", "int32", "1+", "Number of the partition, the second part of a task ID such as 0_3."),
  field(
    "namedTopology",
    "[]uint16",
    "10+",
    "Name of the topology that the task belongs to, in UTF-16; empty if it has none.",
  ),
];
const HOST = [
  field("host", "string", "2+", "Host name of the instance, from application.server."),
  field("port", "int32", "2+", "Port of the instance, from application.server."),
  field("partitions", "[]HostPartition", "2+", "Partitions whose state the instance has.", {
    fields: [
      field("topic", "string", "2-4", "Name of the topic."),
      field("topicId", "int32", "5+", "Number of the topic in topics."),
      field("partition", "int32", "2+", "Number of the partition."),
    ],
  }),
];

/**
 * Messages of Kafka Connect and Kafka Streams that aren't in Kafka's schemas, because these clients write them with
 * their own code. They have simple formats, so they are defined as schemas here and decoded like all other messages. A
 * version before the message isn't part of the schema.
 * @source Kafka 4.4.0, `ConnectProtocol`, `IncrementalCooperativeConnectProtocol`, `AssignmentInfo`
 */
const SCHEMAS: Readonly<Record<ClientMessage, { versions: string; fields: Described[] }>> = {
  ConnectMetadata: {
    versions: "0-2",
    fields: [
      field("Url", "string", "0+", "Address of the worker's REST interface."),
      field("ConfigOffset", "int64", "0+", "Last offset that the worker has read from the configuration topic."),
      field("Allocation", "bytes", "1+", "The worker's current ConnectAssignment; null if it has none.", {
        nullableVersions: "1+",
      }),
    ],
  },
  ConnectAssignment: {
    versions: "0-2",
    fields: [
      field("Error", "int16", "0+", "0 means no error, 1 that the leader's copy of the configurations is out of date."),
      field("Leader", "string", "0+", "Member ID of the worker that made the assignment."),
      field("LeaderUrl", "string", "0+", "Address of the leader's REST interface."),
      field("ConfigOffset", "int64", "0+", "Offset in the configuration topic that the assignment is based on."),
      field("Assignment", "[]ConnectorTasks", "0+", "Connectors and tasks to run.", {
        nullableVersions: "1+",
        fields: CONNECTORS,
      }),
      field("Revoked", "[]RevokedTasks", "1+", "Connectors and tasks to stop.", {
        nullableVersions: "1+",
        fields: CONNECTORS,
      }),
      field("Delay", "int32", "1+", "Milliseconds until the next rebalance; 0 if none is planned."),
    ],
  },
  AssignmentInfo: {
    versions: "1-11",
    fields: [
      field("version", "int32", "1+", "Version of these bytes. It is always the first field."),
      field("latestSupportedVersion", "int32", "3+", "Highest version that all clients of the group support."),
      field("activeTasks", "[]TaskId", "1+", "Active tasks of the client, one for each partition, in the same order.", {
        fields: TASK_ID,
      }),
      field("standbyTasks", "[]StandbyTask", "1+", "Standby tasks: the client keeps a copy of their state.", {
        fields: [
          ...TASK_ID,
          field("partitions", "[]TopicPartition", "1+", "Partitions that the task reads.", {
            fields: [
              field("topic", "string", "1+", "Name of the topic."),
              field("partition", "int32", "1+", "Number of the partition."),
            ],
          }),
        ],
      }),
      field(
        "topics",
        "[]NumberedTopic",
        "5+",
        "Topics of the partitions below, each with a number that identifies it.",
        {
          fields: [
            field("topicId", "int32", "5+", "Number of the topic within this message."),
            field("topic", "string", "5+", "Name of the topic."),
          ],
        },
      ),
      field("partitionsByHost", "[]Host", "2+", "Instances with the partitions of their active tasks.", {
        fields: HOST,
      }),
      field("standbyPartitionsByHost", "[]StandbyHost", "6+", "Instances with the partitions of their standby tasks.", {
        fields: HOST,
      }),
      field(
        "errorCode",
        "int32",
        "4+",
        "0 no error, 1 missing source topics, 2 unknown version, 3 failed assignment, 4 shut down.",
      ),
      field(
        "nextRebalanceMs",
        "int64",
        "7+",
        "When the client should request a rebalance. The largest int64 means never.",
      ),
    ],
  },
};

/** Whether a field of these schemas is a time. The catalogue only knows that for Kafka's own schemas. */
export function isClientTime({ message, name }: FieldLayout): boolean {
  return message === "AssignmentInfo" && name === "nextRebalanceMs";
}

/** Messages with a schema in this file. */
export type ClientMessage = "ConnectMetadata" | "ConnectAssignment" | "AssignmentInfo";

const schemas = new Map<ClientMessage, MessageSchema>();
const layouts = new Map<string, MessageLayout>();

/** Returns the schema of a message that clients write with their own code. */
export function clientSchema(name: ClientMessage): MessageSchema {
  const known = schemas.get(name);
  if (known) return known;
  const { versions, fields } = SCHEMAS[name];
  const head = { name, type: "data", validVersions: versions } as const;
  const schema = unpackSchema(
    head,
    () => wordsOf(fields),
    () => ({ fields }),
  );
  schemas.set(name, schema);
  return schema;
}

/** Returns the layout of such a message at one of its versions. */
export function clientLayout(name: ClientMessage, version: number): MessageLayout {
  const key = `${name} ${version}`;
  const layout = layouts.get(key) ?? resolveLayout(clientSchema(name), version);
  layouts.set(key, layout);
  return layout;
}

function wordsOf(fields: readonly Described[], parent = "", words = new Map<string, string>()): Map<string, string> {
  for (const { name, about, fields: inner = [] } of fields) {
    words.set(parent + name, about);
    wordsOf(inner, `${parent}${name}.`, words);
  }
  return words;
}
