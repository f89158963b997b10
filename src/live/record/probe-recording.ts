import { commentOf } from "../../traffic/dissect/index.ts";
import { BatchBlanker } from "./blanked-batches.ts";
import { blankedFrame, withBlankValues } from "./blanked-frame.ts";
import { copiedFrame } from "./copied-frame.ts";
import { commentBlock } from "./pcapng-blocks.ts";
import { type PacketSink, Recording } from "./recording.ts";

/** Records the exchanges of a probe. The hosts of a group's members stay, because findings name them. Call `loadCodecs` first. */
export function probeRecording(sink: PacketSink, keepsRecords: boolean): Recording {
  const blanker = keepsRecords ? undefined : new BatchBlanker();
  const recording = new Recording(sink, false, (exchange, message) =>
    exchange.apiName === "Fetch"
      ? copiedFrame(exchange, message, blanker)
      : (withBlankValues(message, "clientHost") ?? blankedFrame(exchange, message)),
  );
  if (blanker) sink.write(commentBlock(commentOf({ hasStandIns: true })));
  return recording;
}
