import { type Direction, defaultCatalog } from "../../../src/core/catalog/index.ts";
import { Conversation } from "../../../src/core/conversation/index.ts";
import { Recording } from "../../../src/live/record/index.ts";
import { endpointOf } from "../../../src/traffic/capture/index.ts";
import { TopicNames } from "../../../src/traffic/dissect/index.ts";
import { observeEvents } from "../../../src/troubleshoot/tap/index.ts";

/** Bytes that one side sends, and the rule that hit them. */
export type Chunk = readonly [Direction, Uint8Array, rule?: string | undefined];

/** Returns what `kwire tap --write` records of connections, without sockets. A chunk comes each millisecond. */
export function record(
  connections: readonly (readonly Chunk[])[],
  { showSecrets = false, client = "127.0.0.1", broker = "127.0.0.2", isFull = (): boolean => false } = {},
): Buffer {
  const parts: Uint8Array[] = [];
  const recording = new Recording({ write: (bytes) => parts.push(bytes), isFull }, showSecrets);
  const observer = observeEvents([recording], new TopicNames());
  let time = 1.7e15;
  for (const [i, chunks] of connections.entries()) {
    const conversation = new Conversation({ apis: defaultCatalog(), onFault: "pass" });
    const connection = observer.open(endpointOf(client, 50_000 + i), endpointOf(broker, 9092), time);
    for (const [direction, bytes, rule] of chunks) {
      time += 1000;
      for (const piece of conversation.push(direction, bytes))
        if (piece.kind !== "unknown") connection.frame(piece, time, rule);
    }
    connection.close({ how: "closed", by: "client", time });
  }
  return Buffer.concat(parts);
}
