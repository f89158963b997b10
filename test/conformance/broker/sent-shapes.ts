// Builds the requests of the checks without a broker.
import { listShapes } from "../../../src/conformance/broker/census/shapes.ts";
import { listSeries } from "../../../src/conformance/broker/checks/all.ts";
import type {
  Body,
  CheckSeries,
  CheckStep,
  MakeFrame,
  SeriesState,
} from "../../../src/conformance/broker/model/check.ts";
import { isInvalidRequest } from "../../../src/conformance/broker/model/plan.ts";
import { requestFrame } from "../../../src/conformance/broker/model/request-frame.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { outgoingOf } from "../../../src/live/client/index.ts";

const catalog = defaultCatalog();
const TOPIC_ID = "a3dpcmUtZmlyc3QtdG9waQ";
const FIRST_STATE: SeriesState = {
  name: "own",
  groupId: "own",
  missing: "own-missing",
  named: (suffix) => `own-${suffix}`,
  time: 1_800_000_000_000,
  mayWrite: true,
  topicId: TOPIC_ID,
  secondTopic: { name: "own-second", topicId: "a3dpcmUtb3RoZXItdG9waQ" },
  neighbours: ["own-neighbour1", "own-neighbour2"],
  memberId: "",
  secondMemberId: "",
  generation: -1,
  producerId: -1n,
  producerEpoch: -1,
};
/** What steps keep from responses of any API, as a single broker gives it. */
const RESPONSE: Body = {
  errorCode: 0,
  memberId: "member",
  generationId: 1,
  memberEpoch: 1,
  producerId: 7n,
  sessionId: 5,
  clusterId: "cluster",
  brokers: [{ nodeId: 1 }],
  topics: [{ topicId: TOPIC_ID, partitions: [{ leaderId: 1, leaderEpoch: 0, replicaNodes: [1] }] }],
  responses: [{ partitionResponses: [{ logAppendTimeMs: 2000n }] }],
};

/** Returns the shapes that the checks send to one broker with all versions. Invalid requests don't count. */
export function listSentShapes(): Set<string> {
  const apiKeys = catalog.liveApis.map(({ apiKey, versions }) => ({
    apiKey,
    minVersion: versions.lowest,
    maxVersion: versions.highest,
  }));
  const allSeries = listSeries({ errorCode: 0, apiKeys }).filter(({ needsSecondBroker }) => !needsSecondBroker);
  return new Set(allSeries.flatMap(listShapesOfSeries));
}

function listShapesOfSeries({ steps, oldest }: CheckSeries): string[] {
  const state = { ...FIRST_STATE };
  return steps
    .filter((step) => !step.outcome && !isInvalidRequest(step))
    .filter(({ connection, sendTo }) => connection?.kind !== "awaited" && sendTo !== "wrong-broker")
    .flatMap((step) => {
      const [first, last = Infinity] = step.versions ?? [0];
      const versions = [...catalog.api(step.api).versions].filter((version) => version >= first && version <= last);
      const version = versions.at(oldest ? 0 : -1);
      if (version === undefined) return [];
      const requests = buildFrames(step, version, state).flatMap((bytes) => outgoingOf(bytes).frame ?? []);
      Object.assign(state, step.keep?.({ ...RESPONSE, producerEpoch: state.producerEpoch + 1 }, state));
      return requests.flatMap(listShapes);
    });
}

function buildFrames(step: CheckStep, stepVersion: number, state: SeriesState): Uint8Array[] {
  const make: MakeFrame = ({ api = step.api, version, header = {}, body = step.body(state) } = {}) =>
    requestFrame(api, version ?? (api === step.api ? stepVersion : catalog.api(api).versions.lowest), header, body);
  return step.connection?.kind === "frames" ? step.connection.frames(make, stepVersion, state) : [make()];
}
