import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../lib/library/module.ts";

/** The workbench's example of a capture. */
export function GET(): Response {
  return new Response(readFileSync(join(ROOT, "examples/rebalances.pcap.gz")));
}
