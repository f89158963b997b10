import { Reader } from "../../core/wire/index.ts";
import type { Expected, Verdict } from "../explanation/index.ts";
import type { Hint } from "./candidates.ts";

const UNSUPPORTED_VERSION = 35;
/** The bytes of an ApiVersions v0 response before its first API, and those of each API. */
const BEFORE_APIS = 6;
const PER_API = 6;

/**
 * Whether bytes are the response of a broker that doesn't know the request's version of ApiVersions. That has v0 and an error.
 * @source KIP-511
 */
export function isApiVersionsFallback({ name, direction }: Expected, bytes: Uint8Array): boolean {
  const hasBodyAt = (start: number): boolean => {
    if (bytes.length < start + BEFORE_APIS) return false;
    const reader = new Reader(bytes, start);
    return reader.int16() === UNSUPPORTED_VERSION && start + BEFORE_APIS + PER_API * reader.int32() === bytes.length;
  };
  return name === "ApiVersions" && direction !== "request" && [8, 4, 0].some(hasBodyAt);
}

/** Says why a fallback has another version than its request. */
export function describeFallback(version: number): string {
  return `The request is v${version}, but the response is v0: the broker doesn't support v${version}, so it responds in v0 with error 35.`;
}

/** A given version is binding. So a verdict on another message or version says so, and gets no fix. */
export function holdToExpected(verdict: Verdict, hint: Hint): Verdict {
  const { name, version, direction, trust } = hint;
  const { reading, names, kind, title, faults, decoded } = verdict;
  if (trust < 1 || (decoded && isApiVersionsFallback(hint, decoded.bytes))) return verdict;
  if (name === undefined || version === undefined || !reading || reading.kind === "records") return verdict;
  if (names?.[0] === name && reading.version === version && (kind === "message" || kind === (direction ?? kind)))
    return verdict;
  const expected = [name, direction, `v${version}`].filter(Boolean).join(" ");
  const fault = `Expected ${expected}, but the bytes ${faults.length > 0 ? "look more like" : "are a valid"} ${title}.`;
  return { ...verdict, faults: verdict.fix ? [fault] : [fault, ...faults], mistakes: undefined, fix: undefined };
}
