import type { Catalog } from "../../core/catalog/index.ts";
import { encodeMessage, traceRecords } from "../../core/protocol/index.ts";
import { encodeBatch, encodeMessageSet } from "../../core/records/index.ts";
import { type Node, walk } from "../../core/trace/index.ts";
import { encodeUtf8 } from "../../core/wire/index.ts";
import type { FormatSection } from "../formats/index.ts";
import { describeAttributes, describeControlTypes } from "./record-sections.ts";

/** A structure in a records field or a log. The tree of its sample describes its fields. */
export interface RecordPage {
  /** Its name under the site's `formats/`. */
  slug: string;
  name: string;
  aliases: readonly string[];
  about: string;
  /** Its versions, in ascending order. */
  magics: readonly number[];
  /** The name of the structure that contains it, unless it can stand alone. */
  partOf?: string;
  /** The name of its node in a tree. */
  nodeName: string;
  /** Encodes a batch that contains it. */
  encode(magic: number, catalog: Catalog): Uint8Array;
  /** Returns what its page has besides its samples. */
  listSections?(): Omit<FormatSection, "sample">[];
}

const SAMPLE = { key: encodeUtf8("k1"), value: encodeUtf8("hello"), timestamp: 1_767_225_600_000n };

/** The record structures, from the outside in. */
export const RECORD_PAGES: readonly RecordPage[] = [
  {
    slug: "record-batch",
    name: "RecordBatch",
    aliases: ["batch"],
    about:
      "Producers send records in batches, and brokers store them in the same format. Compression covers everything after `records_count`. A producer sends 0 as `base_offset`, and -1 as `partition_leader_epoch`.",
    magics: [2],
    nodeName: "RecordBatch",
    encode: encodeSampleBatch,
    listSections: () => [describeAttributes(2)],
  },
  {
    slug: "record",
    name: "Record",
    aliases: [],
    about: "One record of a RecordBatch. Its lengths are zigzag varints, and -1 means a null key or value.",
    magics: [2],
    partOf: "RecordBatch",
    nodeName: "Record",
    encode: encodeSampleBatch,
  },
  {
    slug: "record-header",
    name: "RecordHeader",
    aliases: [],
    about: "One header of a Record. Its lengths are zigzag varints. The value can be null, but the key can't.",
    magics: [2],
    partOf: "RecordBatch",
    nodeName: "Header",
    encode: encodeSampleBatch,
  },
  {
    slug: "control-batch",
    name: "ControlBatch",
    aliases: ["control record", "transaction marker", "abort marker", "commit marker"],
    about:
      "A RecordBatch with the control bit. This one commits a transaction. Don't pass its record to the application.",
    magics: [2],
    nodeName: "RecordBatch",
    encode: (_, catalog) => encodeCommitMarker(catalog),
    listSections: () => [describeControlTypes()],
  },
  {
    slug: "message-set",
    name: "MessageSet",
    aliases: ["legacy record"],
    about:
      "The record format before Kafka 0.11: messages one after the other, without a count. Magic 0 has no timestamp. A compressed message has another message set as its value. With magic 1, the inner offsets are relative, and the outer message has the log offset of the last inner one.",
    magics: [0, 1],
    nodeName: "Message",
    encode: (magic) => encodeMessageSet({ magic: magic as 0 | 1, records: [SAMPLE] }),
    listSections: () => [describeAttributes(1)],
  },
];

/** Returns the bytes and the tree of a structure's sample. Positions count from the start of the structure. */
export function traceRecordPage(catalog: Catalog, page: RecordPage, magic: number): { bytes: Uint8Array; root: Node } {
  const batch = page.encode(magic, catalog);
  const matches: Node[] = [];
  walk(traceRecords(catalog, batch).root, (node) => {
    if ("name" in node.of && node.of.name === page.nodeName) matches.push(node);
  });
  const root = matches[0]!;
  const { start, end } = root;
  root.index = -1;
  walk(root, (node) => {
    node.start -= start;
    node.end -= start;
  });
  return { bytes: batch.subarray(start, end), root };
}

function encodeSampleBatch(): Uint8Array {
  return encodeBatch({ records: [{ ...SAMPLE, headers: [{ key: "source", value: encodeUtf8("web") }] }] });
}

function encodeCommitMarker(catalog: Catalog): Uint8Array {
  const key = encodeMessage(catalog.layout("ControlRecordTypeSchema", 0), { type: 1 }, { stored: true });
  const value = encodeMessage(catalog.layout("EndTxnMarker", 0), { coordinatorEpoch: 0 }, { stored: true });
  const producer = { producerId: 4001n, producerEpoch: 0 };
  return encodeBatch({ ...producer, control: true, transactional: true, records: [{ ...SAMPLE, key, value }] });
}
