import dns from "node:dns";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { createServer as createTlsServer, type TLSSocket, type TlsOptions } from "node:tls";
import { onTestFinished, vi } from "vitest";
import { createFrameReader, type RequestFrame, responses } from "../../../src/core/messages/index.ts";
import { stored } from "../../live/client/trust-cases.ts";

/** A certificate for `localhost` and 127.0.0.1, whose chain leads to `root-a.pem`. */
export const BROKER_TLS = { cert: stored("broker.pem") + stored("middle.pem"), key: stored("broker.key") };

/** Reads a file of `data/weak`: a key with its chain, or `roots`. */
export const weak = (name: string): string => stored(`../weak/${name}.pem`);

/** Returns the options of a server that has a weak certificate. */
export function weakTls(name: string): { cert: string; key: string; ciphers: string } {
  return { cert: weak(name), key: weak(name), ciphers: "DEFAULT@SECLEVEL=0" };
}

/** How a listener differs from a plaintext one without a login. */
export interface ListenerOptions {
  tls?: TlsOptions;
  mechanisms?: string[];
  apiKeys?: number[];
  /** Returns the error message for credentials, or undefined to accept them. */
  refuse?(credentials: string): string | undefined;
}

/** A listener that behaves as Kafka's do up to Metadata. */
export interface Listener extends Disposable {
  to: string;
  port: number;
  /** What came in SaslAuthenticate requests. */
  logins: string[];
  /** The common names of the client certificates that came. */
  certificates: string[];
  requests: RequestFrame[];
  /** The bytes of all requests. */
  received: Buffer[];
}

/** Starts a listener on this machine. */
export async function startListener(options: ListenerOptions = {}): Promise<Listener> {
  const { tls, mechanisms, apiKeys = [2, 3, 17, 18, 36], refuse } = options;
  const seen: Pick<Listener, "logins" | "certificates" | "requests" | "received"> = {
    logins: [],
    certificates: [],
    requests: [],
    received: [],
  };
  const respond = (request: RequestFrame): Uint8Array | undefined => {
    seen.requests.push(request);
    if (request.is("ApiVersions")) {
      const ranges = apiKeys.map((apiKey) => ({ apiKey, minVersion: 0, maxVersion: 1 }));
      return responses.ApiVersions(4).encodeFrame(request, { apiKeys: ranges });
    }
    if (request.is("SaslHandshake")) {
      const errorCode = !mechanisms ? 34 : mechanisms.includes(request.decode().mechanism) ? 0 : 33;
      return responses.SaslHandshake(1).encodeFrame(request, { errorCode, mechanisms: mechanisms ?? [] });
    }
    if (!request.is("SaslAuthenticate")) return mechanisms ? undefined : responses.Metadata(1).encodeFrame(request, {});
    seen.logins.push(Buffer.from(request.decode().authBytes).toString());
    const errorMessage = refuse?.(seen.logins.at(-1)!);
    return responses
      .SaslAuthenticate(request.apiVersion)
      .encodeFrame(request, errorMessage ? { errorCode: 58, errorMessage } : {});
  };
  const accept = (socket: Socket): void => {
    const name = tls && (socket as TLSSocket).getPeerCertificate()?.subject?.CN;
    if (name) seen.certificates.push(String(name));
    const reader = createFrameReader("server");
    socket.on("error", () => {});
    socket.on("data", (chunk: Buffer) => {
      if (chunk[0] !== 0) return void socket.destroy();
      seen.received.push(chunk);
      for (const frame of reader.push(chunk)) {
        const response = frame.kind === "request" && respond(frame);
        if (response) socket.write(response);
        else socket.end();
      }
    });
  };
  const server = tls ? createTlsServer(tls, accept) : createServer(accept);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  return { ...seen, to: `127.0.0.1:${port}`, port, [Symbol.dispose]: () => void server.close() };
}

/** Replaces DNS for one test. Names that start with `local` lead to 127.0.0.1, `slow` gets no response, and others are unknown. */
export function stubDns(): void {
  const lookup = (host: string, _: unknown, done: (error: Error | null, addresses?: object[]) => void): void => {
    if (host.startsWith("local")) setImmediate(done, null, [{ address: "127.0.0.1", family: 4 }]);
    else if (!host.startsWith("slow")) setImmediate(done, Object.assign(new Error(host), { code: "ENOTFOUND" }));
  };
  const real = dns.lookup;
  // Servers look up the IP address that they listen on.
  const spy = vi
    .spyOn(dns, "lookup")
    .mockImplementation(((...args: Parameters<typeof lookup>) =>
      args[0] === "127.0.0.1" ? Reflect.apply(real, dns, args) : lookup(...args)) as typeof dns.lookup);
  onTestFinished(() => spy.mockRestore());
}
