// The sound inputs of the crossing. Kafka 4.4 or one of its clients wrote them all.
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gunzipSync } from "node:zlib";
import { ListedFile } from "../../../site/src/workbench/listing/listed-file.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { MESSAGE, RECORD } from "../../../src/core/records/index.ts";
import { type Doc, openDoc, placesIn, rootOf, type Subject } from "../../../src/inspect/edit/index.ts";

/** A file to show in every view of its kind. */
export interface Input {
  /** `copy` is a capture that `--write` made. A request or a response is one frame with records. */
  kind: "capture" | "copy" | "segment" | "request" | "response";
  name: string;
  path: string;
  /** What the bytes of a segment or a frame are. */
  subject?: Subject;
  /** The number of a capture's largest Produce or Fetch exchanges, or a segment's first offset. */
  treeNumbers: readonly string[];
  /** The values of its records. A copy has those of its source. */
  values: readonly Uint8Array[];
}

const DATA = "test/cli/crossing/data";
const LOGS = "test/cli/logdir";

/** `long-values` has kcat's traffic for records of 2 KB, with words, CSV and JSON. */
export const CAPTURES: readonly string[] = [
  ...["java-none", "java-gzip", "franz-snappy", "kafkajs-lz4", "kcat-zstd"],
  ...["franz-old", "java-txn", "java-share", "sweep-full"],
]
  .map((name) => `test/traffic/dissect/data/${name}.pcap.gz`)
  .concat(`${DATA}/long-values.pcap.gz`);

/** The first segment of each topic, and segments with long values. */
export const SEGMENTS: readonly string[] = [
  ...readdirSync(LOGS)
    .filter((folder) => folder.endsWith("-0"))
    .map((folder) => `${LOGS}/${folder}/00000000000000000000.log`),
  ...["words", "csv", "json"].map((name) => `${DATA}/${name}.log.gz`),
];

/** Returns a capture, and the largest Produce request and Fetch response of each of its topics. */
export async function readCapture(path: string, folder: string): Promise<Input[]> {
  const name = basename(path, ".pcap.gz");
  const file = new ListedFile(new File([new Uint8Array(gunzipSync(readFileSync(path)))], name), () => {});
  const largest = new Map<string, { number: number; doc: Doc }>();
  const values: Uint8Array[] = [];
  for (const { number, row } of (await file.list())!.entries) {
    if (!["Produce", "Fetch", "ShareFetch"].includes(row!.apiName!)) continue;
    const message = (await file.messagesOf(number))[row!.apiName === "Produce" ? 0 : 1];
    if (!message) continue;
    const doc = { subject: message.subject!, bytes: message.bytes, locks: [] };
    const ownValues = listValues(doc);
    values.push(...ownValues);
    const key = `${row!.apiName} ${row!.topics[0]}`;
    if (ownValues.length > 0 && doc.bytes.length > (largest.get(key)?.doc.bytes.length ?? 0))
      largest.set(key, { number, doc });
  }
  const treeNumbers = [...largest.values()].map(({ number }) => String(number));
  const frames = [...largest.values()].map(({ number, doc }) => saveFrame(`${name} exchange ${number}`, doc, folder));
  return [{ kind: "capture", name, path, treeNumbers, values }, ...frames];
}

/** Returns a segment. One in gzip is unpacked into the folder. */
export function readSegment(source: string, folder: string): Input {
  const isPacked = source.endsWith(".gz");
  const bytes = isPacked ? gunzipSync(readFileSync(source)) : readFileSync(source);
  const path = isPacked ? save(bytes, folder, "00000000000000000000.log") : source;
  const subject = { kind: "records" } as const;
  const values = listValues({ subject, bytes, locks: [] });
  return { kind: "segment", name: source, path, subject, treeNumbers: [String(bytes.readBigInt64BE())], values };
}

/** Returns a Fetch response of v12 with long values. */
export function readFetchResponse(folder: string): Input {
  const subject = { kind: "frame", api: "Fetch", direction: "response", version: 12, sizePrefix: true } as const;
  const bytes = gunzipSync(readFileSync(`${DATA}/words-fetch.bin.gz`));
  return saveFrame("words-fetch", { subject, bytes, locks: [] }, folder);
}

function saveFrame(name: string, doc: Doc, folder: string): Input {
  const path = save(doc.bytes, folder, "frame.bin");
  const kind = doc.subject.kind === "frame" ? doc.subject.direction : "segment";
  return { kind, name, path, subject: doc.subject, treeNumbers: [], values: listValues(doc) };
}

function save(bytes: Uint8Array, folder: string, name: string): string {
  const path = join(mkdtempSync(join(folder, "input-")), name);
  writeFileSync(path, bytes);
  return path;
}

/** Returns the values that applications wrote. Those of Kafka's own records have fields, and aren't secret. */
function listValues(doc: Doc): Uint8Array[] {
  const values: Uint8Array[] = [];
  for (const { node } of placesIn(rootOf(openDoc(defaultCatalog(), doc)))) {
    const isValue = node.of === RECORD.value || (node.of === MESSAGE.value && !node.notes?.inner);
    if (isValue && node.value instanceof Uint8Array && node.children.length === 0) values.push(node.value);
  }
  return values;
}
