import type { Direction } from "../catalog/index.ts";
import { KwireError } from "../error/index.ts";
import type { StructValue } from "../layout/index.ts";
import type { FrameCodec } from "../wire/index.ts";
import type { FrameSource } from "./frame-of.ts";
import { type ClientReader, type FrameReader, type ReaderOptions, readerOf } from "./frame-reader.ts";
import type { FrameFacts, TokenFrame } from "./frames.ts";

/** A request or response of a reader that only knows some codecs. */
export interface CodecFrame extends FrameFacts<string | undefined, number> {
  readonly kind: "request" | "response";
  /** Whether it is the message of this codec; the compiler then knows the fields of `decode()`. */
  is<Body>(codec: FrameCodec<Body>): this is CodecFrame & { decode(): Body };
}

/**
 * Makes a reader for one connection that only knows the messages you give it. A bundle then has their codecs instead of the whole
 * catalogue. Other requests are returned too, but can't be decoded.
 *
 *     const reader = createCodecReader("client", [metadataResponseV12, fetchResponseV12]);
 *     for (const frame of reader.push(chunk)) if (frame.kind !== "token" && frame.is(fetchResponseV12)) frame.decode().responses
 *
 * @param role a server reads requests, a client reads responses
 * @param codecs made by `kwire generate ts`
 * @throws TypeError for any other role
 */
export function createCodecReader(
  role: "server",
  codecs: readonly FrameCodec<unknown>[],
  options?: ReaderOptions,
): FrameReader<CodecFrame | TokenFrame>;
export function createCodecReader(
  role: "client",
  codecs: readonly FrameCodec<unknown>[],
  options?: ReaderOptions,
): ClientReader<CodecFrame | TokenFrame>;
export function createCodecReader(
  role: "server" | "client",
  codecs: readonly FrameCodec<unknown>[],
  options: ReaderOptions = {},
): ClientReader<never> {
  return readerOf(role, sourceOf(codecs), { allowUnknown: true, ...options }) as ClientReader<never>;
}

function sourceOf(codecs: readonly FrameCodec<unknown>[]): FrameSource {
  const find = (direction: Direction, apiKey: number, version: number): FrameCodec<unknown> | undefined =>
    codecs.find((codec) => codec.direction === direction && codec.apiKey === apiKey && codec.apiVersion === version);
  return {
    findApi(apiKey) {
      const codec = codecs.find((one) => one.apiKey === apiKey);
      return codec && { name: codec.subject.replace(/(Request|Response) v\d+$/, "") };
    },
    findHeaderVersion(direction, apiKey, version) {
      const own = find(direction, apiKey, version)?.headerVersion;
      if (own !== undefined || direction === "response") return own;
      // If only the response is known: headers of requests are one version ahead. Those of ApiVersions can be two ahead, but only a
      // Produce request is read beyond its header.
      const response = find("response", apiKey, version);
      return response && response.headerVersion + 1;
    },
    codecOf(direction, apiKey, version) {
      const codec = find(direction, apiKey, version);
      if (codec) return codec as unknown as FrameCodec<StructValue>;
      const reason = `no codec was given for the ${direction} with API key ${apiKey}, version ${version}`;
      throw new KwireError(reason, { code: "unknown-version" });
    },
  };
}
