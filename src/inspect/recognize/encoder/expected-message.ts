import { type Catalog, prefixOfMessage } from "../../../core/catalog/index.ts";
import type { MessageLayout } from "../../../core/layout/index.ts";
import { headerLayout } from "../../../core/protocol/index.ts";
import type { Reading } from "../../explanation/index.ts";
import { listParts } from "./parts.ts";
import type { EncodedPart } from "./way.ts";

/** How to read bytes that are one message. */
export type MessageReading = Exclude<Reading, { kind: "records" }>;

/** The parts of a reading, and where they start. */
export interface ExpectedParts {
  layout: MessageLayout;
  headerParts: EncodedPart[];
  parts: EncodedPart[];
  start: number;
}

/** Returns what a reading expects in the bytes. */
export function expectMessage(catalog: Catalog, reading: MessageReading): ExpectedParts {
  const { version } = reading;
  if (reading.kind === "message") {
    const layout = catalog.layout(reading.name, version);
    const prefix = reading.stored ? prefixOfMessage(layout.schema, version) : [];
    const start = prefix.reduce((size, [, type]) => size + (type === "int16" ? 2 : 1), 0);
    return { layout, headerParts: [], parts: listParts(catalog, layout), start };
  }
  const api = catalog.api(reading.api);
  const layout = catalog.bodyLayout(api, reading.direction, version);
  const headerParts = listParts(catalog, headerLayout(catalog, { ...reading, api }, reading.headerVersion));
  return {
    layout,
    headerParts,
    parts: [...headerParts, ...listParts(catalog, layout)],
    start: reading.sizePrefix ? 4 : 0,
  };
}
