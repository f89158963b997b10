import { type Catalog, headerVersionOf } from "../../core/catalog/index.ts";
import { fromJson, isObject, type JsonValue, parseJson } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { encodeFrame, recordsAsJson } from "../../core/protocol/index.ts";
import { MAX_NODES } from "../../core/trace/index.ts";
import { type Verdict, verdictOf } from "../explanation/index.ts";
import { decodeReading } from "./decode-reading.ts";

const RECORDS_SIZE = /"(record|unalignedRecord)s?SizeInBytes"\s*:\s*-?\d+/g;
const BATCH_KEY = /"magic"\s*:/;
const FROM_LOG = {
  source: "a request log",
  why: "These bytes were encoded from the log's JSON, which doesn't include records.",
};
const FROM_KWIRE = {
  source: "JSON",
  why: "kwire didn't check this JSON for mistakes. To do that, pipe the output of kwire encode into kwire explain.",
};

/**
 * Turns a line of a broker's request log back into bytes: the request and, if there is one, the response. The log only
 * has the size of records, so they are empty.
 * @returns undefined if the JSON isn't such a line
 */
export function explainRequestLog(catalog: Catalog, text: string): Verdict[] | undefined {
  let json: JsonValue;
  try {
    json = parseJson(text.replace(RECORDS_SIZE, '"$1s":""'));
  } catch {
    return undefined;
  }
  if (!isObject(json) || !isObject(json.requestHeader)) return undefined;
  const { requestApiKey, requestApiVersion, correlationId, clientId } = json.requestHeader;
  const api = catalog.findApi(Number(requestApiKey));
  const version = Number(requestApiVersion);
  const directions = (["request", "response"] as const).filter((direction) => isObject(json[direction]));
  if (!api || Number.isNaN(version) || directions.length === 0) return undefined;
  // kwire prints the same keys, but adds the message's name or its batches.
  const { source, why } = json.message !== undefined || BATCH_KEY.test(text) ? FROM_KWIRE : FROM_LOG;
  return directions.map((direction) => {
    const title = `${api.name} ${direction} v${version}, from ${source}`;
    try {
      const body = fromJson(catalog.layout(api[direction].name, version), json[direction]!, {}, recordsAsJson());
      const id = { correlationId: Number(correlationId ?? 0) };
      const header = direction === "request" ? { ...id, clientId: typeof clientId === "string" ? clientId : null } : id;
      const bytes = encodeFrame(catalog, { api, direction, version, header, body });
      const headerVersion = headerVersionOf(catalog, api, direction, version);
      const reading = { kind: "frame", api: api.name, direction, version, sizePrefix: true, headerVersion } as const;
      const decoded = decodeReading(catalog, reading, bytes, { left: MAX_NODES });
      return { ...verdictOf(direction, "certain", title, [why]), reading, decoded };
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      return { ...verdictOf(direction, "likely", title), faults: [error.message] };
    }
  });
}
