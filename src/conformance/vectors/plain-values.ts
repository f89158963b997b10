import type { Catalog } from "../../core/catalog/index.ts";
import type {
  FieldLayout,
  MessageLayout,
  StructLayout,
  StructValue,
  TypeLayout,
  Value,
} from "../../core/layout/index.ts";
import { encodeBatch, encodeMessageSet } from "../../core/records/index.ts";
import { encodeUtf8, formatUuid } from "../../core/wire/index.ts";

/** A time in November 2023, in ms. */
export const PLAIN_TIME = 1_700_000_000_000n;
/** Above 32 bits, and exact as a double. */
export const PLAIN_INT64 = 5_000_000_000n;
/** Version 0 and no topics, so that a codec can open the bytes as a subscription or as an assignment. */
const EMPTY_SUBSCRIPTION = [0, 0, 0, 0, 0, 0];

/** Whether a field has one of Kafka's error codes. */
export function isErrorCode({ name, type }: FieldLayout): boolean {
  return type.kind === "int16" && /ErrorCode$/i.test(name);
}

/**
 * Makes values that differ from each other, so that a value identifies its field. Booleans, error codes and
 * enumerations can't: typed codecs reject what isn't valid.
 */
export class PlainValues {
  readonly #catalog: Catalog;
  readonly #layout: MessageLayout;
  #count: number;

  constructor(catalog: Catalog, layout: MessageLayout, count = 0) {
    this.#catalog = catalog;
    this.#layout = layout;
    this.#count = count;
  }

  /** Returns a copy that continues with the same values. */
  copy(): PlainValues {
    return new PlainValues(this.#catalog, this.#layout, this.#count);
  }

  /** Tagged fields have their defaults. */
  makeStruct({ fields, taggedFields }: StructLayout): StructValue {
    const struct: StructValue = {};
    for (const field of fields) struct[field.key] = this.make(field, field.type);
    for (const field of taggedFields) struct[field.key] = field.makeDefault();
    return struct;
  }

  /** @param type the field's type, or that of its elements */
  make(field: FieldLayout, type: TypeLayout): Value {
    if (type.kind === "struct") return this.makeStruct(type.struct);
    if (type.kind === "array") return [this.make(field, type.element)];
    const serial = 1000 + (++this.#count % 30_000);
    switch (type.kind) {
      case "bool":
        return true;
      case "int8":
      case "int16": {
        const choices = this.listChoices(field, type);
        if (choices) return choices[serial % choices.length]!;
        return type.kind === "int8" ? 1 + (serial % 127) : serial;
      }
      case "uint16":
        return serial;
      case "int32":
      case "uint32":
        return /(Port|Iterations)$/.test(field.name) ? serial : 100_000 + serial;
      case "int64":
        return (this.isTime(field) ? PLAIN_TIME : PLAIN_INT64) + BigInt(serial);
      case "float64":
        return serial + 0.1;
      case "string":
        return `text-${serial}`;
      case "uuid":
        return formatUuid(Uint8Array.from([0xa0, 0xb1, ...encodeUtf8(`uuid-${serial}`.padEnd(12, "-")), 0xfb, 0xff]));
      case "bytes":
        return Uint8Array.from([...EMPTY_SUBSCRIPTION, 0, 0, 0, 3, 0xff, serial >> 8, serial & 0xff]);
      case "records":
        return this.#makeRecords(serial);
    }
  }

  /** Returns the ordinary values of an enumeration or an error code; undefined for other fields. */
  listChoices(field: FieldLayout, { kind }: TypeLayout): number[] | undefined {
    // Only an exact match, which is 0, has a name to match.
    if (isErrorCode(field) || field.name === "MatchType") return [0];
    if (kind !== "int8" && kind !== "int16") return undefined;
    const named = this.#catalog.namedValues(this.#layout.name, field.schemaPath)?.values ?? [];
    const choices = named.filter(({ value, name }) => Number(value) > 0 && !/^(UNKNOWN|ANY|MATCH)/.test(name));
    // Old versions lack an enumeration's later values.
    return choices.length > 0
      ? choices.slice(0, kind === "int8" ? 2 : 200).map(({ value }) => Number(value))
      : undefined;
  }

  isTime({ schemaPath }: FieldLayout): boolean {
    return this.#catalog.isTime(this.#layout.name, schemaPath);
  }

  /** Old versions of Produce and Fetch only carry message sets. */
  #makeRecords(serial: number): Uint8Array {
    const { name, version } = this.#layout;
    const records = [{ key: encodeUtf8(`key-${serial}`), value: encodeUtf8(`value-${serial}`) }];
    const firstWithBatches = name === "ProduceRequest" ? 3 : name === "FetchResponse" ? 4 : 0;
    if (version >= firstWithBatches) return encodeBatch({ records, baseTimestamp: PLAIN_TIME });
    if (version < 2) return encodeMessageSet({ magic: 0, records });
    return encodeMessageSet({ magic: 1, records: records.map((record) => ({ ...record, timestamp: PLAIN_TIME })) });
  }
}
