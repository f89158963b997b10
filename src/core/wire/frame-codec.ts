import { leftoverError, WireError } from "../error/index.ts";
import { absentFieldError } from "./absent-field.ts";
import { checkBytes } from "./check-range.ts";
import { type ElementLimit, MAX_ELEMENTS, TAG_WEIGHT } from "./element-limit.ts";
import type { EncodedBytes } from "./encoded-bytes.ts";
import type { FastReader } from "./fast-reader.ts";
import { FastWriter } from "./fast-writer.ts";
import { type Input, type MessageCodec, makeCodec, nextLikelySize } from "./message-codec.ts";
import type { UnknownTag } from "./unknown-tag.ts";

/** The header fields that you choose. The codec fills in the others. */
export interface FrameHeader {
  /** Connects a response with its request. */
  correlationId: number;
  /** Client ID, only for requests. `""` by default. */
  clientId?: string | null;
  /** The header's tagged fields, in ascending order. Kafka defines none, so most headers don't have this. */
  unknownTaggedFields?: UnknownTag[];
}

/** The request or response of a codec. */
export interface ApiFacts {
  readonly direction: "request" | "response";
  /** 12 for Heartbeat. */
  readonly apiKey: number;
  readonly apiVersion: number;
  /** Version of the header before the body. */
  readonly headerVersion: number;
}

/** The codec of a request or response: its body, and whole frames of size, header and body. */
export interface FrameCodec<Body> extends MessageCodec<Body>, ApiFacts {
  /**
   * Writes size, header and body. No other result shares its buffer, so you can transfer it.
   * @param header for a response, you can pass the frame or header of its request: only the correlation ID is used
   * @throws WireError if a value doesn't fit
   */
  encodeFrame(header: FrameHeader, body: Input<Body>): EncodedBytes;
  /**
   * Same as {@link FrameCodec.encodeFrame}, but returns several pieces to write one after the other. Large records aren't
   * copied: such a piece is your input, so copy it before you transfer it.
   * @throws WireError if a value doesn't fit
   */
  encodeFramePieces(header: FrameHeader, body: Input<Body>): Uint8Array[];
  /**
   * Reads a whole frame: size, header and body.
   * @throws WireError if the bytes are not one frame of this API and version
   */
  decodeFrame(bytes: Uint8Array): { header: FrameHeader; body: Body };
  /** Reads a whole frame with your own limit for array elements. */
  decodeFrame(bytes: Uint8Array, options: ElementLimit | undefined): { header: FrameHeader; body: Body };
}

/** Adds frames to the codec of a request's or response's body. */
export function makeFrameCodec<Body>(codec: MessageCodec<Body>, facts: ApiFacts): FrameCodec<Body> {
  const head = headerCodec(facts);
  let likelySize: number | undefined;
  const write = (header: FrameHeader, body: Input<Body>): FastWriter => {
    // With 0 as the default, responses could go to the wrong request.
    if (header?.correlationId === undefined) {
      const place = { message: head.subject, path: "correlationId" };
      throw new WireError("expected an integer, got nothing", { code: "invalid-value", ...place });
    }
    const writer = new FastWriter(likelySize);
    writer.openFrame();
    head.writeTo(writer, header);
    codec.writeTo(writer, body);
    likelySize = nextLikelySize(likelySize, writer.size);
    return writer;
  };
  return {
    ...codec,
    ...facts,
    encodeFrame: (header, body) => write(header, body).finishFrame(),
    encodeFramePieces: (header, body) => write(header, body).finishFramePieces(),
    decodeFrame(bytes: Uint8Array, options?: ElementLimit) {
      checkBytes(bytes);
      const { length } = bytes;
      const size = length < 4 ? -1 : new DataView(bytes.buffer, bytes.byteOffset).getInt32(0);
      if (size !== length - 4) {
        const reason =
          length < 4
            ? `expected at least 4 bytes, got ${length}`
            : `expected ${size} bytes after the size, got ${length - 4}`;
        throw new WireError(reason, { code: "malformed", byteOffset: 0, message: codec.subject });
      }
      const header = head.decodeAt(bytes, 4, length, options);
      const tagCount = header.value.unknownTaggedFields?.length ?? 0;
      const maxElements = (options?.maxElements ?? MAX_ELEMENTS) - tagCount * TAG_WEIGHT;
      const body = codec.decodeAt(bytes, header.end, length, { maxElements });
      if (body.end < length) throw leftoverError(length - body.end, body.end, codec.subject);
      return { header: header.value, body: body.value };
    },
  };
}

/**
 * Headers don't use their schemas, because they are short and part of every bundle.
 * @source Kafka 4.4.0, `RequestHeader.json`, `ResponseHeader.json`
 */
function headerCodec({ direction, apiKey, apiVersion, headerVersion }: ApiFacts): MessageCodec<FrameHeader> {
  const isRequest = direction === "request";
  const hasTags = headerVersion >= (isRequest ? 2 : 1);
  return makeCodec(`${isRequest ? "RequestHeader" : "ResponseHeader"} v${headerVersion}`, {
    read(r) {
      if (isRequest) {
        expect(r, apiKey, "API key");
        expect(r, apiVersion, "version");
      }
      const header: FrameHeader = { correlationId: r.int32() };
      if (isRequest && headerVersion > 0) header.clientId = r.nullableString();
      if (hasTags)
        for (let left = r.tagCount(r.uvarint()); left > 0; left--)
          header.unknownTaggedFields = r.unknownTag(header.unknownTaggedFields, r.uvarint(), r.uvarint());
      return header;
    },
    write(w, { correlationId = 0, clientId, unknownTaggedFields }) {
      w.need(8);
      if (isRequest) {
        w.int16(apiKey);
        w.int16(apiVersion);
      }
      w.int32(correlationId);
      if (isRequest && headerVersion > 0) w.nullableString(clientId === undefined ? "" : clientId);
      // A response that is given the header of its request doesn't repeat that request's tags.
      const tags = isRequest || clientId === undefined ? unknownTaggedFields : undefined;
      if (hasTags) writeTags(w, tags);
      else if (tags?.length) throw absentFieldError("unknownTaggedFields");
    },
  });
}

function writeTags(writer: FastWriter, tags: readonly Readonly<UnknownTag>[] | undefined): void {
  if (tags === undefined) return writer.noTags();
  writer.checkUnknownTags(tags, []);
  writer.need(5);
  writer.uvarint(tags.length);
  writer.unknownTags(tags, 0, Number.POSITIVE_INFINITY);
}

function expect(reader: FastReader, value: number, name: string): void {
  const byteOffset = reader.position;
  const got = reader.int16();
  if (got !== value) throw new WireError(`expected ${name} ${value}, got ${got}`, { code: "malformed", byteOffset });
}
