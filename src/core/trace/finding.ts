import type { KwireError } from "../error/index.ts";

/** A mistake that explains a wrong CRC. */
export type CrcMistake =
  /** The CRC-32 of the right bytes, not their CRC-32C. */
  | { kind: "crc-32" }
  /** It starts at this field, too early. */
  | { kind: "starts-at"; field: string }
  | { kind: "byte-order" };

/** Reason why bytes couldn't be decoded. */
export type Misfit =
  | { kind: "too-short" }
  /** The message doesn't have this version. `known` lists those it has. */
  | { kind: "version"; version: number; known?: readonly number[] | undefined }
  | { kind: "error"; error: KwireError }
  /** `count` bytes are left after the message. */
  | { kind: "leftover"; count: number };

/** A remark about some bytes, as data. `render` turns it into a sentence. */
export type Finding =
  /** Kafka reads these, but doesn't write them. */
  | { code: "overlong-varint"; size: number; shortest: number }
  | { code: "odd-bool"; value: number }
  | { code: "odd-null"; length: number }
  | { code: "odd-presence"; value: number; isNull: boolean }
  | { code: "broken-utf8" }
  | { code: "repeated-tag"; tag: number }
  | { code: "unordered-tag"; tag: number; previous: number }
  | { code: "wrong-tag-size"; size: number; actual: number }
  | { code: "wrong-crc"; computed: number; mistake: CrcMistake | undefined }
  | { code: "wrong-last-offset-delta"; expected: number; actual: number }
  | { code: "wrong-lz4-checksum"; stored: number; computed: number }
  /** This part couldn't be read to its end. Reading continued after it. */
  | { code: "error"; error: KwireError }
  /** These bytes weren't decoded, because they aren't a valid `as`. */
  | { code: "not-opened"; as: string; misfit: Misfit }
  | { code: "unknown-type"; of: "coordinator-key" | "metadata-record"; type: number }
  | { code: "unknown-framing"; version: number }
  | { code: "nested-envelope" }
  | { code: "not-loaded"; compression: string }
  /** A version newer than all known ones, read as the newest known. */
  | { code: "newer-version"; readAs: number }
  /** The bytes have only the fields of an older version. */
  | { code: "older-fields"; readAs: number }
  /** Bytes that the version doesn't have. */
  | { code: "more-than-version"; version: number }
  /** The type of these bytes isn't known, but all of them fit this topic or protocol. */
  | { code: "assumed"; topic: string | undefined }
  /** Only `left` bytes of a batch are here, as at the end of a Fetch response. `size` is undefined if it's missing too. */
  | { code: "truncated-batch"; left: number; size: number | undefined };

/** A finding and the path of the node that has it. */
export interface Found {
  path: string;
  finding: Finding;
}

/** Findings that only explain what is shown. All others are worth a warning. */
const REMARKS: ReadonlySet<Finding["code"]> = new Set([
  "not-opened",
  "unknown-type",
  "unknown-framing",
  "nested-envelope",
  "not-loaded",
  "newer-version",
  "older-fields",
  "more-than-version",
  "assumed",
  "truncated-batch",
]);

/** Whether a finding is a fault of the bytes, and not only a remark on how they were read. */
export function isFault({ code }: Finding): boolean {
  return !REMARKS.has(code);
}
