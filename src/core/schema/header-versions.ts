import { quote } from "./java-text.ts";
import { childPath, type JsonMember } from "./json-node.ts";
import { describe, readInteger } from "./json-values.ts";
import type { MessageSchema, MessageType } from "./message-schema.ts";
import type { SchemaPlace } from "./problem-list.ts";
import type { Properties } from "./properties.ts";
import type { ReadContext } from "./read-context.ts";
import { MAX_VERSION, VersionRange } from "./version-range.ts";

type HeaderRange = NonNullable<MessageSchema["headerVersions"]>[number];
type PlacedRange = HeaderRange & SchemaPlace;

/**
 * Reads `"headerVersions": { "0-1": "1", "2+": "2" }`. Returns undefined if it is missing or can't be read.
 * @source KAFKA-20923, `HeaderVersions`
 */
export function readHeaderVersions(
  context: ReadContext,
  properties: Properties,
  type: MessageType | undefined,
  validVersions: VersionRange | undefined,
): HeaderRange[] | undefined {
  const node = properties.node("headerVersions");
  if (!node || node.kind === "null") return undefined;
  const place = properties.at("headerVersions");
  if (type && type !== "request" && type !== "response")
    context.problems.error(place, `only a request or a response can have headerVersions, not a ${type}`);
  if (node.kind !== "object" || node.members.length === 0) {
    const got = node.kind === "object" ? "none" : describe(node);
    context.problems.error(place, `expected ranges such as { "0-1": "1", "2+": "2" }, got ${got}`);
    return undefined;
  }
  const ranges = node.members.flatMap((member) => readRange(context, member, place.path) ?? []);
  if (ranges.length < node.members.length) return undefined;
  ranges.sort((a, b) => a.versions.lowest - b.versions.lowest);
  checkOrder(context, ranges);
  if (validVersions?.isEmpty === false) checkStarts(context, ranges, validVersions.highest);
  return ranges.map(({ versions, headerVersion }) => ({ versions, headerVersion }));
}

function readRange({ problems }: ReadContext, member: JsonMember, parentPath: string): PlacedRange | undefined {
  const place = { range: member.nameRange, path: childPath(parentPath, member.name) };
  const versions = VersionRange.parse(member.name);
  const { value: headerVersion, fault } = readInteger(member.value, 0, MAX_VERSION);
  if (!versions || versions.isEmpty)
    problems.error(place, `expected a version range such as 3, 0-4 or 2+, got ${quote(member.name)}`);
  else if (headerVersion === undefined)
    problems.error(place, fault ?? `expected a header version, got ${describe(member.value)}`);
  else return { versions, headerVersion, ...place };
  return undefined;
}

/** Every version needs exactly one header, also a removed or a future one. A newer version never has an older header. */
function checkOrder({ problems }: ReadContext, ranges: readonly PlacedRange[]): void {
  for (const [i, range] of ranges.entries()) {
    const { versions, headerVersion } = range;
    const before = ranges[i - 1];
    const start = before ? before.versions.highest + 1 : 0;
    if (versions.lowest > start) {
      const gap = VersionRange.of(start, versions.lowest - 1);
      problems.error(range, `expected a range that starts at ${start}, got ${versions}: v${gap} has no header`);
    } else if (before && versions.lowest < start)
      problems.error(range, `expected one header for each version, but ${versions} overlaps ${before.versions}`);
    else if (before && headerVersion < before.headerVersion)
      problems.error(range, `expected header v${before.headerVersion} or later, got v${headerVersion}`);
    else if (i === ranges.length - 1 && !versions.isOpen)
      problems.error(range, `expected ${versions.lowest}+ as the last range, got ${versions}`);
  }
}

/** Kafka's generator refuses a range that no version uses yet. It changes no bytes, so kwire still loads the schema. */
function checkStarts({ problems, mode }: ReadContext, ranges: readonly PlacedRange[], highest: number): void {
  const unused = ranges.find(({ versions }) => versions.lowest > highest);
  if (!unused || mode === "load") return;
  problems.error(
    unused,
    `expected a range that starts at v${highest}, the highest valid version, or before, got ${unused.versions}`,
  );
}
