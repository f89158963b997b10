/** @deprecated See docs/upgrading.md. */
export {
  type ErrorCode,
  formatSchemaProblem,
  KwireError,
  type KwireErrorOptions,
  leftoverError,
  SchemaError,
  type SchemaProblem,
  WireError,
  type WireErrorOptions,
} from "../../core/error/index.ts";
