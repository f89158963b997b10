import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { KwireError } from "../../../src/core/error/index.ts";
import { createFrameReader, type RequestFrame } from "../../../src/core/messages/index.ts";
import { importFromCheckout } from "../../built.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";

const ROOT = new URL("../../../", import.meta.url);

/** A server on this machine. */
export interface TestBroker extends Disposable {
  to: string;
}

/**
 * Starts an example broker.
 * @param edit changes its source
 */
export async function startExample(name = "mock-broker", edit = (source: string) => source): Promise<TestBroker> {
  const port = await freePort();
  const source = importFromCheckout(edit(readFileSync(new URL(`examples/${name}.ts`, ROOT), "utf8")));
  const child = spawn(process.execPath, ["--input-type=module-typescript", "-", `${port}`], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  child.stdin.end(source);
  await once(child.stdout, "data");
  child.stdout.resume();
  return { to: `127.0.0.1:${port}`, [Symbol.dispose]: () => void child.kill() };
}

/** Starts a server that calls a function for each connection. */
export async function startServer(accept: (socket: Socket) => void): Promise<TestBroker & { stop(): void }> {
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    sockets.push(socket.on("error", () => {}).setNoDelay());
    accept(socket);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const stop = (): void => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  return { to: `127.0.0.1:${(server.address() as AddressInfo).port}`, stop, [Symbol.dispose]: stop };
}

/** Starts a server that responds to each request with the result of a function. Without one, it closes the connection. */
export function startScripted(respond: (request: RequestFrame) => Uint8Array | undefined): Promise<TestBroker> {
  return startServer((socket) => {
    const reader = createFrameReader("server");
    socket.on("data", (chunk: Buffer) => {
      try {
        for (const frame of reader.push(chunk)) {
          const response = frame.kind === "request" && respond(frame);
          if (response) socket.write(response);
          else socket.end();
        }
      } catch (error) {
        if (!(error instanceof KwireError) || error.code !== "unknown-message") throw error;
        socket.end();
      }
    });
  });
}
