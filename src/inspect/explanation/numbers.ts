import type { Catalog } from "../../core/catalog/index.ts";
import { type Foreign, recognizeForeign } from "../../core/conversation/index.ts";
import { formatUtcTime, spacedHex, toHex } from "../../core/wire/index.ts";
import { type Verdict, verdictOf } from "./explanation.ts";

type Limit = readonly [limit: number, setting: string];

/** Limits that people meet in errors about the size of a message. */
const LIMITS: readonly Limit[] = [
  [1_048_576, "the default of max.request.size and max.partition.fetch.bytes, 1 MiB"],
  [1_048_588, "the default of message.max.bytes"],
  [52_428_800, "the default of fetch.max.bytes, 50 MiB"],
  [100_000_000, "the default of receive.message.max.bytes in librdkafka"],
  [104_857_600, "the default of socket.request.max.bytes, 100 MiB"],
  [2_147_483_647, "the highest int32"],
];

/** Programs that adjust the size before they print it. */
const PRINTERS: Readonly<Record<number, string>> = {
  4: "Netty adds the 4 bytes of the length field itself",
  [-4]: "librdkafka subtracts the 4 bytes of the correlation ID",
};

/** Meanings of two bytes that a broker reads as an API key. The four bytes before them look like a size. */
const KEYS: readonly (readonly [first: number, last: number, what: string])[] = [
  [0x0020, 0x007e, "A SASL/PLAIN token without a header starts like this: a zero, then the user's name."],
  [501, 602, "AutoMQ has its own APIs in this range."],
  [1234, 1234, "A PostgreSQL client starts like this."],
  [10_000, 10_999, "Confluent has its own APIs in this range."],
  [0x6000, 0x60ff, "A Kerberos token (GSSAPI) starts like this."],
  [0x6a80, 0x6a84, "A Kerberos request starts like this."],
  [0x6e2c, 0x6e2c, "A token of SASL/SCRAM or SASL/OAUTHBEARER starts like this."],
  [0xfe53, 0xfe53, "An SMB 2 message starts like this."],
  [0xff53, 0xff53, "An SMB message starts like this."],
];

