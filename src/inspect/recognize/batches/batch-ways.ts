import { capital } from "../../../core/text/index.ts";
import { type BatchField, BODY, HEAD, IN_MESSAGE, IN_RECORD, STAMPS } from "./batch-fields.ts";
import { type NumberForm, offByOne, RIGHT, WRONG, withNullAs } from "./number-forms.ts";

/** A mistake of a batch encoder. The less likely it is, the higher is its price. */
export interface BatchMistake {
  /** What is wrong, in one sentence. */
  claim: string;
  /** The claim, and what to do. */
  text: string;
  price: number;
}

/** The mistake of writing some fields in another form. */
export interface BatchWay extends BatchMistake {
  fields: readonly BatchField[];
  form: NumberForm;
  /** Some records of a batch can have this mistake, and others not. */
  isOffByOne?: true;
}

/** The wrong ways of an encoder. If two have the same field, the first one counts. */
export type BatchEncoder = readonly BatchWay[];

/** The prices of mistakes. `max` limits their sum after the CRC of a batch: a less likely encoder may fit by chance. */
export const PRICES = { common: 2, usual: 3, vague: 4, max: 8 } as const;

const { int8, int16, int32, int64, varint } = RIGHT;
const { missing, plain, compact, zigzagByte, littleEndian } = WRONG;
const { length, attributes, timestampDelta, offsetDelta, key, value, headers, headerKey, headerValue } = IN_RECORD;
const LENGTHS = [key, value, headerKey, headerValue];
const VARINTS = [length, timestampDelta, offsetDelta, headers, ...LENGTHS];
const LENGTH_FORMS = [plain, compact, int16, int32];
const AFTER_ZEROS: NumberForm = {
  name: "after 4 zeros",
  read: (cursor) => (int32.read(cursor) === 0 ? int64.read(cursor) : NaN),
};

/** The wrong ways to write the fields before the magic of a batch. */
export const HEAD_WAYS: readonly BatchWay[] = [
  ...listWays([HEAD.epoch], [missing, int16, int64]),
  ...listWays([HEAD.offset], [missing, int32]),
  ...listWays([HEAD.length], [missing, int64]),
  {
    ...defineMistake("The batch has 4 extra zero bytes before BaseOffset.", "Leave them out."),
    fields: [HEAD.offset],
    form: AFTER_ZEROS,
  },
];

const BATCH_WAYS: readonly BatchWay[] = [
  // These lead a tie, because another way would make the next byte part of a key, a value or a header.
  ...listRecordWaysOffBy(1),
  ...[...Object.values(BODY), ...STAMPS].flatMap((field) => listWays([field], [missing, int8, int16, int32, int64])),
  ...listWays([BODY.lastOffsetDelta], [varint]),
  ...listWays([BODY.count], [varint, compact, littleEndian]),
  ...listWays([attributes], [missing, int16, int32]),
  ...listWays([timestampDelta], [missing, plain, zigzagByte, int16, int32, int64]),
  ...listWays([offsetDelta], [missing, plain, int16, int32, int64]),
  ...[length, key, value, headers].flatMap((field) => listWays([field], [missing, ...LENGTH_FORMS])),
  ...[headerKey, headerValue].flatMap((field) => listWays([field], LENGTH_FORMS)),
  ...listWays([headerKey, headerValue], LENGTH_FORMS, "each length in Headers"),
  ...listWays(LENGTHS, LENGTH_FORMS, "the length of each Key and Value"),
  ...listWays([key, value, headerValue], [int8, int32, plain].map(withNullAs), "the length of Key or Value"),
  ...listWays(VARINTS, [int8, int32, compact, zigzagByte], "each length, count and delta in a record"),
  {
    ...defineMistake(
      "The varints in a record have no zigzag.",
      "Write each length, count and delta n as the unsigned varint of (n << 1) ^ (n >> 63).",
      PRICES.common,
    ),
    fields: VARINTS,
    form: plain,
  },
  // These lose a tie, because they take that byte themselves.
  ...listRecordWaysOffBy(-1),
];

