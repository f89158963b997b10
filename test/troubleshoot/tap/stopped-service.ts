// A service that copies two records from NAME-in to NAME-out, in group NAME. Its arguments are NAME and a mode.
// In its first start, it copies one record, fetches ahead and waits for SIGTERM. The mode says what happens then:
// `closes` commits that record, `commits-all` commits both, and `dies` has no handler. `hurries` is done before it fetches ahead.
// `escapes` closes, but a connection stays open in a process that the tap can't find, as in a container.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { requests } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { ask, dial } from "./sockets.ts";

const [groupId, mode] = process.argv.slice(2) as [string, string];
/** Longer than the tap needs to find a surviving connection. */
const SURVIVOR_SEARCH_MS = 1500;
const address = process.env.KWIRE_BOOTSTRAP!;
const [input, output] = [`${groupId}-in`, `${groupId}-out`];

async function write(name: string, key: bigint): Promise<void> {
  const records = encodeBatch({ records: [{ timestamp: 1n, key: Buffer.from(`${key}`), value: null, headers: [] }] });
  await ask(address, requests.Produce(9), { acks: -1, topicData: [{ name, partitionData: [{ records }] }] });
}

async function fetchFrom(fetchOffset: bigint): Promise<void> {
  const partitions = [{ fetchOffset, partitionMaxBytes: 10_000 }];
  await ask(address, requests.Fetch(12), { topics: [{ topic: input, partitions }] });
}

async function commit(committedOffset: bigint): Promise<void> {
  await ask(address, requests.OffsetCommit(8), {
    groupId,
    topics: [{ name: input, partitions: [{ committedOffset }] }],
  });
}

async function readCommit(): Promise<bigint> {
  const topics = [{ name: input, partitionIndexes: [0] }];
  const response = await ask(address, requests.OffsetFetch(7), { groupId, topics });
  const { committedOffset } = response.topics[0]!.partitions[0]!;
  return committedOffset < 0n ? 0n : committedOffset;
}

async function workUntilStopped(): Promise<void> {
  const keepAlive = setTimeout(() => {}, 90_000);
  const stopped = mode === "dies" ? new Promise(() => {}) : once(process, "SIGTERM");
  await write(output, 0n);
  await fetchFrom(2n);
  await stopped;
  await commit(mode === "commits-all" ? 2n : 1n);
  clearTimeout(keepAlive);
}

async function finish(start: bigint): Promise<void> {
  for (let offset = start; offset < 2n; offset++) await write(output, offset);
  await commit(2n);
  await fetchFrom(2n);
}

/** The orphan ends when the tap closes the connection. */
async function handConnectionToOrphan(): Promise<void> {
  const socket = dial(address);
  socket.write(requests.ApiVersions(0).encodeFrame({ correlationId: 1, clientId: "test" }, {}));
  await once(socket, "data");
  const starter = spawn("setsid", ["--fork", "cat"], {
    env: { PATH: process.env.PATH },
    stdio: [socket, "ignore", "ignore"],
  });
  await once(starter, "exit");
  socket.destroy();
}

const isFirstStart = process.env.KWIRE_RESTARTS === "0";
await ask(address, requests.Metadata(12), { topics: [{ name: input }, { name: output }] });
if (isFirstStart) for (const key of [0n, 1n]) await write(input, key);
if (mode === "escapes") await (isFirstStart ? handConnectionToOrphan() : sleep(SURVIVOR_SEARCH_MS));
const start = await readCommit();
// The service joins no group, so only a commit shows that it has one.
await commit(start);
await fetchFrom(start);
if (isFirstStart && mode !== "hurries") await workUntilStopped();
else await finish(start);
