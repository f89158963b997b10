import type { Socket } from "node:net";
import { Duplex } from "node:stream";
import { expect, test } from "vitest";
import { KwireError } from "../../../src/core/error/index.ts";
import { responses } from "../../../src/core/messages/index.ts";
import { findLiveBroker } from "../../../src/live/client/bootstrap.ts";
import { askVersions, Channel, connect, splitRequests, targetOf } from "../../../src/live/client/index.ts";
import { openSession, surveyBrokers } from "../../../src/live/cluster/index.ts";
import { endpointOf } from "../../../src/traffic/capture/index.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";
import { startScripted } from "./brokers.ts";

/** A channel whose broker sends these chunks, and then closes the connection. */
function channelOf(...chunks: (string | Uint8Array)[]) {
  const written: Buffer[] = [];
  const socket = new Duplex({
    read() {
      const chunk = chunks.shift() ?? null;
      this.push(typeof chunk === "string" ? Buffer.from(chunk, "hex") : chunk);
    },
    write(chunk, _, done) {
      written.push(chunk);
      done();
    },
  });
  return { written, channel: new Channel(socket as Socket, "b:1", { timeoutMs: 30_000, clientId: "c" }) };
}

test("frames are read across chunks", async () => {
  const { channel } = channelOf("0000", "00040000000100", "00000400000002");
  const next = async () => [Buffer.from(await channel.read()).toString("hex"), channel.hasUnreadBytes];
  expect([await next(), await next()]).toEqual([
    ["0000000400000001", true],
    ["0000000400000002", false],
  ]);
});

test.each([
  [[], "closed", "no response: the broker closed the connection"],
  [["00"], "broken", "expected a response, got 1 byte, then the broker closed the connection"],
  [["00000003"], "broken", "expected a size from 4 bytes to 100 MiB, got 3"],
  [["06400001"], "broken", "expected a size from 4 bytes to 100 MiB, got 104857601"],
  [["06400000"], "broken", "expected 104857604 bytes, got 4 bytes, then the broker closed the connection"],
])("after %j, a read fails as %s", async (chunks, kind, reason) => {
  await expect(channelOf(...chunks).channel.read()).rejects.toMatchObject({ kind, reason });
});

test("a request can be written in pieces", async () => {
  const { channel, written } = channelOf();
  await channel.write(Uint8Array.of(1, 2, 3, 4, 5), 2);
  expect(written.map((piece) => piece.join(""))).toEqual(["12", "34", "5"]);
});

test("a small response has at most 1 MiB", async () => {
  expect(await channelOf("000ffffc", Buffer.alloc(0xffffc)).channel.readSmall("it")).toHaveLength(1 << 20);
  await expect(channelOf("000ffffd", Buffer.alloc(0xffffd)).channel.readSmall("it")).rejects.toThrow("at most 1 MiB");
});

test("ApiVersions goes down to v3 and v0, and reports other errors", async () => {
  const failed = (id: number, error: string): string => `0000000a0000000${id}${error}00000000`;
  const { channel, written } = channelOf(failed(1, "0023"), failed(2, "0023"), failed(3, "002a"));
  await expect(askVersions(channel)).rejects.toThrow("ApiVersions failed: INVALID_REQUEST");
  expect(written.map((request) => request.readInt16BE(6))).toEqual([4, 3, 0]);
  await expect(askVersions(channelOf(failed(9, "0000")).channel, [0])).rejects.toThrow("correlation ID 1, got 9");
});

test.each([
  ["0000000000000001000000", [4, 5, 2]],
  ["ffffffff00000000", [8]],
])("%s is split as a broker would", (hex, sizes) => {
  expect(splitRequests(Buffer.from(hex, "hex")).map(({ bytes }) => bytes.length)).toEqual(sizes);
});

test("a response to another request closes the connection", async () => {
  let count = 0;
  using broker = await startScripted((request) =>
    ++count === 1 ? responses.ApiVersions(4).encodeFrame(request, {}) : Buffer.from("0000000400000063", "hex"),
  );
  await using connection = await connect({ to: broker.to });
  const frame = Buffer.from("0000000a0010000000000007ffff", "hex");
  await expect(connection.sendFrame(frame)).rejects.toThrow("expected correlation ID 7, got 99");
  await expect(connection.sendFrame(frame)).rejects.toThrow("no response");
  expect(count).toBe(2);
});

test("a survey sorts the brokers, sends them no login, and takes at most 256", async () => {
  let brokers: { nodeId: number; host: string; port: number }[] = [];
  using broker = await startScripted((request) => {
    if (request.is("Metadata")) return responses.Metadata(1).encodeFrame(request, { brokers });
    const apiKeys = [{ apiKey: 3, minVersion: 0, maxVersion: 1 }];
    return request.is("ApiVersions") ? responses.ApiVersions(4).encodeFrame(request, { apiKeys }) : undefined;
  });
  const target = targetOf({ to: broker.to, sasl: { username: "a", password: "b" } });
  const survey = async () => surveyBrokers(target, await openSession({ ...target, login: undefined }, 1));
  const at = (port: number, index: number) => ({ nodeId: -index, host: "127.0.0.1", port });
  brokers = [0, 65536, await freePort(), target.endpoint.port].map(at);
  expect((await survey()).map(({ problem }) => problem)).toEqual([
    undefined,
    "connection refused",
    "invalid address",
    "invalid address",
  ]);
  brokers = Array(256).fill(0).map(at);
  expect(await survey()).toHaveLength(256);
  brokers.push(at(0, 256));
  await expect(survey()).rejects.toThrow("at most 256 brokers");
});

test("if no address responds, the first that accepts a connection is taken", async () => {
  const endpoints = [1, 2, 3].map((port) => endpointOf("b", port));
  const open = async ({ port }: { port: number }): Promise<Channel> => {
    if (port === 1) throw new KwireError("refused", { code: "invalid-value" });
    return channelOf().channel;
  };
  expect((await findLiveBroker(endpoints, open)).port).toBe(2);
});

test.each([
  [5, "0; 1; 2; 3; 4"],
  [7, "0; 1; 2; 3; 4; 2 more failed"],
])("the error for %i dead addresses is: %s", async (length, reason) => {
  const endpoints = Array.from({ length }, (_, port) => endpointOf("b", port));
  const open = ({ port }: { port: number }) => Promise.reject(new KwireError(`${port}`, { code: "invalid-value" }));
  await expect(findLiveBroker(endpoints, open)).rejects.toMatchObject({ reason });
});
