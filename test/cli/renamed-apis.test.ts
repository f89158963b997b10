import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { zipSync } from "fflate";
import { expect, onTestFinished, test } from "vitest";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { kwire } from "./run.ts";

test.each([
  ["ListOffset 5", "2.8 renamed this API to ListOffsets", "1-5; 0 removed", "2.2 and later"],
  ["ListOffset 0", "2.8 renamed this API to ListOffsets", "1-5; 0 removed", "0.8.0 to 3.9, removed in 4.0"],
  ["ElectPreferredLeaders 0", "2.4 renamed this API to ElectLeaders", "0", "2.2 and later"],
  ["AlterIsr 0", "3.2 renamed this API to AlterPartition", "0 removed", "2.7 to 3.9, removed in 4.0"],
  ["ListClientMetricsResources 0", "4.1 renamed this API to ListConfigResources", "0", "3.7 and later"],
])("%s has the releases of both names", async (subject, rename, versions, releases) => {
  const { stdout } = await kwire(["show", ...subject.split(" ")]);
  expect(stdout).toContain(`\nKafka ${rename}.\n`);
  expect(stdout).toContain(`\nRequest versions   ${versions}\n`);
  expect(stdout).toContain(`\nKafka releases     ${releases}\n`);
});

test("list --removed says which names are old", async () => {
  const rows: { renamed: string }[] = JSON.parse((await kwire(["list", "--removed", "--json"])).stdout);
  expect(rows.filter(({ renamed }) => renamed)).toMatchObject([
    { name: "ListOffset", versions: "1-5", removed: "0 in 4.0", renamed: "ListOffsets in 2.8" },
    { name: "ElectPreferredLeaders", versions: "0", removed: "", renamed: "ElectLeaders in 2.4" },
    { name: "AlterIsr", versions: "none", removed: "0 in 4.0", renamed: "AlterPartition in 3.2" },
    { name: "ListClientMetricsResources", versions: "0", removed: "", renamed: "ListConfigResources in 4.1" },
  ]);
});

test("the schema of an old name is in the last release with that name", () => {
  expect(defaultCatalog().schemaUrl("ListOffsetRequest", 5)).toMatch(/\/2\.7\.\d\/.*\/ListOffsetRequest\.json$/);
});

test("a jar may have schemas without versions, as Kafka's has for removed APIs", async () => {
  const folder = mkdtempSync(join(tmpdir(), "kwire-jar-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const schema = (name: string, type: string) =>
    Buffer.from(JSON.stringify({ apiKey: 7, type, name, validVersions: "none" }));
  const jar = join(folder, "clients.jar");
  const files = {
    "common/message/GoneRequest.json": schema("GoneRequest", "request"),
    "common/message/GoneResponse.json": schema("GoneResponse", "response"),
  };
  writeFileSync(jar, zipSync(files));
  const firstRow = async (flag: string) =>
    JSON.parse((await kwire(["list", flag, "--json", "--schemas", jar])).stdout)[0];
  expect(await firstRow("--messages")).toMatchObject({ name: "GoneRequest", versions: "none" });
  expect(await firstRow("--removed")).toMatchObject({ name: "Gone", versions: "none" });
});
