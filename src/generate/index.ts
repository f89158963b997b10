/** Generates TypeScript codecs for the messages and versions that you choose. @module */

export { chooseMessages, parseVersions, type VersionChoice } from "./choose-messages.ts";
export { type GeneratedFile, generateTs } from "./generate-ts.ts";
export { versionTypes } from "./version-types.ts";
export { generateWireshark } from "./wireshark/generate-wireshark.ts";
