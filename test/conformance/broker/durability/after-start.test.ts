// What a broker may do just after a restart, as one node and as two.
import { describe, expect, test } from "vitest";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { editResponses, type RoughFault } from "../rough-broker.ts";
import { StoredBroker } from "./stored-broker.ts";
import { runVirtually, VirtualProcess } from "./virtual-run.ts";

const SECOND_NODE = "127.0.0.1:2";
const HURRIED = { timeoutMs: 1000 };
const LED_BY_SECOND_NODE = editResponses("Metadata", "", (response) => {
  response.brokers = [1, 2].map((nodeId) => ({ ...response.brokers[0], nodeId, port: nodeId }));
  for (const partition of response.topics.flatMap(({ partitions = [] }: Body) => partitions))
    Object.assign(partition, { leaderId: 2, replicaNodes: [2], isrNodes: [2] });
});

/** The stored broker with a second address, which leads all partitions. */
class TwoNodes extends VirtualProcess {
  readonly #isSecondUp: (broker: VirtualProcess) => boolean;

  constructor(isSecondUp = ({ isRunning }: VirtualProcess) => isRunning) {
    super([], [LED_BY_SECOND_NODE]);
    this.#isSecondUp = isSecondUp;
  }

  override findDeath(address: string): string | undefined {
    if (address !== SECOND_NODE) return super.findDeath(address);
    return this.#isSecondUp(this) ? undefined : "connection refused";
  }

  override openChannel(address: string) {
    return (this.findDeath(address) ? new StoredBroker() : this.stored).openChannel(address);
  }
}

const startSecondAfter = (ms: number) => new TwoNodes((broker) => broker.isRunning && !broker.hasRestartedWithin(ms));

describe("a second node", () => {
  test("may need twice the timeout to start", async () => {
    expect(await runVirtually("kill/records", startSecondAfter(2000), HURRIED)).toMatchObject({
      others: [],
      restartCount: 2,
    });
  });

  test("that never starts again fails the check", async () => {
    const { others } = await runVirtually("kill/records", startSecondAfter(Infinity), HURRIED);
    expect(others).toEqual([expect.stringMatching(`^fail .*${SECOND_NODE}`)]);
  });

  test.each([
    [2500, []],
    [Infinity, [expect.stringMatching(`^fail .*: after a restart, .*${SECOND_NODE}`)]],
  ])("that starts after %d ms gives the table after the restart %j", async (ms, others) => {
    expect(await runVirtually("durability/uses/kafkajs/write", startSecondAfter(ms), HURRIED)).toMatchObject({
      others,
    });
  });

  test("that never stops lets no check with a restart pass", async () => {
    const { others } = await runVirtually("term/records kill/records", new TwoNodes(() => true));
    const skipped = expect.stringMatching(`^skipped .*${SECOND_NODE} still responds after the stop`);
    expect(others).toEqual([skipped, skipped]);
  });
});

describe.each([
  [
    "no commit",
    "kill/commit-metadata",
    "OffsetFetch",
    "groups.topics.partitions",
    { committedOffset: -1n },
    "a group's last commit is lost",
  ],
  [
    "OFFSET_OUT_OF_RANGE",
    "kill/records",
    "Fetch",
    "responses.partitions",
    { errorCode: errorCodes.OFFSET_OUT_OF_RANGE },
    "acknowledged records are gone",
  ],
] as const)("if a broker returns %s while it loads,", (_, id, api, path, values, title) => {
  function runWhileLoading(broker: VirtualProcess) {
    broker.faults.push(
      editResponses(api, path, (entry) => broker.hasRestartedWithin(500) && Object.assign(entry, values)),
    );
    return runVirtually(id, broker);
  }

  test("a single node fails", async () => {
    expect((await runWhileLoading(new VirtualProcess())).titles).toEqual([`After SIGKILL, ${title}.`]);
  });

  test("a cluster may catch up", async () => {
    expect((await runWhileLoading(new TwoNodes())).passed).toEqual([id]);
  });
});

test("a failure before a check's own first restart tells of the restart before, and is repeated with its check", async () => {
  const refusesNewTopics: RoughFault = {
    plant(cluster) {
      const oldNames = new Set(cluster.topics.keys());
      editResponses("Produce", "responses", ({ name, partitionResponses: [result] }) => {
        if (oldNames.size > 0 && !oldNames.has(name)) result.errorCode = errorCodes.UNKNOWN_SERVER_ERROR;
      }).plant!(cluster);
    },
  };
  const { checks, titles } = await runVirtually(
    "term/records kill/records",
    new VirtualProcess([], [refusesNewTopics]),
  );
  const story = {
    steps: ["kwire sent SIGTERM, and started your broker again."],
    signals: ["SIGTERM"],
    repeatWith: "durability/term/records",
  };
  expect(checks).toMatchObject([{ result: "pass" }, { result: "fail", story }]);
  expect(titles).toEqual(["After SIGTERM, Produce returns UNKNOWN_SERVER_ERROR."]);
});

test("a retry may get DUPLICATE_SEQUENCE_NUMBER", async () => {
  const broker = new VirtualProcess();
  const acknowledged = new Set<string>();
  broker.faults.push(
    editResponses("Produce", "responses", ({ name, partitionResponses: [result] }) => {
      const key = `${name} ${result.baseOffset}`;
      if (acknowledged.has(key))
        Object.assign(result, { errorCode: errorCodes.DUPLICATE_SEQUENCE_NUMBER, baseOffset: -1n });
      acknowledged.add(key);
    }),
  );
  expect((await runVirtually("kill/retry", broker)).passed).toEqual(["kill/retry"]);
});

test("a lookup by time may find nothing at first", async () => {
  const broker = new VirtualProcess();
  broker.faults.push(
    editResponses("ListOffsets", "topics.partitions", (entry) => {
      if (broker.hasRestartedWithin(500)) entry.offset = -1n;
    }),
  );
  expect((await runVirtually("kill/offset-at-time", broker)).passed).toEqual(["kill/offset-at-time"]);
});

test.each([
  [2, "pass"],
  [3, "fail"],
])("if a request loses its connection %i times, the result is %s", async (times, result) => {
  const broker = new VirtualProcess();
  let count = 0;
  broker.faults.push({
    intercept: ({ api }) => api.name === "Fetch" && broker.receivedSignals.length > 0 && ++count <= times && "closed",
  });
  expect((await runVirtually("kill/records", broker)).checks).toMatchObject([{ result }]);
});

test("a broker may respond before it has elected a controller", async () => {
  const isElecting = () => broker.hasRestartedWithin(3000);
  const broker: VirtualProcess = new VirtualProcess(
    [],
    [
      editResponses("Metadata", "", (response) => isElecting() && Object.assign(response, { controllerId: -1 })),
      editResponses(
        "CreateTopics",
        "topics",
        (topic) => isElecting() && Object.assign(topic, { errorCode: errorCodes.NOT_CONTROLLER }),
      ),
    ],
  );
  expect((await runVirtually("kill/new-topic", broker)).passed).toEqual(["kill/new-topic"]);
});
