import { formatVersions } from "../../../core/catalog/index.ts";
import type { CrcMistake, Finding, Found, Misfit } from "../../../core/trace/index.ts";
import { hex32 } from "../../../core/wire/index.ts";
import { counted } from "./values.ts";

/** Describes a finding in a sentence, without its path. */
export function findingText(finding: Finding): string {
  switch (finding.code) {
    case "overlong-varint":
      return `a varint of ${finding.size} bytes, although ${finding.shortest} would be enough`;
    case "odd-bool":
      return `a bool of ${finding.value} is read as true; writers use 1`;
    case "odd-null":
      return `a length of ${finding.length} is read as null; writers use -1`;
    case "odd-presence":
      return `${finding.value} is read as ${finding.isNull ? "null" : "present"}; writers use 1`;
    case "broken-utf8":
      return "not UTF-8; broken bytes are shown as U+FFFD";
    case "repeated-tag":
      return `tag ${finding.tag} occurs twice; the last one counts`;
    case "unordered-tag":
      return `tag ${finding.tag} comes after tag ${finding.previous}; tags should be in ascending order`;
    case "wrong-tag-size":
      return `its size is ${finding.size} bytes, but its value takes ${finding.actual}`;
    case "wrong-crc":
      return `the CRC is wrong: computed ${hex32(finding.computed)}${mistakeText(finding.mistake)}`;
    case "wrong-last-offset-delta":
      return `expected ${finding.expected} for these records, got ${finding.actual}`;
    case "wrong-lz4-checksum":
      return `the lz4 checksum is ${hex32(finding.stored)}, computed ${hex32(finding.computed)}; Kafka doesn't check it`;
    case "error":
      return finding.error.reason;
    case "not-opened":
      return `not a readable ${finding.as}: ${misfitText(finding.misfit)}`;
    case "unknown-type":
      return finding.of === "coordinator-key"
        ? `no key of this topic has type ${finding.type}`
        : `no metadata record has the key ${finding.type}`;
    case "unknown-framing":
      return `unknown framing: version ${finding.version}`;
    case "nested-envelope":
      return "a request inside another envelope, which Kafka rejects";
    case "not-loaded":
      return `compressed with ${finding.compression}, which is not loaded`;
    case "newer-version":
      return `read as version ${finding.readAs}, the newest known`;
    case "older-fields":
      return `only the fields of version ${finding.readAs} follow, so Kafka's Java code can't read it`;
    case "more-than-version":
      return `not in version ${finding.version}`;
    case "assumed":
      return finding.topic === undefined
        ? "the group's type is unknown, but all bytes match the consumer protocol"
        : `the topic is unknown, but all bytes match ${finding.topic}`;
    case "truncated-batch":
      return finding.size === undefined
        ? `truncated: ${counted(finding.left, "byte")} of a batch`
        : `truncated: ${finding.left} of ${finding.size} bytes of a batch`;
  }
}

/** Returns a finding with its path, on a separate line. */
export function foundText({ path, finding }: Found): string {
  const text = findingText(finding);
  return path === "" ? text : `${path}: ${text}`;
}

function mistakeText(mistake: CrcMistake | undefined): string {
  switch (mistake?.kind) {
    case undefined:
      return "";
    case "crc-32":
      return "; this is the CRC-32 of the same bytes, expected the CRC-32C";
    case "starts-at":
      return `; this is the CRC-32C from ${mistake.field} on, expected it from attributes on`;
    case "byte-order":
      return "; its bytes are in the wrong order";
  }
}

function misfitText(misfit: Misfit): string {
  switch (misfit.kind) {
    case "too-short":
      return "too few bytes";
    case "version": {
      const known = misfit.known ? `, known are ${formatVersions(misfit.known)}` : "";
      return `unknown version ${misfit.version}${known}`;
    }
    case "error":
      return misfit.error.message;
    case "leftover":
      return `${counted(misfit.count, "byte")} left after it`;
  }
}
