import { isUtf8 } from "node:buffer";
import { type QuoteEscaper, quoteEscaper } from "../../core/wire/index.ts";
import type { JsonSink, Literal } from "../../traffic/dissect/index.ts";
import { oneLine, toPrintable } from "./style.ts";

/** Output is flushed at about this size. A pipe holds 64 KiB, so a larger write would always have to wait. */
const FULL = 3 << 14;
/** Long values are written in parts of this size. It is a multiple of 3, so that base64 has no padding in the middle. */
const PART = 3 << 12;
/** The most that is added at once. */
const ROOM = 4 * PART;

/** Besides control characters, the characters that {@link toPrintable} escapes begin with these bytes. */
const RARE_BYTES = [0x7f, 0xc2, 0xd8, 0xe2];
/** Shorter values aren't worth a call of WebAssembly. */
const LONG_VALUE = 64;

let escapeQuotes: QuoteEscaper | undefined;

/** For each byte, its one or two bytes in a JSON string, and their number in the third byte. It is 0 for rare characters. */
const IN_JSON = new Int32Array(256).map((_, byte) => {
  if (byte < 0x20 || RARE_BYTES.includes(byte)) return 0;
  return byte === 0x22 || byte === 0x5c ? 0x2_005c | (byte << 8) : 0x1_0000 | byte;
});

/** Converts bigints to numbers. In V8, this is faster than `Number()`. */
const int64 = new DataView(new ArrayBuffer(8));

/** The JSON of rare characters, by their bytes as a number. */
const rareCharacters = new Map<number, Uint8Array>();

/** Collects output as bytes, and passes it on when there is enough. All output is safe to print. */
export class OutputBuffer implements JsonSink {
  readonly #bytes = Buffer.allocUnsafeSlow(FULL + ROOM);
  readonly #view = new DataView(this.#bytes.buffer);
  readonly #write: (bytes: Uint8Array) => void;
  readonly #colours: boolean;
  #length = 0;

  /** @param write gets bytes that are valid until it returns */
  constructor(write: (bytes: Uint8Array) => void, colours = false) {
    this.#write = write;
    this.#colours = colours;
  }

