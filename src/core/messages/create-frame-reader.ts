import { schemaCatalog } from "../catalog/index.ts";
import type { Int64As } from "../codec/index.ts";
import { frameCodec } from "./codecs.ts";
import type { FrameSource } from "./frame-of.ts";
import { type ClientReader, type FrameReader, type ReaderOptions, readerOf } from "./frame-reader.ts";
import type { RequestFrame, ResponseFrame, TokenFrame } from "./frames.ts";
import type { ApiName } from "./message-names.ts";

/** Options of a reader for all messages. */
export interface FrameReaderOptions<As extends Int64As = Int64As> extends ReaderOptions {
  /**
   * How `decode()` returns an int64: `bigint` by default. With `number`, a value that isn't exact is an error. Offsets and
   * timestamps from `iterateRecords` are always bigints.
   */
  int64?: As;
}

/**
 * Makes a reader for one connection.
 * @param role a server reads requests, a client reads responses
 * @throws TypeError for any other role
 */
export function createFrameReader<As extends Int64As = "bigint">(
  role: "server",
  options?: FrameReaderOptions<As>,
): FrameReader<RequestFrame<ApiName, number, As> | TokenFrame>;
export function createFrameReader<As extends Int64As = "bigint">(
  role: "client",
  options?: FrameReaderOptions<As>,
): ClientReader<ResponseFrame<ApiName, number, As> | TokenFrame>;
export function createFrameReader(
  role: "server" | "client",
  { int64, ...options }: FrameReaderOptions = {},
): ClientReader<never> {
  const catalog = schemaCatalog();
  const source: FrameSource = {
    findApi: (apiKey) => catalog.findApi(apiKey),
    findHeaderVersion: (direction, apiKey, version) => catalog.findHeaderVersion(direction, apiKey, version),
    codecOf: (direction, apiKey, version) => frameCodec(catalog.findApi(apiKey)!, direction, version, int64),
  };
  return readerOf(role, source, options) as ClientReader<never>;
}
