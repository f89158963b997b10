import type { Catalog } from "../../core/catalog/index.ts";
import { formatJson } from "../../core/codec/index.ts";
import { type AnyRecord, METADATA_TOPIC } from "../../core/protocol/index.ts";
import { encodeUtf8 } from "../../core/wire/index.ts";
import type { RecordSearch } from "../../traffic/analysis/index.ts";
import type { ExchangeRow } from "../../traffic/dissect/index.ts";
import { noteText, RecordDecoder } from "../../traffic/log/index.ts";

const SNAPSHOT_NOTE = "Records in snapshots of the metadata log are left out. To read a snapshot, use kwire log.";

/**
 * Turns the records of the metadata log into the text that `kwire log` prints. Lists and searches only get that text,
 * so a search can't confirm a guessed password.
 */
export class MetadataView {
  readonly #decoder: RecordDecoder;
  #hasSnapshot = false;

  constructor(catalog: Catalog, showSecrets = false) {
    this.#decoder = new RecordDecoder(catalog, METADATA_TOPIC, showSecrets);
  }

  /** Returns sentences about what has been left out so far. A search by key alone misses nothing in hidden values. */
  describeGaps({ key, contains }: RecordSearch): string[] {
    const missesValues = this.#decoder.hasHidden && !(key?.length && !contains?.length);
    const hiddenNote = missesValues && noteText({ kind: "hidden-values" });
    return [hiddenNote, this.#hasSnapshot && SNAPSHOT_NOTE].filter((gap) => gap !== false);
  }

  /** Notes a snapshot. Its pieces can end inside a batch, and its records have no offsets in the log. */
  noteSnapshot({ apiName }: ExchangeRow): void {
    this.#hasSnapshot ||= apiName === "FetchSnapshot";
  }

  /** The value of a metadata record becomes JSON, and the key of a control record its type. Other topics stay as they are. */
  readonly show = (record: AnyRecord, topic: string | undefined): AnyRecord => {
    if (topic !== METADATA_TOPIC) return record;
    const { control } = record;
    if (!control) return this.#decoder.show(record);
    return { ...record, key: encodeUtf8(control.type), value: encodeUtf8(formatJson(control.value)) };
  };
}
