import { statSync } from "node:fs";
import { type Catalog, defaultCatalog } from "../../core/catalog/index.ts";
import { readInput } from "../../inspect/input/index.ts";
import { readStart } from "../../live/folders/index.ts";
import { isVersion } from "../commands/arguments.ts";
import { type FileKind, findFileKind, HEAD_BYTES } from "../io/file-kind.ts";
import { readBytesArgument, readHexDigits } from "../io/input.ts";
import { findMeanings } from "./find-meanings.ts";
import type { Meaning } from "./meaning.ts";

/** An argument, and what it is. */
export interface Identified {
  kind: "bytes" | "json" | "address" | "release" | "version" | "file" | "name" | "word";
  /** As a command takes it. */
  text: string;
  /** What a name can mean. */
  meanings?: readonly Meaning[];
  content?: FileKind | "folder" | "program" | undefined;
  /** Whether it is JSON that isn't a list of bytes. */
  isPlainJson?: boolean;
}

const ADDRESS = /^(?:(?:\w[\w.-]*|\[[\da-f:]+\]):\d{2,5}|localhost|\d{1,3}(?:\.\d{1,3}){3})$/i;
/** No name has more words. */
const MAX_NAME_WORDS = 8;

/** Finds out what arguments are. Neighbours can be one name, or one run of bytes. It never uses the network. */
export function identify(catalog: Catalog, args: readonly string[]): Identified[] {
  const found: Identified[] = [];
  for (let start = 0; start < args.length;) {
    const rest = args.slice(start);
    const [next, count] = takeSeveral(catalog, rest) ?? [identifyOne(catalog, rest[0]!), 1];
    // After a name, a number is a version. Elsewhere, it's an API key or an error code.
    const isAfterName = found.some(({ meanings }) => meanings?.some(({ subject }) => subject));
    const { kind, text } = next;
    const isAfterVersion = isAfterName && found.at(-1)?.kind === "version";
    if (isAfterName && looksLikeVersion(text)) found.push({ kind: "version", text });
    else if (isAfterVersion && kind === "word" && readHexDigits(text)) found.push({ kind: "bytes", text });
    else found.push(next);
    start += count;
  }
  return found;
}

/** A number with leading zeros is more likely hex. */
function looksLikeVersion(text: string): boolean {
  return isVersion(text) && !/^0\d/.test(text);
}

function takeSeveral(catalog: Catalog, args: readonly string[]): [Identified, number] | undefined {
  const groupCount = [...args, ""].findIndex((arg) => !/^(?:0x)?(?:[\da-f]{2})+,?$/i.test(arg));
  if (groupCount >= 4) return [{ kind: "bytes", text: args.slice(0, groupCount).join(" ") }, groupCount];
  for (let count = Math.min(MAX_NAME_WORDS, args.length); count > 1; count--) {
    const text = args.slice(0, count).join(" ");
    const meanings = findMeanings(catalog, text);
    if (meanings.length > 0) return [{ kind: "name", text, meanings }, count];
  }
  return undefined;
}

function identifyOne(catalog: Catalog, text: string): Identified {
  const release = text.replace(/^v?([1-9]\d*\.\d+)(?:\.\d+)?$/, "$1");
  if (defaultCatalog().history!.releases.includes(release)) return { kind: "release", text: release };
  const meanings = findMeanings(catalog, text);
  const content = inspectFile(text);
  if (content && (meanings.length === 0 || /[./\\]/.test(text))) return { kind: "file", text, ...content };
  if (meanings.length > 0 && !/^(?:latest$|\.{0,2}\/)/i.test(text)) return { kind: "name", text, meanings };
  if (looksLikeVersion(text) || /^latest$/i.test(text)) return { kind: "version", text };
  if (/^\s*\{/.test(text)) return identifyObject(text);
  const hosts = text.replace(/^(?:kafka|tcp|plaintext):\/\//i, "").split(",");
  if (hosts.every((host) => ADDRESS.test(host)))
    return { kind: "address", text: hosts.map((host) => (host.includes(":") ? host : `${host}:9092`)).join(",") };
  if (readBytesArgument(text)) return { kind: "bytes", text };
  // The command that reads a missing file says so.
  const isPath = /^\.{0,2}[/\\]|\.(?:bin|hex|json|log|pcap\w*|txt|gz)$/.test(text);
  return isPath
    ? { kind: "file", text, content: text.includes(".pcap") ? "capture" : undefined }
    : { kind: "word", text };
}

/** Node's Buffers and C's arrays have braces too. JSON that lost its quotes in a shell is still JSON. */
function identifyObject(text: string): Identified {
  const isBytes = /^\s*\{\s*(?:"type"|"?\d)/.test(text) && readBytesArgument(text) !== undefined;
  return { kind: isBytes ? "bytes" : "json", text, isPlainJson: readInput(text).kind === "json" };
}

/** Returns undefined if there is no such file. A pipe or a device isn't opened, because that can block. */
function inspectFile(path: string): Pick<Identified, "content" | "isPlainJson"> | undefined {
  try {
    const stats = statSync(path);
    if (!stats.isFile()) return { content: stats.isDirectory() ? "folder" : undefined };
    const start = readStart(path, HEAD_BYTES);
    const content = findFileKind(start) ?? (stats.mode & 0o100 ? "program" : undefined);
    return { content, isPlainJson: readInput(start).kind === "json" };
  } catch {
    return undefined;
  }
}
