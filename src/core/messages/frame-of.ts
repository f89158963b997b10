import type { Direction } from "../catalog/index.ts";
import type { KnownApis, RequestPiece, ResponsePiece, TokenPiece } from "../conversation/index.ts";
import { leftoverError, WireError } from "../error/index.ts";
import type { StructValue } from "../layout/index.ts";
import type { ElementLimit, FrameCodec } from "../wire/index.ts";
import { checkAttached, plainJson } from "../wire/index.ts";

/** The APIs and codecs that a reader knows. */
export interface FrameSource extends KnownApis {
  findApi(apiKey: number): { readonly name: string } | undefined;
  /** @throws KwireError `unknown-version` */
  codecOf(direction: Direction, apiKey: number, version: number): FrameCodec<StructValue>;
}

/** Adds to a piece what a program needs: the name of the API, the body, and a way to decode it. */
export function frameOf(
  source: FrameSource,
  piece: RequestPiece | ResponsePiece | TokenPiece,
  limit: ElementLimit,
): object {
  const { kind, byteOffset, bytes } = piece;
  if (kind === "token") return { kind, byteOffset, bytes, token: bytes.subarray(4) };
  const { apiKey, correlationId } = piece.request;
  const apiVersion = kind === "request" ? piece.request.apiVersion : piece.apiVersion;
  const isKnown = piece.headerVersion !== undefined;
  const own =
    kind === "request"
      ? { clientId: piece.clientId, supported: isKnown }
      : { requestedVersion: piece.request.apiVersion };
  const api = source.findApi(apiKey)?.name;
  const decode = (): StructValue => {
    if (!api) throw new WireError(`unknown API key ${apiKey}`, { code: "unknown-message" });
    checkAttached(bytes);
    const codec = source.codecOf(kind, apiKey, apiVersion);
    const { value, end } = codec.decodeAt(bytes, piece.bodyStart, bytes.length, limit);
    if (end === bytes.length) return value;
    throw leftoverError(bytes.length - end, end, codec.subject);
  };
  const isVersion = (first = apiVersion, last = first): boolean => isKnown && first <= apiVersion && apiVersion <= last;
  return {
    kind,
    ...own,
    api,
    apiKey,
    apiVersion,
    correlationId,
    byteOffset,
    bytes,
    body: bytes.subarray(piece.bodyStart),
    decode,
    is: (what: string | FrameCodec<unknown>, first?: number, last?: number) =>
      typeof what === "string"
        ? what === api && isVersion(first, last)
        : what.direction === kind && what.apiKey === apiKey && isVersion(what.apiVersion),
    toJSON: () => {
      const client = kind === "request" ? { clientId: piece.clientId } : {};
      return { api, apiVersion, correlationId, ...client, body: plainJson(decode()) };
    },
  };
}
