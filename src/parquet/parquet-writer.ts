import type { CompressionCodec } from "../core/compression/index.ts";
import { ByteBuilder } from "./byte-builder.ts";
import { ColumnData, type ColumnType, type ColumnValue } from "./column.ts";
import { type ThriftStruct, type ThriftValue, writeThrift } from "./thrift.ts";

/** The columns of a table by name, in order. */
export type TableSchema = Readonly<Record<string, ColumnType>>;

/** The values of a row by the names of the columns. */
export type Row<Schema extends TableSchema> = { readonly [Name in keyof Schema]: ColumnValue };

/** A group of rows is written when it has so many bytes or rows. */
const GROUP_BYTES = 1 << 22;
const GROUP_ROWS = 100_000;

const MAGIC = Uint8Array.of(0x50, 0x41, 0x52, 0x31);
const GZIP = 2;
const PLAIN = 0;
const RUNS = 3;
const [REQUIRED, OPTIONAL, REPEATED] = [0, 1, 2];
/** The type on disk, and what it stands for. */
const TYPES: Readonly<Record<ColumnType, readonly [type: number, meaning?: number]>> = {
  int32: [1],
  int64: [2],
  double: [5],
  string: [6, 0],
  strings: [6, 0],
  timestamp: [2, 10],
};
const LIST_MEANING = 3;

/**
 * Writes a table as a Parquet file, a group of rows at a time.
 * @source https://github.com/apache/parquet-format
 */
export class ParquetWriter<Schema extends TableSchema> {
  readonly #schema: Schema;
  readonly #gzip: CompressionCodec;
  readonly #write: (bytes: Uint8Array) => void;
  readonly #groups: ThriftValue[] = [];
  #columns: Map<string, ColumnData>;
  #position = 0;
  #groupRows = 0;
  #rowCount = 0;

  /** @param write gets the bytes of the file in order. They are valid until it returns */
  constructor(schema: Schema, gzip: CompressionCodec, write: (bytes: Uint8Array) => void) {
    this.#schema = schema;
    this.#gzip = gzip;
    this.#write = write;
    this.#columns = newColumns(schema);
    this.#emit(MAGIC);
  }

  add(row: Row<Schema>): void {
    let size = 0;
    for (const [name, column] of this.#columns) {
      column.add(row[name]!);
      size += column.byteLength;
    }
    this.#groupRows++;
    if (size >= GROUP_BYTES || this.#groupRows === GROUP_ROWS) this.#endGroup();
  }

  /** Writes the rest of the file. */
  end(): void {
    if (this.#groupRows > 0) this.#endGroup();
    const footer = new ByteBuilder();
    writeThrift(footer, {
      1: { i32: 1 },
      2: { list: schemaElements(this.#schema) },
      3: { i64: this.#rowCount },
      4: { list: this.#groups },
      6: { text: "kwire" },
    });
    footer.int32(footer.length);
    footer.bytes(MAGIC);
    this.#emit(footer.view());
  }

  #endGroup(): void {
    const start = this.#position;
    const chunks = Array.from(this.#columns, ([name, column]) => this.#writeColumn(name, column));
    this.#groups.push({
      struct: { 1: { list: chunks }, 2: { i64: this.#position - start }, 3: { i64: this.#groupRows } },
    });
    this.#rowCount += this.#groupRows;
    this.#groupRows = 0;
    this.#columns = newColumns(this.#schema);
  }

  #writeColumn(name: string, column: ColumnData): ThriftValue {
    const start = this.#position;
    const page = column.page();
    const compressed = this.#gzip.deflate(page);
    const header = new ByteBuilder();
    writeThrift(header, {
      1: { i32: 0 },
      2: { i32: page.length },
      3: { i32: compressed.length },
      5: { struct: { 1: { i32: column.count }, 2: { i32: PLAIN }, 3: { i32: RUNS }, 4: { i32: RUNS } } },
    });
    this.#emit(header.view());
    this.#emit(compressed);
    const type = this.#schema[name]!;
    const path = type === "strings" ? [name, "list", "element"] : [name];
    const about: ThriftStruct = {
      1: { i32: TYPES[type][0] },
      2: { list: [{ i32: PLAIN }, { i32: RUNS }] },
      3: { list: path.map((text) => ({ text })) },
      4: { i32: GZIP },
      5: { i64: column.count },
      6: { i64: header.length + page.length },
      7: { i64: this.#position - start },
      9: { i64: start },
    };
    return { struct: { 2: { i64: start }, 3: { struct: about } } };
  }

  #emit(bytes: Uint8Array): void {
    this.#write(bytes);
    this.#position += bytes.length;
  }
}

function newColumns(schema: TableSchema): Map<string, ColumnData> {
  return new Map(Object.entries(schema).map(([name, type]) => [name, new ColumnData(type)]));
}

function schemaElements(schema: TableSchema): ThriftValue[] {
  const element = (name: string, repetition: number | undefined, rest: ThriftStruct): ThriftValue => ({
    struct: { ...rest, 3: repetition === undefined ? undefined : { i32: repetition }, 4: { text: name } },
  });
  const columns = Object.entries(schema).flatMap(([name, type]) => {
    const [stored, meaning] = TYPES[type];
    const value: ThriftStruct = { 1: { i32: stored }, 6: meaning === undefined ? undefined : { i32: meaning } };
    if (type !== "strings") return [element(name, OPTIONAL, value)];
    return [
      element(name, REQUIRED, { 5: { i32: 1 }, 6: { i32: LIST_MEANING } }),
      element("list", REPEATED, { 5: { i32: 1 } }),
      element("element", REQUIRED, value),
    ];
  });
  return [element("schema", undefined, { 5: { i32: Object.keys(schema).length } }), ...columns];
}
