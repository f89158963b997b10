import type { SideIndex } from "../capture/index.ts";
import { decrypt, hmac } from "./ciphers.ts";
import { type Suite, TAG_SIZE } from "./suite.ts";
import { Unreadable } from "./unreadable.ts";

/**
 * Decrypts the records of one side, in order. The content is a part of `plain`, which is new memory.
 * @throws Unreadable, and then still expects the same record
 */
export type OpenRecord = (record: Uint8Array) => { type: number; content: Uint8Array; plain?: Uint8Array };

const ascii = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Derives at most one hash of bytes from a TLS 1.3 secret. @source RFC 8446, 7.1 */
export function expand(suite: Suite, secret: Uint8Array, label: string, size: number): Uint8Array {
  const name = ascii(`tls13 ${label}`);
  return hmac(suite, secret, [0, size, name.length, ...name, 0, 1]).subarray(0, size);
}

/** Opens TLS 1.3 records. @source RFC 8446, 5.2 */
export function keys13(suite: Suite, secret: Uint8Array): OpenRecord {
  const key = expand(suite, secret, "key", suite.keySize);
  const iv = expand(suite, secret, "iv", 12);
  let sequence = 0;
  return (record) => {
    const plain = decrypt(suite, key, mixed(iv, sequence), record.subarray(0, 5), sealedFrom(record, 5));
    sequence++;
    const end = plain.findLastIndex((byte) => byte !== 0);
    if (end < 0) throw new Unreadable("a record has no type");
    return { type: plain[end]!, content: plain.subarray(0, end), plain };
  };
}

/**
 * Opens TLS 1.2 records.
 * @param randoms the server's, then the client's
 * @source RFC 5246, 6.3; RFC 5288; RFC 7905
 */
export function keys12(suite: Suite, master: Uint8Array, randoms: readonly number[], side: SideIndex): OpenRecord {
  const { keySize } = suite;
  const isGcm = suite.cipher !== "chacha20-poly1305";
  const ivSize = isGcm ? 4 : 12;
  const seed = [...ascii("key expansion"), ...randoms];
  const block: number[] = [];
  for (let link = hmac(suite, master, seed); block.length < 2 * (keySize + ivSize); link = hmac(suite, master, link))
    for (const byte of hmac(suite, master, [...link, ...seed])) block.push(byte);
  const key = Uint8Array.from(block.slice(side * keySize).slice(0, keySize));
  const iv = Uint8Array.from(block.slice(2 * keySize + side * ivSize).slice(0, ivSize));
  let sequence = 0;
  return (record) => {
    const sealed = sealedFrom(record, isGcm ? 13 : 5);
    const size = sealed.length - TAG_SIZE;
    const nonce = isGcm ? new Uint8Array([...iv, ...record.subarray(5, 13)]) : mixed(iv, sequence);
    const header = new Uint8Array([...mixed(new Uint8Array(8), sequence), ...record.subarray(0, 3), size >> 8, size]);
    const plain = decrypt(suite, key, nonce, header, sealed);
    sequence++;
    return { type: record[0]!, content: plain, plain };
  };
}

function sealedFrom(record: Uint8Array, start: number): Uint8Array {
  if (record.length < start + TAG_SIZE) throw new Unreadable("a record is too short");
  return record.subarray(start);
}

/** Returns a copy with the sequence number XORed into its end. */
function mixed(bytes: Uint8Array, sequence: number): Uint8Array {
  const copy = new Uint8Array(bytes);
  for (let at = copy.length - 1, rest = sequence; rest > 0; at--, rest = Math.floor(rest / 256))
    copy[at]! ^= rest % 256;
  return copy;
}
