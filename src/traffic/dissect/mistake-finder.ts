import { API_KEYS, type Catalog } from "../../core/catalog/index.ts";
import { inVersion, type ResponsePiece } from "../../core/conversation/index.ts";
import type { SizedTypeLayout } from "../../core/layout/index.ts";
import type { Mistake, SelfCount } from "../../core/mistakes/index.ts";
import { int32At } from "../../core/wire/index.ts";
import { NONE } from "./fact-finder.ts";
import { type CapturedMessage, type DissectedMessage, isDamaged } from "./message.ts";
import type { MessageDecoder } from "./message-decoder.ts";
import { SelfCountingCursor } from "./self-counting-cursor.ts";
import { skimmerOf } from "./skim.ts";

const UNSUPPORTED_VERSION = 35;

/** Names the mistakes of a peer. A mistake is only named if the message fits to the last byte without it. */
export class MistakeFinder {
  readonly #catalog: Catalog;
  readonly #decoder: MessageDecoder;
  readonly #cursor = new SelfCountingCursor();
  readonly #skimmers = new Map<object, () => boolean>();

  constructor(catalog: Catalog, decoder: MessageDecoder) {
    this.#catalog = catalog;
    this.#decoder = decoder;
  }

  /** Returns the mistakes in a frame: those of its first bytes, then the one that explains its body. */
  find(frame: CapturedMessage, message: DissectedMessage): readonly Mistake[] {
    const inSize = sizeMistake(frame);
    const inId = idMistake(frame);
    const inBody = message.isUnknown ? undefined : this.#inBody(frame, message);
    if (!inSize && !inId && !inBody) return NONE;
    return [inSize, inId, inBody].filter((mistake) => mistake !== undefined);
  }

  /** Whether the body of a frame fits its layout, apart from lengths of records. If it is truncated, whether it still can. */
  fits(frame: CapturedMessage): boolean {
    if (frame.headerVersion === undefined) return false;
    return this.#decoder.fits(frame) || this.#selfCount(frame, "records") !== undefined;
  }

  /** The explanations with the most proof come first. */
  #inBody(frame: CapturedMessage, message: DissectedMessage): Mistake | undefined {
    if (frame.isTruncated || !isDamaged(message)) return mistakeOf(frame, message.selfCount);
    return (
      mistakeOf(frame, this.#selfCount(frame, "records")) ??
      (frame.kind === "response" ? this.#otherVersion(frame) : undefined) ??
      mistakeOf(frame, this.#selfCount(frame, "string") ?? this.#selfCount(frame, "bytes") ?? message.selfCount)
    );
  }

  #otherVersion(frame: ResponsePiece): Mistake | undefined {
    const { request, bytes } = frame;
    // With this error, a broker has to respond in another version.
    const isRefusal = bytes[8] === 0 && bytes[9] === UNSUPPORTED_VERSION;
    if (request.apiKey === API_KEYS.ApiVersions && isRefusal) return undefined;
    const got = this.#catalog.versions(this.#catalog.api(request.apiKey).response.name).filter((version) => {
      const other = inVersion(this.#catalog, frame, version);
      return other !== undefined && this.#decoder.fits(other);
    });
    if (got.length === 0) return undefined;
    return { kind: "wrong-response-version", direction: "response", expected: request.apiVersion, got };
  }

  /** Returns the first length of a type, if the message fits when such lengths count themselves. */
  #selfCount(frame: CapturedMessage, kind: SizedTypeLayout["kind"]): SelfCount | undefined {
    const layout = this.#decoder.layoutOf(frame);
    if (!layout || frame.isTruncated) return undefined;
    const cursor = this.#cursor;
    const skim = this.#skimmers.get(layout) ?? skimmerOf(cursor, layout.struct);
    this.#skimmers.set(layout, skim);
    cursor.kind = kind;
    cursor.open(frame.bytes, frame.bodyStart, frame.bytes.length);
    return skim() && cursor.at === cursor.end ? cursor.first : undefined;
  }
}

function mistakeOf({ direction }: CapturedMessage, length: SelfCount | undefined): Mistake | undefined {
  return length && { kind: "length-counts-itself", direction, ...length };
}

function sizeMistake(frame: CapturedMessage): Mistake | undefined {
  const got = int32At(frame.bytes, 0);
  if (frame.isTruncated || got !== frame.bytes.length) return undefined;
  return mistakeOf(frame, { of: "frame", at: 0, expected: got - 4, got });
}

function idMistake(frame: CapturedMessage): Mistake | undefined {
  if (frame.kind === "request") return undefined;
  const expected = frame.request.correlationId;
  const got = int32At(frame.bytes, 4);
  return got === expected ? undefined : { kind: "wrong-correlation-id", direction: "response", expected, got };
}
