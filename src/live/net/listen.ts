import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { KwireError } from "../../core/error/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";
import { describeClientError, describeSocketError } from "./socket-error.ts";

const MAX_CONNECTIONS = 10_000;
const BACKLOG = 4096;

/** What a port does with its clients. */
export interface ListenOptions {
  tls?: { cert: string; key: string } | undefined;
  /** Gets each client, after the TLS handshake if there is one. */
  accept(socket: Socket): void;
  /** Gets each client whose TLS handshake fails. */
  refuse(socket: Socket, cause: string): void;
  warn(text: string): void;
}

/** An open port. */
export interface OpenPort {
  port: number;
  /** Stops listening, or listens again. If that fails, it warns once, and you can try again. */
  setAccepting(accepts: boolean): void;
  /** Closes the port and its connections. */
  close(): Promise<void>;
}

/**
 * Opens a port. 0 means any free one.
 * @throws KwireError `invalid-value` with the cause in one line
 */
export async function listen(at: Endpoint, { tls, accept, refuse, warn }: ListenOptions): Promise<OpenPort> {
  const sockets = new Set<Socket>();
  const server = tls ? createTlsServer(tls, accept) : createServer(accept);
  server.maxConnections = MAX_CONNECTIONS;
  server.on("connection", (socket: Socket) => {
    sockets.add(socket.setNoDelay().on("close", () => sockets.delete(socket)));
  });
  server.on("drop", () => warn(`refused a client: the port already has ${MAX_CONNECTIONS} connections`));
  server.on("tlsClientError", (error: Error, socket: Socket) => {
    if (server.listening) refuse(socket, describeClientError(error));
    socket.destroy();
  });
  try {
    await once(server.listen({ port: at.port, host: at.address, backlog: BACKLOG }), "listening");
  } catch (cause) {
    throw new KwireError(`cannot listen on ${at.text}: ${describeSocketError(cause)}`, {
      code: "invalid-value",
      cause,
    });
  }
  const { port, address } = server.address() as AddressInfo;
  let state: "open" | "suspended" | "opening" = "open";
  let hasWarned = false;
  server.on("listening", () => {
    state = "open";
    hasWarned = false;
  });
  server.on("error", (error) => {
    if (state === "open") return warn(`cannot accept a client: ${describeSocketError(error)}`);
    if (!hasWarned) warn(`cannot open port ${port} again: ${describeSocketError(error)}`);
    state = "suspended";
    hasWarned = true;
  });
  const setAccepting = (accepts: boolean): void => {
    if (accepts && state === "suspended") {
      state = "opening";
      server.listen({ port, host: address, backlog: BACKLOG });
    } else if (!accepts && state === "open") {
      state = "suspended";
      server.close();
    }
  };
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
      for (const socket of sockets) socket.destroy();
    });
  return { port, setAccepting, close };
}
