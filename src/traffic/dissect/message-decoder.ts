import { API_KEYS, type Catalog, checkFixedHeaders } from "../../core/catalog/index.ts";
import { type Codec, compileDecoder, decode } from "../../core/codec/index.ts";
import { WireError } from "../../core/error/index.ts";
import {
  type MessageLayout,
  presentFields,
  type StructLayout,
  type StructValue,
  structOf,
} from "../../core/layout/index.ts";
import { NO_ELEMENT_LIMIT } from "../../core/wire/index.ts";
import { Cursor } from "./cursor.ts";
import { namesTopicIds } from "./entries.ts";
import { bodyVersionOf, type CapturedMessage, type DissectedMessage, sizeOnWire } from "./message.ts";
import { countProduced } from "./record-count.ts";
import { skimmerOf } from "./skim.ts";

/** One byte can become an object of 100 bytes. Metadata for 200,000 partitions with three replicas still fits. */
const MAX_ELEMENTS = 1_500_000;
/** A message has at most two elements for each byte, so one of this size can't have too many. */
const MAX_UNSKIMMED_BYTES = MAX_ELEMENTS / 2;

/** How to read one version of a message. */
interface Readers {
  layout: MessageLayout;
  skim: () => boolean;
  namesTopicIds: boolean;
  hasRecords: boolean;
  decodeAt?: Codec["decodeAt"];
}

/** Decodes the bodies of frames in bounded memory. Broken ones are read as far as they go. */
export class MessageDecoder {
  readonly #catalog: Catalog;
  readonly #cursor = new Cursor();
  readonly #readers = new Map<number, Readers>();

  constructor(catalog: Catalog) {
    checkFixedHeaders(catalog, "captures");
    this.#catalog = catalog;
  }

  /**
   * @param skipsMalformed saves the time for the values of a malformed message
   * @param checksRecords whether to look for a `selfCount`
   */
  decode(frame: CapturedMessage, skipsMalformed = false, checksRecords = false): DissectedMessage {
    const { bytes, bodyStart, isTruncated } = frame;
    const cursor = this.#cursor;
    const readers = this.#readersOf(frame);
    cursor.open(bytes, bodyStart, bytes.length);
    cursor.checksRecords = checksRecords;
    // The elements of a request count for its memory while it waits.
    const needsCount = frame.kind === "request" || bytes.length > MAX_UNSKIMMED_BYTES;
    const needsSkim = needsCount || isTruncated || skipsMalformed || (checksRecords && readers?.hasRecords);
    const decoded = readers && !needsSkim ? decodeWhole(frame, readers) : undefined;
    const isComplete = decoded !== undefined || (readers?.skim() ?? false);
    const isUnknown = frame.headerVersion === undefined;
    const isMalformed = readers !== undefined && !isComplete && !isTruncated;
    const isTooLarge = cursor.elementCount > MAX_ELEMENTS;
    const isSkipped = !readers || isTooLarge || (isMalformed && skipsMalformed);
    const value = decoded?.value ?? (isSkipped ? {} : valueIn(frame, readers, isComplete));
    const hasRecords =
      isComplete && !isSkipped && frame.kind === "request" && frame.request.apiKey === API_KEYS.Produce;
    return {
      layout: readers?.layout,
      value,
      elementCount: cursor.elementCount,
      recordCount: hasRecords ? countProduced(value) : Number.NaN,
      // The body of an unknown version is longer than that of the one it is read as.
      leftoverBytes: isComplete && !isUnknown ? cursor.end - (decoded?.end ?? cursor.at) : 0,
      selfCount: cursor.selfCount,
      isComplete,
      isMalformed,
      isTruncated,
      isValidStart: isTruncated && !isComplete && (!readers || cursor.neededEnd <= sizeOnWire(frame)),
      isUnknown,
      isTooLarge,
      frame: undefined,
    };
  }

  /** Whether the body of a frame fits its layout to the last byte. If it is truncated, whether it still can. */
  fits(frame: CapturedMessage): boolean {
    const cursor = this.#cursor;
    cursor.open(frame.bytes, frame.bodyStart, frame.bytes.length);
    const isComplete = this.#readersOf(frame)?.skim() ?? false;
    if (frame.isTruncated) return !isComplete && cursor.neededEnd <= sizeOnWire(frame);
    return isComplete && cursor.at === cursor.end;
  }

  /** Returns undefined if the API or the version is unknown. */
  layoutOf(frame: CapturedMessage): MessageLayout | undefined {
    return this.#readersOf(frame)?.layout;
  }

  /** Whether a frame can have both the name and the ID of a topic. */
  readonly namesTopicIds = (frame: CapturedMessage): boolean => this.#readersOf(frame)?.namesTopicIds ?? false;

  #readersOf(frame: CapturedMessage): Readers | undefined {
    const { request, direction } = frame;
    const version = bodyVersionOf(frame);
    if (version === undefined) return undefined;
    const key = (request.apiKey * 0x1_0000 + version) * 2 + (direction === "request" ? 0 : 1);
    let readers = this.#readers.get(key);
    if (!readers && this.#catalog.findHeaderVersion(direction, request.apiKey, version) !== undefined) {
      const layout = this.#catalog.bodyLayout(this.#catalog.api(request.apiKey), direction, version);
      const { struct } = layout;
      const skim = skimmerOf(this.#cursor, struct);
      readers = { layout, skim, namesTopicIds: namesTopicIds(struct), hasRecords: canHaveRecords(struct) };
      this.#readers.set(key, readers);
    }
    return readers;
  }
}

/** Returns undefined if the body is malformed, or if no message of its kind was whole so far. */
function decodeWhole(
  { bytes, bodyStart }: CapturedMessage,
  { decodeAt }: Readers,
): { value: StructValue; end: number } | undefined {
  try {
    return decodeAt?.(bytes, bodyStart, bytes.length);
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

function canHaveRecords(struct: StructLayout): boolean {
  return presentFields(struct).some(({ type }) => {
    const inner = structOf(type);
    return inner ? canHaveRecords(inner) : (type.kind === "array" ? type.element : type).kind === "records";
  });
}

function valueIn({ bytes, bodyStart }: CapturedMessage, readers: Readers, isComplete: boolean): StructValue {
  if (!isComplete) return decode(readers.layout, bytes, { start: bodyStart, trace: false }).value;
  readers.decodeAt ??= compileDecoder(readers.layout);
  // The skim has already limited the elements.
  return readers.decodeAt(bytes, bodyStart, bytes.length, NO_ELEMENT_LIMIT).value;
}
