// How a real library plays each use: the records that it needs, what runs, and when it has finished.
import { setTimeout as sleep } from "node:timers/promises";
import { RECORD_AGES_MS } from "../../../../src/conformance/broker/uses/group-offsets.ts";
import type { LibraryRun } from "./library-run.ts";

const VALUES = ["0", "1", "2"];
const CONSUMER_NEEDS = ["consume", "classic-groups", "commit"];
/** A member waits this long for its second batch, so that a fetch comes back without records. */
const IDLE_MS = 1200;
/** Two members have shared the partitions if each has read its own for this many rounds. */
const SHARED_ROUNDS = 8;

interface RealUse {
  run: LibraryRun;
  useName: string;
  name: string;
  adminSettings: readonly string[];
  defaultCompression: string | undefined;
  append(index: number, values: string[], agesMs?: readonly number[]): Promise<void>;
  mayEnd(): boolean;
}

type IsFinished = () => boolean | Promise<boolean>;

/** Starts each use. The result is called in rounds, and says whether the library has finished. */
export const REAL_USES: Readonly<Record<string, (use: RealUse) => IsFinished | Promise<IsFinished>>> = {
  write: startProducer,
  "idempotent-write": startProducer,
  transaction: startProducer,
  "read-in-group": startMember,
  "two-members": startTwoMembers,
  topics: startProgram,
  "topic-settings": startProgram,
  "group-offsets": async (use) => {
    await use.append(0, VALUES, RECORD_AGES_MS);
    return startProgram(use);
  },
  "read-process-write": async (use) => {
    await use.append(0, VALUES);
    await use.append(1, ["plain"]);
    return startProgram(use);
  },
  "rebalance-commit": async (use) => {
    await use.append(0, VALUES);
    return startProgram(use);
  },
};

function startProgram({ run, useName, name, adminSettings }: RealUse): IsFinished {
  run.startProgram(useName, [name, ...adminSettings]);
  return () => run.list("done").length > 0;
}

function startProducer({ run, useName, name, defaultCompression = "none" }: RealUse): IsFinished {
  const compression = useName === "write" ? defaultCompression : "none";
  const isTransaction = useName === "transaction";
  const record = { topic: name, partition: 0, timestamp: Date.now(), key: "6b", headers: [] };
  // franz-go only compresses a batch if that makes it smaller.
  const records = [0, 1, 2].map((id) => ({ ...record, id, value: `3${id}`.repeat(compression === "none" ? 1 : 100) }));
  run.startAdapter({
    action: "produce",
    needs: ["produce"],
    idempotent: useName !== "write",
    transactionalId: isTransaction ? name : null,
    compression,
    rounds: [{ pauseMs: 0, end: isTransaction ? "commit" : "wait", records }],
  });
  return () => run.list("confirmed").length === 3 && (!isTransaction || run.list("transaction")[0]?.committed === true);
}

async function startMember({ run, name, append }: RealUse): Promise<IsFinished> {
  await append(0, VALUES);
  run.startAdapter({ ...createConsumerJob(name), needs: [...CONSUMER_NEEDS, "close"], closeAfter: 4 });
  let secondBatch: Promise<void> | undefined;
  return async () => {
    if (run.list("record").length >= 3) secondBatch ??= sleep(IDLE_MS).then(() => append(0, ["3"]));
    await secondBatch;
    // If closing throws, the adapter prints an error between these two.
    const [commit, close] = run.events.slice(-2);
    return commit?.event === "committed" && commit.offset === "4" && close?.event === "closed";
  };
}

function startTwoMembers({ run, name, append, mayEnd }: RealUse): IsFinished {
  run.startAdapter(createConsumerJob(name));
  run.startAdapter(createConsumerJob(name));
  let sharedRounds = 0;
  let countedRecords = 0;
  return async () => {
    for (const index of [0, 1]) await append(index, ["0"]);
    const records = run.list("record");
    if (records.length === countedRecords) return false;
    countedRecords = records.length;
    const readers = [0, 1].map((index) => records.findLast(({ partition }) => partition === index)?.member);
    sharedRounds = readers.includes(0) && readers.includes(1) ? sharedRounds + 1 : 0;
    return sharedRounds >= SHARED_ROUNDS && mayEnd();
  };
}

function createConsumerJob(name: string): object {
  return { action: "consume", needs: CONSUMER_NEEDS, topics: [name], group: name, groupProtocol: "classic" };
}
