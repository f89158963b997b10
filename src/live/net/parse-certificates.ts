import { X509Certificate } from "node:crypto";
import { cleanPem } from "./pem.ts";

/**
 * Parses the certificates of PEM text.
 * @throws KwireError as {@link cleanPem} does
 */
export function certificatesOf(text: string): X509Certificate[] {
  const blocks = cleanPem(text, "certificate").split(/(?=-----BEGIN)/);
  return blocks.map((block) => new X509Certificate(block));
}
