/** Decides what a name means, as people copy it from code, logs and Wireshark. @module */

export { findRequestHeader, simplify, type Version } from "./readings.ts";
export { createNameResolver, type KnownName, type NameMatch, type NameResolver } from "./resolve-name.ts";
