import { existsSync, fstatSync, statSync } from "node:fs";
import type { Catalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { decodeStrictly } from "../../core/text/index.ts";
import { joinBytes } from "../../core/wire/index.ts";
import { isShortened, MAX_TEXT_LENGTH, readInput as readFormat } from "../../inspect/input/index.ts";
import { spellNameOrFile, usage, versionOf } from "../commands/arguments.ts";
import { expectKind, type FileKind } from "./file-kind.ts";
import { readBounded, readCopies, tooLongError } from "./read-bounded.ts";
import type { Terminal } from "./terminal.ts";

/** Name of standard input in errors. */
export const STANDARD_INPUT = "standard input";

/** Minimum length of an argument that is bytes in any position. Short numbers and words are valid hex or base64 too. */
export const MIN_BYTES_TEXT = 8;

/** Maximum length of an array of bytes on every platform. */
export const MAX_INPUT_BYTES: number = 2 ** 31 - 1;

/**
 * Reads a whole file with a small limit.
 * @throws KwireError `file` if it can't be read, `limit` if it is too long
 */
export function readFile(path: string, maxBytes: number): Uint8Array {
  try {
    return readBounded(path, maxBytes);
  } catch (error) {
    if (error instanceof KwireError) throw error;
    throw fileError(path, error as Error);
  }
}

/** Returns the error for a file that the system can't read. */
export function fileError(path: string, cause: Error & { code?: unknown }): KwireError {
  const { code, message } = cause;
  const reason = code === "ENOENT" ? "no such file" : code === "EISDIR" ? "it is a directory" : message;
  return new KwireError(reason, { code: "file", location: path, cause });
}

/**
 * Returns the text of a file of this kind, or with `-` of standard input.
 * @throws KwireError if it is for another command, or isn't UTF-8 or UTF-16
 */
export function textOfFile(bytes: Uint8Array, file: string, kind: FileKind): string {
  expectKind(bytes, file, [kind]);
  return inFile(file, () => decodeStrictly(bytes));
}

/**
 * Interprets the arguments `[name] [version] [file]` of a command. A name that isn't in the catalogue is a file.
 * @throws KwireError `unknown-message` if there is no such file either, `usage` if the version isn't a number
 */
export function findInput(
  catalog: Catalog,
  command: string,
  args: readonly (string | undefined)[],
): { name?: string; version?: number; file: string } {
  const [first, second, third, extra] = spellNameOrFile(
    catalog,
    args.filter((arg) => arg !== undefined),
  );
  if (extra !== undefined) throw usage(command, `${args[0]} has its version, so expected only a file after it`);
  if (first === undefined || first === "-") return { file: "-" };
  if (catalog.findApi(first) ?? catalog.findMessage(first)) {
    const version = second === undefined ? {} : { version: versionOf(command, second) };
    return { name: first, ...version, file: third ?? "-" };
  }
  // Names have no dots or slashes. For other text, the catalogue's error lists similar names.
  const isFile = /[./\\]/.test(first) || existsSync(first);
  if (!isFile) catalog.api(first);
  if (second !== undefined) throw usage(command, `${first}: the file comes last, after the name and version`);
  return { file: first };
}

/** Returns the bytes that an argument spells, in any format. A file's name spells none. */
export function readBytesArgument(text: string): Uint8Array | undefined {
  if (text.length < MIN_BYTES_TEXT || !/^[\da-f]+$|\d[ ,]{0,2}\d|AA/.test(text) || existsSync(text)) return undefined;
  const reading = readFormat(text);
  if (reading.kind !== "bytes" || reading.error || reading.more.length > 0 || reading.notes.length > 0)
    return undefined;
  const mayBeName = /base64/i.test(reading.format) && !/^AA|=$/.test(text);
  return mayBeName || text.includes(".") ? undefined : reading.bytes;
}

/** Returns the digits of an argument that is plain hex, also if one is missing. A file's name has none. */
export function readHexDigits(text: string): string | undefined {
  const groups = text.replace(/^0x/i, "").split(" ");
  if (!groups.every((group) => /^[\da-f]+$/i.test(group)) || existsSync(text)) return undefined;
  // `1 2` isn't the byte 0x12.
  return groups.filter((group) => group.length % 2 === 1).length > 1 ? undefined : groups.join("");
}

/** Above this length, an input's start is checked before the rest is read. No text that spells bytes is longer in UTF-8. */
export const LONG_INPUT_BYTES: number = 3 * (MAX_TEXT_LENGTH + 1);
/** Length of the start that is checked. */
export const START_BYTES: number = 1 << 20;

/** Gets the start of a long input, and throws if that can't succeed. It can return a limit for the input's length. */
export type StartCheck = (start: Uint8Array) => Promise<number | undefined> | undefined;

/** Reads a whole file, or with `-` standard input. */
export function readInput(terminal: Terminal, file: string, what: string, checkStart: StartCheck): Promise<Uint8Array> {
  const chunks = file === "-" ? terminal.chunks(what) : readFileChunks(file);
  return joinInput(chunks, file, findInputSize(terminal, file), checkStart);
}

/** Returns the size of a file, or with `-` of the file on standard input. Returns undefined for a pipe or a device. */
export function findInputSize(terminal: Terminal, file: string): number | undefined {
  const source = file === "-" ? terminal.inputDescriptor : file;
  if (source === undefined) return undefined;
  try {
    const stats = typeof source === "number" ? fstatSync(source) : statSync(source);
    return stats.isFile() || stats.isDirectory() ? stats.size : undefined;
  } catch {
    // Reading the file reports it.
    return 0;
  }
}

/**
 * Joins the chunks of an input, unless its start or its length rules it out.
 * @param fileSize the length, if it's known in advance
 * @throws KwireError `limit`, or the error of `checkStart`
 */
export async function joinInput(
  source: Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  file: string,
  fileSize: number | undefined,
  checkStart: StartCheck,
): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let maxBytes: number | undefined;
  let readCount = 0;
  for await (const chunk of source) {
    chunks.push(chunk);
    readCount += chunk.length;
    const length = Math.max(readCount, fileSize ?? 0);
    if (length <= LONG_INPUT_BYTES || readCount < START_BYTES) continue;
    maxBytes ??= (await checkStart(Buffer.concat(chunks, START_BYTES))) ?? MAX_INPUT_BYTES;
    if (length > maxBytes) throw tooLongError(file === "-" ? STANDARD_INPUT : file, maxBytes);
  }
  return joinBytes(chunks);
}

