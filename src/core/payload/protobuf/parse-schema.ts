import { fromBase64 } from "../../wire/index.ts";
import { brokenSchema, type NamedSchema, type SchemaFiles, textOf } from "../schema-source.ts";
import { printableName, quote } from "../text.ts";
import { BUILT_IN_FILES, BUILT_IN_IMPORT } from "./built-in.ts";
import type { ProtoFile } from "./declarations.ts";
import { Linker } from "./link.ts";
import { parseDescriptor } from "./parse-descriptor.ts";
import { parseProtoText } from "./parse-text.ts";
import type { MessageTree, ProtoMessage, ProtoSchema } from "./types.ts";

/**
 * Parses a Protobuf schema with its imports.
 * @param messageName name of a message in any of its files, with or without its package. The first one by default.
 * @throws KwireError `schema`
 */
export function parseProtobufSchema(sources: SchemaFiles, messageName: string | undefined): ProtoSchema {
  const { files, missing } = parseWithImports(sources);
  const linker = new Linker([...files, ...BUILT_IN_FILES]);
  const messages = linker.trees[0]!;
  const own = messagesIn(messages);
  const { name } = sources.main;
  const message =
    messageName === undefined
      ? own[0]
      : findMessage(name, messageName, own, linker.trees.slice(1, files.length).flatMap(messagesIn));
  if (!message) throw brokenSchema(name, "", "expected a message, got a file without any");
  linker.link([message, ...own]);
  const messageNames = own.map(({ fullName }) => fullName);
  const schema: ProtoSchema = { format: "protobuf", messages, messageNames, message };
  if (!linker.unknown) return schema;
  const { file, place, typeName } = linker.unknown;
  const fix =
    missing.length === 0 ? "" : `. Add the missing import: ${missing.slice(0, 3).map(printableName).join(", ")}`;
  const reason = `unknown type ${quote(typeName)}, so this field is shown by its numbers${fix}`;
  return { ...schema, gap: brokenSchema(file, printableName(place), reason).message };
}

function parseWithImports(sources: SchemaFiles): { files: ProtoFile[]; missing: string[] } {
  const { main, references, others, admit, readImport } = sources;
  const files: ProtoFile[] = [];
  const added = new Set<NamedSchema>();
  const names = new Set<string>();
  const add = (source: NamedSchema): void => {
    if (added.has(source)) return;
    added.add(source);
    admit(source);
    for (const file of parseFile(source).toReversed()) {
      files.push(file);
      names.add(file.name);
    }
  };
  for (const source of [main, ...references]) add(source);
  const findImport = importFinder(others);
  const missing: string[] = [];
  for (const { imports } of files)
    for (const path of imports) {
      if (names.has(path)) continue;
      names.add(path);
      const source = readImport?.(path) ?? findImport(path);
      if (source) add(source);
      else if (!BUILT_IN_IMPORT.test(path)) missing.push(path);
    }
  return { files, missing };
}

/** Finds a file by the end of its path, or else by its name alone, because a dropped file has no folder. */
function importFinder(files: readonly NamedSchema[]): (path: string) => NamedSchema | undefined {
  const byName = new Map(files.map((file) => [file.name, file]));
  const byEnd = new Map(files.toReversed().flatMap((file) => endsOf(file.name).map((end) => [end, file] as const)));
  return (path) =>
    byName.get(path) ??
    byEnd.get(path) ??
    endsOf(path)
      .map((end) => byName.get(end))
      .find(Boolean);
}

/** Returns `b/c` and `c` for `a/b/c`. No real path has more parts than it looks at. */
function endsOf(path: string): string[] {
  const parts = path.split("/").slice(1).slice(-20);
  return parts.map((_, i) => parts.slice(i).join("/"));
}

function parseFile(file: NamedSchema): ProtoFile[] {
  const { name, content } = file;
  if (typeof content !== "string" && isDescriptor(content)) return parseDescriptor(name, content);
  const text = textOf(file);
  const decoded = /[^\w+/=\r\n]/.test(text) ? undefined : fromBase64(text.replace(/[\r\n]+/g, ""));
  return decoded && isDescriptor(decoded) ? parseDescriptor(name, decoded) : [parseProtoText(name, text)];
}

/** A descriptor starts with field 1, 2 or 4, and its tags and lengths include control characters. */
function isDescriptor(bytes: Uint8Array): boolean {
  return [0x0a, 0x12, 0x22].includes(bytes[0]!) && bytes.some((byte) => byte < 0x09 || (byte > 0x0d && byte < 0x20));
}

/** A full name comes first, then the end of a name in the schema's own file, then in exactly one other file. */
function findMessage(file: string, name: string, own: ProtoMessage[], imported: ProtoMessage[]): ProtoMessage {
  const all = [...own, ...imported];
  const hasEnd = ({ fullName }: ProtoMessage): boolean => fullName.endsWith(`.${name}`);
  const near = imported.filter(hasEnd);
  const found =
    all.find(({ fullName }) => fullName === name.replace(/^\./, "")) ??
    own.find(hasEnd) ??
    (near.length === 1 ? near[0] : undefined);
  if (found) return found;
  const choices = near.length > 0 ? near : all;
  if (choices.length === 0) throw brokenSchema(file, "", "expected a message, got a file without any");
  const names = choices.slice(0, 10).map(({ fullName }) => printableName(fullName));
  const more = choices.length > names.length ? ", …" : "";
  throw brokenSchema(file, "", `expected one of the messages ${names.join(", ")}${more}, got ${quote(name)}`);
}

function messagesIn(trees: readonly MessageTree[]): ProtoMessage[] {
  const messages: ProtoMessage[] = [];
  const add = ({ message, nested }: MessageTree): void => {
    if (!message.isMapEntry) messages.push(message);
    nested.forEach(add);
  };
  trees.forEach(add);
  return messages;
}
