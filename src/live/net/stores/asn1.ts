import { createRequire } from "node:module";
import type * as Forge from "node-forge";

const require = createRequire(import.meta.url);

/** A value of ASN.1. */
export type Asn1 = Forge.asn1.Asn1;

/** Loads node-forge when the first store needs it. It keeps bytes in strings, one to a character. */
export function forge(): typeof Forge {
  return require("node-forge");
}

/** Parses one value in DER or BER. */
export function parseDer(bytes: Uint8Array): Asn1 {
  return forge().asn1.fromDer(Buffer.from(bytes).toString("latin1"));
}

/** Encodes a value. */
export function derOf(node: Asn1): Uint8Array {
  return Buffer.from(forge().asn1.toDer(node).getBytes(), "latin1");
}

/** Returns the values of a sequence, a set or a tag. */
export function childrenOf({ value }: Asn1): Asn1[] {
  if (typeof value === "string") throw new Error("expected a sequence");
  return value;
}

/** Follows a path of indexes. */
export function childOf(node: Asn1, ...path: number[]): Asn1 {
  let child: Asn1 | undefined = node;
  for (const index of path) child = child && childrenOf(child)[index];
  if (!child) throw new Error("a sequence is too short");
  return child;
}

/** Returns the content of a string or an integer. BER can split a string into parts. */
export function bytesOf({ value }: Asn1): Uint8Array {
  return typeof value === "string" ? Buffer.from(value, "latin1") : Buffer.concat(value.map(bytesOf));
}

/** Returns an object identifier with dots. */
export function oidOf(node: Asn1): string {
  return forge().asn1.derToOid(forge().util.createBuffer(node.value as string));
}
