import { setTimeout as sleep } from "node:timers/promises";
import { type ClusterTraits, type NodeCall, RELEASES, type ScriptedCluster } from "../../cluster/index.ts";
import type { ClientCheck } from "../check.ts";
import type { CheckState } from "../check-state.ts";
import { defineConsumerChecks } from "../consumer-check.ts";
import type { ConsumerTest } from "../consumer-test.ts";
import { defineProducerChecks, round } from "../producer-check.ts";
import { deliver, EVERYWHERE, THREE_WRITES } from "./common.ts";

const THROTTLE_MS = 1000;
const SESSION_MS = 4000;
/** It has the newest versions of Kafka 2.8, but none that 4.0 removed. */
const OLDER_BROKER: ClusterTraits = { maxVersions: RELEASES["2.8"]!.maxVersions!, transactionVersion: 0 };

function addUnknownTags({ script }: ScriptedCluster, place: NodeCall["unknownTags"]): void {
  script.after("any", "each", (_response, call) => {
    const isFlexible = call.decoded!.headerVersion === 2 && (place === "body" || call.api !== "ApiVersions");
    if (isFlexible) call.unknownTags = place;
  });
}

function requireUnknownTags(state: CheckState): void {
  if (!state.transcript.calls.some(({ unknownTags }) => unknownTags))
    state.reportAbsence("The client uses no version with such tagged fields.");
}

async function readWithUnknownTags(test: ConsumerTest, place: NodeCall["unknownTags"]): Promise<void> {
  addUnknownTags(test.cluster, place);
  await test.delivered();
  requireUnknownTags(test.state);
}

function throttleWrites({ script }: ScriptedCluster): void {
  script.after("Produce", 1, (response) => {
    response.throttleTimeMs = THROTTLE_MS;
  });
}

/** Frames, versions, throttling and logins, with a producer. */
export const PRODUCER_CONNECTION_CHECKS: readonly ClientCheck[] = defineProducerChecks(
  "connection",
  [],
  [
    {
      id: "single-bytes",
      rule: "frames-in-pieces",
      story: "Each response arrives byte by byte.",
      rounds: THREE_WRITES,
      prepare: ({ script }) => script.after("any", "each", deliver("byte-by-byte")),
    },
    {
      id: "unknown-tags",
      rule: "unknown-tags",
      story: "Each struct of each response has a tagged field that no client knows.",
      isLatent: true,
      rounds: [EVERYWHERE],
      prepare: (cluster) => addUnknownTags(cluster, "body"),
      verify: (_cluster, state) => requireUnknownTags(state),
    },
    {
      id: "older-broker",
      rule: "common-version",
      story: "The broker has no newer versions than Kafka 2.8.",
      cluster: OLDER_BROKER,
      rounds: [EVERYWHERE],
    },
    {
      id: "api-versions-too-new",
      rule: "api-versions-retry",
      story: "The broker only knows ApiVersions up to v2.",
      cluster: { ...OLDER_BROKER, maxVersions: { ...OLDER_BROKER.maxVersions, ApiVersions: 2 } },
      rounds: [round("a-0")],
      verify(_cluster, state) {
        if (!state.transcript.calls.some(({ api, version }) => api === "ApiVersions" && version > 2))
          state.reportAbsence("The client sends no ApiVersions above v2.");
      },
    },
    {
      id: "throttle",
      rule: "throttle-client",
      story: "A write succeeds, with a throttle time of one second.",
      rounds: [round("a-0"), round("a-0")],
      prepare: throttleWrites,
      verify(_cluster, state) {
        const [first, second] = state.transcript.calls.filter(({ api }) => api === "Produce");
        if (
          first &&
          second?.connection === first.connection &&
          second.requestedAt < first.respondedAt + 0.8 * THROTTLE_MS
        )
          state.reportBreach("The client sent its next write before the throttle time had passed.");
      },
    },
    {
      id: "login",
      rule: "sasl-first",
      story: "All three nodes need a login.",
      needs: ["sasl-plain"],
      cluster: { sessionLifetimeMs: 0 },
      rounds: [EVERYWHERE],
    },
    {
      id: "session-expires",
      rule: "sasl-session",
      story: "A login lasts four seconds, and the producer is idle for longer.",
      needs: ["sasl-plain"],
      cluster: { sessionLifetimeMs: SESSION_MS },
      rounds: [round("a-0"), round("a-0", { pauseMs: SESSION_MS + 200 }), round("a-0")],
      verify(_cluster, state) {
        if (state.transcript.calls.some(({ refusal, api }) => refusal === "expired" && api === "Produce"))
          state.judge({
            result: "note",
            reason: "The client wrote on an expired session, and recovered with a new connection.",
          });
      },
    },
  ],
);

/** Tagged fields, versions and logins, with a consumer. */
export const CONSUMER_CONNECTION_CHECKS: readonly ClientCheck[] = defineConsumerChecks(
  "connection",
  [],
  [
    {
      id: "unknown-tags-in-body",
      rule: "unknown-tags",
      story: "Each struct of each response has a tagged field that no client knows.",
      isLatent: true,
      run: (test) => readWithUnknownTags(test, "body"),
    },
    {
      id: "unknown-tags-in-header",
      rule: "header-tags",
      story: "Each flexible response header has a tagged field.",
      isLatent: true,
      run: (test) => readWithUnknownTags(test, "header"),
    },
    {
      id: "newer-broker",
      rule: "common-version",
      story: "The broker lists an API that doesn't exist yet, and higher versions of the others.",
      isLatent: true,
      cluster: { extraVersions: 100 },
      run: ({ script }) =>
        script.after("ApiVersions", "each", ({ apiKeys }) =>
          apiKeys!.push({ apiKey: 200, minVersion: 0, maxVersion: 1 }),
        ),
    },
    {
      id: "older-broker",
      rule: "common-version",
      story: "The broker has no newer versions than Kafka 2.8.",
      cluster: OLDER_BROKER,
    },
    {
      id: "session-expires",
      rule: "sasl-session",
      story: "A login lasts four seconds, and more records arrive after that.",
      needs: ["sasl-plain"],
      cluster: { sessionLifetimeMs: SESSION_MS },
      async run(test) {
        await test.delivered();
        await sleep(SESSION_MS + 600, undefined, { ref: false });
        test.write();
      },
    },
  ],
);
