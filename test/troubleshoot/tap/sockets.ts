import { randomInt } from "node:crypto";
import { connect, createServer, type Socket } from "node:net";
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
export function freePort(): Promise<number> {
  return findFirstPort([0]);
}

const reservedPorts = new Set<number>();

/** Finds free ports below those that broker.sh or the system picks, so that they stay free until a start or restart. */
export async function findFirstPort(offsets: readonly number[]): Promise<number> {
  for (let attempt = 0; attempt < 50; attempt++) {
    const firstPort = randomInt(12_000, 18_900);
    const ports = offsets.map((offset) => firstPort + offset);
    if (ports.some((port) => reservedPorts.has(port))) continue;
    for (const port of ports) reservedPorts.add(port);
    if ((await Promise.all(ports.map(isFree))).every(Boolean)) return firstPort;
  }
  throw new Error(`found no ${offsets.length} free ports`);
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().on("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
