import { payloadLines, type Side } from "../../../../../src/core/payload/index.ts";
import { grouped } from "../../../../../src/core/text/index.ts";
import { shownKey } from "../../../../../src/traffic/analysis/index.ts";
import type { RecordStory } from "../../../../../src/troubleshoot/story/index.ts";
import { make } from "../../dom.ts";
import { pageSchemas } from "../../schemas/page-schemas.ts";
import { longName } from "../long-name.ts";
import type { Column } from "../row-list.ts";
import { fateOf } from "./fate.ts";
import { ownRecordJson } from "./own-record.ts";

/** About as many characters as the widest cell shows. */
const PREVIEW_LENGTH = 160;
/** Rows are drawn while you scroll, so a longer value isn't decoded for its row. */
const MAX_PREVIEW_BYTES = 1 << 15;

/** The columns of the list of records. */
export const RECORD_COLUMNS: readonly Column<RecordStory>[] = [
  {
    title: "Partition",
    name: "partition",
    cellOf: ({ topic, partition }) => [longName(`${topic}-${partition}`, 9)],
  },
  { title: "Offset", name: "number", cellOf: offsetCell },
  { title: "Key", name: "key", cellOf: (story) => previewOf(story, "key") },
  { title: "Value", name: "payload", cellOf: valueCell },
];

/** Writes a key or value on one line, and only its start. */
function previewOf(record: RecordStory, side: Side): string {
  const bytes = record[side];
  if (bytes === null) return "null";
  if (bytes.length > MAX_PREVIEW_BYTES) return `${grouped(bytes.length)} bytes`;
  const fields = ownRecordJson(record, side);
  if (fields !== undefined) return fields.slice(0, PREVIEW_LENGTH);
  const key = side === "key" ? shownKey(record, pageSchemas.payloads) : undefined;
  if (key !== undefined) return key.length > PREVIEW_LENGTH ? `${key.slice(0, PREVIEW_LENGTH)}…` : key;
  let preview = "";
  for (const { text } of payloadLines(record, side, pageSchemas.payloads)!.lines) {
    preview += preview === "" || /[{[]$/.test(preview) || /^[}\]]/.test(text) ? text : ` ${text}`;
    if (preview.length > PREVIEW_LENGTH) return `${preview.slice(0, PREVIEW_LENGTH)}…`;
  }
  return preview;
}

function offsetCell({ offsets, steps }: RecordStory): Node[] {
  const text = offsets.join(", ") || "none";
  return [steps.some(({ tone }) => tone === "problem") ? make("em", { className: "no" }, text) : new Text(text)];
}

function valueCell(story: RecordStory): Node[] {
  const preview = new Text(previewOf(story, "value"));
  const fate = fateOf(story);
  return fate ? [make("em", { className: "no" }, `${fate} `), preview] : [preview];
}
