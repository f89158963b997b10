import { defaultCatalog } from "kafka-wire/internal/catalog";
import { loadCodecs } from "kafka-wire/internal/compression";
import { chooseVectorSets, formatVectorLines } from "kafka-wire/internal/vectors";
import { download } from "../workbench/dom.ts";

/** Saves the lines that `kwire generate vectors --messages` writes for these messages. */
export async function downloadVectors(messages: string): Promise<void> {
  if (messages === "records") await loadCodecs();
  const sets = chooseVectorSets(defaultCatalog(), { messages: messages.split(",") });
  download(`${messages.replace(":", "-v").replace(",", "-")}.jsonl`, sets.map(formatVectorLines).join(""));
}
