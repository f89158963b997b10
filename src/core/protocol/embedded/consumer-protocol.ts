import type { Catalog } from "../../catalog/index.ts";
import type { FieldPlace } from "../../codec/index.ts";
import type { StructValue } from "../../layout/index.ts";
import { type Misfit, type Node, note } from "../../trace/index.ts";
import { Reader } from "../../wire/index.ts";
import { EMBEDDED_VERSION } from "../parts.ts";
import { clientLayout, clientSchema } from "./client-schemas.ts";
import { type EmbeddedPlace, misfit, notOpened, readEmbedded, readInt16, restOf } from "./embedded-message.ts";

/** Name of the assignor of Kafka Streams. */
const STREAMS = "stream";

/** A decoded subscription or assignment. If there is a `misfit`, only part of it was decoded. */
export interface ConsumerProtocol {
  nodes: Node[];
  value: StructValue;
  /** The version that was used to decode it; -1 if its own version is missing or too low. */
  version: number;
  /** Whether bytes are left after the fields of that version. */
  hasRest: boolean;
  misfit: Misfit | undefined;
}

/**
 * Decodes a subscription or assignment, which starts with its version. If that is newer than the newest known version,
 * the newest known one is used, and the remaining bytes are skipped.
 * @param message `ConsumerProtocolSubscription` or `ConsumerProtocolAssignment`
 * @param protocol the assignor, because it determines the format of the user data
 * @param fitting read the bytes as this older version, even though they name a newer one
 * @source Kafka 4.4.0, `ConsumerProtocol`
 */
export function openConsumerProtocol(
  catalog: Catalog,
  message: string,
  slice: EmbeddedPlace,
  protocol?: string,
  fitting?: number,
): ConsumerProtocol {
  const first = readInt16(slice, slice.start, EMBEDDED_VERSION);
  const nothing = { nodes: [], value: {}, version: -1, hasRest: false };
  if (!first) return { ...nothing, misfit: { kind: "too-short" } };
  const { lowest, highest } = catalog.message(message).validVersions;
  if (first.value < lowest) return { ...nothing, misfit: { kind: "version", version: first.value } };
  const version = fitting ?? Math.min(first.value, highest);
  if (version < first.value)
    note(first, { code: fitting === undefined ? "newer-version" : "older-fields", readAs: version });
  const open = (place: FieldPlace): Node[] | undefined =>
    place.field.name === "UserData" && protocol === STREAMS ? openStreams(catalog, message, place) : undefined;
  const layout = catalog.layout(message, version);
  const { node, value, end, error } = readEmbedded(layout, { ...slice, start: first.end }, open);
  const rest = error ? [] : restOf(slice, end, { code: "more-than-version", version });
  return {
    nodes: [first, node, ...rest],
    value,
    version,
    hasRest: rest.length > 0,
    misfit: error && { kind: "error", error },
  };
}

/** Messages that Kafka Streams puts into subscriptions and assignments. Their first int32 is their version. */
function openStreams(catalog: Catalog, message: string, place: FieldPlace): Node[] | undefined {
  const isAssignment = message === "ConsumerProtocolAssignment";
  const name = isAssignment ? "AssignmentInfo" : "SubscriptionInfoData";
  const versions = isAssignment
    ? clientSchema("AssignmentInfo").validVersions
    : catalog.messages.get(name)?.validVersions;
  if (!versions) return undefined;
  if (place.end - place.start < 4) return notOpened(place, [], name, { kind: "too-short" });
  const version = new Reader(place.bytes, place.start, place.end).int32();
  if (!versions.contains(version)) return notOpened(place, [], name, { kind: "version", version });
  const layout = isAssignment ? clientLayout("AssignmentInfo", version) : catalog.layout(name, version);
  const read = readEmbedded(layout, place);
  const why = misfit(read, place);
  return why ? notOpened(place, [], name, why) : [read.node];
}
