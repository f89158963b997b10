// The home page's request with two wrong lengths. The build draws it first, and the browser draws it after each change.
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decodeFrame, encodeFrame } from "../../../src/core/protocol/index.ts";
import { toHex } from "../../../src/core/wire/index.ts";
import type { RegionLeaf } from "../../../src/inspect/render/index.ts";
import { toWorkbenchFragment } from "../lib/bytes-fragment.ts";
import { digitsHtml } from "../message/digits.ts";
import { type Glossed, glossHtml } from "../message/gloss.ts";
import { type Traced, tracedBytes } from "../message/traced.ts";

const catalog = defaultCatalog();
const api = catalog.api("ApiVersions");
const VERSION = 4;

/** The bytes that the visitor can change: the lengths of the two strings. */
const LENGTHS = [
  { byteOffset: 0x15, name: "software name", text: "my-client" },
  { byteOffset: 0x1f, name: "software version", text: "1.0" },
] as const;

/** A name and an explanation for each field, in their order. The explanations hold for any value of the editable bytes. */
const FIELDS = [
  ["size", "Every message starts with its size. The size doesn't count itself."],
  ["API", "API key 18 (hex 12) is ApiVersions: “Which APIs do you support?”"],
  ["version", "The version of this API. It decides how to read the rest."],
  ["correlation ID", "You choose this number, and the response repeats it."],
  ["client ID", "<code>00 06</code> is the length, then six letters. Brokers use this name in logs and quotas."],
  ["tags", "The number of tagged fields in the header."],
  ["software name", "The first byte is the number of letters, plus one."],
  ["software version", "A compact string, like the name before it."],
  ["tags", "The number of tagged fields in the body. The message ends here."],
] as const;
const UNDECODED = ["can't be read", "The decoder stopped at this byte."] as const;

/**
 * Returns the request of a client that doesn't add one to its compact lengths.
 * @param lengths other bytes for the two lengths
 */
export function createWrongRequest(lengths: readonly number[] = []): Uint8Array {
  const header = { correlationId: 7, clientId: "my-app" };
  const body = { clientSoftwareName: LENGTHS[0].text, clientSoftwareVersion: LENGTHS[1].text };
  const bytes = encodeFrame(catalog, { api, direction: "request", version: VERSION, header, body }).slice();
  for (const [index, { byteOffset, text }] of LENGTHS.entries()) bytes[byteOffset] = lengths[index] ?? text.length;
  return bytes;
}

/** Decodes the bytes, and draws them with their labels. */
export function renderRequest(bytes: Uint8Array): string {
  const message = tracedBytes(bytes, decodeFrame(catalog, api, "request", VERSION, bytes).root, "request");
  return glossHtml(
    message,
    message.leaves.map((leaf, index) => labelField(message, leaf, index)),
  );
}

/** Returns the address of the workbench with these bytes, from the site's root. */
export function linkToWorkbench(bytes: Uint8Array): string {
  const subject = { kind: "frame", api: api.name, direction: "request", version: VERSION, sizePrefix: true } as const;
  return `workbench/#${toWorkbenchFragment(subject, bytes)}`;
}

function labelField({ bytes }: Traced, leaf: RegionLeaf, index: number): Glossed {
  const { start, end } = leaf.node;
  const [name, say] = (leaf.region !== "undecoded" && FIELDS[index]) || UNDECODED;
  const digits = Array.from({ length: end - start }, (_, i) => renderByte(bytes, start + i)).join(" ");
  return { leaf, name, say, digits };
}

function renderByte(bytes: Uint8Array, at: number): string {
  const byte = bytes.subarray(at, at + 1);
  const length = LENGTHS.find(({ byteOffset }) => byteOffset === at);
  if (!length) return digitsHtml(byte);
  return `<input value="${toHex(byte)}" size="2" aria-label="The length of the ${length.name}, in hex" aria-invalid="${byte[0] !== length.text.length + 1}" autocomplete="off" autocapitalize="off" spellcheck="false">`;
}
