import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServer } from "node:tls";
import { afterAll, expect, test } from "vitest";
import { requests, responses } from "../../../../src/core/messages/index.ts";
import { startTap, type TapOptions } from "../../../../src/public/live.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { makeCertificate } from "./certificate.ts";

const directory = mkdtempSync(join(tmpdir(), "kwire-tls-"));
const { cert, key } = makeCertificate(directory);
rmSync(directory, { recursive: true });

/** Needs a client certificate, and returns the SNI as its cluster ID. */
const server = createServer({ cert, key, ca: cert, requestCert: true }, (socket) => {
  const response = responses.Metadata(12).encodeFrame({ correlationId: 1 }, { clusterId: `SNI ${socket.servername}` });
  socket.on("error", () => {}).once("data", () => socket.write(response));
});
await once(server.listen(0, "127.0.0.1"), "listening");
const { port } = server.address() as AddressInfo;
afterAll(() => void server.close());

test.each<[string, Partial<TapOptions>]>([
  ["SNI localhost", { tls: { ca: cert, cert, key } }],
  ["SNI other", { tls: { cert, key, serverName: "other", insecure: true } }],
  ["is not in the cert's altnames", { tls: { ca: cert, cert, key, serverName: "other" } }],
  ["expected a client certificate", { tls: { ca: cert } }],
  ["expected TLS, got plaintext", { listenTls: { cert, key } }],
])("TLS settings lead to: %s", async (expected, options) => {
  const lines: unknown[] = [];
  const to = `localhost:${port}`;
  await using tap = await startTap({
    to,
    dial: { [to]: `127.0.0.1:${port}` },
    onWarning: (line) => lines.push(line),
    ...options,
  });
  await ask(tap.address, requests.Metadata(12), {}).then(
    ({ clusterId }) => lines.push(clusterId),
    () => {},
  );
  expect(lines).toEqual([expect.stringContaining(expected)]);
});
