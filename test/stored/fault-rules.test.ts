import { expect, test } from "vitest";
import { startTap } from "../../src/public/live.ts";
import { startExample } from "../live/client/brokers.ts";
import { dial } from "../troubleshoot/tap/sockets.ts";
import { readStored } from "./stored-files.ts";

/** A rule, and what three requests of its API got from the tap. */
interface StoredRule {
  rule: string;
  hits: number;
  responses: string[];
}

/** Requests of client `shop` for topic `orders`, without their size. */
const REQUESTS = {
  Metadata: "0003 0001 00000001 0004 73686f70 00000001 0006 6f7264657273",
  Produce: `0000 0003 00000002 0004 73686f70 ffff 0001 00007530 00000001 0006 6f7264657273 00000001 00000000 00000045
    0000000000000000 00000039 ffffffff 02 ebf1884b 0000 00000000 00000000000003e8 00000000000003e8
    ffffffffffffffff ffff ffffffff 00000001 0e000000010261 00`,
  Fetch: `0001 0004 00000003 0004 73686f70 ffffffff 00000000 00000000 00000001 00 00000001 0006 6f7264657273
    00000001 00000000 0000000000000000 00000045`,
};

/** Sends a request on a new connection, and returns all bytes until the response is whole or the connection ends. */
async function sendRequest(address: string, api: keyof typeof REQUESTS): Promise<string> {
  const body = Buffer.from(REQUESTS[api].replace(/\s/g, ""), "hex");
  const size = Buffer.alloc(4);
  size.writeInt32BE(body.length);
  const socket = dial(address);
  socket.write(Buffer.concat([size, body]));
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket) {
    bytes = Buffer.concat([bytes, chunk]);
    if (bytes.length >= 4 && bytes.length === bytes.readInt32BE() + 4) return bytes.toString("hex");
  }
  return `${bytes.toString("hex")} closed`;
}

// The rules share one broker, so the offsets in the responses depend on their order.
test("each stored rule hits the same requests, and gives the same bytes", async () => {
  const stored: StoredRule[] = JSON.parse(readStored("fault-rules/ec49830/rules.json"));
  using broker = await startExample();
  await using tap = await startTap({ to: broker.to });
  await sendRequest(tap.address, "Metadata");
  const today: StoredRule[] = [];
  for (const { rule } of stored) {
    const fault = tap.faults.add(rule);
    const api = rule.startsWith("Fetch") ? "Fetch" : "Produce";
    const responses: string[] = [];
    for (let i = 0; i < 3; i++) responses.push(await sendRequest(tap.address, api));
    today.push({ rule: fault.rule, hits: fault.hits, responses });
    fault.remove();
  }
  expect(today).toEqual(stored);
});
