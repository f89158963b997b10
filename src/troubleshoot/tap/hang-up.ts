import type { Socket } from "node:net";
import { TLSSocket } from "node:tls";

/**
 * Closes a client's connection as a broker does. A broker reads nothing while it writes, and then closes both directions.
 * So the client reads to the end, and gets a reset for any bytes that are unread, or that it sends later.
 * @param hasUnread whether bytes were taken from the socket that a broker wouldn't have read
 */
export function hangUp(socket: Socket, hasUnread: () => boolean): void {
  socket.pause().end(() => {
    if (socket.destroyed) return;
    const isUnread = hasUnread() || socket.readableLength > 0;
    // Node can't reset a TLS connection.
    if (isUnread && !(socket instanceof TLSSocket)) socket.resetAndDestroy();
    else socket.destroy();
  });
}
