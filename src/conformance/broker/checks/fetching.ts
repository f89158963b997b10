import { errorCodes } from "../../../core/messages/index.ts";
import { type Body, type CheckStep, type Scenario, type ScenarioState, step } from "../scenario.ts";
import * as to from "./bodies.ts";
import { findLeader, hasNoError, writeTwoRecords } from "./shared-steps.ts";

const vital = true;
const WAIT_MS = 200;
/** Longer than the default timeout of a check. */
const MINUTE_MS = 60_000;

const keepTime = (): Partial<ScenarioState> => ({ lastResponseTime: performance.now() });

/** A Fetch request that can't get its MinBytes. A slow broker passes too, because only the least time counts. */
function waitInVain(name: string, offset: number, minBytes: number): CheckStep {
  return step(name, "Fetch", (s) => to.fetchFrom(s, offset, { maxWaitMs: WAIT_MS, minBytes }), {
    facts: (_response, s) => ({ "(has waited)": String(performance.now() - s.lastResponseTime! > WAIT_MS / 2) }),
  });
}

/** A Fetch request in the open session. Without an offset, it names no partition. */
function fetchInSession(name: string, sessionEpoch: number, offset?: number, more?: Partial<CheckStep>): CheckStep {
  const body = (s: ScenarioState): Body =>
    to.fetchFrom(s, offset ?? 0, { sessionId: s.sessionId, sessionEpoch, ...(offset === undefined && { topics: [] }) });
  return step(name, "Fetch", body, {
    vital,
    versions: [7],
    findLack: ({ sessionId }) => (sessionId ? undefined : "the broker opened no fetch session"),
    facts: ({ sessionId }, s) => ({ "(session)": sessionId === s.sessionId ? "ours" : String(sessionId) }),
    ...more,
  });
}

/** A broker may drop a session at any time. */
const evictable: Partial<CheckStep> = {
  findExemption: ({ errorCode }) =>
    errorCode === errorCodes.FETCH_SESSION_ID_NOT_FOUND ? "the broker evicted the fetch session" : undefined,
};

function writeToEach(s: ScenarioState): Body {
  const partitionData = [1, to.NO_PARTITION, 0].map((index) => ({ index, records: to.batchOf(s, [`to ${index}`]) }));
  return { acks: -1, timeoutMs: to.timeoutMs, topicData: [{ ...to.topicOf(s), partitionData }] };
}

function commitEach(s: ScenarioState): Body {
  const partitions = [1, 0].map((partitionIndex) => ({ partitionIndex, committedOffset: 10 + partitionIndex }));
  return { ...to.commit(s, 0), topics: [{ ...to.topicOf(s), partitions }] };
}

const describePage = ({ name }: ScenarioState): Body => ({ topics: [{ name }], responsePartitionLimit: 1 });

/** Waiting, fetch sessions, and requests for several partitions. */
export const FETCHING: readonly Scenario[] = [
  {
    id: "behaviour/waiting",
    suite: 2,
    topic: "needed",
    steps: [
      { ...writeTwoRecords, keep: keepTime },
      waitInVain("at-end", 2, 1),
      step("not-with-records", "Fetch", (s) => to.fetchFrom(s, 0, { maxWaitMs: MINUTE_MS }), { keep: keepTime }),
      waitInVain("below-min-bytes", 0, 10_000),
      step("not-with-error", "Fetch", (s) => to.fetchFrom(s, 3, { maxWaitMs: MINUTE_MS })),
    ],
  },
  {
    id: "behaviour/fetch-session",
    suite: 2,
    topic: "needed",
    steps: [
      step("open", "Fetch", (s) => to.fetchFrom(s, 0, { sessionEpoch: 0 }), {
        vital,
        versions: [7],
        keep: ({ sessionId }) => ({ sessionId }),
      }),
      fetchInSession("nothing-new", 1, undefined, evictable),
      writeTwoRecords,
      fetchInSession("new-records", 2, undefined, evictable),
      fetchInSession("new-offset", 3, 2, evictable),
      fetchInSession("wrong-epoch", 9, 2, { ...evictable, vital: false }),
      fetchInSession("close", -1, 2),
      fetchInSession("after-close", 4),
    ],
  },
  {
    id: "behaviour/partitions",
    suite: 2,
    topic: "needed",
    steps: [
      findLeader,
      writeTwoRecords,
      step("add", "CreatePartitions", (s) => to.growOnLeader(s, 1), { vital }),
      step("new-is-empty", "ListOffsets", (s) => to.listOffsets(s, to.LATEST, {}, 1), { vital, until: hasNoError }),
      step("produce-to-each", "Produce", writeToEach, { vital }),
      step("fetch-each", "Fetch", (s) => to.forPartitions(to.fetchFrom(s, 0), [1, to.NO_PARTITION, 0])),
      step("max-bytes", "Fetch", (s) => to.forPartitions(to.fetchFrom(s, 0, { maxBytes: 1 }), [1, 0])),
      step("latest-of-each", "ListOffsets", (s) => to.forPartitions(to.listOffsets(s, to.LATEST), [1, 0])),
      step("first-page", "DescribeTopicPartitions", describePage),
      step("last-page", "DescribeTopicPartitions", (s) => ({
        ...describePage(s),
        cursor: { topicName: s.name, partitionIndex: 1 },
      })),
      step("commit-each", "OffsetCommit", commitEach, { vital, until: hasNoError }),
      step("committed-of-each", "OffsetFetch", (s) => to.fetchOffsets(s, { all: true }), { versions: [2] }),
      step("committed-of-one", "OffsetFetch", (s) => to.fetchOffsets(s)),
    ],
  },
];
