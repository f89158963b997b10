// Makes the lines of `kwire generate vectors --messages`. A worker has its own bundle, so the workbench's stays small.
import { defaultCatalog } from "kafka-wire/internal/catalog";
import { loadCodecs } from "kafka-wire/internal/compression";
import { chooseVectorSets, formatVectorLines } from "kafka-wire/internal/vectors";

addEventListener("message", async ({ data: messages }: MessageEvent<string>) => {
  if (messages === "records") await loadCodecs();
  const sets = chooseVectorSets(defaultCatalog(), { messages: messages.split(",") });
  postMessage(sets.map(formatVectorLines).join(""));
});
