import { duplexPair } from "node:stream";
import { connect, TLSSocket } from "node:tls";
import type { Sent } from "./pcap.ts";

/** The ends of a connection share this key, so they need no certificates. */
const PSK = { identity: "kwire", psk: Buffer.from("0123456789abcdef") };
const VERSIONS = {
  "1.2": { ciphers: "PSK-AES128-GCM-SHA256", maxVersion: "TLSv1.2" },
  "1.3": { ciphers: "TLS_AES_128_GCM_SHA256", minVersion: "TLSv1.3" },
} as const;

/**
 * Sends bytes over TLS, and returns the key log.
 * @param onEncrypted gets what goes over the connection
 */
export async function recordTls(
  sent: Iterable<Sent>,
  version: keyof typeof VERSIONS,
  onEncrypted: (sent: Sent) => void,
): Promise<string> {
  const keyLog: Buffer[] = [];
  const [clientEnd, serverEnd] = duplexPair();
  for (const [end, isFromClient] of [
    [clientEnd, true],
    [serverEnd, false],
  ] as const) {
    const write = end.write.bind(end) as (...args: unknown[]) => boolean;
    end.write = (chunk: Uint8Array, ...rest: unknown[]) => {
      onEncrypted({ stream: 0, isFromClient, bytes: Buffer.from(chunk) });
      return write(chunk, ...rest);
    };
  }
  // Node takes the callback here too, but its types don't say so.
  const options = { isServer: true, ...VERSIONS[version], pskCallback: () => PSK.psk };
  const server = new TLSSocket(serverEnd, options);
  const client = connect({
    ...VERSIONS[version],
    socket: clientEnd,
    pskCallback: () => PSK,
    checkServerIdentity: () => undefined,
  });
  client.on("keylog", (line: Buffer) => keyLog.push(line));
  await new Promise((resolve) => client.once("secureConnect", resolve));
  for (const { isFromClient, bytes } of sent) {
    const [from, to] = isFromClient ? [client, server] : [server, client];
    const arrival = arrivalOf(to, bytes.length);
    from.write(bytes);
    await arrival;
  }
  client.destroy();
  server.destroy();
  return Buffer.concat(keyLog).toString();
}

function arrivalOf(socket: TLSSocket, size: number): Promise<void> {
  return new Promise((resolve) => {
    let missing = size;
    socket.on("data", function onData(chunk: Buffer) {
      missing -= chunk.length;
      if (missing > 0) return;
      socket.off("data", onData);
      resolve();
    });
  });
}
