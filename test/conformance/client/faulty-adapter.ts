// A client for partition `a-0` on the bootstrap node, with the bug that its argument names.
import { text } from "node:stream/consumers";
import { requests } from "../../../src/core/messages/index.ts";
import { encodeBatch, readBatches } from "../../../src/core/records/index.ts";
import { connect } from "../../../src/live/client/index.ts";
import { ask } from "../../troubleshoot/tap/sockets.ts";

const bug = process.argv[2];
const job = JSON.parse(await text(process.stdin));
const connection = await connect({ to: job.bootstrap, write: true });
const print = (event: object) => console.log(JSON.stringify({ message: null, ...event }));
const fromHex = (hex: string | null) => (hex === null ? null : Buffer.from(hex, "hex"));
const toHex = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString("hex");

async function send(records: Uint8Array) {
  const topicData = [{ name: "a", partitionData: [{ records }] }];
  return (await connection.send(requests.Produce(9), { acks: -1, topicData })).responses[0]!.partitionResponses[0]!;
}

async function produce() {
  let baseSequence = 0;
  for (const { records } of job.rounds)
    for (const { id, timestamp, key, value } of records) {
      const record = { timestamp, key: fromHex(key), value: fromHex(bug === "empty-as-null" ? value || null : value) };
      const encode = () => {
        const bytes = encodeBatch({
          records: [record],
          ...(job.idempotent && { producerId: 1, producerEpoch: 0, baseSequence }),
        });
        if (bug === "wrong-crc") bytes[17]! ^= 1;
        return bytes;
      };
      if (bug === "sends-twice") await send(encode());
      let result = await send(encode());
      for (let tries = 0; tries < 4 && [6, 7].includes(result.errorCode) && bug !== "reused-sequence"; tries++) {
        if (bug === "renumbered-retry") baseSequence++;
        result = await send(encode());
      }
      const isConfirmed = bug === "negative-is-success" ? result.errorCode <= 0 : result.errorCode === 0;
      if (isConfirmed || bug === "sequence-gap") baseSequence++;
      const offset = String(bug === "wrong-offset" ? result.baseOffset + 1n : result.baseOffset);
      print(isConfirmed ? { event: "confirmed", id, offset } : { event: "failed", id, message: "\u001b[2Jrefused" });
    }
}

async function consume() {
  for (let fetchOffset = 0n; ;) {
    const topics = [{ topic: "a", partitions: [{ fetchOffset, partitionMaxBytes: 1 << 20 }] }];
    const { responses } = await connection.send(requests.Fetch(12), { maxWaitMs: 100, isolationLevel: 1, topics });
    for (const batch of readBatches(responses[0]!.partitions[0]!.records!).batches) {
      if (bug === "crash" && batch.count === 0) throw new Error("no first record");
      const records = batch.control && bug !== "delivers-markers" ? [] : batch.records!;
      for (const { offset, timestamp, key, value } of records.slice(bug === "skips" ? 1 : 0)) {
        const content = { timestamp: Number(bug === "create-time" ? batch.baseTimestamp : timestamp), headers: [] };
        const event = { event: "record", topic: "a", partition: 0, offset: `${offset}`, ...content };
        for (let i = bug === "repeats" ? 2 : 1; i > 0; i--) print({ ...event, key: toHex(key), value: toHex(value) });
      }
      if (bug === "refetches" && batch.count === 0) print({ event: "error", message: "no first record" });
      else if (bug !== "stalls" || batch.count! > 0) fetchOffset = batch.nextOffset!;
    }
  }
}

// A request that the cluster refuses must not excuse a wrong result.
if (bug === "wrong-offset") await ask(job.bootstrap, requests.DescribeConfigs(1), {}).catch(() => {});
if (bug === "hangs") {
  await ask(job.bootstrap, requests.Metadata(12), {});
  setTimeout(() => {}, 60_000);
} else await (job.action === "produce" ? produce() : consume());
