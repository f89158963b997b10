import type { ProtoFile } from "./declarations.ts";
import { parseProtoText } from "./parse-text.ts";

/** Returns the values of an enum that counts up from `first`. */
function counting(names: string, first = 0): string {
  const values = names.split(/\s+/).map((name, i) => `${name} = ${first + i};`);
  return `{ ${values.join(" ")} }`;
}

const FIELD_TYPES = `TYPE_DOUBLE TYPE_FLOAT TYPE_INT64 TYPE_UINT64 TYPE_INT32 TYPE_FIXED64 TYPE_FIXED32 TYPE_BOOL TYPE_STRING
  TYPE_GROUP TYPE_MESSAGE TYPE_BYTES TYPE_UINT32 TYPE_ENUM TYPE_SFIXED32 TYPE_SFIXED64 TYPE_SINT32 TYPE_SINT64`;

/**
 * The fields of the types that schemas import without a reference, because each registry and compiler has them.
 * Of `descriptor.proto`, rare options and the features of editions are left out. They show by their numbers.
 * @source Confluent's `ProtobufSchema` lists the files
 */
const SOURCES = [
  `package google.protobuf;
  message Timestamp { int64 seconds = 1; int32 nanos = 2; }
  message Duration { int64 seconds = 1; int32 nanos = 2; }
  message DoubleValue { double value = 1; }
  message FloatValue { float value = 1; }
  message Int64Value { int64 value = 1; }
  message UInt64Value { uint64 value = 1; }
  message Int32Value { int32 value = 1; }
  message UInt32Value { uint32 value = 1; }
  message BoolValue { bool value = 1; }
  message StringValue { string value = 1; }
  message BytesValue { bytes value = 1; }
  message Empty {}
  message Any { string type_url = 1; bytes value = 2; }
  message FieldMask { repeated string paths = 1; }
  message Struct { map<string, Value> fields = 1; }
  message ListValue { repeated Value values = 1; }
  enum NullValue { NULL_VALUE = 0; }
  message Value {
    oneof kind {
      NullValue null_value = 1; double number_value = 2; string string_value = 3; bool bool_value = 4;
      Struct struct_value = 5; ListValue list_value = 6;
    }
  }`,
  `package google.protobuf;
  enum Syntax ${counting("SYNTAX_PROTO2 SYNTAX_PROTO3 SYNTAX_EDITIONS")}
  message SourceContext { string file_name = 1; }
  message Option { string name = 1; Any value = 2; }
  message Type {
    string name = 1; repeated Field fields = 2; repeated string oneofs = 3; repeated Option options = 4;
    SourceContext source_context = 5; Syntax syntax = 6; string edition = 7;
  }
  message Field {
    enum Kind ${counting(`TYPE_UNKNOWN ${FIELD_TYPES}`)}
    enum Cardinality ${counting("CARDINALITY_UNKNOWN CARDINALITY_OPTIONAL CARDINALITY_REQUIRED CARDINALITY_REPEATED")}
    Kind kind = 1; Cardinality cardinality = 2; int32 number = 3; string name = 4; string type_url = 6; int32 oneof_index = 7;
    bool packed = 8; repeated Option options = 9; string json_name = 10; string default_value = 11;
  }
  message Enum {
    string name = 1; repeated EnumValue enumvalue = 2; repeated Option options = 3; SourceContext source_context = 4;
    Syntax syntax = 5; string edition = 6;
  }
  message EnumValue { string name = 1; int32 number = 2; repeated Option options = 3; }
  message Api {
    string name = 1; repeated Method methods = 2; repeated Option options = 3; string version = 4;
    SourceContext source_context = 5; repeated Mixin mixins = 6; Syntax syntax = 7; string edition = 8;
  }
  message Method {
    string name = 1; string request_type_url = 2; bool request_streaming = 3; string response_type_url = 4;
    bool response_streaming = 5; repeated Option options = 6; Syntax syntax = 7; string edition = 8;
  }
  message Mixin { string name = 1; string root = 2; }`,
  `package google.protobuf;
  enum Edition { EDITION_UNKNOWN = 0; EDITION_PROTO2 = 998; EDITION_PROTO3 = 999; EDITION_2023 = 1000; EDITION_2024 = 1001; }
  message FileDescriptorSet { repeated FileDescriptorProto file = 1; }
  message FileDescriptorProto {
    string name = 1; string package = 2; repeated string dependency = 3; repeated DescriptorProto message_type = 4;
    repeated EnumDescriptorProto enum_type = 5; repeated ServiceDescriptorProto service = 6;
    repeated FieldDescriptorProto extension = 7; FileOptions options = 8; SourceCodeInfo source_code_info = 9;
    repeated int32 public_dependency = 10; repeated int32 weak_dependency = 11; string syntax = 12; Edition edition = 14;
  }
  message DescriptorProto {
    message ExtensionRange { int32 start = 1; int32 end = 2; ExtensionRangeOptions options = 3; }
    message ReservedRange { int32 start = 1; int32 end = 2; }
    string name = 1; repeated FieldDescriptorProto field = 2; repeated DescriptorProto nested_type = 3;
    repeated EnumDescriptorProto enum_type = 4; repeated ExtensionRange extension_range = 5;
    repeated FieldDescriptorProto extension = 6; MessageOptions options = 7; repeated OneofDescriptorProto oneof_decl = 8;
    repeated ReservedRange reserved_range = 9; repeated string reserved_name = 10;
  }
  message FieldDescriptorProto {
    enum Type ${counting(FIELD_TYPES, 1)}
    enum Label ${counting("LABEL_OPTIONAL LABEL_REQUIRED LABEL_REPEATED", 1)}
    string name = 1; string extendee = 2; int32 number = 3; Label label = 4; Type type = 5; string type_name = 6;
    string default_value = 7; FieldOptions options = 8; int32 oneof_index = 9; string json_name = 10; bool proto3_optional = 17;
  }
  message OneofDescriptorProto { string name = 1; OneofOptions options = 2; }
  message EnumDescriptorProto {
    message EnumReservedRange { int32 start = 1; int32 end = 2; }
    string name = 1; repeated EnumValueDescriptorProto value = 2; EnumOptions options = 3;
    repeated EnumReservedRange reserved_range = 4; repeated string reserved_name = 5;
  }
  message EnumValueDescriptorProto { string name = 1; int32 number = 2; EnumValueOptions options = 3; }
  message ServiceDescriptorProto { string name = 1; repeated MethodDescriptorProto method = 2; ServiceOptions options = 3; }
  message MethodDescriptorProto {
    string name = 1; string input_type = 2; string output_type = 3; MethodOptions options = 4; bool client_streaming = 5;
    bool server_streaming = 6;
  }
  message SourceCodeInfo {
    message Location {
      repeated int32 path = 1; repeated int32 span = 2; string leading_comments = 3; string trailing_comments = 4;
      repeated string leading_detached_comments = 6;
    }
    repeated Location location = 1;
  }
  message FileOptions {
    string java_package = 1; string java_outer_classname = 8; bool java_multiple_files = 10; string go_package = 11;
    bool deprecated = 23; bool cc_enable_arenas = 31; string objc_class_prefix = 36; string csharp_namespace = 37;
  }
  message MessageOptions { bool deprecated = 3; bool map_entry = 7; }
  message FieldOptions { bool packed = 2; bool deprecated = 3; }
  message EnumOptions { bool allow_alias = 2; bool deprecated = 3; }
  message EnumValueOptions { bool deprecated = 1; }
  message ServiceOptions { bool deprecated = 33; }
  message MethodOptions { bool deprecated = 33; }
  message OneofOptions {}
  message ExtensionRangeOptions {}`,
  `package google.type;
  enum CalendarPeriod ${counting("CALENDAR_PERIOD_UNSPECIFIED DAY WEEK FORTNIGHT MONTH QUARTER HALF YEAR")}
  enum DayOfWeek ${counting("DAY_OF_WEEK_UNSPECIFIED MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY")}
  enum Month ${counting("MONTH_UNSPECIFIED JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER")}
  message Color { float red = 1; float green = 2; float blue = 3; google.protobuf.FloatValue alpha = 4; }
  message DateTime {
    int32 year = 1; int32 month = 2; int32 day = 3; int32 hours = 4; int32 minutes = 5; int32 seconds = 6; int32 nanos = 7;
    oneof time_offset { google.protobuf.Duration utc_offset = 8; TimeZone time_zone = 9; }
  }
  message TimeZone { string id = 1; string version = 2; }
  message Expr { string expression = 1; string title = 2; string description = 3; string location = 4; }
  message Fraction { int64 numerator = 1; int64 denominator = 2; }
  message Interval { google.protobuf.Timestamp start_time = 1; google.protobuf.Timestamp end_time = 2; }
  message LocalizedText { string text = 1; string language_code = 2; }
  message PhoneNumber {
    message ShortCode { string region_code = 1; string number = 2; }
    oneof kind { string e164_number = 1; ShortCode short_code = 2; }
    string extension = 3;
  }
  message PostalAddress {
    int32 revision = 1; string region_code = 2; string language_code = 3; string postal_code = 4; string sorting_code = 5;
    string administrative_area = 6; string locality = 7; string sublocality = 8; repeated string address_lines = 9;
    repeated string recipients = 10; string organization = 11;
  }
  message Quaternion { double x = 1; double y = 2; double z = 3; double w = 4; }
  message Date { int32 year = 1; int32 month = 2; int32 day = 3; }
  message TimeOfDay { int32 hours = 1; int32 minutes = 2; int32 seconds = 3; int32 nanos = 4; }
  message Money { string currency_code = 1; int64 units = 2; int32 nanos = 3; }
  message LatLng { double latitude = 1; double longitude = 2; }
  message Decimal { string value = 1; }`,
  `package confluent.type;
  message Decimal { bytes value = 1; uint32 precision = 2; int32 scale = 3; }
  message Variant { bytes metadata = 1; bytes value = 2; }`,
  `package confluent;
  message Meta { string doc = 1; map<string, string> params = 2; repeated string tags = 3; }`,
];

/** Matches the paths of imports that need no file. */
export const BUILT_IN_IMPORT: RegExp = /^(?:google\/(?:protobuf|type)|confluent)\//;

/** The well-known types of Google and Confluent. A schema's own files come before them. */
export const BUILT_IN_FILES: readonly ProtoFile[] = SOURCES.map((text) => parseProtoText("built-in types", text));
