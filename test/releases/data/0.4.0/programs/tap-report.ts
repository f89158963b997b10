// Sends a record through a tap under a scenario, and prints the report. The broker stores every batch.
import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { startTap, type TapReport } from "kafka-wire/live";
import { createFrameReader, requests, responses } from "kafka-wire/messages";
import { encodeBatch } from "kafka-wire/records";

let nextOffset = 0n;
const broker = createServer((socket) => {
  const reader = createFrameReader("server");
  socket.on("error", () => {}).on("data", (chunk: Buffer) => {
    for (const frame of reader.push(chunk)) {
      if (frame.kind !== "request" || !frame.is("Produce", 9)) return void socket.end();
      const partitionResponses = [{ index: 0, baseOffset: nextOffset++ }];
      socket.write(responses.Produce(9).encodeFrame(frame, { responses: [{ name: "orders", partitionResponses }] }));
    }
  });
});
await once(broker.listen(0, "127.0.0.1"), "listening");
const to = `127.0.0.1:${(broker.address() as AddressInfo).port}`;

const records = encodeBatch({ records: [{ timestamp: 1n, key: null, value: Buffer.from("order 1"), headers: [] }] });
const topicData = [{ name: "orders", partitionData: [{ records }] }];
const request = requests.Produce(9).encodeFrame({ correlationId: 1, clientId: "shop" }, { acks: -1, topicData });

/** Says whether a response came. */
async function send(address: string): Promise<boolean> {
  const socket = connect(Number(address.split(":")[1]), "127.0.0.1").on("error", () => {});
  socket.write(request);
  const isAnswered = await new Promise<boolean>((resolve) => socket.on("data", () => resolve(true)).on("close", () => resolve(false)));
  socket.destroy();
  return isAnswered;
}

for (const scenario of ["lost-responses", "moved-coordinator"]) {
  const tap = await startTap({ to, scenario, seed: 7 });
  for (let tries = 0; tries < 10 && !(await send(tap.address)); tries++);
  const { verdict, records, faults, seed, findings, flows }: TapReport = tap.report();
  console.log(verdict, JSON.stringify({ records, seed }), faults.map(({ id, rule, hits }) => [id, rule, hits].join(" ")));
  console.log(findings.map(({ id, severity, subjects }) => [id, severity, ...subjects].join(" ")), flows.map(({ topic, written }) => `${topic} ${written}`));
  console.log(tap.exchanges({ api: ["Produce"] }).map((one) => one.is("Produce") && `${one.outcome} ${one.decode().request?.acks}`));
  await tap.close();
}
broker.close();
