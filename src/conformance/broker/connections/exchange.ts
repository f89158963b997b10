import { API_KEYS, defaultCatalog } from "../../../core/catalog/index.ts";
import { KwireError, WireError } from "../../../core/error/index.ts";
import { type DecodedFrame, decodeFrame } from "../../../core/protocol/index.ts";
import { Reader } from "../../../core/wire/index.ts";
import { type MalformedBytes, toMalformedFrame } from "../../../inspect/malformed/index.ts";
import { foundText } from "../../../inspect/render/index.ts";
import { type Channel, ChannelError, decodeResponse, type Outgoing, requestName } from "../../../live/client/index.ts";
import type { Body, Rows } from "../model/check.ts";

/** Kafka's has about 1 KiB. Many checks ask for it, and each makes a tree of it. */
const MAX_VERSIONS_KIB = 64;

/** Bytes that no client can read. */
export interface ReplyFault {
  /** `order` is the response to another request. After a fault in `content`, such as a CRC, all fields are still read. */
  kind: "order" | "layout" | "content";
  reason: string;
  field?: string | undefined;
  byteOffset?: number | undefined;
  /** The bytes after the last field, if nothing else is wrong with the layout. */
  spareBytes?: Uint8Array;
  /** Whether it is the response to a Produce request with acks=0. */
  isUnwanted?: boolean;
}

/** What came back for some requests. */
export interface BrokerReply {
  /** The last response, or the first with a fault. */
  bytes: Uint8Array | undefined;
  frame: DecodedFrame | undefined;
  /** Why a response didn't come. */
  missing: ChannelError | undefined;
  fault: ReplyFault | undefined;
  /** The faults that leave the fields whole, if the reader tolerates them. Then they aren't `fault`. */
  flaws?: ReplyFault[];
  /** Whether kwire gave up before the timeout, because earlier requests got no response either. */
  wasRushed?: boolean;
  /** What happened instead of the login. */
  loginFacts?: Rows;
  /** A response that doesn't decode, with the bytes that came after it. */
  received?: Uint8Array | undefined;
}

/** Writes requests at once, and reads their responses until one is missing or has a fault. */
export async function exchange(channel: Channel, requests: readonly Outgoing[], split?: number): Promise<BrokerReply> {
  await writeRequests(channel, requests, split);
  return readReply(channel, requests);
}

/** Writes requests at once, or in pieces of `split` bytes. */
export function writeRequests(channel: Channel, requests: readonly Outgoing[], split?: number): Promise<void> {
  return channel.write(Buffer.concat(requests.map(({ bytes }) => bytes)), split);
}

/** Returns the body of a response that can be read. */
export function readableBodyOf({ fault, frame }: BrokerReply): Body | undefined {
  return fault ? undefined : frame?.body;
}

/** Returns the response if it doesn't decode, or has a broken batch. */
export function findMalformedResponse(reply: BrokerReply): MalformedBytes | undefined {
  const { frame, bytes, received = bytes, fault = reply.flaws?.[0] } = reply;
  return frame && fault && fault.kind !== "order" ? toMalformedFrame(frame, received!) : undefined;
}

/**
 * Reads the responses to requests that are already sent.
 * @param toleratesFlaws whether it goes on after spare bytes or a broken batch
 */
export async function readReply(
  channel: Channel,
  requests: readonly Outgoing[],
  timeoutMs?: number,
  toleratesFlaws = false,
): Promise<BrokerReply> {
  const none: BrokerReply = { bytes: undefined, frame: undefined, missing: undefined, fault: undefined };
  let reply = none;
  for (const request of requests.filter(({ hasResponse }) => hasResponse)) {
    try {
      const bytes = await channel.read(timeoutMs);
      if (request.apiKey === API_KEYS.ApiVersions) checkVersionsSize(bytes, channel.address);
      const frame = decodeResponse(request, bytes) ?? fallbackOf(request, bytes);
      const faults = [
        orderFault(request, requests, bytes),
        findLayoutFault(frame, bytes),
        findContentFault(frame),
      ].filter((fault) => fault !== undefined);
      const areFlaws = toleratesFlaws && faults.every(({ kind, spareBytes }) => kind === "content" || spareBytes);
      reply = { ...none, bytes, frame, ...(areFlaws ? { flaws: faults } : { fault: faults[0] }) };
      if (frame?.error && channel.hasUnreadBytes && request === requests.at(-1))
        reply.received = channel.withUnreadBytes(bytes);
    } catch (error) {
      if (!(error instanceof ChannelError)) throw error;
      if (error.kind !== "broken") return { ...none, missing: error };
      reply = {
        ...none,
        bytes: error.received,
        fault: { kind: "layout", reason: error.reason, field: "size", byteOffset: 0 },
      };
    }
    if (reply.fault) break;
  }
  return reply;
}

function checkVersionsSize({ length }: Uint8Array, location: string): void {
  if (length <= MAX_VERSIONS_KIB << 10) return;
  const reason = `expected an ApiVersions response of at most ${MAX_VERSIONS_KIB} KiB, got ${length} bytes`;
  throw new KwireError(reason, { code: "limit", location });
}

/** No broker has the ApiVersions version of a probe, so its response must be v0. */
function fallbackOf({ apiKey }: Outgoing, bytes: Uint8Array): DecodedFrame | undefined {
  const api = defaultCatalog().api("ApiVersions");
  return apiKey === api.apiKey ? decodeFrame(defaultCatalog(), api, "response", 0, bytes) : undefined;
}

function orderFault({ correlationId }: Outgoing, all: readonly Outgoing[], bytes: Uint8Array): ReplyFault | undefined {
  const got = new Reader(bytes, 4).int32();
  if (got === correlationId) return undefined;
  const other = all.find((one) => one.correlationId === got);
  const owner = other ? `, the ID of request ${all.indexOf(other) + 1} (${requestName(other)})` : "";
  return {
    kind: "order",
    reason: `expected ${correlationId}, got ${got}${owner}`,
    field: "correlationId",
    byteOffset: 4,
    ...(other?.hasResponse === false && { isUnwanted: true }),
  };
}

function findLayoutFault(frame: DecodedFrame | undefined, bytes: Uint8Array): ReplyFault | undefined {
  if (!frame?.error) return undefined;
  const { reason, path, byteOffset, code } = frame.error;
  const spare = code === "leftover" && !path && { spareBytes: bytes.subarray(byteOffset) };
  return { kind: "layout", reason, field: path || undefined, byteOffset, ...spare };
}

function findContentFault(frame: DecodedFrame | undefined): ReplyFault | undefined {
  // Kafka's clients accept the other findings, such as a varint that is too long.
  const found = frame?.findings.find(({ finding }) => finding.code === "error" || finding.code === "wrong-crc");
  if (!found) return undefined;
  const { path, finding } = found;
  const reason =
    finding.code === "error" && finding.error instanceof WireError
      ? finding.error.reason
      : foundText({ path: "", finding });
  return { kind: "content", reason, field: path, byteOffset: undefined };
}
