/** Kafka's messages, APIs, errors and releases, and the versions that a client and a server have in common. @module */

export type { ApiError, ApiGuide, PackedApiError, ReleaseRange } from "./api-guide.ts";
export { API_KEYS } from "./api-keys.ts";
export { type Api, Catalog, type Direction, formatVersions, headerVersionOf } from "./catalog.ts";
export { closestNames } from "./closest-names.ts";
export { findCopiedApi, findCopiedError, nameApi, nameError, resolveApi, resolveMessageName } from "./copied-names.ts";
export { defaultCatalog, extendCatalog, provideWords, releaseCatalog } from "./default-catalog.ts";
export { defaultVersionOf } from "./default-version.ts";
export type { ErrorCodeFact } from "./error-code-fact.ts";
export { checkFixedHeaders } from "./fixed-headers.ts";
export { requestHeaderVersion, responseHeaderVersion } from "./header-version.ts";
export type { Kip } from "./links.ts";
export { schemaCatalog } from "./load-schemas.ts";
export { MessageHistory, type SchemaForm, type VersionReleases } from "./message-history.ts";
export { type NamedValues, nameOfValue } from "./named-values.ts";
export { mayBeNewerVersion } from "./newer-version.ts";
export type { CatalogTexts, PackedField, PackedSchema } from "./packed-catalog.ts";
export { type ApiHistory, type ApiPast, apiHistory, type Listener } from "./releases/api-history.ts";
export { guessRelease, nearestGuesses, type ReleaseGuess } from "./releases/guess-release.ts";
export { cautions, type Negotiated, negotiate } from "./releases/negotiate.ts";
export { describePatchGap, hasPatchGap, isInPatchGap, PATCH_GAP } from "./releases/patch-gap.ts";
export { type MatrixCell, type MatrixRow, releaseMatrix } from "./releases/release-matrix.ts";
export {
  type ApiVersionRanges,
  advertisedVersions,
  BROKERS,
  findRelease,
  isSameRanges,
  listenersOf,
  supportedVersions,
} from "./releases/supported-versions.ts";
export { unpackSchema } from "./unpack-schema.ts";
export { prefixOfMessage, versionPrefix } from "./version-prefix.ts";
