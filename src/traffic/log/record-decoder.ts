import type { Catalog } from "../../core/catalog/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import {
  type AnyRecord,
  coordinatorTopicOf,
  HIDDEN,
  LOG_TOPICS,
  type LogRecordJson,
  logRecordJson,
  secretsIn,
} from "../../core/protocol/index.ts";

/** Its records have SCRAM keys and the passwords in configurations. */
export const METADATA_TOPIC = "__cluster_metadata";

/** Decodes the records of one segment of Kafka's own topics. People copy segments to other folders, so the first records decide which topic it is. */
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
  decode({ offset, key, value, control }: AnyRecord): { key: unknown; value: unknown } | undefined {
    if (control?.value === null) this.unknownOffset ??= offset;
    if (control) return undefined;
    this.topic ??= this.#recognize(key, value);
    const topic = this.topic ?? this.#named;
    if (topic === "") return undefined;
    const json = logRecordJson(this.#catalog, topic, key, value);
    if (!json) this.unknownOffset ??= offset;
    else if (json.value?.error) this.malformed ??= { offset, reason: String(json.value.error) };
    return this.#showSecrets || topic !== METADATA_TOPIC ? json : this.#hide(json);
  }

  #hide(json: LogRecordJson | undefined): { key: unknown; value: unknown } {
    this.hasHidden ||= !json;
    if (!json) return { key: null, value: HIDDEN };
    const { name, version, data } = json.value as { name: string; version: number; data: StructValue };
    for (const { holder, field } of secretsIn(this.#catalog, this.#catalog.layout(name, version).struct, data)) {
      holder[field.key] = HIDDEN;
      this.hasHidden = true;
    }
    return json;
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
