/** A character as JSON, a string literal, a URL or HTML writes it. A JSON string in another one has more backslashes. */
const ESCAPE =
  /\\{1,16}(?:u([\da-f]{4})|x([\da-f]{2})|(["'/=:]))|%([0-7][\da-f])|&#x([\da-f]{1,4});|&#(\d{1,5});|&([a-z]{2,8});/gi;
const ENTITIES = new Map(
  Object.entries({
    nbsp: " ",
    amp: "&",
    lt: "<",
    gt: ">",
    quot: '"',
    apos: "'",
    equals: "=",
    colon: ":",
    sol: "/",
    commat: "@",
  }),
);
const MAX_ROUNDS = 8;

/** Decodes the escapes in a text, also nested ones. Its lines stay the same: an escaped line break becomes a space. */
export function withoutEscapes(text: string): string {
  let decoded = text;
  for (let round = 0, before = ""; round < MAX_ROUNDS && decoded !== before; round++) {
    before = decoded;
    decoded = decoded.replace(ESCAPE, (whole, unicode, byte, sign, percent, hex, decimal, name) => {
      if (sign) return sign;
      if (name) return ENTITIES.get(name.toLowerCase()) ?? whole;
      const code = decimal ? Number(decimal) : Number.parseInt(unicode ?? byte ?? percent ?? hex, 16);
      return code < 0x20 ? " " : String.fromCharCode(code);
    });
  }
  // CSV doubles the quotes in a cell, and an export of an export does it again.
  return decoded.replace(/"{2,16}(?=\w)|(?<=\w)"{2,16}/g, '"');
}
