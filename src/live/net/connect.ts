import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { connect as connectTcp, isIP, type Socket } from "node:net";
import { checkServerIdentity, connect as connectTls, type DetailedPeerCertificate, TLSSocket } from "node:tls";
import type { Endpoint } from "../../traffic/capture/index.ts";
import { ConnectError, type ConnectProgress } from "./connect-error.ts";
import { describeSocketError, timeoutError } from "./socket-error.ts";
import { contextOf, type TlsSettings } from "./tls-settings.ts";
import { weaknessesOf } from "./weaknesses.ts";

const TIMEOUT_MS = 10_000;
const MAX_CHAIN = 10;

/** How to reach a broker. */
export interface ConnectOptions {
  tls?: TlsSettings | undefined;
  /** Address to dial instead. TLS still uses the broker's name. */
  via?: Endpoint | undefined;
  /** Cancels the attempt. */
  signal?: AbortSignal | undefined;
  /** 10,000 by default. */
  timeoutMs?: number | undefined;
  /** Is updated at each step, so it tells where a failure happened. */
  progress?: ConnectProgress | undefined;
}

/**
 * Connects to a broker. Add a listener for errors to the result.
 * @throws ConnectError
 */
export async function connect(broker: Endpoint, options: ConnectOptions = {}): Promise<Socket> {
  const { tls, via = broker, signal, timeoutMs = TIMEOUT_MS } = options;
  const progress = options.progress ?? { step: "name", chain: [] };
  const name = tls?.serverName ?? broker.address;
  const socket = tls
    ? connectTls({
        host: via.address,
        port: via.port,
        secureContext: contextOf(tls),
        servername: isIP(name) ? "" : name,
        rejectUnauthorized: !tls.insecure,
        checkServerIdentity: (_, certificate) => (tls.anyHost ? undefined : checkServerIdentity(name, certificate)),
      })
    : connectTcp(via.port, via.address);
  follow(socket, via, progress);
  const timer = setTimeout(() => socket.destroy(timeoutError()), timeoutMs);
  try {
    await once(socket, tls ? "secureConnect" : "connect", { signal });
    return socket.setNoDelay();
  } catch (cause) {
    socket.destroy();
    // A plaintext broker reads a ClientHello as a huge size, and closes the connection.
    const reason =
      tls && (cause as NodeJS.ErrnoException).code === "ECONNRESET"
        ? "it closed the connection during the TLS handshake. If this is a plaintext port, leave out --tls, or change security.protocol in --config"
        : describeSocketError(cause, () => weaknessesOf(progress.chain.map((der) => new X509Certificate(der))));
    throw new ConnectError(via.text, reason, cause);
  } finally {
    clearTimeout(timer);
  }
}

function follow(socket: Socket, { address }: Endpoint, progress: ConnectProgress): void {
  progress.step = isIP(address) ? "tcp" : "name";
  socket.once("lookup", (error) => {
    if (!error) progress.step = "tcp";
  });
  if (!(socket instanceof TLSSocket)) return;
  socket.once("connect", () => {
    progress.step = "tls";
  });
  // Node's own listener destroys the socket if it refuses the certificate.
  socket.prependOnceListener("secure", () => {
    progress.chain = chainOf(socket);
  });
}

function chainOf(socket: TLSSocket): Uint8Array[] {
  const chain = new Set<DetailedPeerCertificate>();
  let next: DetailedPeerCertificate | undefined = socket.getPeerCertificate(true);
  for (; next?.raw && !chain.has(next) && chain.size < MAX_CHAIN; next = next.issuerCertificate) chain.add(next);
  return Array.from(chain, ({ raw }) => raw);
}
