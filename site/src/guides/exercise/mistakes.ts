import type { Field, LengthForm } from "./field.ts";
import { fixed, hexBytes, uvarint, uvarintAt } from "./numbers.ts";

/** Nobody writes more by hand. */
const MAX_ELEMENTS = 30;

/** How many bytes a field takes. */
export interface Taken {
  size: number;
  /** Of a list: how many elements follow. */
  count?: number;
  /** If only the start of the field is wrong: how many bytes, and what belongs there. */
  wrong?: { size: number; instead: readonly number[] };
}

/** A mistake that people make. */
export interface Mistake {
  /** Reads a field that has this mistake; undefined if it hasn't. */
  read: (field: Field, bytes: readonly number[], at: number) => Taken | undefined;
  /** The mistake and its fix. */
  says: (field: Field) => string;
  /** How unlikely it is, compared with others. */
  cost: number;
}

/** Reads a field that is right; undefined if it isn't. */
export function readRight(field: Field, bytes: readonly number[], at: number): Taken | undefined {
  if (field.hex !== undefined) return startsWith(bytes, at, hexBytes(field.hex));
  switch (field.form) {
    case "size":
      return within(bytes, at, 4);
    case "number":
      return within(bytes, at, field.size);
    case "tags":
      return startsWith(bytes, at, [0]);
    case "varint":
      return uvarintAt(bytes, at);
    default:
      return readNull(field, bytes, at) ?? readCounted(field, bytes, at, field.length);
  }
}

/** Reads the length -1, if the field can be null. */
function readNull(field: Field, bytes: readonly number[], at: number): Taken | undefined {
  return field.form === "text" && field.canBeNull ? startsWith(bytes, at, written(-1, field.length)) : undefined;
}

/** Reads a length or a count in a form of its own, and text after it. */
function readCounted(
  field: Field,
  bytes: readonly number[],
  at: number,
  form: LengthForm | "plain",
): Taken | undefined {
  const length = lengthAt(bytes, at, form);
  if (!length || length.value < 0) return undefined;
  if (field.form === "list")
    return length.value <= MAX_ELEMENTS ? { size: length.size, count: length.value } : undefined;
  return field.form === "text" ? within(bytes, at, length.size + length.value) : { size: length.size };
}

/** `plain` is a single byte that isn't plus one. */
function lengthAt(
  bytes: readonly number[],
  at: number,
  form: LengthForm | "plain",
): { value: number; size: number } | undefined {
  if (form === "int16" || form === "int32") {
    const size = form === "int16" ? 2 : 4;
    if (at + size > bytes.length) return undefined;
    return { value: bytes.slice(at, at + size).reduce((sum, byte) => sum * 256 + byte, 0), size };
  }
  const read = uvarintAt(bytes, at);
  if (!read || form === "plain") return read;
  if (form === "uvarint") return { ...read, value: read.value - 1 };
  return { ...read, value: read.value % 2 === 0 ? read.value / 2 : -1 };
}

function within(bytes: readonly number[], at: number, size: number): Taken | undefined {
  return at + size <= bytes.length ? { size } : undefined;
}

function startsWith(bytes: readonly number[], at: number, expected: readonly number[]): Taken | undefined {
  return expected.every((byte, i) => bytes[at + i] === byte) ? { size: expected.length } : undefined;
}

/** The length that a field begins with, if it has one. */
function lengthOf(field: Field): LengthForm | undefined {
  return "length" in field ? field.length : undefined;
}

/** Reads a field whose length is in another form than it should be. */
function inForm(form: LengthForm | "plain", instead: readonly LengthForm[]): Mistake["read"] {
  return (field, bytes, at) => {
    const own = lengthOf(field);
    if (own === undefined || !instead.includes(own)) return undefined;
    const taken =
      field.hex === undefined ? readCounted(field, bytes, at, form) : sameInForm(field.hex, own, bytes, at, form);
    const length = lengthAt(bytes, at, form);
    return taken && { ...taken, wrong: { size: length!.size, instead: written(length!.value, own) } };
  };
}

/** Reads what belongs here, but with its length in another form. */
function sameInForm(
  hex: string,
  own: LengthForm,
  bytes: readonly number[],
  at: number,
  form: LengthForm | "plain",
): Taken | undefined {
  const right = hexBytes(hex);
  const length = lengthAt(right, 0, own)!;
  return startsWith(bytes, at, [...written(length.value, form), ...right.slice(length.size)]);
}

function written(length: number, form: LengthForm | "plain"): number[] {
  if (form === "int16" || form === "int32") return fixed(length, form === "int16" ? 2 : 4);
  return uvarint({ plain: length, uvarint: length + 1, varint: 2 * length }[form]);
}

