import type { ByteSlice } from "../../records/index.ts";
import { createNode, type FormatPart, type Node } from "../../trace/index.ts";
import { decodeUtf8 } from "../../wire/index.ts";
import { GSSAPI_TOKEN, SASL } from "../parts.ts";

const SEPARATOR = 0x00;
const OAUTH_SEPARATOR = 0x01;
const ASN1_APPLICATION = 0x60;
const ASN1_OBJECT_ID = 0x06;
const COMMA = 0x2c;

/** Maximum size of a token: the default of `sasl.server.max.receive.size`. */
const MAX_TOKEN_BYTES = 524_288;

/** The attributes in SCRAM messages (RFC 5802). */
const SCRAM: Readonly<Record<string, FormatPart>> = {
  a: SASL.authzid,
  n: SASL.username,
  r: SASL.nonce,
  c: SASL.channelBinding,
  s: SASL.salt,
  i: SASL.iterations,
  p: SASL.proof,
  v: SASL.verifier,
  e: SASL.error,
};

/** A SASL token of a known mechanism. */
export interface SaslToken {
  mechanism: "PLAIN" | "SCRAM" | "OAUTHBEARER" | "GSSAPI";
  /** Nodes that contain all bytes of the token. */
  nodes: Node[];
}

/**
 * Splits a SASL token into its parts if its format identifies the mechanism: PLAIN (RFC 4616), SCRAM (RFC 5802),
 * OAUTHBEARER (RFC 7628) or GSSAPI, whose token has no parts.
 */
export function readSaslToken(slice: ByteSlice): SaslToken | undefined {
  const bytes = slice.bytes.subarray(slice.start, slice.end);
  if (bytes.length === 0 || bytes.length > MAX_TOKEN_BYTES) return undefined;
  if (isGssapi(bytes)) return { mechanism: "GSSAPI", nodes: [createNode(GSSAPI_TOKEN, slice.start, slice.end, bytes)] };
  const { text, broken } = decodeUtf8(bytes);
  if (broken) return undefined;
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the token's separator
  if (/^[ny],[^,]*,\u0001(?:[a-z]+=[^\u0001]*\u0001)*\u0001$/i.test(text))
    return { mechanism: "OAUTHBEARER", nodes: oauth(slice) };
  if (/^[^\0]*\0[^\0]+\0[^\0]+$/.test(text)) return { mechanism: "PLAIN", nodes: plain(slice) };
  if (isScram(text)) return { mechanism: "SCRAM", nodes: scram(slice, text) };
  return undefined;
}

/**
 * Whether bytes are a GSSAPI token: an application tag with a valid length, then an object identifier (RFC 2743, 3.1).
 */
function isGssapi(bytes: Uint8Array): boolean {
  if (bytes[0] !== ASN1_APPLICATION || bytes.length < 4) return false;
  const wide = bytes[1]! >= 0x80 ? bytes[1]! - 0x80 : 0;
  if (wide > 3) return false;
  let length = wide === 0 ? bytes[1]! : 0;
  for (let i = 0; i < wide; i++) length = length * 256 + (bytes[2 + i] ?? 0);
  return bytes[2 + wide] === ASN1_OBJECT_ID && length === bytes.length - 2 - wide;
}

function plain(slice: ByteSlice): Node[] {
  const names = [SASL.authzid, SASL.authcid, SASL.password];
  return parts(slice, SEPARATOR).map((part, i) => textNode(slice, names[i]!, part));
}

function oauth(slice: ByteSlice): Node[] {
  return parts(slice, OAUTH_SEPARATOR)
    .filter(({ start, next }) => next > start)
    .map((part, i) => {
      const isBearer = /^auth=/i.test(textOf(slice, part));
      return textNode(slice, i === 0 ? SASL.gs2Header : isBearer ? SASL.bearer : SASL.pair, part);
    });
}

function isScram(text: string): boolean {
  const attributes = text.replace(/^(?:[ny]|p=[^,]*),(?:a=[^,]*)?,/, "");
  return (
    /^(?:n=[^,]+,r=[^,]+|r=[^,]+,s=[^,]+,i=\d+|c=[^,]+,r=[^,]+,p=[^,]+|v=[^,]+|e=[^,]+)(?:,[a-z]+=[^,]*)*$/i.test(
      attributes,
    ) && (attributes.length === text.length) === !/^n=/.test(attributes)
  );
}

function scram(slice: ByteSlice, text: string): Node[] {
  const isFirst = /^(?:[ny]|p=[^,]*),/.test(text);
  return parts(slice, COMMA).map((part, i) => {
    const content = textOf(slice, part);
    const name = content.slice(0, content.indexOf("="));
    if (isFirst && i === 0) return textNode(slice, SASL.gs2Flag, part);
    if (isFirst && i === 1 && content === "") return textNode(slice, SASL.authzid, part);
    return textNode(slice, SCRAM[name] ?? SASL.extension, part);
  });
}

/** The text up to the next separator. `next` is the position after the separator. */
interface Piece {
  start: number;
  end: number;
  next: number;
}

function parts({ bytes, start, end }: ByteSlice, separator: number): Piece[] {
  const found: Piece[] = [];
  let from = start;
  for (let at = start; at <= end; at++) {
    if (at < end && bytes[at] !== separator) continue;
    found.push({ start: from, end: at, next: Math.min(at + 1, end) });
    from = at + 1;
  }
  return found;
}

function textOf({ bytes }: ByteSlice, { start, end }: Piece): string {
  return decodeUtf8(bytes.subarray(start, end)).text;
}

/** Each separator belongs to the text before it. */
function textNode(slice: ByteSlice, of: FormatPart, piece: Piece): Node {
  return createNode(of, piece.start, piece.next, textOf(slice, piece));
}
