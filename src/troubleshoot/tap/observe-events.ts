import { defaultCatalog } from "../../core/catalog/index.ts";
import { plainBytes } from "../../core/wire/index.ts";
import {
  type ClientConnection,
  Dissector,
  KafkaConnection,
  type TopicNames,
  type TrafficListener,
} from "../../traffic/dissect/index.ts";
import type { WriteObserver } from "../verdict/index.ts";
import type { ConnectionObserver, TapObserver } from "./observer.ts";

/** Gets the traffic of a tap, and what only a tap knows. */
export interface TapListener extends TrafficListener {
  /** Returns what watches the broker's side of a new connection. Only one listener can have it. */
  watchWrites?(connection: ClientConnection): WriteObserver;
  /** Only one listener can have it. */
  addOffer?: ConnectionObserver["offer"];
  addOutage?(time: number): void;
}

/** Limits the copies of requests that wait for their response, in all connections together. */
const MAX_WAITING_BYTES = 1 << 27;

/**
 * Returns an observer that passes events to the listeners. You can add listeners later.
 * @param hasFrames pass false if no listener reads a request's bytes after its `request` event, so that requests aren't copied
 */
export function observeEvents(listeners: readonly TapListener[], names: TopicNames, hasFrames = true): TapObserver {
  const dissector = new Dissector({
    catalog: defaultCatalog(),
    bytes: hasFrames ? "borrowed" : "passing",
    names,
    onEvent(event) {
      for (const listener of listeners) listener.add(event);
    },
  });
  const open = new Set<KafkaConnection>();
  const limitMemory = (): void => {
    for (const kafka of [...open].sort((a, b) => b.heldBytes - a.heldBytes))
      if (dissector.waitingBytes > MAX_WAITING_BYTES / 2) kafka.dropWaiting();
  };
  return {
    refuse: dissector.refuse.bind(dissector),
    outage(time) {
      for (const listener of listeners) listener.addOutage?.(time);
    },
    open(client, broker, opened) {
      const connection = dissector.open(client, broker, opened);
      const kafka = new KafkaConnection(dissector, connection);
      open.add(kafka);
      return {
        writes: listeners.find(({ watchWrites }) => watchWrites)?.watchWrites?.(connection),
        offer: listeners.find(({ addOffer }) => addOffer)?.addOffer,
        frame(piece, time, rule) {
          connection.sentBytes[piece.direction === "request" ? "client" : "broker"] += piece.bytes.length;
          if (piece.kind === "token") for (const listener of listeners) listener.addToken?.(connection, piece, time);
          dissector.injected = rule;
          const cutOff = piece.kind === "response" && piece.isTruncated ? "broker" : undefined;
          // The `slice` of a Buffer doesn't copy, so a listener could change the traffic by mistake.
          if (!kafka.take({ ...piece, bytes: plainBytes(piece.bytes) }, time, cutOff))
            for (const listener of listeners) listener.skipResponse?.(connection, piece.bytes.length);
          if (dissector.waitingBytes > MAX_WAITING_BYTES) limitMemory();
        },
        close(closing) {
          open.delete(kafka);
          kafka.close(closing);
        },
      };
    },
  };
}
