/** Packets begin with their IP header. */
const RAW_IP = 101;
const SECTION = 0x0a0d0d0a;
const INTERFACE = 1;
const NAMES = 4;
const STATISTICS = 5;
const PACKET = 6;
/** The code of a packet's comment, and of an IPv4 address among names. */
const FIRST_OPTION = 1;

/** The start of a pcapng file with one interface, whose times are in microseconds. @source draft-ietf-opsawg-pcapng */
export function fileHead(): Uint8Array {
  return Buffer.concat([block(SECTION, [words(0x1a2b3c4d, 1, -1, -1)]), block(INTERFACE, [words(RAW_IP, 0)])]);
}

/** Tells Wireshark the host name of an IPv4 address. */
export function nameBlock(address: Uint8Array, name: string): Uint8Array {
  return block(NAMES, [option(Buffer.concat([address, Buffer.from(`${name}\0`)]))]);
}

/** A comment on the whole capture, which can come at its end. */
export function commentBlock(comment: string): Uint8Array {
  return block(STATISTICS, [words(0, 0, 0), option(Buffer.from(comment))]);
}

/**
 * A packet that consists of two parts. Its time is in microseconds since 1970.
 * @param missing how many more bytes it had on the wire
 */
export function packetBlock(
  time: number,
  head: Uint8Array,
  data: Uint8Array,
  comment?: string,
  missing = 0,
): Uint8Array {
  const size = head.length + data.length;
  const facts = words(0, Math.floor(time / 2 ** 32), time % 2 ** 32, size, size + missing);
  const options = comment === undefined ? [] : [option(Buffer.from(comment))];
  return block(PACKET, [facts, head, data, padding(size), ...options]);
}

/** A list with one option, and its end. */
function option(value: Uint8Array): Uint8Array {
  return Buffer.concat([words(FIRST_OPTION | (value.length << 16)), value, padding(value.length), words(0)]);
}

function block(type: number, parts: readonly Uint8Array[]): Uint8Array {
  const size = parts.reduce((sum, { length }) => sum + length, 12);
  return Buffer.concat([words(type, size), ...parts, words(size)]);
}

function words(...values: number[]): Uint8Array {
  const bytes = Buffer.allocUnsafe(4 * values.length);
  for (const [i, value] of values.entries()) bytes.writeInt32LE(value | 0, 4 * i);
  return bytes;
}

function padding(size: number): Uint8Array {
  return Buffer.alloc(-size & 3);
}
