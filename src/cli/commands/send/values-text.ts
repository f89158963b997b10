import type { Catalog } from "../../../core/catalog/index.ts";
import type { DecodedFrame } from "../../../core/protocol/index.ts";
import type { Subject } from "../../../inspect/edit/index.ts";
import { MessageLines, type ValueLine } from "../../../inspect/values/index.ts";
import { oneLine, style } from "../../io/style.ts";

/** A struct with longer values gets a line for each. */
const MAX_JOINED = 300;

/** Renders the names and values of a response, line by line. */
export function* renderValues(catalog: Catalog, frame: DecodedFrame, bytes: Uint8Array): Generator<string> {
  const { api, direction, version } = frame;
  const subject: Subject = { kind: "frame", api: api.name, direction, version, sizePrefix: true };
  const view = { ...frame, doc: { subject, bytes, locks: [] }, missing: [...frame.missing] };
  yield `${style("bold", `${api.name} ${direction} v${version}`)}\n`;
  for (const line of new MessageLines(catalog, view).lines) yield* renderLine(line, 0);
}

function* renderLine(line: ValueLine<unknown>, depth: number): Generator<string> {
  const head = "  ".repeat(depth + (line.indent ?? 0)) + renderValue(line);
  const parts = line.parts?.() ?? [];
  const isFlat = parts.every(({ parts, indent }) => !parts && indent === undefined);
  const joined = isFlat ? parts.map(renderValue).join(", ") : "";
  if (joined !== "" && joined.length <= MAX_JOINED) return yield `${head}: ${joined}\n`;
  yield `${head}\n`;
  for (const part of parts) yield* renderLine(part, depth + 1);
}

function renderValue({ name, text, remark }: ValueLine<unknown>): string {
  return oneLine([name, text, remark && `(${remark})`].filter(Boolean).join(" "));
}