/** Explains a text that is one number, such as `369295617` or `1,195,725,856`. Returns undefined for any other text. */
export function explainNumber(catalog: Catalog, text: string): Verdict | undefined {
  if (!/^-?(?:0|[1-9]\d{0,18}|[1-9]\d{0,2}(?:[,_']\d{3}){1,5})$/.test(text.trim())) return undefined;
  const exact = BigInt(text.replace(/[,_']/g, ""));
  const number = Number(exact);
  const api = catalog.findApi(number);
  const error = catalog.findError(number);
  const names = [api && `API key of ${api.name}`, error && `error ${error.name}`].filter(Boolean).join(", or ");
  const why = [...(error?.code ? [error.about] : []), ...numberReasons(exact)];
  return (
    explainSize(number) ?? verdictOf("number", "certain", names ? `${exact}: ${names}` : `The number ${exact}`, why)
  );
}

/** Explains a varint, or up to four bytes as a number. Returns undefined for other bytes. */
export function explainFewBytes(catalog: Catalog, bytes: Uint8Array): Verdict | undefined {
  const isVarint = bytes.length <= 10 && bytes.findIndex((byte) => byte < 0x80) === bytes.length - 1;
  const isInteger = bytes.length <= 4 && (!isVarint || bytes.length === 1);
  const integer = isInteger
    ? explainNumber(catalog, String(BigInt.asIntN(8 * bytes.length, BigInt(`0x${toHex(bytes)}`))))
    : undefined;
  if (!isVarint) return integer;
  const value = bytes.reduceRight((value, byte) => (value << 7n) | BigInt(byte & 0x7f), 0n);
  const why = [
    `Records write varints with zigzag: then it is ${(value >> 1n) ^ -(value & 1n)}.`,
    `As a compact length it means ${value === 0n ? "null" : value - 1n}.`,
  ];
  return verdictOf("number", "likely", integer?.title ?? `${value} as a varint`, why);
}

/** Describes a number: its bytes, a limit near it, its other byte order. */
export function numberReasons(exact: bigint, limits: readonly Limit[] = LIMITS): string[] {
  const number = Number(exact);
  const size = isInt32(number) ? 4 : 8;
  const reasons = [`As an int${8 * size} its bytes are ${bytesText(exact, size)}.`];
  for (const [limit, setting] of limits) {
    const distance = `${Math.abs(number - limit)} ${number > limit ? "above" : "below"}`;
    if (number >= limit * 0.98 && number <= limit * 1.1)
      reasons.push(number === limit ? `This is ${setting}.` : `It is ${distance} ${setting}.`);
  }
  if (number > 1e12 && number < 4e12) reasons.push(`As a timestamp it is ${formatUtcTime(exact)}.`);
  if (size === 8 || reasons.length > 1) return reasons;
  const little = new DataView(bytesOf(exact, 4).buffer).getUint32(0, true);
  if (little < Math.min(1 << 20, number >>> 0)) reasons.push(`In little-endian order it is ${little}.`);
  if (number >= 2 ** 31) reasons.push(`With a sign it is ${number | 0}.`);
  return reasons;
}

/**
 * Explains a size from a log line. If a client speaks another protocol, the server reads its first four bytes as a size.
 * Returns undefined if they match no protocol.
 */
export function explainSize(number: number, isNetty = false): Verdict | undefined {
  // Known protocols come before four bytes that happen to be letters.
  for (const recognize of [recognizeForeign, wordOf])
    for (const added of isNetty ? [4, 0, -4] : [0, 4, -4]) {
      const sent = number - added;
      const foreign = isInt32(sent) && recognize(bytesOf(sent, 4));
      if (!foreign) continue;
      const why = [`Its four bytes are ${bytesText(sent, 4)}: ${foreign.why}.`];
      if (added !== 0) why.unshift(`${PRINTERS[added]}: ${number} is ${sent} on the wire.`);
      const useless =
        "No message was that large, so a higher socket.request.max.bytes or receive.message.max.bytes doesn't help.";
      const verdict = verdictOf("number", "certain", `${number}: start of ${foreign.what}`, why, [
        foreign.advice,
        useless,
      ]);
      return foreign.isTls ? { ...verdict, identity: "tls" } : verdict;
    }
  return undefined;
}

/** Explains two bytes that a broker read as an API key. */
export function keyReasons(key: number): string[] {
  const meanings = KEYS.filter(([first, last]) => (key & 0xffff) >= first && (key & 0xffff) <= last);
  return [`The key's bytes are ${bytesText(key, 2)}.`, ...meanings.map(([, , what]) => what)];
}

/** The bytes of an integer as hex, and as text if they are printable: `6b 65, as text "ke"`. */
export function bytesText(value: number | bigint, size: number): string {
  const bytes = bytesOf(value, size);
  const text = /^\0*([ -~]+)$/.exec(String.fromCharCode(...bytes.subarray(0, 8)))?.[1];
  return text ? `${spacedHex(bytes)}, as text ${JSON.stringify(text)}` : spacedHex(bytes);
}

function bytesOf(value: number | bigint, size: number): Uint8Array {
  const bytes = new Uint8Array(8);
  new DataView(bytes.buffer).setBigInt64(0, BigInt(value));
  return bytes.slice(-size);
}

function isInt32(number: number): boolean {
  return number >= -(2 ** 31) && number < 2 ** 32;
}

/** Four characters that people write. */
function wordOf(bytes: Uint8Array): Foreign | undefined {
  const text = String.fromCharCode(...bytes.subarray(0, 4));
  if (!/^[\x20-\x7e][\x20-\x7e\r\n\t]{3}$/.test(text)) return undefined;
  const isJson = /^[[{]\s*["{[]/.test(text);
  return {
    what: isJson ? "JSON" : `text that starts with ${JSON.stringify(text)}`,
    why: "characters, where a length should be",
    advice: "Check which client connects to this port: it uses a text protocol.",
  };
}
