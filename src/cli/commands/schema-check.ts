import { type Command, Option } from "commander";
import { formatSchemaProblem } from "../../core/error/index.ts";
import { checkSchemas, type GeneratorVersion, type MessageSchema, parseSchema } from "../../core/schema/index.ts";
import { expectKind } from "../io/file-kind.ts";
import { readFile } from "../io/input.ts";
import { MAX_FILE_BYTES, schemaText } from "../io/schema-files.ts";
import type { Terminal } from "../io/terminal.ts";

/** Adds `kwire schema check`. */
export function addSchema(program: Command, terminal: Terminal): void {
  const schema = program.command("schema").description("Work with message schema files.");
  schema
    .command("check")
    .description("Check message schema files by the rules of Kafka's own generator.")
    .argument("<file...>", "message schema files (.json)")
    .addOption(
      new Option("--generator <version>", "the Kafka release whose rules apply").choices(["4.x", "3.9"]).default("4.x"),
    )
    .addHelpText(
      "after",
      "\nPrints a line per problem: FILE:LINE:COLUMN: /PATH: TEXT. The exit code is 1 if one is an error.\n\nExample:\n  kwire schema check clients/src/main/resources/common/message/*.json",
    )
    .action((files, options) => check(terminal, files, options));
}

async function check(terminal: Terminal, files: string[], options: { generator: GeneratorVersion }): Promise<void> {
  const schemas: MessageSchema[] = [];
  let errors = 0;
  for (const file of files) {
    const { schema, problems } = parseSchema(readText(file), file, { mode: "check", generator: options.generator });
    if (schema) schemas.push(schema);
    errors += problems.filter(({ severity }) => severity === "error").length;
    for (const problem of problems) await terminal.print(`${formatSchemaProblem(problem)}\n`);
  }
  // A single file doesn't need the request or response that belongs to it.
  const across = files.length > 1 ? checkSchemas(schemas) : [];
  errors += across.filter(({ severity }) => severity === "error").length;
  for (const problem of across) await terminal.print(`${formatSchemaProblem(problem)}\n`);
  const count = files.length === 1 ? "1 file" : `${files.length} files`;
  terminal.note(`${count} checked, ${errors === 0 ? "no errors" : errors === 1 ? "1 error" : `${errors} errors`}`);
  if (errors > 0) terminal.exitCode = 1;
}

function readText(file: string): string {
  const bytes = readFile(file, MAX_FILE_BYTES);
  expectKind(bytes, file, ["schema"]);
  return schemaText(bytes, file);
}
