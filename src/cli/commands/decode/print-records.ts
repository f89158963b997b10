import { formatJson, type JsonObject } from "../../../core/codec/index.ts";
import { loadCodecs } from "../../../core/compression/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { recordsAsJson, splitBatches, traceRecords } from "../../../core/protocol/index.ts";
import { foundText } from "../../../inspect/render/index.ts";
import { report } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import type { Printing } from "./print-messages.ts";
import { printHex, printTree } from "./print-pieces.ts";

/** Prints record batches: one tree, or JSON for each. */
export async function printRecords({ terminal, catalog, options }: Printing, bytes: Uint8Array): Promise<void> {
  await loadCodecs();
  if (options.json) return printJson(terminal, bytes);
  const { root, findings, error } = traceRecords(catalog, bytes);
  if (options.hex) await printHex(terminal, bytes, root, "body");
  await printTree(terminal, root, { catalog });
  for (const found of findings) terminal.warn(foundText(found));
  if (error) throw error;
}

/** Decodes each batch separately, so that a segment only takes the memory of its largest batch. */
async function printJson(terminal: Terminal, bytes: Uint8Array): Promise<void> {
  let start = 0;
  for (const batch of splitBatches(bytes)) {
    const [json] = recordsAsJson().write(batch) as [JsonObject];
    await terminal.write(`${formatJson(json, 2)}\n`);
    const location = `batch at byte 0x${start.toString(16)}`;
    if (json.valid === false) terminal.warn(`${location}: the CRC is wrong`);
    if (typeof json.error === "string") report(terminal, new KwireError(json.error, { code: "malformed", location }));
    start += batch.length;
  }
}
