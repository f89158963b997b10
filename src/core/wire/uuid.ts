import { fromBase64Url, toBase64Url } from "./base64.ts";
import { fromHex, toHex } from "./hex.ts";

/** The UUID with all zeros, as Kafka prints it. */
export const ZERO_UUID = "AAAAAAAAAAAAAAAAAAAAAA";

/** Returns a UUID as Kafka prints it: base64url without padding. */
export function formatUuid(bytes: Uint8Array): string {
  return toBase64Url(bytes);
}

/** Returns a UUID in the format of RFC 9562: `00000000-0000-0000-0000-000000000000`. */
export function formatUuidHex(bytes: Uint8Array): string {
  return toHex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, "$1-$2-$3-$4-$5");
}

/** Parses a UUID in base64url, or in hex with or without hyphens. Returns undefined for any other text. */
export function parseUuid(text: string): Uint8Array | undefined {
  if (/^[0-9a-fA-F]{8}(-?)[0-9a-fA-F]{4}\1[0-9a-fA-F]{4}\1[0-9a-fA-F]{4}\1[0-9a-fA-F]{12}$/.test(text))
    return fromHex(text.replaceAll("-", ""));
  if (!/^[A-Za-z0-9_-]{22}(==)?$/.test(text)) return undefined;
  return fromBase64Url(text);
}
