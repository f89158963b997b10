import { once } from "node:events";
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import type { RegistryTarget } from "./registry-target.ts";

/** A GET request. It is plain data. */
export interface HttpCall {
  target: RegistryTarget;
  path: string;
  /** How long to wait before it. */
  pauseMs: number;
  timeoutMs: number;
}

/** Why a request got no response. */
export interface Failure {
  code: string | undefined;
  message: string;
}

/** An HTTP response, or the error if the request failed. */
export type Reply = { status: number; body: string; retryAfter: string | undefined } | { failure: Failure };

/** The thread ends a request itself. This much more is allowed for its start. */
const START_MS = 5000;
const MAX_BODY_BYTES = 4 << 20;

/** The thread's program. It is text, so that it needs no file of its own in a bundle. It follows no redirect. */
const PROGRAM = `
const { parentPort } = require("node:worker_threads");

async function ask({ target: { url, headers, tls, anyHost }, path, pauseMs, timeoutMs }) {
  const { get } = require(url.startsWith("https:") ? "node:https" : "node:http");
  if (pauseMs > 0) await new Promise((resolve) => setTimeout(resolve, pauseMs));
  const signal = AbortSignal.timeout(timeoutMs);
  const options = { ...tls, ...(anyHost && { checkServerIdentity() {} }), headers, signal };
  try {
    const response = await new Promise((resolve, reject) => get(url + path, options, resolve).on("error", reject));
    const chunks = [];
    let size = 0;
    for await (const chunk of response) {
      size += chunk.length;
      if (size > ${MAX_BODY_BYTES}) throw new Error("expected a response of at most 4 MiB");
      chunks.push(chunk);
    }
    return { status: response.statusCode, body: Buffer.concat(chunks).toString(), retryAfter: response.headers["retry-after"] };
  } catch ({ code, message }) {
    return { failure: { code: signal.aborted ? "ETIMEDOUT" : code, message } };
  }
}

parentPort.on("message", async ({ call, port, done }) => {
  port.postMessage(await ask(call));
  Atomics.store(done, 0, 1);
  Atomics.notify(done, 0);
});`;

/** Makes GET requests in another thread. Decoding is synchronous, so it has to be able to wait for one. */
export class HttpThread {
  #worker: Worker | undefined;

  /** Blocks this thread until the reply is there. */
  getNow(call: HttpCall): Reply {
    const { port, done } = this.#send(call);
    Atomics.wait(done, 0, 0, call.pauseMs + call.timeoutMs + START_MS);
    const reply = receiveMessageOnPort(port)?.message;
    port.close();
    return reply ?? { failure: { code: "ETIMEDOUT", message: "timed out" } };
  }

  async get(call: HttpCall): Promise<Reply> {
    const { port } = this.#send(call);
    const [reply] = await once(port, "message");
    port.close();
    return reply;
  }

  #send(call: HttpCall): { port: MessagePort; done: Int32Array } {
    this.#worker ??= new Worker(PROGRAM, { eval: true, execArgv: [] });
    this.#worker.unref();
    const { port1, port2 } = new MessageChannel();
    const done = new Int32Array(new SharedArrayBuffer(4));
    this.#worker.postMessage({ call, port: port2, done }, [port2]);
    return { port: port1, done };
  }
}
