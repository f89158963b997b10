import type { Catalog } from "../catalog/index.ts";
import { type CapturedMessage, JsonWriter } from "../dissect/index.ts";
import { plainBytes } from "../wire/index.ts";
import type { OutputBuffer } from "./output-buffer.ts";
import { writeRecords } from "./record-json.ts";

/** Options for the messages in JSON lines and Parquet files. */
export interface MessageOptions {
  records?: boolean;
  showSecrets?: boolean;
}

/** A message as JSON. Its records stay bytes until they are written, because they can be far larger as text. */
export interface MessageJson {
  /** Has {@link RECORDS} in the place of each element of `records`. */
  text: string;
  records: Uint8Array[];
}

/** JSON can't contain this character. */
const RECORDS = "\0";

/** Writes the messages of a capture as JSON. */
export class CaptureJson {
  readonly #catalog: Catalog;
  readonly #writer: JsonWriter;
  #records: Uint8Array[] = [];

  constructor(catalog: Catalog, { records, showSecrets }: MessageOptions) {
    const putAside = (bytes: Uint8Array): string => {
      this.#records.push(bytes);
      return RECORDS;
    };
    this.#catalog = catalog;
    this.#writer = new JsonWriter(catalog, { showSecrets, records: records ? putAside : undefined });
  }

  keep(message: CapturedMessage): MessageJson {
    this.#records = [];
    const text = this.#writer.write(message);
    if (text === "null") return { text, records: [] };
    // Only requests have to wait. A response ends its exchange while its bytes are still there.
    return { text, records: message.kind === "request" ? this.#records.map(copyOf) : this.#records };
  }

  /** @returns why some records couldn't be read */
  write(out: OutputBuffer, { text, records }: MessageJson): string | undefined {
    let error: string | undefined;
    let at = 0;
    for (const bytes of records) {
      const end = text.indexOf(RECORDS, at);
      out.text(text.slice(at, end));
      error = writeRecords(out, this.#catalog, bytes) ?? error;
      at = end + 1;
    }
    out.text(text.slice(at));
    return error;
  }
}

/** Node has a pool for small Buffers, so this is faster than `slice`. */
function copyOf(bytes: Uint8Array): Uint8Array {
  return plainBytes(Buffer.from(bytes));
}
