import { expect, test } from "vitest";
import { encodeUtf8, fromHex } from "../../../src/core/wire/index.ts";
import { formatAnswers, recognizeFormat, recognizeScramText } from "../../../src/inspect/recognize/format-answers.ts";
import type { PricedBytes } from "../../../src/inspect/recognize/priced-bytes.ts";

const IN_BATCH = "In a record batch, such data follows the 61 bytes of the batch header.";
const REFUSED = "Kafka refuses this in a record batch, with UNKNOWN_SERVER_ERROR.";
const adviseOn = (page: string) => [`To see the format and its rules, run: kwire show ${page}`];
const toBytes = (hex: string) => fromHex(hex.replaceAll(" ", ""))!;

test.each([
  ["04224d18 60 40 82", "lz4 frame", "lz4", []],
  ["04224d18 60", "lz4 frame", "lz4", []],
  [
    "04224d18 60 40 00",
    "lz4 frame",
    "lz4",
    [REFUSED, "The header is wrong at byte 0x6: expected header checksum 0x82, got 0x00."],
  ],
  ["04224d18 50", "lz4 frame with linked blocks", "lz4", [REFUSED]],
  ["04224d18 7f", "lz4 frame with a dictionary", "lz4", [REFUSED]],
  ["02214c18", "lz4 data in the legacy frame", "lz4", [REFUSED]],
  ["82534e4150505900", "snappy data in Java's framing", "snappy", []],
  ["ff060000734e61507059", "snappy data in the official stream format", "snappy", [REFUSED]],
])("the start %s means %s, and only at the start", (hex, title, page, faults) => {
  const why = faults.length > 0 ? [] : [IN_BATCH];
  const verdict = { kind: "foreign", certainty: "certain", title, why, faults, advice: adviseOn(page) };
  expect([recognizeFormat(toBytes(hex)), recognizeFormat(toBytes(`00${hex}`))]).toMatchObject([verdict, undefined]);
});

const rejection = (rest = "") => `{"status":"insufficient_scope"${rest}}`;
const rejectionOfSize = (size: number) =>
  rejection(`, "scope":"${"x".repeat(size - rejection(', "scope":""').length)}"`);

test.each([
  [rejection(', "scope":"a b", "openid-configuration":"https://a"'), `${rejection()} `],
  [rejection(), ` ${rejection()}`],
  [rejectionOfSize(1000), rejectionOfSize(1001)],
])("a broker's rejection of a token is recognized, but no similar text: %#", (text, similar) => {
  expect([text, similar].map((one) => recognizeFormat(encodeUtf8(one)))).toMatchObject([
    {
      kind: "sasl",
      certainty: "likely",
      why: ["The broker rejected the token. The client must respond with the byte 01."],
    },
    undefined,
  ]);
});

test.each([
  [`v=${"A".repeat(86)}==`, `v=${"A".repeat(85)}==`],
  [`v=${"1".repeat(43)}=`, `v=${"1".repeat(43)}=A`],
  [`n,,n=a,r=${"b".repeat(991)}`, `n,,n=a,r=${"b".repeat(992)}`],
])("SCRAM's text is recognized, but no similar one: %#", (text, similar) => {
  const why = ["This text is a message of a SCRAM login. SaslAuthenticate carries it in AuthBytes."];
  expect([text, similar].map(recognizeScramText)).toMatchObject([
    { kind: "sasl", certainty: "likely", why, advice: adviseOn("scram") },
    undefined,
  ]);
});

/** Here, a byte of text costs 5 bits, and any other one 8. */
function listAnswers(hex: string, pricedSize?: number) {
  const bytes = toBytes(hex);
  const priced = {
    size: pricedSize ?? bytes.length,
    textBits: (start: number, end: number) => 5 * (end - start),
    rawBits: (start: number, end: number) => 8 * (end - start),
  };
  return formatAnswers(priced as PricedBytes, bytes);
}

/** One topic `a`, with the partitions 0 and 3. */
const STICKY = "00000001 0001 61 00000002 00000000 00000003";
/** 14 for the format, 1 for the count of topics, 7 for the name, 3 for the count of partitions, and 1 and 5 for those. */
const STICKY_BITS = 31;
/** A literal `a`. */
const LITERAL = "00 61";

test.each([
  [STICKY, STICKY_BITS + 16, "The member had 2 partitions of 1 topic."],
  [`${STICKY} ffffffff`, STICKY_BITS + 16, "The member had 2 partitions of 1 topic."],
  [`${STICKY} 00000000`, STICKY_BITS + 16, "The member had 2 partitions of 1 topic in generation 0."],
  [`${STICKY} 00000004`, STICKY_BITS + 5, "The member had 2 partitions of 1 topic in generation 4."],
  [`0c ${LITERAL} 1d 01`, 38, `It decompresses to 12 bytes. ${IN_BATCH}`],
  [`41 ${LITERAL} fe 0100`, 38, `It decompresses to 65 bytes. ${IN_BATCH}`],
  [`41 ${LITERAL} ff 01000000`, 38, `It decompresses to 65 bytes. ${IN_BATCH}`],
  [`7d f0 3c ${"61".repeat(61)} fe 3d00`, 30 + 8 * 61, `It decompresses to 125 bytes. ${IN_BATCH}`],
  [`8502 ${LITERAL} ${"fe 0100".repeat(4)} 21 01`, 38, `It decompresses to 261 bytes. ${IN_BATCH}`],
])("bytes without a magic number have a price, and are never certain: %#", (hex, bits, why) => {
  const answers = listAnswers(hex).map((answer) => [
    answer.bits,
    answer.describe("certain"),
    answer.describe("possible"),
  ]);
  expect(answers).toMatchObject([
    [bits, { kind: "foreign", certainty: "likely", why: [why] }, { certainty: "possible" }],
  ]);
});

test.each([
  ["sticky data without topics", "00000000"],
  ["a topic without partitions", "00000001 0001 61 00000000"],
  ["a negative partition", "00000001 0001 61 00000001 ffffffff"],
  ["a topic that starts with a space", "00000001 0002 2061 00000001 00000000"],
  ["a topic that ends with a space", "00000001 0002 6120 00000001 00000000"],
  ["a generation below -1", `${STICKY} fffffffe`],
  ["a snappy copy without a distance", `0c ${LITERAL} 1d 00`],
  ["a copy from before the start", `0c ${LITERAL} 1d 02`],
  ["a copy from 257 bytes before the start", `0c ${LITERAL} 3d 01`],
  ["a block with too few bytes", `0d ${LITERAL} 1d 01`],
  ["a block with too many", `0b ${LITERAL} 1d 01`],
  ["a block that saves nothing", `05 ${LITERAL} 01 01`],
])("%s fits neither format", (_, hex) => {
  expect(listAnswers(hex)).toEqual([]);
});

test("bytes that aren't all priced fit neither format", () => {
  expect(listAnswers(STICKY, 18)).toEqual([]);
});
