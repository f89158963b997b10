import { apiKeys } from "../../../core/messages/index.ts";
import { SOFTWARE } from "../../../live/client/index.ts";
import type {
  Body,
  BrokerCheck,
  CheckAction,
  CheckSeries,
  MakeFrame,
  MakeFrames,
  ResponseTo,
  Rows,
} from "../model/check.ts";
import * as to from "./bodies.ts";
import { sendFrames } from "./connections.ts";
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

/** A future version has the flexible header, and at least the fields of the broker's newest version. */
const makeFutureVersion = (make: MakeFrame, newest: number): Uint8Array =>
  withUnknown(VERSION_BYTE, make({ version: Math.max(newest, 3) }));
const makeVersionsRequest = (make: MakeFrame): Uint8Array => make({ api: "ApiVersions", body: SOFTWARE });
const alternateApis = (make: MakeFrame): Uint8Array[] =>
  Array.from({ length: 20 }, (_, index) => (index % 2 ? make() : makeVersionsRequest(make)));
const useExtremeIds = (make: MakeFrame): Uint8Array[] =>
  [2 ** 31 - 1, -(2 ** 31), 0, -1].map((correlationId) => make({ header: { correlationId } }));

const sendProbe = (frames: MakeFrames) => sendFrames(frames, { isProbe: true });
const sendClientId = (clientId: string | null) => sendFrames((make) => [make({ header: { clientId } })]);
const sendUnknownTag = (body: Body) => sendProbe((make) => [make({ body: { ...body, unknownTaggedFields } })]);
const THEN_VERSIONS = sendFrames((make) => [make(), makeVersionsRequest(make)]);

function describeOwnEntry(response: ResponseTo<"ApiVersions">): Rows {
  return { "(lists ApiVersions)": String(response.apiKeys.some(({ apiKey }) => apiKey === apiKeys.ApiVersions)) };
}

const VIA_VERSIONS: CheckAction<"ApiVersions"> = { api: "ApiVersions", body: () => SOFTWARE, only: /^errorCode$/ };
const VIA_METADATA: CheckAction<"Metadata"> = { api: "Metadata", body: () => ({ topics: [] }), only: /^errorCode$/ };

/** Its recording is that of an ApiVersions request that succeeds. */
const VERSIONS_INSTEAD = { ...VIA_VERSIONS, recordedAs: { id: "manners/split-frame", version: 0 } };
/** APIs that only read, and that small brokers have. */
const OTHER_APIS = ["DescribeTopicPartitions", "Fetch", "ListOffsets", "DescribeCluster", "ListGroups"] as const;

/** A check that takes ApiVersions if the broker lacks Metadata. */
const VIA_EITHER = { ...VIA_METADATA, alternatives: [VERSIONS_INSTEAD] };
/** A check that needs any API but ApiVersions. */
const VIA_ANY_OTHER: CheckAction<"Metadata"> = {
  ...VIA_METADATA,
  alternatives: OTHER_APIS.map((api) => ({
    api,
    body: (series) => REALISTIC[api]!(series, 0),
    recordedAs: { version: 0 },
  })),
};

/** What holds for the response to an unknown version of ApiVersions. */
export const VERSIONS_FALLBACK = {
  rule: "api-versions-fallback",
  text: "Kafka responds to an unknown version of ApiVersions in v0, with UNSUPPORTED_VERSION and the versions that it has.",
} as const;

const MESSAGES_PAGE = "guides/messages/";
const CLIENTS_PAGE = "guides/build-a-broker/#clients";

