import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import type { FrameCodec, Input } from "../../../src/core/messages/index.ts";

/** Connects to a port of this machine. */
export function dial(address: string): Socket {
  return connect(Number(address.split(":")[1]), "127.0.0.1").on("error", () => {});
}

/** Sends one request on a new connection. */
export async function ask<Request, Response>(
  to: string | Socket,
  codec: FrameCodec<Request> & { response: FrameCodec<Response> },
  body: NoInfer<Input<Request>>,
): Promise<Response> {
  const socket = typeof to === "string" ? dial(to) : to;
  socket.write(codec.encodeFrame({ correlationId: 1, clientId: "test" }, body));
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length >= 4 && bytes.length === bytes.readInt32BE() + 4) return codec.response.decodeFrame(bytes).body;
  }
  throw new Error("closed without a response");
}

/** Returns a port that was free a moment ago. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
