import { defaultCatalog } from "../../core/catalog/index.ts";
import type { TokenPiece } from "../../core/conversation/index.ts";
import { plainBytes } from "../../core/wire/index.ts";
import { type ClientConnection, Dissector, type TopicNames, type TrafficEvent } from "../../traffic/dissect/index.ts";
import type { TapObserver } from "./observer.ts";

/** Gets the traffic of a tap as the events of a capture. Their frames are valid during the event. Don't change them. */
export interface TapListener {
  add(event: TrafficEvent): void;
  /** Gets the SASL tokens that follow SaslHandshake v0. They aren't messages. */
  addToken?(connection: ClientConnection, token: TokenPiece, time: number): void;
}

/** Returns an observer that passes events to the listeners. You can add listeners later. */
export function observeEvents(listeners: readonly TapListener[], names: TopicNames): TapObserver {
  const dissector = new Dissector({
    catalog: defaultCatalog(),
    bytes: "borrowed",
    names,
    onEvent(event) {
      for (const listener of listeners) listener.add(event);
    },
  });
  return {
    refuse: dissector.refuse.bind(dissector),
    open(client, broker, opened) {
      const kafka = dissector.open(client, broker, opened);
      const { connection } = kafka;
      return {
        frame(piece, time, rule) {
          connection.sentBytes[piece.direction === "request" ? "client" : "broker"] += piece.bytes.length;
          if (piece.kind === "token") for (const listener of listeners) listener.addToken?.(connection, piece, time);
          dissector.injected = rule;
          // The `slice` of a Buffer doesn't copy, so a listener could change the traffic by mistake.
          kafka.take({ ...piece, bytes: plainBytes(piece.bytes) }, time);
        },
        close: (closing) => kafka.close(closing),
      };
    },
  };
}
