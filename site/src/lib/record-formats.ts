// The record structures of `kwire show`, as pages among the formats.
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { CONTROL_MESSAGES } from "../../../src/core/protocol/index.ts";
import { listRuleAreas } from "../../../src/core/rules/index.ts";
import { kindOf, type Node } from "../../../src/core/trace/index.ts";
import { RECORD_PAGES, type RecordPage, traceRecordPage } from "../../../src/inspect/encodings/index.ts";
import { toWorkbenchFragment } from "./bytes-fragment.ts";
import type { ShownFormat, ShownSection } from "./shown-format.ts";

/** The rules and the neighbours of each page. */
const DETAILS: Readonly<Record<string, { rules: string[]; related: string[] }>> = {
  RecordBatch: {
    rules: ["batch-length", "crc-range", "max-timestamp", "append-time", "empty-batch", "next-offset"],
    related: ["Record", "ControlBatch", "gzip", "snappy", "lz4", "zstd", "Produce", "Fetch"],
  },
  Record: {
    rules: ["zigzag", "tombstone", "offset-gaps", "delete-horizon"],
    related: ["RecordBatch", "RecordHeader"],
  },
  RecordHeader: { rules: ["record-headers", "zigzag"], related: ["Record"] },
  ControlBatch: {
    rules: ["control-batch", "empty-control-batch", "marker-value"],
    related: ["RecordBatch", ...new Set(Object.values(CONTROL_MESSAGES)), "WriteTxnMarkers"],
  },
  MessageSet: { rules: ["message-sets"], related: ["RecordBatch"] },
};

/** A page for each record structure. */
export const recordFormats: readonly (ShownFormat & Pick<RecordPage, "magics">)[] = RECORD_PAGES.map((page) => {
  const { slug, name, aliases, about, magics } = page;
  const { rules, related } = DETAILS[name]!;
  const recordRules = listRuleAreas().find(({ id }) => id === "records")!.rules;
  return {
    slug,
    title: name,
    group: "Records",
    aliases,
    about,
    magics,
    sections: [...magics.toReversed().map((magic) => showSample(page, magic)), ...(page.listSections?.() ?? [])],
    rules: rules.map((id) => recordRules.find((rule) => rule.id === id)!),
    related: [...related, "record-batches"],
  };
});

/** Finds the page of a batch or a record in a tree, from the site's root. */
export function findRecordFormat(node: Node): string | undefined {
  if (kindOf(node) !== "record-batch" && kindOf(node) !== "record") return undefined;
  const page = RECORD_PAGES.find(({ nodeName }) => "name" in node.of && node.of.name === nodeName);
  return page && `formats/${page.slug}/`;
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
      share: isBatch ? toWorkbenchFragment({ kind: "records" }, bytes) : "",
    },
  };
}
