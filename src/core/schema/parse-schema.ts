import { SchemaError, type SchemaProblem } from "../error/index.ts";
import { checkCode } from "./code-rules.ts";
import { readJson } from "./json-reader.ts";
import { readMessage } from "./message.ts";
import type { MessageSchema } from "./message-schema.ts";
import { ProblemList } from "./problem-list.ts";
import type { ReadContext, ReadMode } from "./read-context.ts";
import type { GeneratorVersion } from "./schema-words.ts";
import { findStructs } from "./struct-rules.ts";
import { checkStructVersions } from "./struct-versions.ts";

/** Options for reading a schema file. */
export interface ParseSchemaOptions {
  /** `check` by default. */
  mode?: ReadMode;
  /** `4.x` by default. */
  generator?: GeneratorVersion;
}

/** The result of reading a schema file. */
export interface ParsedSchema {
  /** Undefined if the file has an error. */
  schema?: MessageSchema;
  /** Errors and warnings, in file order. */
  problems: SchemaProblem[];
}

/**
 * Reads a schema file. It never throws: errors and warnings are in the result.
 * @param file name for problems and for the schema's `source`
 */
export function parseSchema(text: string, file: string, options: ParseSchemaOptions = {}): ParsedSchema {
  const { mode = "check", generator = "4.x" } = options;
  const problems = new ProblemList(file, text);
  const schema = read({ problems, mode, generator }, text, file);
  return schema && !problems.hasErrors ? { schema, problems: problems.toArray() } : { problems: problems.toArray() };
}

/**
 * Reads a schema file that you want to use. It uses the mode `load` and ignores warnings.
 * @throws SchemaError with all errors
 */
export function loadSchema(text: string, file: string): MessageSchema {
  const { schema, problems } = parseSchema(text, file, { mode: "load" });
  if (!schema) throw new SchemaError(problems.filter(({ severity }) => severity === "error"));
  return schema;
}

function read(context: ReadContext, text: string, file: string): MessageSchema | undefined {
  const { problems, mode } = context;
  const marked = mode === "load" && text.startsWith("\ufeff");
  if (marked) problems.warning({ range: { start: 0, end: 1 }, path: "/" }, "the file starts with a byte-order mark");
  const reading = readJson(marked ? ` ${text.slice(1)}` : text);
  if (reading.fault) {
    problems.error({ range: reading.fault.range, path: "/" }, reading.fault.text);
    return undefined;
  }
  const { node, rest } = reading;
  if (rest) {
    // A file in Kafka 2.8 has an extra closing brace.
    problems.report(mode === "load" ? "warning" : "error", { range: rest.range, path: "/" }, rest.text);
    if (mode === "check") return undefined;
  }
  const message = readMessage(context, node, { file, text });
  if (!message) return undefined;
  if (message.schema.validVersions.isEmpty) return message.schema;
  const structs = findStructs(context, message);
  checkCode(context, message, structs);
  // After an error, a missing struct may only be one that was invalid.
  if (!problems.hasErrors) checkStructVersions(context, message, structs);
  return message.schema;
}
