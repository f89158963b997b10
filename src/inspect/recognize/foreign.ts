import { ZSTD_START } from "../../core/compression/index.ts";
import { recognizeForeign } from "../../core/conversation/index.ts";
import { decodeUtf8, toHex } from "../../core/wire/index.ts";
import { quote, type Verdict, verdictOf, withoutSecrets } from "../explanation/index.ts";
import { counted } from "../render/index.ts";
import { pointToFormat, recognizeFormat } from "./format-answers.ts";

const CAPTURE = "Run kwire capture FILE to see the Kafka messages in it.";
const UNPACK = "If it is a packet capture, run kwire capture FILE. Otherwise decompress it.";

/** The title of a file or value in Avro's container format. */
export const AVRO_CONTAINER = "Avro container file";

/** Files by their first four bytes. */
const FILES: readonly (readonly [start: RegExp, title: string, ...advice: string[]])[] = [
  [/^(?:d4c3|4d3c)b2a1|^a1b2(?:c3d4|3c4d)/, "Packet capture (pcap)", CAPTURE],
  [/^0a0d0d0a/, "Packet capture (pcapng)", CAPTURE],
  [/^1f8b08/, "gzip data", UNPACK, pointToFormat("gzip")],
  [ZSTD_START, "zstd data", UNPACK, pointToFormat("zstd")],
  [/^4f626a01/, AVRO_CONTAINER, "It has its own schema. Run kwire explain FILE to see its records."],
];
/** A shorter run of zeros can be a valid message. */
const MANY_ZEROS = 32;

/** Recognizes bytes that can't be a Kafka message: a known kind of file, another protocol, zeros. */
export function foreignVerdict(bytes: Uint8Array): Verdict | undefined {
  const [, title, ...advice] = FILES.find(([start]) => start.test(toHex(bytes.subarray(0, 4)))) ?? [];
  if (title) return verdictOf("foreign", "certain", title, [], advice);
  if (bytes.length >= MANY_ZEROS && bytes.every((byte) => byte === 0))
    return verdictOf("foreign", "certain", `${bytes.length} zero bytes`, [
      "A preallocated index or segment ends like this.",
    ]);
  const found = recognizeForeign(bytes);
  if (!found) return recognizeFormat(bytes);
  const why = found.why.replace(/"(.*)"/, (_, line) => `"${withoutSecrets(line)}"`);
  return verdictOf("foreign", "certain", found.what.replace(/^an? /, ""), [`Not Kafka: ${why}.`], [found.advice]);
}

/** Describes bytes that nothing explains. */
export function unknownBytes(bytes: Uint8Array): Verdict {
  const { text, broken } = decodeUtf8(bytes.subarray(0, 1000));
  if (!broken && /^[\P{Cc}\s]+$/u.test(text))
    return { ...verdictOf("foreign", "certain", "Plain text", [`Not Kafka: ${quote(text)}`]), identity: "plain-text" };
  const why = ["These bytes don't match any Kafka message or record batch."];
  const advice = 'To find the wrong byte, name the message you expected: kwire explain --as "Fetch 12 response"';
  return verdictOf("unknown", "unknown", counted(bytes.length, "unknown byte"), why, [advice]);
}
