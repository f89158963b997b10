import { type Catalog, defaultCatalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { errorCodes } from "../../core/messages/index.ts";
import { type DecodedFrame, decodeFrame, decodeRequest } from "../../core/protocol/index.ts";
import { counted } from "../../core/text/index.ts";
import { Reader } from "../../core/wire/index.ts";

/** Size, API key, version and correlation ID. */
const SMALLEST_REQUEST = 12;

/** Bytes that are about to be sent, and what they are. */
export interface Outgoing {
  bytes: Uint8Array;
  /** Undefined if the API or its version is unknown. */
  frame: DecodedFrame | undefined;
  apiKey: number | undefined;
  apiVersion: number | undefined;
  correlationId: number | undefined;
  /** False for a Produce request with acks=0. */
  hasResponse: boolean;
}

/** Reads the bytes of one request, which may be broken. */
export function outgoingOf(bytes: Uint8Array, catalog: Catalog = defaultCatalog()): Outgoing {
  let frame: DecodedFrame | undefined;
  try {
    frame = decodeRequest(catalog, bytes);
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
  }
  const hasHeader = bytes.length >= SMALLEST_REQUEST;
  return {
    bytes,
    frame,
    apiKey: hasHeader ? new Reader(bytes, 4).int16() : undefined,
    apiVersion: hasHeader ? new Reader(bytes, 6).int16() : undefined,
    correlationId: hasHeader ? new Reader(bytes, 8).int32() : undefined,
    hasResponse: !(frame?.api.name === "Produce" && frame.body.acks === 0),
  };
}

/** Names a request by its header: `Metadata v12`, `API key 9999`. */
export function requestName({ apiKey, apiVersion, bytes, frame }: Outgoing): string {
  if (apiKey === undefined) return counted(bytes.length, "byte");
  const api = frame?.api ?? defaultCatalog().findApi(apiKey);
  return api ? `${api.name} v${apiVersion}` : `API key ${apiKey}`;
}

/** Splits bytes where a broker would. Bytes that aren't a whole frame are the last request. */
export function splitRequests(bytes: Uint8Array, catalog: Catalog = defaultCatalog()): Outgoing[] {
  const found: Outgoing[] = [];
  for (let start = 0; start < bytes.length;) {
    const size = bytes.length - start < 4 ? -1 : new Reader(bytes, start).int32();
    const end = size < 0 ? bytes.length : start + 4 + size;
    found.push(outgoingOf(bytes.subarray(start, end), catalog));
    start = end;
  }
  return found;
}

/** Whether an ApiVersions response rejects the version of its request. It is then v0. */
export function isFallback(response: Uint8Array): boolean {
  return response.length >= 10 && new Reader(response, 8).int16() === errorCodes.UNSUPPORTED_VERSION;
}

/** Traces the response to a request. Returns undefined if its layout is unknown. */
export function decodeResponse(
  { frame, apiKey }: Outgoing,
  response: Uint8Array,
  catalog: Catalog = defaultCatalog(),
): DecodedFrame | undefined {
  const versions = catalog.api("ApiVersions");
  if (apiKey === versions.apiKey && isFallback(response))
    return decodeFrame(catalog, versions, "response", 0, response);
  return frame && decodeFrame(catalog, frame.api, "response", frame.version, response);
}

/** @throws KwireError `malformed` if a response belongs to another request */
export function checkCorrelation({ correlationId }: Outgoing, response: Uint8Array, location: string): void {
  const got = new Reader(response, 4).int32();
  if (got !== (correlationId ?? got))
    throw new KwireError(`expected correlation ID ${correlationId}, got ${got}`, { code: "malformed", location });
}
