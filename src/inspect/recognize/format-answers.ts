import { readLz4Header } from "../../core/compression/index.ts";
import { WireError } from "../../core/error/index.ts";
import { readSaslToken } from "../../core/protocol/index.ts";
import { decodeUtf8, encodeUtf8, Reader, toHex } from "../../core/wire/index.ts";
import { type Answer, type Certainty, type Verdict, verdictOf } from "../explanation/index.ts";
import { counted } from "../render/index.ts";
import type { PricedBytes } from "./priced-bytes.ts";

const LZ4_FRAME = "lz4 frame";
/** Framings by their first bytes, and whether Kafka refuses them. The first match counts. */
const FRAMINGS: readonly (readonly [start: RegExp, title: string, page: string, isRefused?: boolean])[] = [
  [/^04224d18[45]/, "lz4 frame with linked blocks", "lz4", true],
  [/^04224d18[67][13579bdf]/, "lz4 frame with a dictionary", "lz4", true],
  [/^04224d18(?:[67]|.{6})/, LZ4_FRAME, "lz4"],
  [/^02214c18/, "lz4 data in the legacy frame", "lz4", true],
  [/^82534e4150505900/, "snappy data in Java's framing", "snappy"],
  [/^ff060000734e61507059/, "snappy data in the official stream format", "snappy", true],
];
const LONGEST_MAGIC = 10;
const IN_BATCH = "In a record batch, such data follows the 61 bytes of the batch header.";
const REFUSED = "Kafka refuses this in a record batch, with UNKNOWN_SERVER_ERROR.";
const OAUTH_ERROR =
  /^\{"status":"(?:invalid_token|insufficient_scope)"(?:, "(?:scope|openid-configuration)":"[^"]*"){0,2}\}$/;
const MAX_OAUTH_ERROR = 1000;
/** A nonce, or a signature of 32 or 64 bytes. SCRAM's grammar alone also allows ordinary text, such as `v=1`. */
const SCRAM_EVIDENCE = /^(?:.*,)?r=[!-~]+$|^v=(?:[A-Za-z\d+/]{43}=|[A-Za-z\d+/]{86}==)$/;
const MAX_SCRAM_TEXT = 1000;
/** The prices in bits of these formats where a message is expected. */
const USER_DATA = 14;
const RAW_SNAPPY = 30;
/** The price of sticky data in its older form, or from a member that knows no generation. */
const NO_GENERATION = 16;

/** Tells the user where a format is described. */
export function pointToFormat(page: string): string {
  return `To see the format and its rules, run: kwire show ${page}`;
}

/** Recognizes the formats of `bytes` fields that name themselves in their first bytes. */
export function recognizeFormat(bytes: Uint8Array): Verdict | undefined {
  const start = toHex(bytes.subarray(0, LONGEST_MAGIC));
  const [, title, page, isRefused] = FRAMINGS.find(([magic]) => magic.test(start)) ?? [];
  if (title) {
    const faults = title === LZ4_FRAME ? listLz4HeaderFaults(bytes) : isRefused ? [REFUSED] : [];
    const why = faults.length > 0 ? [] : [IN_BATCH];
    return { ...verdictOf("foreign", "certain", title, why, [pointToFormat(page!)]), faults };
  }
  if (bytes.length > MAX_OAUTH_ERROR || !OAUTH_ERROR.test(decodeUtf8(bytes).text)) return undefined;
  const why = "The broker rejected the token. The client must respond with the byte 01.";
  return verdictOf("sasl", "likely", "SASL/OAUTHBEARER error", [why], [pointToFormat("oauthbearer")]);
}

function listLz4HeaderFaults(bytes: Uint8Array): string[] {
  try {
    readLz4Header(bytes, 2);
    return [];
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    // The user may have pasted only the start of a valid frame.
    if (error.byteOffset === bytes.length) return [];
    return [REFUSED, `The header is wrong at ${error.message.replace("lz4: ", "")}.`];
  }
}

/** Recognizes a SCRAM message that was pasted as text. The verdict has none of its values, because some are secret. */
export function recognizeScramText(text: string): Verdict | undefined {
  const message = text.trim();
  if (message.length > MAX_SCRAM_TEXT || !SCRAM_EVIDENCE.test(message)) return undefined;
  const bytes = encodeUtf8(message);
  if (readSaslToken({ bytes, start: 0, end: bytes.length })?.mechanism !== "SCRAM") return undefined;
  const why = "This text is a message of a SCRAM login. SaslAuthenticate carries it in AuthBytes.";
  return verdictOf("sasl", "likely", "SASL/SCRAM token", [why], [pointToFormat("scram")]);
}

/** Prices bytes as the formats that have no magic bytes. Those must fit exactly, and are never certain. */
export function formatAnswers(priced: PricedBytes, bytes: Uint8Array): Answer[] {
  if (priced.size < bytes.length) return [];
  return [priceSticky, priceRawSnappy].flatMap((price) => {
    try {
      return price(priced, new Reader(bytes)) ?? [];
    } catch (error) {
      if (error instanceof WireError) return [];
      throw error;
    }
  });
}

/** ElectLeaders v0 has the same layout, with a timeout for the generation. DescribeLogDirs has that of the older form. */
function priceSticky(priced: PricedBytes, reader: Reader): Answer | undefined {
  let bits = USER_DATA;
  const readNumber = (lowest: number): number => {
    const value = reader.int32();
    bits += value < lowest ? Infinity : 1 + 2 * Math.log2(1 + value - lowest);
    return value;
  };
  let partitions = 0;
  const topics = readNumber(1);
  for (let topic = 0; topic < topics; topic++) {
    const size = reader.uint16();
    if (!/^[\w.-]{1,249}$/.test(reader.utf8(size).text)) return undefined;
    bits += 2 * Math.log2(1 + size) + priced.textBits(reader.position - size, reader.position);
    for (let left = readNumber(1); left > 0; left--, partitions++) readNumber(0);
  }
  const generation = reader.remaining > 0 ? reader.int32() : -1;
  if (reader.remaining > 0 || generation < -1 || bits === Infinity) return undefined;
  bits += generation > 0 ? 1 + 2 * Math.log2(generation) : NO_GENERATION;
  const when = generation < 0 ? "" : ` in generation ${generation}`;
  const why = `The member had ${counted(partitions, "partition")} of ${counted(topics, "topic")}${when}.`;
  return { ...createAnswer(bits, "User data of a sticky assignor", why, "sticky"), sharesLayout: true };
}

/** Follows the tags without decompressing, so that no codec has to be loaded. Only their literals have a price. */
function priceRawSnappy(priced: PricedBytes, reader: Reader): Answer | undefined {
  const readLittleEndian = (size: number): number => reader.raw(size).reduceRight((sum, byte) => sum * 256 + byte, 0);
  const size = reader.unsignedVarint();
  let [filled, bits] = [0, RAW_SNAPPY];
  while (reader.remaining > 0 && filled < size) {
    const tag = reader.uint8();
    const [kind, high] = [tag & 3, tag >> 2];
    if (kind === 0) {
      const length = 1 + (high < 60 ? high : readLittleEndian(high - 59));
      bits += priced.rawBits(reader.take(length), reader.position);
      filled += length;
      continue;
    }
    const distance = kind === 1 ? (tag >> 5) * 256 + reader.uint8() : readLittleEndian(kind === 2 ? 2 : 4);
    if (distance === 0 || distance > filled) return undefined;
    filled += kind === 1 ? 4 + (high & 7) : 1 + high;
  }
  // A block that saves nothing is little more than bytes after their length, which many formats have.
  if (reader.remaining > 0 || filled !== size || size <= priced.size) return undefined;
  const why = `It decompresses to ${counted(size, "byte")}. ${IN_BATCH}`;
  return createAnswer(bits, "Raw snappy block", why, "snappy");
}

function createAnswer(bits: number, title: string, why: string, page: string): Answer {
  const describe = (certainty: Certainty): Verdict =>
    verdictOf("foreign", certainty === "certain" ? "likely" : certainty, title, [why], [pointToFormat(page)]);
  return { bits, describe };
}
