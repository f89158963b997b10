import type { FieldPlace } from "../../codec/index.ts";
import type { Node } from "../../trace/index.ts";
import { EMBEDDED_VERSION } from "../parts.ts";
import { type ClientMessage, clientLayout, clientSchema } from "./client-schemas.ts";
import { type EmbeddedPlace, misfit, notOpened, readEmbedded, readInt16 } from "./embedded-message.ts";

/**
 * Decodes the subscription or assignment of a Kafka Connect worker: version int16, then the message. If it isn't valid,
 * it isn't decoded, and a finding says why.
 * @source Kafka 4.4.0, `ConnectProtocol`, `IncrementalCooperativeConnectProtocol`
 */
export function openConnectProtocol(name: ClientMessage, place: EmbeddedPlace): Node[] {
  const version = readInt16(place, place.start, EMBEDDED_VERSION);
  if (!version) return notOpened(place, [], name, { kind: "too-short" });
  if (!clientSchema(name).validVersions.contains(version.value))
    return notOpened(place, [version], name, { kind: "version", version: version.value });
  const read = readEmbedded(clientLayout(name, version.value), { ...place, start: version.end }, openAllocation);
  const why = misfit(read, place);
  return why ? notOpened(place, [version], name, why) : [version, read.node];
}

/** Decodes a worker's current assignment. It has its own version, and can't contain another assignment. */
function openAllocation(place: FieldPlace): Node[] | undefined {
  return place.field.name === "Allocation" ? openConnectProtocol("ConnectAssignment", place) : undefined;
}
