import { joinBytes, Reader } from "../../core/wire/index.ts";
import { MAX_PARTS, type Spelled } from "./reading.ts";
import { unescaped } from "./unescape.ts";

/** The start of a line of strace: the thread, then a call with its file descriptor, or the rest of an unfinished call. */
const CALL =
  /^(?:\[pid )? {0,9}(\d{1,9}\b(?![:.]))?[\]\d :.]{0,40}(<\.\.\. )?(read|recv|write|send)(?:v|from|to|msg)?(?:\((\d{1,9})| resumed>)/;
/** The data of a call, but not an address. Dots follow if strace shortened it. */
const DATA = /(?<=(?:iov_base=|, |\{|> ?)")((?:[^"\\]|\\.){0,1000000})"(\.\.\.)?/g;
/** A size and a correlation ID. */
const SMALLEST = 8;

/** The calls that make up one or more whole frames. */
interface Transfer {
  parts: Uint8Array[];
  /** The bytes of a size that is incomplete, and how many bytes the last frame lacks. */
  head: number[];
  missing: number;
  isCut: boolean;
}

/** Reads the output of strace. Clients read a frame in several calls, so those of each file descriptor are joined. */
export function readSystemCalls(text: string): Spelled | undefined {
  if (!/\) += \d/.test(text)) return undefined;
  const transfers: Transfer[] = [];
  const open = new Map<string, Transfer>();
  const descriptors = new Map<string | undefined, string>();
  for (const line of text.split("\n")) {
    const [call, thread, , verb, descriptor = descriptors.get(thread)] = CALL.exec(line) ?? [];
    if (!call || transfers.length > MAX_PARTS) continue;
    descriptors.set(thread, descriptor!);
    const { bytes, size } = dataOf(line);
    if (size <= 0 || bytes.length === 0) continue;
    const key = `${descriptor} ${verb![0] === "r"}`;
    // The size of a frame begins with a zero.
    if (!open.has(key) && bytes[0] !== 0) continue;
    const transfer = open.get(key) ?? { parts: [], head: [], missing: 0, isCut: false };
    if (!open.has(key)) transfers.push(transfer);
    if (add(transfer, bytes, size)) open.delete(key);
    else open.set(key, transfer);
  }
  const [bytes, ...more] = transfers.map(({ parts }) => joinBytes(parts)).filter(({ length }) => length >= SMALLEST);
  const notes = transfers.some(({ isCut }) => isCut) ? ["strace shortened some strings: run it with -s 100000"] : [];
  return bytes && { bytes, more, notes, format: "strace output" };
}

/** Returns the bytes that a line shows, and how many the call transferred. */
function dataOf(line: string): { bytes: Uint8Array; size: number } {
  const parts: Uint8Array[] = [];
  for (const { index, 1: content, 2: dots } of line.matchAll(DATA)) {
    parts.push(unescaped(line, index, content!.length, { isLatin: false }).bytes);
    if (dots) break;
  }
  const bytes = joinBytes(parts);
  const size = Number(/\) += (-?\d+)/.exec(line.slice(line.lastIndexOf('"') + 1))?.[1] ?? bytes.length);
  return { bytes: bytes.subarray(0, size), size };
}

/** Returns whether the transfer ends with a frame. */
function add(transfer: Transfer, bytes: Uint8Array, size: number): boolean {
  if (!transfer.isCut) transfer.parts.push(bytes);
  transfer.isCut ||= bytes.length < size;
  let at = transfer.missing;
  while (at < bytes.length)
    if (transfer.head.push(bytes[at++]!) === 4)
      at += Math.max(new Reader(Uint8Array.from(transfer.head.splice(0))).int32(), 0);
  transfer.missing = Math.max(at - size, 0);
  return transfer.missing === 0 && transfer.head.length === 0;
}
