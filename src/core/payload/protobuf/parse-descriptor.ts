import { ItemReader } from "../item-reader.ts";
import { jsonText } from "../json-text.ts";
import { brokenSchema } from "../schema-source.ts";
import type { FieldDeclaration, ProtoFile, Scope } from "./declarations.ts";
import { Linker } from "./link.ts";
import { mergeFields } from "./merge.ts";
import { parseProtoText } from "./parse-text.ts";
import { readProtobuf } from "./read.ts";
import { scanFields } from "./scan.ts";

/**
 * The fields of a descriptor that reading needs.
 * @source Protobuf's `descriptor.proto`
 */
const DESCRIPTOR = `syntax = "proto3";
  message FileSet { repeated File files = 1; }
  message File {
    string name = 1; string package = 2; repeated string imports = 3; repeated Message messages = 4;
    repeated Enum enums = 5; repeated Field extensions = 7; bytes comments = 9;
  }
  message Message {
    string name = 1; repeated Field fields = 2; repeated Message messages = 3; repeated Enum enums = 4;
    repeated Field extensions = 6; Options options = 7;
  }
  message Options { bool isMapEntry = 7; }
  message Field {
    string name = 1; string extendee = 2; int32 number = 3; int32 label = 4; int32 type = 5; string typeName = 6;
    int32 oneof = 9;
  }
  message Enum { string name = 1; repeated EnumValue values = 2; }
  message EnumValue { string name = 1; int32 number = 2; }`;
const LINKER = new Linker([parseProtoText("descriptor", DESCRIPTOR)]);
const [FILE_SET, FILE] = LINKER.trees[0]!;
LINKER.link([FILE_SET!.message]);

const LABEL_REPEATED = 3;
/** The scalar types by their number. Groups, messages and enums have a type name instead. */
const TYPE_NAMES =
  "- double float int64 uint64 int32 fixed64 fixed32 bool string - - bytes uint32 - sfixed32 sfixed64 sint32 sint64".split(
    " ",
  );

interface FieldDescriptor {
  name?: string;
  extendee?: string;
  number?: number;
  label?: number;
  type?: number;
  typeName?: string;
  oneof?: number;
}

/** A file or a message. */
interface Descriptor {
  name?: string;
  package?: string;
  imports?: string[];
  fields?: FieldDescriptor[];
  messages?: Descriptor[];
  enums?: { name?: string; values?: FieldDescriptor[] }[];
  extensions?: FieldDescriptor[];
  options?: { isMapEntry?: boolean };
}

/**
 * Parses a `FileDescriptorProto` or a `FileDescriptorSet`. In a set, a file comes after its imports.
 * @throws KwireError `schema`
 */
export function parseDescriptor(name: string, bytes: Uint8Array): ProtoFile[] {
  const isSet = scanFields(bytes, 0, bytes.length)?.lastNumber === 1;
  const { message } = (isSet ? FILE_SET : FILE)!;
  const { root, error } = new ItemReader(bytes, 0).run((reader) => readProtobuf(reader, message));
  if (error) throw brokenSchema(name, `byte ${error.byteOffset}`, `invalid descriptor: ${error.reason}`);
  const json = JSON.parse(jsonText(mergeFields(root!, message)));
  const descriptors: Descriptor[] = isSet ? json.files : [json];
  return descriptors.map((descriptor) => {
    const { imports = [], name: ownName = name } = descriptor;
    return { name: isSet ? ownName : name, package: descriptor.package ?? "", imports, ...scopeOf(descriptor) };
  });
}

function scopeOf({ messages = [], enums = [], extensions = [] }: Descriptor): Scope {
  return {
    messages: messages.map((message) => ({
      name: message.name ?? "",
      fields: (message.fields ?? []).map(declareField),
      isMapEntry: message.options?.isMapEntry === true,
      ...scopeOf(message),
    })),
    enums: enums.map(({ name = "", values = [] }) => ({ name, values: values.map(declareField) })),
    extensions: extensions.map((field) => ({ extendee: field.extendee ?? "", field: declareField(field) })),
  };
}

function declareField({ name = "", number = 0, label, type = 0, typeName, oneof }: FieldDescriptor): FieldDeclaration {
  const isRepeated = label === LABEL_REPEATED;
  return { name, number, typeName: typeName || (TYPE_NAMES[type] ?? "-"), isRepeated, oneof: oneof?.toString() };
}