// biome-ignore format: a table of checks
/** How a broker treats its connections. */
export const MANNERS: readonly CheckSeries<BrokerCheck>[] = [
  {
    id: "manners", kind: "manners", page: "guides/build-a-broker/#versions",
    steps: [
      { name: "unknown-api-key", rule: "unknown-version", ...VIA_VERSIONS,
        connection: sendProbe((make) => [withUnknown(API_KEY_BYTE, make())]),
        text: "Kafka closes the connection if it doesn't know the API key." },
      { name: "version-too-high", rule: "unknown-version", ...VIA_ANY_OTHER,
        connection: sendProbe((make) => [withUnknown(VERSION_BYTE, make())]),
        text: "Kafka closes the connection if it doesn't know the version, except for ApiVersions." },
      { name: "api-versions-fallback", ...VERSIONS_FALLBACK, ...VIA_VERSIONS,
        connection: sendProbe((make, version) => [makeFutureVersion(make, version)]), facts: describeOwnEntry },
      { name: "api-versions-retry", rule: "api-versions-fallback", ...VIA_VERSIONS,
        connection: sendProbe((make, version) => [makeFutureVersion(make, version), make()]),
        text: "Kafka keeps the connection open after an unknown version of ApiVersions, so that the client can try again." },
      { name: "no-api-versions-first", rule: "api-versions-optional", ...VIA_ANY_OTHER, connection: sendFrames(),
        text: "Kafka responds even if the first request isn't ApiVersions." },
      { name: "null-client-id", rule: "any-client-id", page: MESSAGES_PAGE, ...VIA_EITHER,
        connection: sendClientId(null),
        text: "Kafka accepts a client ID that is null." },
      { name: "empty-client-id", rule: "any-client-id", page: MESSAGES_PAGE, ...VIA_EITHER,
        connection: sendClientId(""),
        text: "Kafka accepts a client ID that is empty." },
      { name: "long-client-id", rule: "any-client-id", page: MESSAGES_PAGE, ...VIA_EITHER,
        connection: sendClientId("é".repeat(200)),
        text: "Kafka accepts a client ID of 400 bytes in UTF-8." },
      { name: "any-correlation-id", rule: "correlation-id", page: CLIENTS_PAGE, ...VIA_VERSIONS,
        connection: sendFrames(useExtremeIds),
        text: "Kafka copies any correlation ID into its response, also 0 and negative ones." },
      { name: "pipelining", rule: "response-order", page: CLIENTS_PAGE, ...VIA_EITHER,
        connection: sendFrames(alternateApis),
        text: "Kafka responds to all requests that arrive together, in their order." },
      { name: "split-frame", rule: "frames-in-pieces", page: CLIENTS_PAGE, ...VIA_VERSIONS,
        connection: sendFrames((make) => [make()], { split: 1 }),
        text: "Kafka waits for the whole request, even if it arrives byte by byte." },
      { name: "split-across-frames", rule: "frames-in-pieces", page: CLIENTS_PAGE, ...VIA_VERSIONS,
        connection: sendFrames((make) => [make(), make(), make()], { split: 13 }),
        text: "Kafka finds the end of each request by its size, wherever the pieces end." },
      { name: "unknown-tag-in-header", rule: "header-tags", page: MESSAGES_PAGE, ...VIA_VERSIONS,
        connection: sendProbe((make) => [make({ header: { unknownTaggedFields } })]), versions: [3],
        text: "Kafka skips an unknown tagged field in the header." },
      { name: "unknown-tag-in-body", rule: "unknown-tags", page: MESSAGES_PAGE, ...VIA_METADATA,
        connection: sendUnknownTag({ topics: [] }), versions: [9],
        alternatives: [{ ...VERSIONS_INSTEAD, connection: sendUnknownTag(SOFTWARE), versions: [3] }],
        text: "Kafka skips an unknown tagged field in the body." },
    ],
  },
  {
    id: "manners", kind: "manners", topic: "needed", page: "guides/build-a-broker/#store",
    steps: [
      { name: "order-after-slow-request", rule: "response-order", page: CLIENTS_PAGE, api: "Fetch",
        body: (series) => to.fetchFrom(series, 0, { maxWaitMs: 200 }), connection: THEN_VERSIONS, only: /^errorCode$/,
        text: "Kafka responds in order, even if the first request has to wait for records." },
      { name: "acks-0-has-no-response", rule: "acks-0", api: "Produce", connection: THEN_VERSIONS,
        body: (series) => to.produce(series, to.batchOf(series, ["a"]), { acks: 0 }), only: /^errorCode$/,
        text: "Kafka doesn't respond to Produce with acks=0, only to the next request." },
      { name: "acks-0-error-closes", rule: "acks-0", api: "Produce", connection: THEN_VERSIONS, only: /^errorCode$/,
        body: (series) => to.produce(series, to.batchOf(series, ["a"]), { acks: 0 }, to.NO_PARTITION),
        text: "Kafka closes the connection if Produce with acks=0 fails. Here, the partition doesn't exist." },
    ],
  },
];
