import { RIGHT, type RightForm } from "./number-forms.ts";

/** A number in a batch, a record or an old message. */
export interface BatchField {
  name: string;
  /** Undefined if the field must not be there. */
  form: RightForm | undefined;
  /** Its value in a fix if it's missing. Undefined if the value follows from other bytes. */
  madeUp: number | undefined;
}

type FieldsByKey<Key extends string> = Readonly<Record<Key, BatchField>>;

const { int8, int16, int32, int64, varint, varlong } = RIGHT;

/** The fields of a batch before its magic. */
export const HEAD: FieldsByKey<"offset" | "length" | "epoch"> = {
  offset: defineField("BaseOffset", int64, 0),
  length: defineField("BatchLength", int32),
  epoch: defineField("PartitionLeaderEpoch", int32, -1),
};

/** The fields of a batch after its CRC that say how to read its records. */
export const BODY: FieldsByKey<"attributes" | "lastOffsetDelta" | "count"> = {
  attributes: defineField("Attributes of the batch", int16, 0),
  lastOffsetDelta: defineField("LastOffsetDelta", int32),
  count: defineField("the count of Records in the batch", int32),
};

/** The fields between LastOffsetDelta and the count, in order. */
export const STAMPS: readonly BatchField[] = [
  defineField("BaseTimestamp", int64, -1),
  defineField("MaxTimestamp", int64, -1),
  defineField("ProducerId", int64, -1),
  defineField("ProducerEpoch", int16, -1),
  defineField("BaseSequence", int32, -1),
];

/** The fields of a record. */
export const IN_RECORD: FieldsByKey<
  "length" | "attributes" | "timestampDelta" | "offsetDelta" | "key" | "value" | "headers" | "headerKey" | "headerValue"
> = {
  length: defineField("the length of a record", varint),
  attributes: defineField("Attributes of a record", int8, 0),
  timestampDelta: defineField("TimestampDelta", varlong, 0),
  offsetDelta: defineField("OffsetDelta", varint),
  key: defineField("the length of Key", varint, -1),
  value: defineField("the length of Value", varint, -1),
  headers: defineField("the count of Headers", varint, 0),
  headerKey: defineField("the length of a header's key", varint, 0),
  headerValue: defineField("the length of a header's value", varint, -1),
};

/** The fields of a message of magic 0 or 1. */
export const IN_MESSAGE: FieldsByKey<"length" | "attributes" | "timestamp" | "noTimestamp" | "key" | "value"> = {
  length: defineField("MessageSize", int32),
  attributes: defineField("Attributes of a message", int8, 0),
  timestamp: defineField("Timestamp of a message of magic 1", int64, -1),
  noTimestamp: defineField("Timestamp of a message of magic 0", undefined, 0),
  key: defineField("the length of Key", int32, -1),
  value: defineField("the length of Value", int32, -1),
};

function defineField(name: string, form: RightForm | undefined, madeUp?: number): BatchField {
  return { name, form, madeUp };
}
