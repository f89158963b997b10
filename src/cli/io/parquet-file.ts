import { closeSync, mkdirSync, openSync, renameSync, writeSync } from "node:fs";
import { join } from "node:path";
import { codecOf } from "../../core/compression/index.ts";
import { ParquetWriter, type TableSchema } from "../../parquet/index.ts";
import { fileError } from "./input.ts";

/** A Parquet file that is being written. */
export interface ParquetFile<Schema extends TableSchema> {
  writer: ParquetWriter<Schema>;
  /** Writes the rest, and gives the file its name. */
  end(): void;
}

/**
 * Creates a Parquet file in a folder, which is created too if it is missing. Call `loadCodecs` first.
 * @throws KwireError `file`
 */
export function createParquet<Schema extends TableSchema>(
  folder: string,
  name: string,
  schema: Schema,
): ParquetFile<Schema> {
  const path = join(folder, `${name}.parquet`);
  // Queries skip this name, so they never see half a table.
  const draft = join(folder, `.${name}.part`);
  const attempt = <T>(run: () => T): T => {
    try {
      return run();
    } catch (error) {
      throw fileError(path, error as Error);
    }
  };
  const file = attempt(() => {
    mkdirSync(folder, { recursive: true });
    return openSync(draft, "w");
  });
  const write = (bytes: Uint8Array): void => {
    for (let at = 0; at < bytes.length; ) at += attempt(() => writeSync(file, bytes, at));
  };
  const writer = new ParquetWriter(schema, codecOf("gzip")!, write);
  return {
    writer,
    end() {
      writer.end();
      closeSync(file);
      attempt(() => renameSync(draft, path));
    },
  };
}
