import { KwireError } from "../../../../src/core/error/index.ts";
import type { AnyRecord } from "../../../../src/core/protocol/index.ts";
import { escapedText, iterateRecords, readBatches, textFlawOf } from "../../../../src/core/records/index.ts";
import { amountOf } from "../../../../src/core/text/index.ts";
import { shownKey } from "../../../../src/traffic/analysis/index.ts";
import type { SegmentBatch } from "../../../../src/traffic/log/index.ts";
import { createMetadataPreview } from "./metadata-preview.ts";

/** About as many characters as a row shows. */
const ROW_LENGTH = 100;
const VALUE_BYTES = 64;
/** These limit the time for decompressing, whatever the size of the file. */
const MAX_COMPRESSED_BATCHES = 1000;
const LIMITS = { maxInflatedBytes: 1 << 20, maxNodes: 200, checkCrc: false };
const NOT_READ = "Select this row to see its records";

const decoder = new TextDecoder();

/** What a row says about the records of a batch. */
export interface Preview {
  text: string;
  /** The parts of the text that are in no key or value: types of metadata with their topics, and types of markers. */
  names: string[];
}

/** Returns a function that writes the first keys and values of each batch of a file as a line. For metadata, it has all types and topics. */
export function createPreview(): (batch: SegmentBatch, bytes: Uint8Array) => Preview {
  let compressed = 0;
  const previewMetadata = createMetadataPreview();
  return (batch, bytes) => {
    if (batch.compression !== "none" && ++compressed > MAX_COMPRESSED_BATCHES) return { text: NOT_READ, names: [] };
    const texts: string[] = [];
    const metadataTexts = new Set<string>();
    let readCount = 0;
    try {
      for (const record of recordsOf(batch, bytes)) {
        readCount++;
        const metadataText = previewMetadata(record);
        if (metadataText === undefined) texts.push(recordText(record));
        else metadataTexts.add(metadataText);
        if (texts.join().length > ROW_LENGTH) break;
      }
    } catch (error) {
      // The batch's tree shows the error in its place.
      if (!(error instanceof KwireError)) throw error;
    }
    if (readCount < batch.count) texts.push(readCount === 0 ? NOT_READ : "…");
    const parts = [...metadataTexts, ...texts];
    return { text: parts.join("  |  "), names: batch.control ? parts : [...metadataTexts] };
  };
}

function recordsOf({ magic, control }: SegmentBatch, bytes: Uint8Array): Iterable<AnyRecord> {
  if (magic === 2 && !control) return iterateRecords(bytes, LIMITS);
  return readBatches(bytes, 0, bytes.length, LIMITS).batches[0]?.records ?? [];
}

function recordText({ key, value, control }: AnyRecord): string {
  if (control) return control.type;
  return key === null ? bytesText(value) : `${bytesText(key, true)}: ${bytesText(value)}`;
}

/** Of binary data, shows the size, and the names in a key. Kafka's own values can contain passwords. */
function bytesText(bytes: Uint8Array | null, isKey = false): string {
  if (bytes === null) return "null";
  let text = decoder.decode(bytes.subarray(0, VALUE_BYTES)).replace(/[\t\r\n]/g, " ");
  if (bytes.length > VALUE_BYTES) text = `${text.replace(/\ufffd$/, "")}…`;
  if (!/[\p{Cc}\p{Bidi_Control}\ufffd]/u.test(text))
    return isKey && bytes.length <= VALUE_BYTES ? shownKey({ key: bytes, value: null, headers: [] })! : text || '""';
  if (textFlawOf(bytes)) {
    const start = escapedText(bytes.subarray(0, VALUE_BYTES)).replace(/[\p{Cc}\p{Bidi_Control}]/gu, " ");
    return bytes.length > VALUE_BYTES ? `${start}…` : start;
  }
  return `(${[amountOf(bytes.length, "byte"), ...((isKey && text.match(/[\w.-]{4,}/g)) || [])].join(", ")})`;
}
