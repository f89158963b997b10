import { Conversation } from "../../core/conversation/index.ts";
import { KwireError } from "../../core/error/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import { plainBytes } from "../../core/wire/index.ts";
import { ChannelError } from "../../live/client/index.ts";
import type { BrokerSession } from "../../live/cluster/index.ts";
import { endpointOf } from "../../traffic/capture/index.ts";
import { type Dissector, KafkaConnection, type ProbeNote } from "../../traffic/dissect/index.ts";
import type { Joined } from "../reach/index.ts";

/** A recording needs a port for each connection. */
const FIRST_PORT = 32768;

let connectionCount = 0;

/**
 * Returns a session that passes its exchanges on as events. The dissector decodes the responses, in bounded memory.
 * @param annotate returns the note for a response, if it needs one
 */
export function recordSession(
  { channel, endpoint, versions }: Joined,
  dissector: Dissector,
  annotate: (decode: () => StructValue) => ProbeNote | undefined,
): BrokerSession {
  const client = endpointOf("127.0.0.1", FIRST_PORT + (connectionCount++ % FIRST_PORT));
  const kafka = new KafkaConnection(dissector, dissector.open(client, endpoint, now()));
  const conversation = new Conversation({ apis: dissector.apis, onFault: "pass" });
  const pass = (direction: "request" | "response", bytes: Uint8Array, time: number): void => {
    kafka.connection.sentBytes[direction === "request" ? "client" : "broker"] += bytes.length;
    for (const piece of conversation.push(direction, plainBytes(bytes)))
      if (!kafka.take(piece, time)) throw new KwireError("the response fits no request", { code: "malformed" });
  };
  return {
    versions,
    lifetimeMs: channel.sessionLifetimeMs,
    async exchange(codec, body) {
      const header = channel.nextHeader();
      const request = codec.encodeFrame(header, body as never);
      let response: StructValue = {};
      kafka.onEnd = ({ received }) => {
        if (received?.isComplete) response = received.value;
      };
      pass("request", request, now());
      await channel.write(request);
      const frame = await channel.read();
      const time = now();
      dissector.notes.probe = annotate(() => channel.decodeLeniently(codec.response, header.correlationId, frame));
      pass("response", frame, time);
      return response;
    },
    close(failure) {
      channel.close();
      const by = failure instanceof ChannelError && failure.kind === "silent" ? "client" : "broker";
      // Without a failure, a request that still waits isn't the broker's fault.
      kafka.close({ how: failure ? "closed" : "capture-ended", by: failure && by, time: now() });
    },
  };
}

/** Microseconds since 1970, from a clock that doesn't jump. */
function now(): number {
  return Math.round((performance.timeOrigin + performance.now()) * 1000);
}
