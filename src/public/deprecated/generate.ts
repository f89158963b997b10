/** @deprecated See docs/upgrading.md. */
export {
  chooseMessages,
  type GeneratedFile,
  type GeneratedMessage,
  type GenerateTsOptions,
  generateTs,
  parseVersions,
  type VersionChoice,
  versionTypes,
} from "../../generate/index.ts";
