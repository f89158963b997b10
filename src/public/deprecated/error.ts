export {
  /** @deprecated Import it from `kafka-wire`. */
  type ErrorCode,
  /** @deprecated Import it from `kafka-wire/schema`. */
  formatSchemaProblem,
  /** @deprecated Import it from `kafka-wire`. */
  KwireError,
  /** @deprecated Internal, with no replacement. */
  type KwireErrorOptions,
  /** @deprecated Internal, with no replacement. */
  leftoverError,
  /** @deprecated Import it from `kafka-wire/schema`. */
  SchemaError,
  /** @deprecated Import it from `kafka-wire/schema`. */
  type SchemaProblem,
  /** @deprecated Import it from `kafka-wire`. */
  WireError,
  /** @deprecated Internal, with no replacement. */
  type WireErrorOptions,
} from "../../core/error/index.ts";
