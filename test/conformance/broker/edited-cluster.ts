// Runs checks on the scripted cluster, with a bug in its responses.
import { expect, test } from "vitest";
import type { Body } from "../../../src/conformance/broker/check.ts";
import { type CheckResult, recordedExpectations, runConformance } from "../../../src/conformance/broker/index.ts";
import type { OfferedApi } from "../../../src/conformance/cluster/bodies.ts";
import { ScriptedCluster, serveCluster } from "../../../src/conformance/cluster/index.ts";
import { targetOf } from "../../../src/live/client/index.ts";
import { editBatches } from "./editing-proxy.ts";

export type Edit = (body: Body, version: number) => unknown;

/** Runs the checks under an ID on three nodes that change each response of an API. */
export async function runEdited(api: OfferedApi, edit: Edit, only: string, suite: number): Promise<CheckResult[]> {
  const cluster = new ScriptedCluster({ createsTopics: true });
  cluster.script.after(api, "each", (body, { version }) => void edit(body, version));
  const bugs: Error[] = [];
  const server = await serveCluster(cluster, { onCall() {}, onError: (error) => bugs.push(error) });
  const options = {
    expectations: await recordedExpectations(),
    suite,
    isWanted: (id: string) => `${id}/`.includes(`${only}/`),
  };
  const { checks } = await runConformance(targetOf({ to: server.bootstrap, write: true }), options).finally(
    server.close,
  );
  expect(bugs).toEqual([]);
  return checks.filter(({ result }) => result !== "absent");
}

export const set =
  (values: Body) =>
  (struct: Body): Body =>
    Object.assign(struct, values);
export const inPartition =
  (edit: (partition: Body) => unknown): Edit =>
  (body) => {
    for (const topic of body.responses ?? body.topics) (topic.partitions ?? topic.partitionResponses)?.forEach(edit);
  };
export const inBatch = (edit: (batch: Body) => unknown): Edit =>
  inPartition((partition) => editBatches(partition, edit));
export const inMarker = (edit: (batch: Body) => unknown): Edit => inBatch((batch) => batch.control && edit(batch));
export const inVersion =
  (wanted: number, edit: Edit): Edit =>
  (body, version) =>
    version === wanted && edit(body, version);
export const inV10 = (values: Body): Edit => inVersion(10, inPartition(set(values)));

/** A bug, the first suite that finds it, how to plant it, the checks that run, and the first failure. */
export type PlantedBug = [bug: string, suite: number, api: OfferedApi, edit: Edit, only: string, failure: RegExp];

/** Tests that each bug fails from its suite on. */
export function testBugs(bugs: PlantedBug[]): void {
  test.each(bugs)("%s fails from suite %i on", async (_bug, suite, api, edit, only, expected) => {
    const failure = (await runEdited(api, edit, only, suite)).find(({ result }) => result === "fail")?.failure;
    expect(`${failure?.field}: ${failure?.reason}`).toMatch(expected);
    expect(failure?.byteOffset).toBeGreaterThan(7);
    if (suite === 1) return;
    expect(new Set((await runEdited(api, edit, only, 1)).map(({ result }) => result))).toEqual(new Set(["pass"]));
  });
}
