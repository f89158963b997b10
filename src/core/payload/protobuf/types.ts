/** The wire types of Protobuf. */
export const WIRE = { varint: 0, i64: 1, len: 2, startGroup: 3, endGroup: 4, i32: 5 } as const;

/** The name of a scalar type. */
export type ScalarName =
  `${"int" | "uint" | "sint" | "fixed" | "sfixed"}${32 | 64}` | "double" | "float" | "bool" | "string" | "bytes";

/** The wire type of each scalar type. */
export const SCALAR_WIRE_TYPES: Readonly<Record<ScalarName, number>> = {
  double: WIRE.i64,
  float: WIRE.i32,
  int32: WIRE.varint,
  int64: WIRE.varint,
  uint32: WIRE.varint,
  uint64: WIRE.varint,
  sint32: WIRE.varint,
  sint64: WIRE.varint,
  fixed32: WIRE.i32,
  fixed64: WIRE.i64,
  sfixed32: WIRE.i32,
  sfixed64: WIRE.i64,
  bool: WIRE.varint,
  string: WIRE.len,
  bytes: WIRE.len,
};

/** A message type. Its fields can refer back to it. */
export interface ProtoMessage {
  kind: "message";
  label: string;
  fullName: string;
  fields: Map<number, ProtoField>;
  /** Whether it's an entry of a map, with the key in field 1 and the value in field 2. */
  isMapEntry: boolean;
}

/** An enum type. */
export interface ProtoEnum {
  kind: "enum";
  label: string;
  namesAsJson: Map<number, string>;
  /** The first value, which a map entry without a value has. */
  defaultJson: string;
}

/** The type of a field, ready for reading. `label` is its name in trees. It's unknown if its import is missing. */
export type ProtoType =
  { kind: "scalar"; label: ScalarName } | { kind: "unknown"; label: string } | ProtoEnum | ProtoMessage;

/** A field of a message. */
export interface ProtoField {
  name: string;
  number: number;
  type: ProtoType;
  isRepeated: boolean;
  oneof: string | undefined;
}

/** A message, and the messages in it. Message indexes are a path through these. */
export interface MessageTree {
  message: ProtoMessage;
  nested: MessageTree[];
}

/** A schema that is ready for reading. */
export interface ProtoSchema {
  format: "protobuf";
  /** The messages of its own file. */
  messages: readonly MessageTree[];
  /** The full names of those, and of the messages in them. */
  messageNames: readonly string[];
  /** The one to read if no message indexes say otherwise. */
  message: ProtoMessage;
  /** Names the first field with an unknown type. */
  gap?: string;
}
