import { type Catalog, formatVersions } from "../../core/catalog/index.ts";
import { TAGGED_FIELDS } from "../../core/codec/index.ts";
import { type Node, type NodeBudget, nodesAt, pathOf } from "../../core/trace/index.ts";
import { type ByteEdit, Reader } from "../../core/wire/index.ts";
import type { DecodedBytes, Reading, Verdict } from "../explanation/index.ts";
import { counted, foundText } from "../render/index.ts";
import type { Candidate } from "./candidates.ts";
import { decodeReading } from "./decode-reading.ts";
import { applyFix, fixOf } from "./fix.ts";
import { selfCountFaults } from "./self-count-faults.ts";

const MAX_FINDINGS = 3;
/** If more bytes are missing at the end, no fix is offered. */
const MOST_ADDED = 8;

/**
 * Describes the faults of a candidate, and the change that corrects them, if the changed bytes decode.
 * @param isCut whether the paste lacks bytes of this message
 */
export function faultsOf(
  catalog: Catalog,
  candidate: Candidate,
  reading: Reading,
  decoded: DecodedBytes,
  budget: NodeBudget,
  isCut: boolean,
): Pick<Verdict, "faults" | "fix"> {
  const { size, rest = Number.NaN, edit = endOf(decoded.bytes, rest) } = candidate.faults;
  const { bytes } = decoded;
  const faults = otherVersion(catalog, reading, bytes);
  const said = size && new Reader(bytes).int32();
  const own = bytes.length - 4;
  if ((size === "truncated" && said !== own) || (isCut && said !== undefined && said > own)) {
    faults.push(`Truncated: the size is ${said}, but only ${counted(own, "byte")} follow.`);
    return { faults: [...faults, ...decodingFaults({ ...decoded, error: undefined })] };
  }
  if (isCut && rest < 0)
    return { faults: [...faults, `Truncated: the text has only ${counted(bytes.length, "byte")} of the message.`] };
  const sizeText = (expected: number): string[] =>
    size && said !== own ? [`The size ${size === "is 0" ? "is wrong" : size}: expected ${expected}, got ${said}.`] : [];
  const lengths = edit ? undefined : selfCountFaults(catalog, reading, decoded, candidate.faults.lengths ?? [], budget);
  if (lengths) {
    const others = lengths.fixed ? decodingFaults(lengths.fixed) : [];
    return { faults: [...faults, ...lengths.faults, ...sizeText(own), ...others], fix: lengths.fix };
  }
  const fix =
    said !== own && (edit || rest === 0) ? fixOf(bytes, edit, candidate.framing === "size and header") : undefined;
  const fixed = fix && decodeReading(catalog, reading, applyFix(bytes, fix), budget);
  const isFixed = fixed && !fixed.error;
  for (const text of sizeText(isFixed ? fixed.bytes.length - 4 : own)) faults.push(text);
  if (!isFixed) return { faults: [...faults, ...decodingFaults(decoded)] };
  // The size follows from the change, so the change comes first.
  if (edit) faults.unshift(editText(fixed.root, edit, reading));
  return { faults: [...faults, ...decodingFaults(fixed)], fix };
}

/** Says where decoding stopped, and the first things that it noticed. */
export function decodingFaults({ error, findings }: DecodedBytes): string[] {
  const faults = findings.filter(({ finding }) => finding.code !== "error" || finding.error !== error).map(foundText);
  if (error)
    faults.unshift(
      `At byte 0x${(error.byteOffset ?? 0).toString(16)}${error.path ? ` (${error.path})` : ""}: ${error.reason}.`,
    );
  const more = faults.splice(MAX_FINDINGS).length;
  return more > 0 ? [...faults, `${more} more like this.`] : faults;
}

/** The change that corrects the end of a message: bytes that are left, or a few that are missing. */
function endOf({ length }: Uint8Array, rest: number): ByteEdit | undefined {
  if (rest > 0) return { at: length - rest, remove: rest, insert: new Uint8Array(0) };
  return rest < 0 && rest >= -MOST_ADDED ? { at: length, remove: 0, insert: new Uint8Array(-rest) } : undefined;
}

function otherVersion(catalog: Catalog, reading: Reading, bytes: Uint8Array): string[] {
  if (reading.kind !== "frame" || reading.direction !== "request") return [];
  const said = new Reader(bytes, reading.sizePrefix ? 6 : 2).int16();
  if (said === reading.version) return [];
  const versions = catalog.versions(catalog.api(reading.api).request.name);
  const own = versions.includes(said)
    ? `the body is v${reading.version}`
    : `${reading.api} has versions ${formatVersions(versions)}`;
  return [`The header says v${said}, but ${own}.`];
}

/** @param root the tree of the corrected bytes */
function editText(root: Node, { at, remove, insert }: ByteEdit, reading: Reading): string {
  const place = `at byte 0x${at.toString(16)}`;
  const field = fieldAt(root, at);
  if (remove === 0) return `${counted(insert.length, "byte")} missing ${place} (${field}).`;
  if (insert.length > 0)
    return `Wrong length ${place} (${field}).${insert.length === 1 ? " Write the length plus one, as a varint." : ""}`;
  const extra = `${counted(remove, "byte")} too many ${place}`;
  if (reading.kind !== "frame" || reading.headerVersion > 0 || remove !== 1 || at !== root.children.at(-1)?.start)
    return `${extra} (${at < root.end ? `before ${field}` : "after the message"}).`;
  const which =
    reading.api === "ApiVersions" ? "ApiVersions responses never" : `${reading.api} v${reading.version} doesn't`;
  return `${extra}: ${which} have tagged fields in the header.`;
}

function fieldAt(root: Node, at: number): string {
  const chain = nodesAt(root, at);
  const leaf = chain.pop();
  const path = (leaf && pathOf(chain, leaf)) || "the message";
  if (leaf?.of !== TAGGED_FIELDS) return path;
  return `tagged fields of ${chain.some(({ of }) => of.kind === "header") ? "the header" : path}`;
}
