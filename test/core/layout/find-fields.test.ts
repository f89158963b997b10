import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { findFields } from "../../../src/core/layout/index.ts";

test.each([
  ["topics[0].partitions[12].fetchOffset", ["Topics", "Partitions", "FetchOffset"]],
  ["topics[0].topicId", []],
  ["maxWaitMs.inner", []],
])("in Fetch v12, the path %s has the fields %j", (path, names) => {
  const { struct } = defaultCatalog().layout("FetchRequest", 12);
  expect(findFields(struct, path).map(({ name }) => name)).toEqual(names);
});
