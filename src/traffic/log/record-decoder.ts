import type { Catalog } from "../../core/catalog/index.ts";
import { formatJson } from "../../core/codec/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import {
  type AnyRecord,
  coordinatorTopicOf,
  HIDDEN,
  LOG_TOPICS,
  type LogRecordJson,
  logRecordJson,
  METADATA_TOPIC,
  secretsIn,
} from "../../core/protocol/index.ts";
import { encodeUtf8 } from "../../core/wire/index.ts";

/** What is shown in place of a record's key and value. */
interface DecodedRecord {
  key: unknown;
  value: unknown;
}

/**
 * Decodes the records of one segment of Kafka's own topics. People copy segments to other folders, so the first records
 * decide which topic it is. They can be damaged, so metadata with a secret is recognized in any topic.
 */
export class RecordDecoder {
  /** Undefined while the records haven't shown it. Empty for other topics than Kafka's. */
  topic: string | undefined;
  hasHidden = false;
  /** The first record whose key is known, but whose value doesn't fit. */
  malformed: { offset: bigint; reason: string } | undefined;
  /** The offset of the first record that couldn't be decoded at all. */
  unknownOffset: bigint | undefined;
  readonly #catalog: Catalog;
  readonly #named: string;
  readonly #showSecrets: boolean;

  /** @param topic the topic that the segment's folder is named after */
  constructor(catalog: Catalog, topic: string | undefined, showSecrets = false) {
    this.#catalog = catalog;
    this.#named = topic !== undefined && Object.hasOwn(LOG_TOPICS, topic) ? topic : "";
    this.#showSecrets = showSecrets;
    if (topic === METADATA_TOPIC) this.topic = topic;
  }

  /** Returns the key and value by their schemas; undefined if they have none. */
  decode({ offset, key, value, control }: AnyRecord): DecodedRecord | undefined {
    if (control?.value === null) this.unknownOffset ??= offset;
    if (control) return undefined;
    this.topic ??= this.#recognize(key, value);
    const topic = this.topic ?? this.#named;
    if (topic === "") return this.#decodeSecretMetadata(key, value);
    const json = logRecordJson(this.#catalog, topic, key, value);
    if (!json) this.unknownOffset ??= offset;
    else if (json.value?.error) this.malformed ??= { offset, reason: String(json.value.error) };
    return topic === METADATA_TOPIC ? this.#hide(json) : (json ?? this.#decodeSecretMetadata(key, value));
  }

  /** Whether the next record can be metadata, whatever its bytes are. */
  get mayBeMetadata(): boolean {
    return (this.topic ?? METADATA_TOPIC) === METADATA_TOPIC;
  }

  /** Returns the value of a metadata record by its schema; undefined for any other record. */
  decodeMetadata(record: AnyRecord): unknown {
    // Of Kafka's own records, only metadata has no key.
    const decoded = record.key && !this.mayBeMetadata ? undefined : this.decode(record);
    return decoded?.key === null ? decoded.value : undefined;
  }

  /** Turns a metadata record into the JSON that `kwire log` prints. Search that, so you can't confirm a guessed password. */
  show(record: AnyRecord): AnyRecord {
    const value = this.decodeMetadata(record);
    return value === undefined ? record : { ...record, key: null, value: encodeUtf8(formatJson(value)) };
  }

  /** Metadata without a secret stays as it is, because a user's value of four bytes can fit by chance. */
  #decodeSecretMetadata(key: Uint8Array | null, value: Uint8Array | null): DecodedRecord | undefined {
    const json = key === null ? logRecordJson(this.#catalog, METADATA_TOPIC, key, value) : undefined;
    const hasSecret = json !== undefined && !this.#secretsOf(json).next().done;
    return hasSecret ? this.#hide(json) : undefined;
  }

  #hide(json: LogRecordJson | undefined): DecodedRecord | undefined {
    if (this.#showSecrets) return json;
    this.hasHidden ||= !json;
    if (!json) return { key: null, value: HIDDEN };
    for (const { holder, field } of this.#secretsOf(json)) {
      holder[field.key] = HIDDEN;
      this.hasHidden = true;
    }
    return json;
  }

  #secretsOf(metadata: LogRecordJson): ReturnType<typeof secretsIn> {
    const { name, version, data } = metadata.value as { name: string; version: number; data: StructValue };
    return secretsIn(this.#catalog, this.#catalog.layout(name, version).struct, data);
  }

  #recognize(key: Uint8Array | null, value: Uint8Array | null): string | undefined {
    const fits = (topic: string): boolean => {
      const json = logRecordJson(this.#catalog, topic, key, value);
      return json !== undefined && !json.value?.error;
    };
    if (fits(this.#named)) return this.#named;
    // Metadata that doesn't fit could be damaged, or from a newer Kafka. Its successors must not be printed as they are.
    if (key === null && value?.[0] === 1) return fits(METADATA_TOPIC) ? METADATA_TOPIC : undefined;
    if (this.#named !== "" || key?.[0] !== 0) return this.#named;
    // A number as key, without a value, would fit by chance.
    if (value === null && key.length <= 8) return undefined;
    return coordinatorTopicOf(this.#catalog, key, value) ?? "";
  }
}
