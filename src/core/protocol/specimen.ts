import { type Api, type Catalog, type Direction, headerVersionOf } from "../catalog/index.ts";
import { type JsonValue, type RecordsAsJson, toJson, valuesEqual } from "../codec/index.ts";
import type { MessageLayout } from "../layout/index.ts";
import type { Node } from "../trace/index.ts";
import { type DecodedFrame, decodeFrame, encodeFrame, type FrameValue, headerLayout } from "./frame.ts";
import { sampleValue } from "./sample.ts";
import { decodeMessage, encodeMessage, withOwnVersion } from "./stored.ts";

/** The sample of a message at a version: its bytes, their meaning, and its value as JSON. */
export interface Specimen {
  layout: MessageLayout;
  /** Undefined if the message isn't a request or response. */
  api: Api | undefined;
  direction: Direction | undefined;
  headerVersion: number | undefined;
  bytes: Uint8Array;
  root: Node;
  json: JsonValue;
}

/**
 * Returns the sample of a request or response for its reference page: frame, header and body. The default is the smallest.
 * @param records writes its records as JSON. Without it, the JSON leaves them out, as Kafka's does
 */
export function frameSpecimen(
  catalog: Catalog,
  api: Api,
  direction: Direction,
  version: number,
  bytes: Uint8Array = sampleFrame(catalog, { api, direction, version }),
  records?: RecordsAsJson,
): Specimen {
  const layout = catalog.bodyLayout(api, direction, version);
  const decoded = decodeFrame(catalog, api, direction, version, bytes);
  if (decoded.error) throw decoded.error;
  const headerVersion = headerVersionOf(catalog, api, direction, version);
  const json = frameJson(catalog, decoded, records);
  return { layout, api, direction, headerVersion, bytes, root: decoded.root, json };
}

function sampleFrame(catalog: Catalog, frame: Pick<FrameValue, "api" | "direction" | "version">): Uint8Array {
  const body = sampleValue(catalog.bodyLayout(frame.api, frame.direction, frame.version));
  return encodeFrame(catalog, { ...frame, header: { correlationId: 0 }, body });
}

/** Whether bytes are the sample of a reference page. If so, their tree has the same text as the page. */
export function isSampleFrame(
  catalog: Catalog,
  { api, direction, version, header }: Pick<FrameValue, "api" | "direction" | "version" | "header">,
  bytes: Uint8Array,
): boolean {
  // Few other frames have this correlation ID, and creating a sample takes time.
  return header.correlationId === 0 && valuesEqual(bytes, sampleFrame(catalog, { api, direction, version }));
}

/** Returns the sample of any other message for its reference page, with the version before it. */
export function messageSpecimen(catalog: Catalog, name: string, version: number, otherBytes?: Uint8Array): Specimen {
  const layout = catalog.layout(name, version);
  const bytes = otherBytes ?? encodeMessage(layout, withOwnVersion(layout, sampleValue(layout)), { stored: true });
  const decoded = decodeMessage(catalog, layout, bytes, { stored: true });
  if (decoded.error) throw decoded.error;
  const { json } = toJson(layout, decoded.value);
  return { layout, api: undefined, direction: undefined, headerVersion: undefined, bytes, root: decoded.root, json };
}

/**
 * Returns a frame in the format of a broker's request log: `{ "requestHeader": …, "request": … }`, or the same for a
 * response.
 */
export function frameJson(
  catalog: Catalog,
  frame: Pick<DecodedFrame, "api" | "direction" | "version" | "header" | "body" | "headerVersion">,
  records?: RecordsAsJson,
): JsonValue {
  const { api, direction, version, headerVersion } = frame;
  return {
    [`${direction}Header`]: toJson(headerLayout(catalog, frame, headerVersion), frame.header).json,
    [direction]: toJson(catalog.layout(api[direction].name, version), frame.body, records).json,
  };
}
