import { schemaCatalog } from "../catalog/index.ts";
import { KwireError } from "../error/index.ts";
import { presentFields, type StructLayout, type StructValue, structOf, type Value } from "../layout/index.ts";
import type { ElementLimit, EncodedBytes, FrameHeader } from "../wire/index.ts";
import { frameCodec } from "./codecs.ts";

/** One field in a decoded body, at any depth. */
export interface BodyField {
  /** The struct that has the field. To change the body, set `parent[key]`. */
  readonly parent: StructValue;
  readonly key: string;
  readonly value: Value;
  /** What Kafka's schema says that the value, or each element of it, names: `topicName`, `groupId`, `transactionalId`, `producerId` or `brokerId`. */
  readonly entityType: string | undefined;
}

/** The codec of a request or response whose fields the compiler doesn't know. */
export interface AnyFrameCodec {
  /**
   * Reads a whole frame: size, header and body.
   * @throws WireError if the bytes are not one frame of this API and version
   */
  decodeFrame(bytes: Uint8Array): { header: FrameHeader; body: StructValue };
  /** Reads a whole frame with your own limit for array elements. */
  decodeFrame(bytes: Uint8Array, options: ElementLimit | undefined): { header: FrameHeader; body: StructValue };
  /**
   * Writes size, header and body.
   * @throws WireError if a value doesn't fit
   */
  encodeFrame(header: FrameHeader, body: object): EncodedBytes;
  /** Returns the fields of a body and of all structs in it. It doesn't look into bytes or records. */
  listFields(body: object): BodyField[];
}

/**
 * Returns the codec for a frame of any API, so that a proxy can decode it, change it and encode it again.
 *
 *     const codec = codecForFrame(frame);
 *     const { header, body } = codec.decodeFrame(frame.bytes);
 *     socket.write(codec.encodeFrame(header, body));
 *
 * It decodes an int64 as a `bigint`.
 * @throws KwireError `unknown-message`, `unknown-version`
 */
export function codecForFrame(frame: {
  readonly kind: "request" | "response";
  readonly apiKey: number;
  readonly apiVersion: number;
}): AnyFrameCodec {
  const { kind, apiKey, apiVersion } = frame;
  if (kind !== "request" && kind !== "response")
    throw new KwireError(`expected a request or a response, got the kind ${JSON.stringify(kind)}`, {
      code: "unknown-message",
    });
  const api = schemaCatalog().api(apiKey);
  const codec = frameCodec(api, kind, apiVersion);
  return {
    decodeFrame: codec.decodeFrame,
    encodeFrame: (header, body) => codec.encodeFrame(header, body as never),
    listFields: (body) => listFieldsOf(schemaCatalog().layout(api[kind].name, apiVersion).struct, body as StructValue),
  };
}

function listFieldsOf(layout: StructLayout, parent: StructValue): BodyField[] {
  return presentFields(layout).flatMap(({ key, type, schema: { entityType } }) => {
    const value = parent[key] as Value | undefined;
    if (value === undefined) return [];
    const innerLayout = structOf(type);
    const structs = innerLayout && value !== null ? ([value].flat() as StructValue[]) : [];
    return [{ parent, key, value, entityType }, ...structs.flatMap((struct) => listFieldsOf(innerLayout!, struct))];
  });
}
