import { expect, expectTypeOf, test } from "vitest";
import { createCodecReader, requests, responses } from "../../../src/core/messages/index.ts";

const fetchResponse = responses.Fetch(12);

test("a client's reader decodes the responses whose codecs it has", () => {
  const reader = createCodecReader("client", [fetchResponse]);
  reader.sent(requests.Fetch(12).encodeFrame({ correlationId: 1, clientId: "me" }, {}));
  const [frame] = [
    ...reader.push(fetchResponse.encodeFrame({ correlationId: 1 }, { responses: [{ topic: "orders" }] })),
  ];
  expect(frame).toMatchObject({ kind: "response", api: "Fetch", apiVersion: 12 });
  if (frame?.kind === "token" || !frame?.is(fetchResponse)) throw new Error("it is a Fetch response");
  expectTypeOf(frame.decode().responses[0]!.topic).toEqualTypeOf<string>();
  expect(frame.decode().responses[0]!.topic).toBe("orders");
  expect(frame.is(responses.Fetch(11))).toBe(false);
});

test("a Produce request with acks=0 waits for no response, even if only the response's codec is known", () => {
  const reader = createCodecReader("client", [responses.Produce(9), responses.Produce(7)]);
  for (const version of [7, 9] as const)
    for (const acks of [0, 1])
      reader.sent(
        requests.Produce(version).encodeFrame({ correlationId: 10 * version + acks, clientId: "me" }, { acks }),
      );
  expect(reader.pending).toBe(2);
});

test("a server's reader returns other requests too, but can't decode them", () => {
  const reader = createCodecReader("server", [requests.Heartbeat(4)]);
  const frames = [4, 3].flatMap((version) => [
    ...reader.push(requests.Heartbeat(version as 4).encodeFrame({ correlationId: 1 }, { groupId: "g" })),
  ]);
  expect(frames.map((frame) => frame.kind !== "token" && frame.is(requests.Heartbeat(4)))).toEqual([true, false]);
  const [, other] = frames;
  expect(() => JSON.stringify(other)).toThrow("no codec was given for the request with API key 12, version 3");
});
