export {
  /** @deprecated Internal, with no replacement. */
  chooseMessages,
  /** @deprecated Internal, with no replacement. */
  type GeneratedFile,
  /** @deprecated Internal, with no replacement. */
  type GeneratedMessage,
  /** @deprecated Internal, with no replacement. */
  type GenerateTsOptions,
  /** @deprecated Use `kwire generate ts`. */
  generateTs,
  /** @deprecated Internal, with no replacement. */
  parseVersions,
  /** @deprecated Internal, with no replacement. */
  type VersionChoice,
  /** @deprecated Internal, with no replacement. */
  versionTypes,
} from "../../generate/index.ts";