/** Reads a text that the reader chose, and whose length is wrong or left out. The text ends with its printable bytes. */
function miscounted(hasLength: boolean): Mistake["read"] {
  return (field, bytes, at) => {
    if (field.form !== "text" || field.hex !== undefined) return undefined;
    const size = hasLength ? lengthAt(bytes, at, field.length)?.size : 0;
    if (size === undefined) return undefined;
    const count = [...bytes.slice(at + size), 0].findIndex((byte) => byte < 0x20 || byte > 0x7e);
    return count > 0 ? { size: size + count, wrong: { size, instead: written(count, field.length) } } : undefined;
  };
}

/** Reads a number that has other bytes than it should have. */
function asNumber(change: (right: readonly number[]) => readonly number[] | undefined): Mistake["read"] {
  return (field, bytes, at) => {
    if (field.form !== "number" || field.hex === undefined) return undefined;
    const wrong = change(hexBytes(field.hex));
    return wrong && startsWith(bytes, at, wrong);
  };
}

/** The size of a number: `4 bytes`. */
function sizeText(field: Field): string {
  if (field.form !== "number") return "";
  return field.size === 1 ? "1 byte" : `${field.size} bytes`;
}

const ZIGZAG = "Numbers in a record can be negative, so they're doubled: 1 is 02, 2 is 04.";

/** What people get wrong, the most particular first. */
export const MISTAKES: readonly Mistake[] = [
  {
    cost: 1,
    read: inForm("plain", ["uvarint"]),
    says: () => "This is the plain number. Write it plus one: 00 is kept for null.",
  },
  {
    cost: 1,
    read: inForm("int16", ["uvarint"]),
    says: () => "This length takes one byte, and it's the number plus one. Only the client ID keeps two bytes.",
  },
  {
    cost: 1,
    read: inForm("int32", ["uvarint"]),
    says: () => "This number had four bytes before. In flexible versions it takes one, and it's the number plus one.",
  },
  {
    cost: 1,
    read: inForm("uvarint", ["int16", "int32"]),
    says: (field) =>
      `This one isn't “plus one”. Write the plain number in ${lengthOf(field) === "int16" ? "two" : "four"} bytes.`,
  },
  {
    cost: 1,
    read: inForm("plain", ["int16", "int32", "varint"]),
    says: (field) =>
      lengthOf(field) === "varint"
        ? ZIGZAG
        : `This length takes ${lengthOf(field) === "int16" ? "two" : "four"} bytes.`,
  },
  {
    cost: 1,
    read: miscounted(true),
    says: (field) => `This length doesn't fit the text of ${field.name}. Count its bytes, and write the length in hex.`,
  },
  {
    cost: 1,
    read: miscounted(false),
    says: (field) => `The length of ${field.name} is missing. It comes before the text.`,
  },
  {
    cost: 1,
    read: (field, bytes, at) => {
      if (field.form !== "varint" || field.hex === undefined) return undefined;
      const { value } = uvarintAt(hexBytes(field.hex), 0)!;
      return value > 0 && value % 2 === 0 ? startsWith(bytes, at, uvarint(value / 2)) : undefined;
    },
    says: () => ZIGZAG,
  },
  {
    cost: 1,
    read: asNumber((right) => (right.length > 1 ? right.toReversed() : undefined)),
    says: () => "The bytes are in the wrong order. Kafka writes the highest byte first.",
  },
  {
    cost: 1,
    read: asNumber((right) => (right.length > 2 ? right.slice(right.length / 2) : undefined)),
    says: (field) => `This number takes ${sizeText(field)}.`,
  },
  {
    cost: 1,
    read: asNumber((right) =>
      right.length < 8 ? [...right.map(() => (right[0]! > 0x7f ? 0xff : 0)), ...right] : undefined,
    ),
    says: (field) => `This number only takes ${sizeText(field)}.`,
  },
  {
    // Any other value.
    cost: 2,
    read: ({ hex, ...field }, bytes, at) =>
      hex === undefined || field.form === "tags" ? undefined : readRight(field, bytes, at),
    says: (field) => field.why ?? `Expected another value for ${field.name}.`,
  },
  {
    cost: 1.5,
    read: (field, bytes, at) => {
      // Nobody writes a byte before the size.
      const after = bytes[at] === 0 && field.form !== "size" ? readRight(field, bytes, at + 1) : undefined;
      return after && { ...after, size: after.size + 1, wrong: { size: 1, instead: [] } };
    },
    says: (field) => field.stray ?? `Remove this byte. ${field.name} comes next.`,
  },
  {
    cost: 1.2,
    read: ({ form }) => (form === "tags" ? { size: 0 } : undefined),
    says: (field) => field.why ?? "The count of tagged fields is missing. There are none, so write 00.",
  },
  {
    cost: 3,
    read: () => ({ size: 0, count: 0 }),
    says: (field) => `${field.name} is missing.${field.why === undefined ? "" : ` ${field.why}`}`,
  },
];
