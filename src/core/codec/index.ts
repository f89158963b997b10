/**
 * Encodes and decodes the body of a message by its layout: the reference codec, the compiled codec and Kafka's JSON.
 * @module
 */

export { type Codec, type CompileOptions, compile, compileDecoder } from "./compile/compile.ts";
export { emitReader, type Int64As } from "./compile/emit-reader.ts";
export { emitWriter } from "./compile/emit-writer.ts";
export { identifier, type SourceTypes, tagsElsewhere } from "./compile/source.ts";
export { type Decoded, type DecodeOptions, decode, type FieldPlace } from "./decode.ts";
export { encode, encodeValue, isDefault } from "./encode.ts";
export { valuesEqual } from "./equals.ts";
export { fromJson, isObject, type JsonObject, type JsonValue, type RecordsAsJson, toJson } from "./json.ts";
export { mayBeObject, parseDocuments, parseFirstDocuments, parseObject } from "./json-documents.ts";
export { formatJson, parseJson } from "./json-text.ts";
export { PRESENCE, TAG, TAG_COUNT, TAG_SIZE, TAGGED_FIELD, TAGGED_FIELDS, UNKNOWN_TAGGED_FIELD } from "./parts.ts";
export { setPath } from "./set-path.ts";
