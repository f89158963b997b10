import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../lib/library/module.ts";

/** The capture that the workbench has as an example. */
export function GET(): Response {
  return new Response(readFileSync(join(ROOT, "examples/broker.pcap.gz")));
}
