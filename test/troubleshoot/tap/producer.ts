// A producer without idempotence. It sends one record to KWIRE_BOOTSTRAP until a broker confirms it.
import { requests } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { ask } from "./sockets.ts";

const address = process.env.KWIRE_BOOTSTRAP!;
const records = encodeBatch({ records: [{ timestamp: 1n, key: null, value: Buffer.from("order 1"), headers: [] }] });
const topicData = [{ name: "orders", partitionData: [{ records }] }];

await ask(address, requests.Metadata(12), { topics: [{ name: "orders" }] });
for (let tries = 0; tries < 10; tries++) {
  const response = await ask(address, requests.Produce(9), { acks: -1, topicData }).catch(() => undefined);
  if (response?.responses[0]?.partitionResponses[0]?.errorCode === 0) break;
}
