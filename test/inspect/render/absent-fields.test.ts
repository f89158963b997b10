import { expect, test } from "vitest";
import { type Direction, defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { StructValue } from "../../../src/core/layout/index.ts";
import { decodeFrame, encodeFrame, frameSpecimen } from "../../../src/core/protocol/index.ts";
import { type AbsentField, listAbsentFields } from "../../../src/inspect/render/index.ts";

const catalog = defaultCatalog();

function listForSample(name: string, direction: Direction, version: number): AbsentField[] {
  const { layout, root } = frameSpecimen(catalog, catalog.api(name), direction, version);
  return listAbsentFields(layout, root);
}

test("the smallest sample lacks its tagged fields, with the fields in them", () => {
  expect(listForSample("Vote", "request", 2)).toEqual([]);
  expect(listForSample("Vote", "response", 2)).toMatchObject([
    {
      path: "NodeEndpoints",
      facts: "[]NodeEndpoint, tag 0",
      fields: [
        { path: "NodeEndpoints[0].NodeId", facts: "int32" },
        { path: "NodeEndpoints[0].Host", facts: "string" },
        { path: "NodeEndpoints[0].Port", facts: "uint16" },
      ],
    },
  ]);
});

test("a tagged field of an inner struct has its whole path", () => {
  expect(listForSample("Fetch", "response", 18).map(({ path }) => path)).toEqual([
    "Responses[0].Partitions[0].DivergingEpoch",
    "Responses[0].Partitions[0].CurrentLeader",
    "Responses[0].Partitions[0].SnapshotId",
    "NodeEndpoints",
  ]);
});

test("a tagged field that is set isn't absent, and the fields of an empty array are", () => {
  const api = catalog.api("Vote");
  const body: StructValue = { topics: [], nodeEndpoints: [{ nodeId: 1, host: "a", port: 9093 }] };
  const bytes = encodeFrame(catalog, { api, direction: "response", version: 2, header: { correlationId: 1 }, body });
  const { root } = decodeFrame(catalog, api, "response", 2, bytes);
  const absent = listAbsentFields(catalog.bodyLayout(api, "response", 2), root);
  expect(absent.map(({ path }) => path)).toEqual(["Topics[0].TopicName", "Topics[0].Partitions"]);
});
