import { apiKeys } from "../../../core/messages/index.ts";
import { SOFTWARE } from "../../../live/client/index.ts";
import { type Body, type CheckStep, type MakeFrame, type Scenario, step } from "../scenario.ts";
import { batchOf, fetchFrom, NO_PARTITION, produce } from "./bodies.ts";
import { REALISTIC } from "./realistic.ts";

const API_KEY_BYTE = 4;
const VERSION_BYTE = 6;
/** Higher than any API key or version will be. */
const UNKNOWN = 9999;
const unknownTaggedFields = [{ tag: UNKNOWN, data: Uint8Array.of(1, 2, 3) }];

function withUnknown(byteOffset: number, frame: Uint8Array): Uint8Array {
  const copy = Buffer.from(frame);
  copy.writeInt16BE(UNKNOWN, byteOffset);
  return copy;
}

/** A future version has the flexible header, whatever the broker supports. */
const tooNew = (make: MakeFrame): Uint8Array => withUnknown(VERSION_BYTE, make({ version: 3 }));
const versionsRequest = (make: MakeFrame): Uint8Array => make({ api: "ApiVersions", body: SOFTWARE });

const only = /^errorCode$/;
const viaVersions = (name: string, frames: CheckStep["frames"] & {}, more: Partial<CheckStep> = {}): CheckStep =>
  step(name, "ApiVersions", () => SOFTWARE, { frames, only, ...more });
const viaMetadata = (name: string, frames: CheckStep["frames"] & {}, more: Partial<CheckStep> = {}): CheckStep =>
  step(name, "Metadata", () => ({ topics: [] }), { frames, only, ...more });

/** The recording of an ApiVersions request that succeeds. */
const ANSWERED = ["manners/split-frame", 0] as const;
/** APIs that only read, and that small brokers have. */
const OTHER_APIS = ["DescribeTopicPartitions", "Fetch", "ListOffsets", "DescribeCluster", "ListGroups"] as const;

/** A check that takes ApiVersions if the broker lacks Metadata. */
function viaEither(name: string, frames: CheckStep["frames"] & {}): CheckStep {
  return viaMetadata(name, frames, { alternatives: [viaVersions(name, frames, { recordedAs: ANSWERED })] });
}

/** A check that needs any API but ApiVersions. */
function viaAnyOther(name: string, frames: CheckStep["frames"] & {}, more: Partial<CheckStep> = {}): CheckStep {
  const recordedAs = [`manners/${name}`, 0] as const;
  const alternatives = OTHER_APIS.map((api) => step(name, api, REALISTIC[api]!, { frames, only, recordedAs, ...more }));
  return viaMetadata(name, frames, { alternatives, ...more });
}

/** How a broker treats its connections. */
export const MANNERS: readonly Scenario[] = [
  {
    id: "manners",
    steps: [
      viaVersions("unknown-api-key", (make) => [withUnknown(API_KEY_BYTE, make())], { isProbe: true }),
      viaAnyOther("version-too-high", (make) => [withUnknown(VERSION_BYTE, make())], { isProbe: true }),
      viaVersions("api-versions-fallback", (make) => [tooNew(make)], {
        isProbe: true,
        facts: (response) => ({
          "(lists ApiVersions)": String(response.apiKeys.some(({ apiKey }: Body) => apiKey === apiKeys.ApiVersions)),
        }),
      }),
      viaVersions("api-versions-retry", (make) => [tooNew(make), make()], { isProbe: true }),
      viaAnyOther("no-api-versions-first", (make) => [make()]),
      viaEither("null-client-id", (make) => [make({ header: { clientId: null } })]),
      viaEither("empty-client-id", (make) => [make({ header: { clientId: "" } })]),
      viaEither("long-client-id", (make) => [make({ header: { clientId: "é".repeat(200) } })]),
      viaVersions("any-correlation-id", (make) =>
        [2 ** 31 - 1, -(2 ** 31), 0, -1].map((correlationId) => make({ header: { correlationId } })),
      ),
      viaEither("pipelining", (make) => Array.from({ length: 20 }, (_, i) => (i % 2 ? make() : versionsRequest(make)))),
      viaVersions("split-frame", (make) => [make()], { split: 1 }),
      viaVersions("split-across-frames", (make) => [make(), make(), make()], { split: 13 }),
      viaVersions("unknown-tag-in-header", (make) => [make({ header: { unknownTaggedFields } })], {
        versions: [3],
        isProbe: true,
      }),
      viaMetadata("unknown-tag-in-body", (make) => [make({ body: { topics: [], unknownTaggedFields } })], {
        versions: [9],
        isProbe: true,
        alternatives: [
          viaVersions("unknown-tag-in-body", (make) => [make({ body: { ...SOFTWARE, unknownTaggedFields } })], {
            versions: [3],
            isProbe: true,
            recordedAs: ANSWERED,
          }),
        ],
      }),
    ],
  },
  {
    id: "manners",
    topic: "needed",
    steps: [
      step("order-after-slow-request", "Fetch", (s) => fetchFrom(s, 0, { maxWaitMs: 200 }), {
        frames: (make) => [make(), versionsRequest(make)],
        only,
      }),
      step("acks-0-has-no-response", "Produce", (s) => produce(s, batchOf(s, ["a"]), { acks: 0 }), {
        frames: (make) => [make(), versionsRequest(make)],
        only,
      }),
      step("acks-0-error-closes", "Produce", (s) => produce(s, batchOf(s, ["a"]), { acks: 0 }, NO_PARTITION), {
        frames: (make) => [make(), versionsRequest(make)],
        only,
      }),
    ],
  },
];
