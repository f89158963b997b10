import { generateWireshark } from "../../../src/generate/index.ts";
import { catalog } from "../lib/catalog.ts";

/** The plugin for Wireshark. */
export function GET(): Response {
  return new Response(generateWireshark(catalog));
}
