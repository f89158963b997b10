import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { findReleases } from "../../../src/inspect/render/first-releases.ts";
import { catalogObject, describeReleases } from "../../../src/inspect/render/index.ts";

const catalog = defaultCatalog();

test.each([
  ["RequestHeader", 0, "0.8.0 to 3.9, removed in 4.0"],
  ["RequestHeader", 1, "0.8.0 and later"],
  ["RequestHeader", 2, "2.4 and later"],
  ["ConsumerProtocolSubscription", 0, "0.9.0 and later"],
  ["OffsetCommitValue", 3, "2.1 and later"],
  ["GroupMetadataValue", 1, "0.10.1 and later"],
  ["SubscriptionInfoData", 5, "2.4 and later"],
  ["ProducerSnapshot", 1, "0.11.0 and later"],
  ["EndTxnMarker", 0, "0.11.0 and later"],
])("%s v%i is in Kafka %s, whenever it got its schema file", (name, version, releases) => {
  expect(describeReleases(catalog, name, version)).toBe(releases);
});

test("a header is as old as the oldest API in the catalogue's JSON too", () => {
  const messages = catalogObject(catalog).messages as { name: string }[];
  expect(messages.find(({ name }) => name === "ResponseHeader")).toMatchObject({
    versions: { 0: { first: "0.8.0", stableFrom: "0.8.0" } },
  });
});

test("each version's first release is one that Kafka has, and no newer than its schema file", () => {
  const { releases } = catalog.history!;
  const wrong = catalog.history!.names.flatMap((name) =>
    catalog.versions(name).flatMap((version) => {
      const age = releases.indexOf(findReleases(catalog, name, version)!.first);
      return age >= 0 && age <= releases.indexOf(catalog.releasesOf(name, version)!.first) ? [] : `${name} v${version}`;
    }),
  );
  expect(wrong).toEqual([]);
});
