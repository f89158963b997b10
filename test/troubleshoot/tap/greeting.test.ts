import { once } from "node:events";
import { expect, test } from "vitest";
import { responses } from "../../../src/core/messages/index.ts";
import { startObservedTap } from "../../../src/troubleshoot/tap/index.ts";
import { startScripted, startServer } from "../../live/client/brokers.ts";
import { dial } from "./sockets.ts";

test("the tap waits for a response, not for an open port", async () => {
  let tries = 0;
  const versions = responses.ApiVersions(4).encodeFrame({ correlationId: 1 }, {});
  using broker = await startServer((socket) => socket.once("data", () => socket.end(++tries < 2 ? "" : versions)));
  const lines: string[] = [];
  await using _ = await startObservedTap(
    { to: broker.to, wait: { ms: 60_000, onProgress: (line) => lines.push(line) } },
    undefined,
  );
  expect([tries, lines]).toEqual([2, [expect.stringMatching(/^Waiting up to .* the broker closed the connection$/)]]);
});

test("the wait for a silent broker ends", async () => {
  using broker = await startServer(() => {});
  await expect(startObservedTap({ to: broker.to, wait: { ms: 50, onProgress() {} } }, undefined)).rejects.toThrow(
    `no broker responded within 0.05 s: ${broker.to} is silent`,
  );
});

test.each([
  [0, ["PLAIN"], "SASL_PLAINTEXT"],
  [33, ["SCRAM-SHA-512"], "SASL_PLAINTEXT"],
  [34, [], "PLAINTEXT"],
  [35, [], "PLAINTEXT (SASL_PLAINTEXT with a login)"],
])("after a handshake with error %i and %j, a TLS client is told to use %s", async (errorCode, mechanisms, value) => {
  using broker = await startScripted(({ correlationId }) =>
    responses.SaslHandshake(1).encodeFrame({ correlationId }, { errorCode, mechanisms }),
  );
  const warnings: string[] = [];
  await using tap = await startObservedTap({ to: broker.to, onWarning: (line) => warnings.push(line) }, undefined);
  await tap.learnLogin();
  await once(dial(tap.address).end(Buffer.from("160301020001", "hex")).resume(), "close");
  const fix = `Set security.protocol=${value} in the client, or add --listen-cert and --listen-key to the tap.`;
  expect(warnings).toEqual([expect.stringContaining(fix)]);
  expect(tap.security.refusals).toEqual([
    "The tap refused 1 connection from 127.0.0.1: expected plaintext, got TLS.",
    fix,
  ]);
});
