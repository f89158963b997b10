import type { Api, Catalog } from "../../../core/catalog/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import {
  type DecodedFrame,
  type DecodedMessage,
  decodeFrame,
  decodeMessage,
  decodeRequest,
  hasOwnSize,
} from "../../../core/protocol/index.ts";
import { Reader } from "../../../core/wire/index.ts";
import { findNamedMessage, usage } from "../arguments.ts";

/** The options of `kwire decode` that say what is around a message. */
export interface Framing {
  response?: boolean;
  body?: boolean;
  sizePrefix: boolean;
}

/** A message that was read: a frame with its header, or a body. */
export type ReadMessage = { frame: DecodedFrame; message?: undefined } | { message: DecodedMessage; frame?: undefined };

/** Reads the messages of an input. */
export interface MessageReader {
  split(input: Uint8Array): Uint8Array[];
  /** @throws KwireError if the API or version isn't in the catalogue */
  read(bytes: Uint8Array): ReadMessage;
}

/**
 * Reads what the arguments of `kwire decode` name, or requests, which name themselves, and their responses.
 * @throws KwireError `usage` if the arguments don't say enough
 */
export function messageReader(
  catalog: Catalog,
  name: string | undefined,
  version: number | undefined,
  options: Framing,
): MessageReader {
  const { sizePrefix } = options;
  const splitSized = sizePrefix ? splitFrames : (input: Uint8Array): Uint8Array[] => [input];
  if (name === undefined) {
    const kind = (["response", "body"] as const).find((option) => options[option]);
    if (kind) throw usage("decode", `--${kind} needs a message name and a version`);
    return { split: splitSized, read: conversationReader(catalog, sizePrefix) };
  }
  const { layout, api, direction, byApi } = findNamedMessage(catalog, "decode", name, version, options.response);
  const readBody = (bytes: Uint8Array): ReadMessage => ({
    message: decodeMessage(catalog, layout, bytes, { stored: !options.body }),
  });
  if (!api || options.body) return { split: (input) => [input], read: readBody };
  const readFrame = (bytes: Uint8Array): ReadMessage => ({
    frame: decodeFrame(catalog, api, direction, layout.version, bytes, { sizePrefix }),
  });
  if (byApi || !sizePrefix) return { split: splitSized, read: readFrame };
  // With a message's name, the bytes can also be a body, which has no size.
  const isFrame = (bytes: Uint8Array): boolean => bytes.length >= SMALLEST_FRAME && hasOwnSize(bytes);
  return {
    split: (input) => {
      const frames = splitFrames(input);
      return frames.every(isFrame) ? frames : [input];
    },
    read: (bytes) => (isFrame(bytes) ? readFrame(bytes) : readBody(bytes)),
  };
}

/** A size, and a correlation ID or an API key and version. */
const SMALLEST_FRAME = 8;
/** Brokers don't accept or send larger frames by default. */
const LARGEST_FRAME = 256 << 20;

/** Splits frames by their sizes. Bytes that can't start another frame stay with the last one. */
function splitFrames(input: Uint8Array): Uint8Array[] {
  const frames: Uint8Array[] = [];
  let start = 0;
  for (let end = endOfFrame(input, 0); sizeAt(input, end) !== undefined; end = endOfFrame(input, start)) {
    frames.push(input.subarray(start, end));
    start = end;
  }
  return [...frames, input.subarray(start)];
}

function endOfFrame(input: Uint8Array, start: number): number {
  return start + 4 + (sizeAt(input, start) ?? input.length);
}

/** Returns the size of the frame at `start`; undefined if no frame can start there. */
export function sizeAt(input: Uint8Array, start: number): number | undefined {
  if (start + SMALLEST_FRAME > input.length) return undefined;
  const size = new Reader(input, start).int32();
  return size >= SMALLEST_FRAME - 4 && size <= LARGEST_FRAME ? size : undefined;
}

/** A small correlation ID is also the API key and version of a Produce request, so the rest of the header decides. */
export function hasRequestHeader(catalog: Catalog, bytes: Uint8Array, sizePrefix: boolean): boolean {
  try {
    const { error, header } = decodeRequest(catalog, bytes, { sizePrefix });
    return !error || (typeof header.clientId === "string" && /^[ -~]+$/.test(header.clientId));
  } catch (error) {
    if (error instanceof KwireError) return false;
    throw error;
  }
}

/** Reads requests, and the responses to requests before them. */
function conversationReader(catalog: Catalog, sizePrefix: boolean): MessageReader["read"] {
  const requests = new Map<unknown, { api: Api; version: number }>();
  const readResponse = (bytes: Uint8Array): DecodedFrame | undefined => {
    const at = sizePrefix ? 4 : 0;
    const asked = bytes.length < at + 4 ? undefined : requests.get(new Reader(bytes, at).int32());
    return asked && decodeFrame(catalog, asked.api, "response", asked.version, bytes, { sizePrefix });
  };
  return (bytes) => {
    const response = readResponse(bytes);
    if (response && (!response.error || !hasRequestHeader(catalog, bytes, sizePrefix))) return { frame: response };
    const frame = decodeRequest(catalog, bytes, { sizePrefix });
    requests.set(frame.header.correlationId, frame);
    return { frame };
  };
}
