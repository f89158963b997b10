import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { NodeCall, type NodeConnection } from "./call.ts";
import type { ScriptedCluster } from "./cluster.ts";
import { respond } from "./respond.ts";

/** No check needs a larger request. */
const MAX_FRAME_BYTES = 2 << 20;
/** A connection isn't read while this many requests wait. */
const MAX_WAITING = 16;
const MAX_CONNECTIONS = 200;
/** For all connections together. */
const MAX_RECEIVED_BYTES = 8 << 20;
/** After so many requests on a connection, each waits a moment. That slows a client without a backoff. */
const BRAKE = { afterRequests: 100, ms: 20 };
/** A pause follows only the first bytes, and precedes the last. On a busy machine, more would time a client out. */
const SLOW_BYTES = 10;

/** Hears what a cluster does. */
interface ClusterListener {
  /** Gets each call before its response is sent. */
  onCall(call: NodeCall): void;
  /** Gets a bug of the cluster or its script. */
  onError(error: Error): void;
}

/** The open ports of a cluster. */
export interface ClusterServer {
  /** `HOST:PORT` of the first node. */
  bootstrap: string;
  close(): void;
}

/** Gives each node a free port on loopback. */
export async function serveCluster(cluster: ScriptedCluster, listener: ClusterListener): Promise<ClusterServer> {
  const sockets = new Set<Socket>();
  // A connection from a stopped node's port keeps the system from giving that port to another check.
  const portHolders = new Map<number, Socket>();
  let receivedBytes = 0;
  const accept = (socket: Socket): void => {
    sockets.add(socket);
    socket.on("error", () => socket.destroy()).on("close", () => sockets.delete(socket));
    if (portHolders.has(socket.remotePort!)) return void socket.resume();
    const node = [...cluster.nodes, ...cluster.hungNodes].find(({ port }) => port === socket.localPort);
    if (!node) cluster.misdirectedCount++;
    // A node's former port counts the first tries. Then it refuses them, which some clients need to look elsewhere.
    if (!node && cluster.isClientAstray) servers[ports.indexOf(socket.localPort!)]?.close();
    socket.on("data", ({ length }) => {
      receivedBytes += length;
      if (receivedBytes > MAX_RECEIVED_BYTES) socket.destroy();
    });
    if (node && sockets.size <= MAX_CONNECTIONS) serveConnection(cluster, socket, node.nodeId, listener);
    else socket.resetAndDestroy();
  };
  const servers = Array.from({ length: cluster.nodes.length + 1 }, () => createServer({ noDelay: true }, accept));
  await Promise.all(servers.map((server) => once(server.listen(0, "127.0.0.1").unref(), "listening")));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  for (const [i, node] of cluster.nodes.entries()) node.port = ports[i]!;
  cluster.sparePort = ports.at(-1)!;
  cluster.setListening = (port, isListening) => {
    const server = servers[ports.indexOf(port)]!;
    portHolders.get(port)?.destroy();
    portHolders.delete(port);
    if (isListening) return void server.once("error", listener.onError).listen(port, "127.0.0.1").unref();
    server.close();
    for (const socket of sockets) if (socket.localPort === port) socket.destroy();
    const holder = connect({ localAddress: "127.0.0.1", localPort: port, host: "127.0.0.1", port: cluster.sparePort });
    portHolders.set(
      port,
      holder.on("error", () => holder.destroy()),
    );
  };
  return {
    bootstrap: `127.0.0.1:${ports[0]}`,
    close() {
      for (const server of servers) server.close();
      for (const socket of [...sockets, ...portHolders.values()]) socket.destroy();
      cluster.setListening = () => {};
    },
  };
}

/** Handles one request at a time, as Kafka does. It splits the frames itself, so that a wrong header is a call too. */
function serveConnection(cluster: ScriptedCluster, socket: Socket, nodeId: number, listener: ClusterListener): void {
  const connection: NodeConnection = {
    nodeId,
    port: socket.localPort!,
    clientPort: socket.remotePort ?? 0,
    login: cluster.options.sessionLifetimeMs === undefined ? "done" : "handshake",
    expiresAt: Infinity,
    waitingCount: 0,
    isOpen: true,
  };
  let requestCount = 0;
  const isSilent = (): boolean => connection.isSilent || cluster.hungNodes.some((node) => node.nodeId === nodeId);
  const serve = async (call: NodeCall): Promise<void> => {
    if (--connection.waitingCount < MAX_WAITING) socket.resume();
    if (!connection.isOpen) return;
    if (isSilent()) connection.isSilent = true;
    else if (cluster.findNode(nodeId)?.port !== connection.port) return void socket.destroy();
    if (++requestCount > BRAKE.afterRequests) await sleep(BRAKE.ms);
    const frame = await respond(cluster, call);
    if (isSilent()) call.delivery = "none";
    else if (socket.destroyed && cluster.script.schedule) call.delivery = "close";
    if (cluster.script.schedule && call.delivery !== "whole") for (const line of call.lines) line.isLost = true;
    if (isSilent()) call.addLine(undefined, "", 0, "no response", { ending: "silence" });
    const closes = call.delivery === "close" || call.delivery === "half";
    if (call.delivery === "half") call.responseBytes = frame!.subarray(0, frame!.length >> 1);
    else if (!closes && call.delivery !== "none") call.responseBytes = frame;
    if (closes)
      call.addLine(
        undefined,
        call.refusal === "expired" ? "after the login has expired" : "",
        0,
        "the connection closes",
        { ending: "close" },
      );
    call.respondedAt = Date.now();
    listener.onCall(call);
    await deliver(socket, call);
    if (closes) socket.destroySoon();
    if (closes) connection.isOpen = false;
    else if (call.throttleMs > 0) await sleep(call.throttleMs);
  };
  let queue = Promise.resolve();
  let unread: Buffer = Buffer.alloc(0);
  socket.on("close", () => {
    connection.isOpen = false;
  });
  socket.on("data", (chunk: Buffer) => {
    unread = Buffer.concat([unread, chunk]);
    while (unread.length >= 4) {
      const size = unread.readUInt32BE();
      const isPossible = size > 0 && size <= MAX_FRAME_BYTES;
      if (isPossible && unread.length < 4 + size) return;
      const call = new NodeCall(connection, unread.subarray(0, isPossible ? 4 + size : 4));
      unread = unread.subarray(isPossible ? 4 + size : unread.length);
      if (++connection.waitingCount >= MAX_WAITING) socket.pause();
      queue = queue.then(() => serve(call)).catch(listener.onError);
    }
  });
}

async function deliver(socket: Socket, { responseBytes, delivery }: NodeCall): Promise<void> {
  if (!responseBytes) return;
  if (delivery !== "byte-by-byte") return new Promise((resolve) => socket.write(responseBytes, () => resolve()));
  for (const [i, byte] of responseBytes.entries()) {
    if (socket.destroyed) return;
    socket.write(Uint8Array.of(byte));
    if (i < SLOW_BYTES || i === responseBytes.length - 2) await sleep(1);
  }
}
