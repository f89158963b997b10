import { deflateSync, Inflate } from "fflate";
import type { Direction } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { encodeUtf8, fromBase64Url, joinBytes, toBase64Url } from "../../core/wire/index.ts";
import type { Doc, Subject } from "./doc.ts";

/** Version of the link format. Other versions are rejected. */
const FORM = "1";
/** Limits the size, because a 3 KB link can contain megabytes of zeros, which would block a browser for minutes. */
export const MAX_LINK_BYTES: number = 256 << 10;
/** The limit that links once had. The workbench opens such a link if you confirm it. */
export const MAX_LARGE_LINK_BYTES: number = 16 << 20;
/** Maximum ratio between output and input of deflate. */
const MAX_RATIO = 1032;

/** The message that somebody expects in the bytes. */
export interface ExpectedMessage {
  /** The name of an API or of a message. */
  name?: string | undefined;
  version?: number | undefined;
  /** Which parts the bytes have. A link doesn't need it, because its subject says that. */
  framing?: "frame" | "no-size-prefix" | "body" | "records" | undefined;
  direction?: Direction | undefined;
}

/** The content of a share link. */
export interface Shared {
  doc: Doc;
  /** ID of the selected node. */
  select: string | undefined;
  expected?: ExpectedMessage | undefined;
}

/**
 * Writes a message as the fragment of an address, without `#`. Browsers don't send fragments to servers.
 *
 * Format: `m=1.SUBJECT.BYTES.LOCKS.SELECT`, then `.EXPECTED` if there is one. All parts are in base64url, and the bytes are
 * deflated. SUBJECT can end with `tail=N`, the number of characters in the parts after BYTES.
 * @param maxBytes maximum size of the message; 256 KiB by default, which every reader accepts
 * @throws KwireError `limit` for a longer one
 */
export function shareFragment({ doc, select, expected }: Shared, maxBytes: number = MAX_LINK_BYTES): string {
  const { subject, bytes, locks } = doc;
  if (bytes.length > maxBytes)
    throw new KwireError(`expected a message of at most ${maxBytes} bytes for a link, got ${bytes.length}`, {
      code: "limit",
    });
  const encode = (text: string): string => toBase64Url(encodeUtf8(text));
  const tail = [locks.join("\n"), select ?? "", ...(expected ? [expectedText(expected)] : [])].map(encode);
  const { length } = tail.join("");
  const head = encode(subjectText(subject) + (length > 0 ? ` tail=${length}` : ""));
  const parts = [head, toBase64Url(deflateSync(bytes, { level: 9 })), ...tail];
  return `m=${FORM}.${parts.join(".")}`;
}

/**
 * Parses a fragment.
 * @param maxBytes maximum size of the message; 256 KiB by default
 * @returns undefined if it isn't a share link
 * @throws KwireError `truncated`, `syntax` or `limit` if the link is invalid
 */
export function readShare(fragment: string, maxBytes: number = MAX_LINK_BYTES): Shared | undefined {
  const text = fragment.replace(/^#/, "");
  if (!text.startsWith("m=")) return undefined;
  if (text.length > 2 * maxBytes) throw new KwireError("the link is too long", { code: "limit" });
  const parts = text.slice(2).split(".", 6);
  if (parts[1] && parts[0] !== FORM)
    throw new KwireError(`expected link version ${FORM}, got ${parts[0]!.slice(0, 10)}`, { code: "syntax" });
  const fail = (index: number): never => {
    if (parts.slice(index + 1).some(Boolean))
      throw new KwireError("the link is damaged: copy it again, or ask for a new one", { code: "syntax" });
    throw new KwireError("the link is truncated: copy all of it, or ask for the message as a file", {
      code: "truncated",
    });
  };
  // Chat programs drop the dots at the end of a link, so only the parts up to the bytes must be there.
  const bytesAt = (index: number): Uint8Array => fromBase64Url(parts[index] ?? "") ?? fail(index);
  const textAt = (index: number): string => new TextDecoder().decode(bytesAt(index));
  const bytes = inflated(bytesAt(2), maxBytes) ?? fail(2);
  const [, tailLength = 0] = / tail=(\d+)$/.exec(textAt(1)) ?? [];
  if (parts.slice(3).join("").length < Number(tailLength)) fail(5);
  return {
    doc: { subject: subjectOf(textAt(1)), bytes, locks: textAt(3).split("\n").filter(Boolean).slice(0, 1000) },
    select: textAt(4) || undefined,
    expected: parts[5] ? (expectedOf(textAt(5)) ?? fail(5)) : undefined,
  };
}

/** `ApiVersions 4 response`, with a `-` for what isn't known. */
function expectedText({ name, version, direction }: ExpectedMessage): string {
  return [name ?? "-", version ?? "-", direction ?? "-"].join(" ");
}

function expectedOf(text: string): ExpectedMessage | undefined {
  const parts = /^(\w+|-) (\d+|-) (request|response|-)$/.exec(text);
  if (!parts) return undefined;
  const [name, version, direction] = parts.slice(1).map((part) => (part === "-" ? undefined : part));
  return { name, version: version === undefined ? undefined : Number(version), direction: direction as Direction };
}

function subjectText(subject: Subject): string {
  switch (subject.kind) {
    case "frame":
      return [
        "frame",
        subject.api,
        subject.direction,
        subject.version,
        subject.sizePrefix ? 1 : 0,
        subject.headerVersion ?? "",
      ].join(" ");
    case "message":
      return ["message", subject.name, subject.version, subject.stored ? 1 : 0].join(" ");
    case "records":
      return "records";
  }
}

function subjectOf(text: string): Subject {
  const [kind, name = "", a = "", b = "", c = "", d = ""] = text.split(" ");
  if (kind === "records") return { kind };
  if (kind === "message" && /^\w+$/.test(name) && /^\d+$/.test(a))
    return { kind, name, version: Number(a), stored: b === "1" };
  if (kind === "frame" && /^\w+$/.test(name) && /^(?:request|response)$/.test(a) && /^\d+$/.test(b))
    return {
      kind,
      api: name,
      direction: a as "request" | "response",
      version: Number(b),
      sizePrefix: c === "1",
      ...(/^\d$/.test(d) ? { headerVersion: Number(d) } : {}),
    };
  throw new KwireError("the link doesn't name its message", { code: "syntax" });
}

/**
 * Decompresses in chunks. The output of a chunk can't exceed `maxBytes`, so the limit is noticed in time.
 * @returns undefined unless the bytes are a whole deflate stream
 */
function inflated(bytes: Uint8Array, maxBytes: number): Uint8Array | undefined {
  if (bytes.length === 0) return undefined;
  const piece = Math.ceil(maxBytes / MAX_RATIO);
  const chunks: Uint8Array[] = [];
  let size = 0;
  const stream = new Inflate((chunk) => {
    size += chunk.length;
    if (size > maxBytes)
      throw new KwireError(`expected a message of at most ${maxBytes} bytes in the link`, { code: "limit" });
    chunks.push(chunk);
  });
  try {
    for (let at = 0; at < bytes.length; at += piece)
      stream.push(bytes.subarray(at, at + piece), at + piece >= bytes.length);
  } catch (error) {
    if (error instanceof KwireError) throw error;
    return undefined;
  }
  return joinBytes(chunks);
}
