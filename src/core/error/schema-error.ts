import { KwireError } from "./kwire-error.ts";

/** A problem in a schema file. */
export interface SchemaProblem {
  severity: "error" | "warning";
  /** Name of the file, as you passed it. */
  file: string;
  /** Line, from 1. */
  line: number;
  /** Column in UTF-16 code units, from 1. */
  column: number;
  /** JSON path of the value: `/fields/2/type`; `/` is the whole file. */
  path: string;
  text: string;
}

/** Writes a problem as `file:line:col: /path: text`. */
export function formatSchemaProblem(problem: SchemaProblem): string {
  const { file, line, column, path, text, severity } = problem;
  return `${file}:${line}:${column}: ${path}: ${severity === "warning" ? "warning: " : ""}${text}`;
}

/** The error for an invalid schema. `problems` has all errors, in file order. */
export class SchemaError extends KwireError {
  override name = "SchemaError";
  readonly problems: readonly SchemaProblem[];

  constructor(problems: readonly SchemaProblem[]) {
    super(problems.map(formatSchemaProblem).join("\n"), { code: "schema" });
    this.problems = problems;
  }
}