const MESSAGE_WAYS: readonly BatchWay[] = [
  ...listMessageWaysOffBy(1),
  ...listWays([IN_MESSAGE.attributes], [missing, int16]),
  ...listWays([IN_MESSAGE.timestamp], [missing, int32]),
  {
    ...defineMistake("A message of magic 0 has a Timestamp.", "Leave it out, or write magic 1."),
    fields: [IN_MESSAGE.noTimestamp],
    form: int64,
  },
  ...listWays([IN_MESSAGE.key], [missing, int16]),
  ...listWays([IN_MESSAGE.key, IN_MESSAGE.value], [varint, compact, int16], "the length of each Key and Value"),
  ...listMessageWaysOffBy(-1),
];

/** Returns a mistake with its text. */
export function defineMistake(claim: string, advice: string, price: number = PRICES.usual): BatchMistake {
  return { claim, text: `${claim} ${advice}`, price };
}

/** Lists the encoders for the fields after the CRC whose ways have exactly this price. */
export function listEncoders(magic: number, price: number): BatchEncoder[] {
  return combineWays(magic === 2 ? BATCH_WAYS : MESSAGE_WAYS, 0, price);
}

/** Whether a way has all fields of another one. */
export function coversWay(way: BatchWay, other: BatchWay): boolean {
  return other.fields.every((field) => way.fields.includes(field));
}

/** Whether an encoder with a way can't have a later one too. Nobody is off by one in both directions. */
function excludes(way: BatchWay, later: BatchWay): boolean {
  return coversWay(way, later) || Boolean(way.isOffByOne && later.isOffByOne && way.form !== later.form);
}

function combineWays(ways: readonly BatchWay[], from: number, price: number): BatchEncoder[] {
  if (price === 0) return [[]];
  const encoders: BatchEncoder[] = [];
  for (let index = from; index < ways.length && price >= PRICES.common; index++) {
    const way = ways[index]!;
    if (way.price > price) continue;
    for (const rest of combineWays(ways, index + 1, price - way.price))
      if (!rest.some((other) => excludes(way, other))) encoders.push([way, ...rest]);
  }
  return encoders;
}

function listRecordWaysOffBy(excess: 1 | -1): BatchWay[] {
  const form = offByOne(varint, excess);
  return [
    ...[...LENGTHS, headers].map((field) => defineOffByOne([field], form)),
    defineOffByOne([headerKey, headerValue], form, "each length in Headers"),
    defineOffByOne([key, value], form, "the length of Key and of Value"),
    defineOffByOne(LENGTHS, form, "the length of each Key and Value"),
    defineOffByOne([...LENGTHS, headers], form, "each length and count inside a record"),
    defineOffByOne([length, ...LENGTHS, headers], form, "the length of a record, like each length and count in it,"),
  ];
}

function listMessageWaysOffBy(excess: 1 | -1): BatchWay[] {
  const form = offByOne(int32, excess);
  return [
    defineOffByOne([IN_MESSAGE.key], form),
    defineOffByOne([IN_MESSAGE.value], form),
    defineOffByOne([IN_MESSAGE.key, IN_MESSAGE.value], form, "the length of Key and of Value"),
  ];
}

function defineOffByOne(fields: readonly BatchField[], form: NumberForm, subject = fields[0]!.name): BatchWay {
  const mistake = defineMistake(`${capital(subject)} is ${form.name}.`, "Write the exact number.");
  return { ...mistake, fields, form, isOffByOne: true };
}

function listWays(fields: readonly BatchField[], forms: readonly NumberForm[], subject = fields[0]!.name): BatchWay[] {
  const { form: right, madeUp } = fields[0]!;
  return forms
    .filter((form) => form !== right)
    .map((form) => {
      const mark = form === missing && madeUp !== undefined ? ` The fix makes up a value: ${madeUp}.` : "";
      const mistake = defineMistake(`${capital(subject)} is ${form.name}.`, `Write it as ${right!.name}.${mark}`);
      return { ...mistake, fields, form };
    });
}
