// Replays a few recorded outcomes with the real libraries. If one differs, run scripts/record/library-outcomes.ts.
import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Links } from "../../../src/conformance/broker/connections/links.ts";
import { CLIENT_PROFILES } from "../../../src/conformance/broker/imitation/profiles.ts";
import { USE_CHECKS } from "../../../src/conformance/broker/uses/uses.ts";
import recorded from "../../../src/core/library-outcomes/recorded.json" with { type: "json" };
import { targetOf } from "../../../src/live/client/index.ts";
import { Cluster } from "../kafka/cluster.ts";
import { LIBRARIES } from "./libraries.ts";
import { OddValueEdit } from "./uses/odd-value-edit.ts";
import { playRealUse, prepareRealClient, type RealClient } from "./uses/real-clients.ts";
import { startWatchingProxy } from "./uses/watching-proxy.ts";

// biome-ignore format: a table
/** None of these hangs, which would take a long time to prove. */
const REPLAYS = [
  ["java", "topics", "CreateTopics.topics.configs.configSource negative", "stopsAtOne", /IllegalArgumentException/],
  ["librdkafka", "topic-settings", "Metadata.brokers.rack empty", "finishes", /^$/],
  ["kafkajs", "idempotent-write", "Metadata.controllerId negative", "stops", /Broker -1 not found/],
  ["franz-go", "group-offsets", "ListGroups.groups empty", "wrongResult", /group is listed/],
] as const;

const kafka = new Cluster({ KAFKA_VERSION: recorded.kafka });
const clients = new Map<string, RealClient>();
let links: Links;
beforeAll(async () => {
  await kafka.start(1);
  for (const { id } of CLIENT_PROFILES) clients.set(id, await prepareRealClient(id));
  links = new Links(targetOf({ to: kafka.address(), write: true }));
  await links.start();
});
afterAll(async () => {
  links?.close();
  await kafka[Symbol.asyncDispose]();
});

test.each(CLIENT_PROFILES)("the recording has the release of $name that CI installs", ({ id, name }) => {
  const release = LIBRARIES.find((library) => library.name === id)!.version;
  expect(recorded.libraries).toHaveProperty([id], { name, release });
});

test.concurrent.for(REPLAYS)("%s in %s with %s: %s", async ([library, useName, change, outcome, error], { expect }) => {
  expect(recorded.outcomes).toHaveProperty([change, library, outcome], expect.arrayContaining([useName]));
  const check = USE_CHECKS.find(({ id }) => id === `uses/${library}/${useName}`)!;
  const name = randomUUID();
  const oddValue = new OddValueEdit(change, name, outcome === "stopsAtOne" ? "one" : "all");
  using proxy = await startWatchingProxy(kafka.address(), oddValue.edit);
  const options = { links, limitMs: 120_000, bootstrap: proxy.to, name };
  const { isFinished, isWrong = false, errors = "" } = await playRealUse(clients.get(library)!, check, options);
  expect({ isApplied: oddValue.isApplied, isFinished, isWrong, errors }).toEqual({
    isApplied: true,
    isFinished: outcome === "finishes",
    isWrong: outcome === "wrongResult",
    errors: expect.stringMatching(error),
  });
});
