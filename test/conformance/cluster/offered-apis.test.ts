import { expect, test } from "vitest";
import { listApis } from "../../../src/conformance/cluster/apis/discovery.ts";
import { ADMIN_VERSIONS } from "../../../src/conformance/cluster/bodies.ts";
import { ScriptedCluster } from "../../../src/conformance/cluster/index.ts";
import { RELEASES } from "../../../src/conformance/cluster/releases.ts";

test.each([
  ["4.4", ["ConsumerGroupDescribe"]],
  ["3.9", []],
  ["2.8", []],
])("of the admin APIs, a client's cluster of Kafka %s only offers %j", (release, apis) => {
  expect(listApis(new ScriptedCluster(RELEASES[release])).filter((api) => api in ADMIN_VERSIONS)).toEqual(apis);
});
