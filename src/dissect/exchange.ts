import type { Endpoint } from "../capture/index.ts";
import type { Catalog } from "../catalog/index.ts";
import type { RequestPiece, ResponsePiece, SentRequest } from "../conversation/index.ts";
import type { Subject } from "../edit/index.ts";

/** A message of a capture. */
export type CapturedMessage = RequestPiece | ResponsePiece;

/** A connection to a broker. */
export interface ClientConnection {
  client: Endpoint;
  broker: Endpoint;
  /** Name and version of the client's library. Empty if it hasn't told them. */
  software: string;
}

/** What a table shows of a message. */
export interface DissectedMessage {
  /** Names of topics, in the order in which they come. If a message has only a topic's ID and no name is known, the ID. */
  topics: ReadonlySet<string>;
  /** How often each error code is in it. 0 isn't an error. */
  errors: ReadonlyMap<number, number>;
  /** Name and version of the client's library, from an ApiVersions request. */
  software: string;
  /** How many bytes are left after the message. */
  leftoverBytes: number;
  /** Whether all fields can be read. */
  isComplete: boolean;
  isMalformed: boolean;
  /** Whether the capture lacks a part of it. */
  isTruncated: boolean;
  /** Whether the catalogue doesn't have its API or version. */
  isUnknown: boolean;
  /** Only with `withBytes`. The bytes are valid until `onExchange` returns. */
  frame: CapturedMessage | undefined;
}

/** A request, with its response if the capture has one. */
export interface Exchange {
  /** Number in the capture, from 1, in the order in which exchanges ended. */
  number: number;
  connection: ClientConnection;
  request: SentRequest;
  clientId: string | null;
  /** When the whole request was there, in microseconds since 1970. NaN if the capture has no times. */
  time: number;
  /** From there until the whole response was there. */
  latencyMs: number | undefined;
  /** Sizes on the wire. */
  requestBytes: number;
  responseBytes: number | undefined;
  /** False for a Produce request with acks=0. */
  hasResponse: boolean;
  sent: DissectedMessage;
  received: DissectedMessage | undefined;
}

/** The size of a message on the wire, also if the capture doesn't have all of it. */
export function sizeOnWire(message: CapturedMessage): number {
  const { bytes, isTruncated } = message;
  return isTruncated ? 4 + new DataView(bytes.buffer, bytes.byteOffset).getInt32(0) : bytes.length;
}

/** API keys are the same in all releases. */
const API_VERSIONS = 18;

/**
 * The version of a message's body; undefined if it is unknown.
 * @source KIP-511: brokers read an ApiVersions request of an unknown version as v0
 */
export function bodyVersionOf(message: CapturedMessage): number | undefined {
  const { request, headerVersion } = message;
  const version = message.kind === "request" ? request.apiVersion : message.apiVersion;
  if (headerVersion !== undefined) return version;
  return message.kind === "request" && request.apiKey === API_VERSIONS ? 0 : undefined;
}

/** Returns how to decode a message; undefined if its API or version is unknown. */
export function subjectOf(catalog: Catalog, message: CapturedMessage): Subject | undefined {
  const { direction, request, headerVersion } = message;
  const api = catalog.findApi(request.apiKey);
  if (!api || headerVersion === undefined) return undefined;
  return { kind: "frame", api: api.name, direction, version: bodyVersionOf(message)!, sizePrefix: true };
}

/** The request, and the response if the capture has it. */
export function messagesOf({ sent, received }: Exchange): DissectedMessage[] {
  return received ? [sent, received] : [sent];
}

/** The topics of the request, then those that only the response has. */
export function topicsOf({ sent, received }: Exchange): ReadonlySet<string> {
  if (received)
    for (const topic of received.topics)
      if (!sent.topics.has(topic)) return new Set([...sent.topics, ...received.topics]);
  return sent.topics;
}

/** A number for the API, version and direction of a message. It is faster than a text as the key of a map. */
export function layoutKeyOf({ request, direction }: CapturedMessage, version: number): number {
  return (request.apiKey * 0x1_0000 + version) * 2 + (direction === "request" ? 0 : 1);
}
