// The record structures of `kwire show`, as pages among the formats.
import { defaultCatalog } from "kafka-wire/internal/catalog";
import { shareFragment } from "kafka-wire/internal/edit";
import { RECORD_PAGES, type RecordPage, traceRecordPage } from "kafka-wire/internal/encodings";
import { CONTROL_MESSAGES } from "kafka-wire/internal/protocol";
import { attributeBits, CONTROL_TYPES } from "kafka-wire/internal/records";
import { listRuleAreas } from "kafka-wire/internal/rules";
import { kindOf, type Node } from "kafka-wire/internal/trace";
import type { ShownFormat, ShownSection } from "./shown-format.ts";

/** The rules and the neighbours of each page, and what it has besides its samples. */
const DETAILS: Readonly<Record<string, { rules: string[]; related: string[]; sections?: ShownSection[] }>> = {
  RecordBatch: {
    rules: ["batch-length", "crc-range", "max-timestamp", "append-time", "empty-batch", "next-offset"],
    related: ["Record", "ControlBatch", "gzip", "snappy", "lz4", "zstd", "Produce", "Fetch"],
    sections: [describeAttributes(2)],
  },
  Record: {
    rules: ["zigzag", "tombstone", "offset-gaps", "delete-horizon"],
    related: ["RecordBatch", "RecordHeader"],
  },
  RecordHeader: { rules: ["zigzag"], related: ["Record"] },
  ControlBatch: {
    rules: ["control-batch", "empty-control-batch", "marker-value"],
    related: ["RecordBatch", ...new Set(Object.values(CONTROL_MESSAGES)), "WriteTxnMarkers"],
    sections: [describeControlTypes()],
  },
  MessageSet: { rules: ["message-sets"], related: ["RecordBatch"], sections: [describeAttributes(1)] },
};

/** A page for each record structure. */
export const recordFormats: readonly (ShownFormat & Pick<RecordPage, "magics">)[] = RECORD_PAGES.map((page) => {
  const { name, aliases, about, magics } = page;
  const { rules, related, sections = [] } = DETAILS[name]!;
  const recordRules = listRuleAreas().find(({ id }) => id === "records")!.rules;
  return {
    slug: toSlug(name),
    title: name,
    group: "Records",
    aliases,
    about,
    magics,
    sections: [...magics.toReversed().map((magic) => showSample(page, magic)), ...sections],
    rules: rules.map((id) => recordRules.find((rule) => rule.id === id)!),
    related: [...related, "record-batches"],
  };
});

/** Finds the page of a batch or a record in a tree, from the site's root. */
export function findRecordFormat(node: Node): string | undefined {
  if (kindOf(node) !== "record-batch" && kindOf(node) !== "record") return undefined;
  const page = RECORD_PAGES.find(({ nodeName }) => "name" in node.of && node.of.name === nodeName);
  return page && `formats/${toSlug(page.name)}/`;
}

function toSlug(name: string): string {
  return name.replace(/\B[A-Z]/g, "-$&").toLowerCase();
}

function showSample(page: RecordPage, magic: number): ShownSection {
  const { bytes, root } = traceRecordPage(defaultCatalog(), page, magic);
  const isBatch = kindOf(root) === "record-batch";
  return {
    id: `v${magic}`,
    title: page.magics.length > 1 ? `Magic ${magic}` : "Bytes",
    texts: [],
    sample: {
      bytes,
      root,
      origin: `${page.name} v${magic}`,
      region: isBatch ? "batch" : "record",
      share: isBatch
        ? shareFragment({ doc: { subject: { kind: "records" }, bytes, locks: [] }, select: undefined })
        : "",
    },
  };
}

function describeAttributes(magic: number): ShownSection {
  const bits = attributeBits(magic);
  return {
    id: "attributes",
    title: "Attributes",
    texts: [magic === 2 ? "Bit 0 is the lowest." : "Bit 0 is the lowest. Magic 0 has only bits 0 to 2."],
    table: {
      columns: ["Bits", "Name", "Meaning"],
      rows: [
        ["0-2", "compression", bits[0]!.about.replace("Part of the", "The")],
        ...bits.slice(3).map(({ value, name, about }) => [value, name, about]),
      ],
    },
  };
}

function describeControlTypes(): ShownSection {
  const { values } = defaultCatalog().enumerations.find(({ name }) => name === "ControlRecordType")!;
  return {
    id: "types",
    title: "Control records",
    texts: [
      "The key of a control record has an int16 version and an int16 type. The type says which message is in the value.",
      "An abort marker has the key `00 00 00 00`, and a commit marker has `00 00 00 01`.",
      "For `ABORT` and `COMMIT`, the value has an int16 version and then an `EndTxnMarker`. The other messages have their version as their first field.",
    ],
    table: {
      columns: ["Type", "Name", "Value", "Meaning"],
      rows: CONTROL_TYPES.map((name, type) => [
        String(type),
        `\`${name}\``,
        `\`${CONTROL_MESSAGES[name]}\``,
        values.find((value) => value.name === name)!.about ?? "",
      ]),
    },
  };
}
