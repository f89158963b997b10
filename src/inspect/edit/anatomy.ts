import type { Catalog } from "../../core/catalog/index.ts";
import { LENGTH, type Node, prefixOf } from "../../core/trace/index.ts";
import { formatUtcTime, formatUuidHex, parseUuid } from "../../core/wire/index.ts";
import { isTimeField, writtenAs } from "./fields.ts";

/** Explanation of a value's bytes. */
export type Anatomy =
  | {
      kind: "varint";
      bytes: { hex: string; more: boolean; bits: string }[];
      raw: string;
      zigzag: boolean;
      value: string;
      note: string;
    }
  | { kind: "uuid"; hex: string; base64url: string; note: string }
  | { kind: "time"; ms: string; utc: string }
  | { kind: "number"; hex: string; binary: string; unsigned: string };

/** UUIDs with a special meaning. */
const RESERVED: Readonly<Record<string, string>> = {
  AAAAAAAAAAAAAAAAAAAAAA: "All zeros mean no ID, or an unknown one.",
  AAAAAAAAAAAAAAAAAAAAAQ: "Topic ID of __cluster_metadata. As a directory ID it means unassigned.",
};

/**
 * Explains how the bytes of a varint, UUID, time or integer give its value. For a string or bytes, it explains the
 * length.
 * @param bytes the bytes that contain the node
 */
export function anatomyOf(catalog: Catalog, node: Node, bytes: Uint8Array): Anatomy | undefined {
  const own = bytes.subarray(node.start, node.end);
  const { value } = node;
  const type = writtenAs(node);
  if (type === "uuid" && typeof value === "string") {
    const parsed = parseUuid(value);
    return parsed && { kind: "uuid", hex: formatUuidHex(parsed), base64url: value, note: RESERVED[value] ?? "" };
  }
  if (type === "uvarint") return varint(own, false, node.of === LENGTH.uvarint);
  if (type === "varint" || type === "varlong") return varint(own, true, false);
  const prefix = prefixOf(node);
  if (prefix?.encoding === "uvarint" || prefix?.encoding === "varint")
    return varint(own.subarray(0, prefix.size), prefix.encoding === "varint", prefix.encoding === "uvarint");
  if (typeof value === "bigint" && isTimeField(catalog, node)) {
    const utc = formatUtcTime(value);
    if (utc !== undefined) return { kind: "time", ms: String(value), utc };
  }
  if (typeof value !== "number" && typeof value !== "bigint") return undefined;
  const width = own.length * 8;
  if (width === 0 || width > 64 || type === "float64") return undefined;
  const unsigned = BigInt.asUintN(width, BigInt(value));
  const binary = unsigned
    .toString(2)
    .padStart(width, "0")
    .replace(/.{8}(?=.)/g, "$& ");
  return {
    kind: "number",
    hex: `0x${unsigned.toString(16).padStart(width / 4, "0")}`,
    binary,
    unsigned: String(unsigned),
  };
}

function varint(bytes: Uint8Array, zigzag: boolean, plusOne: boolean): Anatomy {
  let raw = 0n;
  const parts = Array.from(bytes, (byte, i) => {
    raw |= BigInt(byte & 0x7f) << BigInt(7 * i);
    return {
      hex: byte.toString(16).padStart(2, "0"),
      more: byte >= 0x80,
      bits: (byte & 0x7f).toString(2).padStart(7, "0"),
    };
  });
  const value = zigzag ? (raw >> 1n) ^ -(raw & 1n) : plusOne ? raw - 1n : raw;
  const overlong = bytes.length > 1 && bytes.at(-1) === 0 ? "Longer than necessary: the last byte adds nothing. " : "";
  const how = zigzag
    ? "Zigzag: even numbers are positive, odd ones negative."
    : plusOne
      ? raw === 0n
        ? "0 means null."
        : "Length plus 1, because 0 means null."
      : "The plain value.";
  return { kind: "varint", bytes: parts, raw: String(raw), zigzag, value: String(value), note: overlong + how };
}