function* readFileChunks(path: string): Iterable<Uint8Array> {
  try {
    yield* readCopies(path);
  } catch (error) {
    throw fileError(path, error as Error);
  }
}

/**
 * Reads the content of a file, or of standard input. Errors say which.
 * @param advice the hint for errors without one
 */
export function inFile<T>(file: string, read: () => T, advice?: string): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    const { reason, code, hint = advice, location } = error;
    const place = [file === "-" ? STANDARD_INPUT : file, location].filter(Boolean).join(", ");
    throw new KwireError(reason, { code, hint, location: place, cause: error });
  }
}

/**
 * Returns the pieces of bytes in an input, in any format. Notes about them go to standard error.
 * @param file where the input is from, `-` for standard input
 * @throws KwireError `syntax` if it has no bytes or has a mistake in them, `truncated` if it is empty
 */
export function piecesOf(terminal: Terminal, input: Uint8Array, file: string): Uint8Array[] {
  const location = file === "-" ? STANDARD_INPUT : file;
  if (input.length === 0) throw new KwireError("expected bytes, got nothing", { code: "truncated", location });
  const reading = readFormat(input);
  const isJson = reading.kind === "json";
  if (reading.kind !== "bytes")
    throw new KwireError(`no bytes found in this text: ${isJson ? "it is JSON" : reading.reason}`, {
      code: "syntax",
      location,
      hint: isJson ? "kwire encode writes bytes from JSON" : "kwire explain reads logs and other texts",
    });
  if (reading.error) throw new KwireError(reading.error.message, { code: "syntax", location });
  terminal.hasShortenedInput = isShortened(reading);
  for (const note of reading.notes) terminal.note(`${location}: ${note}`);
  for (const { format } of reading.others)
    terminal.note(`${location}: read as ${reading.format}; it could also be ${format}`);
  return [reading.bytes, ...reading.more];
}
