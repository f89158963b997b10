import type { Catalog } from "../../../core/catalog/index.ts";
import { type DissectedMessage, JsonWriter, type WrittenTopic } from "../../../traffic/dissect/index.ts";
import type { OutputBuffer } from "../../io/output-buffer.ts";
import { type RecordOptions, writeRecords } from "../../io/record-json.ts";

/** Options for the messages in JSON lines and Parquet files. */
export interface MessageOptions {
  /** How to write records. Without it, only their size is written. */
  records?: RecordOptions | undefined;
  showSecrets?: boolean | undefined;
  hideDetails?: boolean;
}

/** Writes a message as JSON, and returns why some of its records couldn't be read. */
export type WriteMessage = (message: DissectedMessage | undefined, request?: DissectedMessage) => string | undefined;

/** Returns the function that writes the messages of a capture to `out`. */
export function messageWriter(catalog: Catalog, out: OutputBuffer, options: MessageOptions): WriteMessage {
  let error: string | undefined;
  const records = (bytes: Uint8Array, { name, topicId }: WrittenTopic): void => {
    const topic = topicId === undefined ? name : (options.records!.schemas.topicNameOf(topicId) ?? topicId);
    error = writeRecords(out, catalog, bytes, { ...options.records!, topic }) ?? error;
  };
  const { showSecrets, hideDetails } = options;
  const writer = new JsonWriter(catalog, out, {
    showSecrets,
    hideDetails,
    records: options.records ? records : undefined,
  });
  return (message, request) => {
    error = undefined;
    writer.write(message, request);
    return error;
  };
}
