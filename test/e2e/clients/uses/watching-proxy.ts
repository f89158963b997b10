import { connect } from "node:net";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { type DecodedFrame, decodeFrame, decodeRequest, encodeFrame } from "../../../../src/core/protocol/index.ts";
import { readFrames } from "../../../conformance/broker/editing-proxy.ts";
import { startServer, type TestBroker } from "../../../live/client/brokers.ts";

const catalog = defaultCatalog();

/**
 * Starts a proxy for a cluster of one node, which advertises itself. It notes the requests of each connection.
 * @param edit may change a response, or return the bytes that replace it after the correlation ID
 * @param hold may delay a request, and so the later ones of its connection. It can return fields to change
 */
export async function startWatchingProxy(
  to: string,
  edit: (response: DecodedFrame, request: DecodedFrame) => unknown = () => {},
  hold?: (request: DecodedFrame) => Promise<Body | undefined>,
): Promise<TestBroker & { connections: DecodedFrame[][] }> {
  const connections: DecodedFrame[][] = [];
  const proxy = await startServer((client) => {
    const requests: DecodedFrame[] = [];
    connections.push(requests);
    const broker = connect({ host: "127.0.0.1", port: Number(to.split(":")[1]), noDelay: true });
    broker.on("error", () => {}).on("close", () => client.end());
    client.on("close", () => broker.destroy());
    let forwarding: Promise<unknown> = Promise.resolve();
    readFrames(client, (bytes) => {
      const request = decodeRequest(catalog, bytes);
      requests.push(request);
      forwarding = Promise.all([forwarding, hold?.(request)]).then(([, fields]) =>
        broker.write(fields ? encodeFrame(catalog, { ...request, body: { ...request.body, ...fields } }) : bytes),
      );
    });
    readFrames(broker, (bytes) => {
      const request = requests.findLast(({ header }) => header.correlationId === bytes.readInt32BE(4))!;
      const response = decodeFrame(catalog, request.api, "response", request.version, bytes);
      if (response.error) return void client.write(bytes);
      const body: Body = response.body;
      for (const node of body.brokers ?? body.coordinators ?? [body]) if (node.port > 0) node.port = client.localPort;
      const unchanged = encodeFrame(catalog, response);
      try {
        const replacement = edit(response, request);
        client.write(
          replacement instanceof Uint8Array ? replaceBody(bytes, replacement) : encodeFrame(catalog, response),
        );
      } catch {
        // This version can't hold the changed value.
        client.write(unchanged);
      }
    });
  });
  return Object.assign(proxy, { connections });
}

function replaceBody(response: Buffer, body: Uint8Array): Buffer {
  const bytes = Buffer.concat([response.subarray(0, 8), body]);
  bytes.writeInt32BE(bytes.length - 4);
  return bytes;
}
