// `test/e2e/kafka/first-programs.test.ts` has Kafka's own ranges.
import { expect, test } from "vitest";
import { describeDeclining } from "../../../src/cli/commands/conformance/broker/declining.ts";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { edit, hide } from "./applications/faults.ts";
import { type RoughFault, testRoughBroker } from "./rough-broker.ts";

/** Advertises ranges such as `Heartbeat=2-4`. */
function advertise(ranges: string): RoughFault {
  return edit("ApiVersions", ({ apiKeys }) => {
    for (const range of ranges.split(" ")) {
      const [api, lowest, highest] = range.split(/[=-]/);
      const offer = apiKeys.find(({ apiKey }: Body) => apiKey === defaultCatalog().api(api!).apiKey);
      Object.assign(offer, { minVersion: Number(lowest), maxVersion: Number(highest) });
    }
  });
}

const run = (...faults: RoughFault[]) => testRoughBroker("common-versions", faults);

test.each([
  ["Fetch=4-4", "Fetch v5"],
  ["Fetch=5-17", "Fetch v4"],
  ["JoinGroup=3-9", "JoinGroup v2"],
  ["JoinGroup=0-0", "JoinGroup v2"],
  ["OffsetCommit=0-1", "OffsetCommit v2"],
  [
    "Metadata=1-12 FindCoordinator=1-6 SyncGroup=1-5 Heartbeat=1-4 LeaveGroup=1-5 OffsetFetch=2-9 OffsetCommit=3-9 ListOffsets=2-9",
    "FindCoordinator v0, SyncGroup v0, Heartbeat v0, LeaveGroup v0, OffsetFetch v1, OffsetCommit v2, ListOffsets v1",
  ],
])("%s gets one entry, which names %s and can be declined", async (ranges, missing) => {
  const { causes, checks } = await run(advertise(ranges));
  expect(causes).toMatchObject([{ class: "must-fix", title: `ApiVersions doesn't list ${missing}.` }]);
  expect(describeDeclining(causes[0]!, checks, { subject: "broker", testWords: [] })).toBe(
    "To do without it, add --skip 'behaviour/common-versions'",
  );
});

test.each([
  "JoinGroup=2-9",
  "JoinGroup=0-1",
  "Metadata=1-12",
  "Fetch=4-5 OffsetCommit=2-2 OffsetFetch=1-1 ListOffsets=1-1",
  "Produce=3-3",
])("%s is enough", async (ranges) => {
  expect((await run(advertise(ranges))).passed).toEqual(["common-versions/advertised"]);
});

test("an API that is missing altogether is left to the table", async () => {
  expect((await run(hide("JoinGroup", "Fetch"))).passed).toEqual(["common-versions/advertised"]);
});