  /** Adds any text. It can have styles. */
  text(text: string): void {
    const printable = toPrintable(text, this.#colours);
    if (3 * printable.length <= ROOM) return this.#moveTo(this.#length + this.#bytes.write(printable, this.#length));
    this.flush();
    this.#write(Buffer.from(printable));
  }

  /** Adds a few ASCII characters that aren't from the input. */
  ascii(text: string): void {
    const bytes = this.#bytes;
    let to = this.#length;
    for (let i = 0; i < text.length; i++) bytes[to++] = text.charCodeAt(i);
    this.#moveTo(to);
  }

  /** Adds bytes that you know are printable ASCII. */
  checkedAscii(bytes: Uint8Array): void {
    if (bytes.length <= ROOM) return this.#add(bytes);
    this.flush();
    this.#write(bytes);
  }

  /** Adds a name from the input on one line, and spaces up to a width. */
  name(text: string, width = 0): void {
    if (!this.#copyPlain(text, this.#length)) return this.text(oneLine(text).padEnd(width));
    this.#moveTo(this.#length + text.length);
    this.spaces(width - text.length);
  }

  /** Adds a few spaces, or none if the count is negative. */
  spaces(count: number): void {
    const bytes = this.#bytes;
    let to = this.#length;
    for (let i = 0; i < count; i++) bytes[to++] = 0x20;
    this.#moveTo(to);
  }

  literal({ size, words }: Literal): void {
    const view = this.#view;
    const start = this.#length;
    for (let i = 0; i < words.length; i++) view.setFloat64(start + 8 * i, words[i]!, true);
    this.#moveTo(start + size);
  }

  /** Adds an int64 without making a string of it. */
  integer(value: bigint | number): void {
    if (typeof value === "bigint") int64.setBigInt64(0, value);
    const number = typeof value === "number" ? value : int64.getInt32(0) * 0x1_0000_0000 + int64.getUint32(4);
    if (number === -1) return this.ascii("-1");
    if (number < 0 || number > Number.MAX_SAFE_INTEGER) return this.ascii(String(value));
    if (number < 1e9) return this.digits(number | 0, digitCount(number | 0));
    const billions = (number / 1e9) | 0;
    this.digits(billions, digitCount(billions));
    this.digits((number - billions * 1e9) | 0, 9);
  }

  /** Adds the last digits of an int32 that isn't negative. */
  digits(value: number, count: number): void {
    const bytes = this.#bytes;
    const start = this.#length;
    for (let at = start + count - 1, rest = value; at >= start; at--) {
      const tens = (rest / 10) | 0;
      bytes[at] = 0x30 + rest - 10 * tens;
      rest = tens;
    }
    this.#moveTo(start + count);
  }

  /** Adds a finite number. Making a string of it is slow, and latencies have only three decimals. */
  number(value: number): void {
    if (Number.isInteger(value)) return this.integer(value);
    const thousandths = Math.round(value * 1000) | 0;
    if (value < 0 || thousandths / 1000 !== value || thousandths % 10 === 0) return this.ascii(String(value));
    this.integer(value | 0);
    this.ascii(".");
    this.digits(thousandths, 3);
  }

  /** Adds any text as a JSON string. */
  string(text: string): void {
    if (this.#copyPlain(text, this.#length + 1)) this.#quote(text.length);
    else this.text(JSON.stringify(text));
  }

  /** Adds bytes as JSON: text as a string, and other bytes as `{"base64":"…"}`. */
  json(value: Uint8Array | null): void {
    if (value === null) return this.ascii("null");
    if (value.length < LONG_VALUE && this.#plain(value)) return;
    if (!isUtf8(value)) return this.#base64(Buffer.from(value.buffer, value.byteOffset, value.length));
    this.ascii('"');
    for (let at = 0; at < value.length;) {
      const end = Math.min(at + PART, value.length);
      if (end - at >= LONG_VALUE && this.#allCommon(value.length <= PART ? value : value.subarray(at, end))) at = end;
      while (at < end) {
        at = this.#common(value, at, end);
        if (at < end) at = this.#rare(value, at);
      }
    }
    this.ascii('"');
  }

  flush(): void {
    const length = this.#length;
    this.#length = 0;
    if (length > 0) this.#write(this.#bytes.subarray(0, length));
  }

  /** Copies short text to a position, and returns false if something in it has to be escaped or checked. */
  #copyPlain(text: string, start: number): boolean {
    if (text.length > PART) return false;
    const bytes = this.#bytes;
    for (let i = 0; i < text.length; i++) {
      const code = text.charCodeAt(i);
      if (!isPlain(code)) return false;
      bytes[start + i] = code;
    }
    return true;
  }

  /** Adds short text in quotes, unless something in it has to be escaped or checked. */
  #plain(text: Uint8Array): boolean {
    const bytes = this.#bytes;
    const start = this.#length + 1;
    for (let i = 0; i < text.length; i++) {
      if (!isPlain(text[i]!)) return false;
      bytes[start + i] = text[i]!;
    }
    this.#quote(text.length);
    return true;
  }

  /** Puts quotes around text that was copied one byte after the end. */
  #quote(size: number): void {
    const start = this.#length;
    this.#bytes[start] = 0x22;
    this.#bytes[start + size + 1] = 0x22;
    this.#moveTo(start + size + 2);
  }

  /** Copies text at once, unless it has a rare character. */
  #allCommon(text: Uint8Array): boolean {
    escapeQuotes ??= quoteEscaper(RARE_BYTES);
    const escaped = escapeQuotes(text);
    if (escaped) this.#add(escaped);
    return escaped !== undefined;
  }

  /** Copies text up to the first rare character, and returns where it stopped. */
  #common(value: Uint8Array, start: number, end: number): number {
    const view = this.#view;
    const table = IN_JSON;
    let to = this.#length;
    let at = start;
    for (; at < end; at++) {
      const entry = table[value[at]!]!;
      if (entry === 0) break;
      view.setUint16(to, entry, true);
      to = (to + (entry >> 16)) | 0;
    }
    this.#moveTo(to);
    return at;
  }

  /** Adds one rare character, and returns its end. */
  #rare(value: Uint8Array, start: number): number {
    const end = start + (value[start]! < 0x80 ? 1 : value[start]! < 0xe0 ? 2 : 3);
    let key = 0;
    for (let at = start; at < end; at++) key = (key << 8) | value[at]!;
    let json = rareCharacters.get(key);
    if (!json) {
      const quoted = JSON.stringify(Buffer.from(value.subarray(start, end)).toString());
      json = Buffer.from(toPrintable(quoted.slice(1, -1), false));
      rareCharacters.set(key, json);
    }
    this.#add(json);
    return end;
  }

  #base64(value: Buffer): void {
    this.ascii('{"base64":"');
    for (let at = 0; at < value.length; at += PART)
      this.#moveTo(this.#length + this.#bytes.write(value.toString("base64", at, at + PART), this.#length, "latin1"));
    this.ascii('"}');
  }

  #add(bytes: Uint8Array): void {
    this.#bytes.set(bytes, this.#length);
    this.#moveTo(this.#length + bytes.length);
  }

  #moveTo(length: number): void {
    this.#length = length;
    if (length >= FULL) this.flush();
  }
}

/** Whether a character is ASCII and is written as it is in a JSON string. */
function isPlain(code: number): boolean {
  return code >= 0x20 && code < 0x7f && code !== 0x22 && code !== 0x5c;
}

function digitCount(value: number): number {
  let count = 1;
  for (let limit = 10; limit <= value; limit *= 10) count++;
  return count;
}
