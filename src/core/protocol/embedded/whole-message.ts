import type { Catalog } from "../../catalog/index.ts";
import type { ByteSlice, OpenedRecord } from "../../records/index.ts";
import type { MessageSchema } from "../../schema/index.ts";
import type { Node, NodeBudget } from "../../trace/index.ts";
import { misfit, notOpened, readEmbedded } from "./embedded-message.ts";
import { openGroupMember } from "./group-member.ts";
import type { LogTopic } from "./log-topics.ts";

/** A record in a log. */
export interface LogRecord {
  key: ByteSlice | null;
  value: ByteSlice | null;
  budget: NodeBudget;
}

/** A decoded record, and whether all its bytes are valid. */
export interface OpenedLogRecord extends OpenedRecord {
  fits: boolean;
}

/** The schema that a key or metadata record names, and possibly its version. */
export interface LogSchema {
  schema: MessageSchema;
  /** Set if there is only one version. Up to Kafka 4.0, the version of a coordinator's key identified the key. */
  version: number | undefined;
}

/**
 * Decodes a message that must fill the rest of a slice. If it doesn't, the result is undecoded bytes with a finding
 * that says why.
 */
export function wholeMessage(
  catalog: Catalog,
  schema: MessageSchema,
  version: number,
  slice: ByteSlice,
  before: readonly Node[],
  budget: NodeBudget,
): { nodes: Node[]; fits: boolean } {
  const { name } = schema;
  if (!schema.validVersions.contains(version)) {
    const why = { kind: "version", version, known: catalog.versions(name) } as const;
    return { nodes: notOpened(slice, before, name, why), fits: false };
  }
  const start = before.at(-1)?.end ?? slice.start;
  const left = budget.left;
  const read = readEmbedded(catalog.layout(name, version), { ...slice, start, budget }, (place) =>
    openGroupMember(catalog, name, place),
  );
  const why = misfit(read, slice);
  if (!why) return { nodes: [...before, read.node], fits: true };
  budget.left = left;
  return { nodes: notOpened(slice, before, name, why), fits: false };
}

/** Schemas by catalogue, jar, type and key, because every record needs one. */
const indexes = new WeakMap<Catalog, ReadonlyMap<string, LogSchema>>();

/** Returns the schema with this number in a jar, for a coordinator's key or a metadata record. */
export function logSchema(
  catalog: Catalog,
  artifact: string,
  kind: LogTopic["kind"],
  number: number,
): LogSchema | undefined {
  let index = indexes.get(catalog);
  if (!index) {
    // A fork's schemas have no jar. They come last, so that they win if Kafka uses the same number.
    const rank = ({ name }: MessageSchema): number => Number(catalog.artifactOf(name) === undefined);
    const schemas = [...catalog.messages.values()].sort((a, b) => rank(a) - rank(b));
    index = new Map(schemas.flatMap((schema) => entriesOf(catalog, schema)));
    indexes.set(catalog, index);
  }
  return index.get(`${artifact} ${kind} ${number}`);
}

/** Schemas from `--schemas` don't say which jar they are from. */
function artifactByName({ name, type }: MessageSchema): string {
  if (type === "metadata") return name.startsWith("Remote") ? "kafka-storage" : "kafka-metadata";
  if (name.startsWith("Transaction")) return "kafka-transaction-coordinator";
  return /^Share(?!Group)/.test(name) ? "kafka-share-coordinator" : "kafka-group-coordinator";
}

function entriesOf(catalog: Catalog, schema: MessageSchema): [string, LogSchema][] {
  const artifact = catalog.artifactOf(schema.name) ?? artifactByName(schema);
  if (schema.type === "metadata" || schema.type === "coordinator-key")
    return [[`${artifact} ${schema.type} ${schema.apiKey}`, { schema, version: undefined }]];
  if (schema.type !== "data" || !schema.name.endsWith("Key")) return [];
  return catalog
    .versions(schema.name)
    .map((version) => [`${artifact} coordinator-key ${version}`, { schema, version }]);
}
