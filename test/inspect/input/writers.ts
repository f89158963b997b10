/** Writes bytes in many formats, as the tools and languages print them, to be read back. */
export const writers: Readonly<Record<string, (bytes: Uint8Array) => string>> = {
  xxd: (bytes) =>
    dump(
      bytes,
      (row) => hex(row, 2).padEnd(39),
      (at) => `${offset(at, 8)}: `,
      (text) => `  ${text}`,
    ),
  "hexdump -C": (bytes) =>
    `${dump(
      bytes,
      (row) => `${hex(row.subarray(0, 8), 1)}  ${hex(row.subarray(8), 1)}`.padEnd(48),
      (at) => `${offset(at, 8)}  `,
      (text) => `  |${text}|`,
    )}\n${offset(bytes.length, 8)}`,
  "od -Ax -tx1z": (bytes) =>
    `${dump(
      bytes,
      (row) => hex(row, 1).padEnd(47),
      (at) => `${offset(at, 6)} `,
      (text) => `  >${text}<`,
    )}\n${offset(bytes.length, 6)}`,
  "od -tx1": (bytes) => {
    const at = (place: number): string => place.toString(8).padStart(7, "0");
    return `${dump(
      bytes,
      (row) => hex(row, 1),
      (place) => `${at(place)} `,
      () => "",
    )}\n${at(bytes.length)}`;
  },
  hexdump: (bytes) =>
    `${dump(
      bytes,
      (row) =>
        groups(row, 2)
          .map(([low = 0, high = 0]) => offset(low + high * 256, 4))
          .join(" "),
      (at) => `${offset(at, 7)} `,
      () => "",
    )}\n${offset(bytes.length, 7)}`,
  Wireshark: (bytes) =>
    dump(
      bytes,
      (row) => hex(row, 1).padEnd(47),
      (at) => `${offset(at, 4)}   `,
      (text) => `   ${text}`,
    ),
  "Wireshark, bytes alone": (bytes) =>
    dump(
      bytes,
      (row) => hex(row, 1),
      (at) => `${offset(at, 4)}   `,
      () => "",
    ),
  tcpdump: (bytes) =>
    dump(
      bytes,
      (row) => hex(row, 2).padEnd(39),
      (at) => `\t0x${offset(at, 4)}:  `,
      (text) => `  ${text}`,
    ),
  Netty: (bytes) => {
    const line = `+--------+${"-".repeat(49)}+${"-".repeat(16)}+`;
    const rows = dump(
      bytes,
      (row) => hex(row, 1).padEnd(47),
      (at) => `|${offset(at, 8)}| `,
      (text) => ` |${text.padEnd(16)}|`,
    );
    return `${line}\n${rows}\n${line}`;
  },
  gdb: (bytes) =>
    groups(bytes, 8)
      .map(
        (row, i) =>
          `0x${offset(0x7ffe1000 + 8 * i, 12)}:\t${Array.from(row, (byte) => `0x${offset(byte, 2)}`).join("\t")}`,
      )
      .join("\n"),
  "hex in one run": (bytes) => hex(bytes, bytes.length),
  "hex in lines": (bytes) => hex(bytes, bytes.length).replace(/.{60}/g, "$&\n"),
  "hex with colons": (bytes) => hex(bytes, 1).replaceAll(" ", ":"),
  "hex with 0x": (bytes) => Array.from(bytes, (byte) => `0x${offset(byte, 2)}`).join(", "),
  "signed decimals": (bytes) => `[${new Int8Array(bytes).join(", ")}]`,
  decimals: (bytes) => `[${bytes.join(" ")}]`,
  "a Buffer as JSON": (bytes) => JSON.stringify({ type: "Buffer", data: [...bytes] }),
  "a Python literal": (bytes) => `b'${escaped(bytes, (byte) => `\\x${offset(byte, 2)}`)}'`,
  "a C string": (bytes) => `"${escaped(bytes, (byte) => `\\${byte.toString(8).padStart(3, "0")}`)}"`,
  "a JSON string": (bytes) => `"${escaped(bytes, (byte) => `\\u${offset(byte, 4)}`)}"`,
  "an Erlang binary": (bytes) => `<<${bytes.join(",")}>>`,
  base64: (bytes) => `base64:${Buffer.from(bytes).toString("base64")}`,
};

function dump(
  bytes: Uint8Array,
  cells: (row: Uint8Array) => string,
  head: (at: number) => string,
  tail: (text: string) => string,
): string {
  const rows = groups(bytes, 16).map((row, i) => `${head(16 * i)}${cells(row)}${tail(printable(row))}`);
  return rows.join("\n");
}

function groups(bytes: Uint8Array, size: number): Uint8Array[] {
  return Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) => bytes.subarray(size * i, size * i + size));
}

function hex(bytes: Uint8Array, size: number): string {
  return groups(bytes, size)
    .map((group) => Array.from(group, (byte) => offset(byte, 2)).join(""))
    .join(" ");
}

function offset(value: number, digits: number): string {
  return value.toString(16).padStart(digits, "0");
}

function printable(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : ".")).join("");
}

function escaped(bytes: Uint8Array, other: (byte: number) => string): string {
  return Array.from(bytes, (byte) =>
    byte >= 0x20 && byte < 0x7f && !`"'\\`.includes(String.fromCharCode(byte))
      ? String.fromCharCode(byte)
      : other(byte),
  ).join("");
}
