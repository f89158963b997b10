import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { kwire } from "../../../../cli/run.ts";
import { batchOf } from "../../../../core/payload/helpers.ts";
import { startRegistry } from "../../../../live/registry/stub-registry.ts";
import { longTest } from "../../../../long.ts";
import { startApicurio } from "./apicurio.ts";
import { installLibraries, jsonLinesOf } from "./python.ts";

beforeAll(installLibraries);

/** A record of Confluent's serializers, in hex. */
interface Written {
  topic: string;
  value: string;
  headers: [string, string][];
}

const TRIP = '{"id":9007199254740993,"to":{"city":"Bern"}}';
/** In Avro, Protobuf and JSON Schema. */
const VALUES = [
  TRIP,
  '{"id":9007199254740993,"leg":{"to":{"city":"Bern"}},"at":"1970-01-02T00:00:00Z","day":"TUESDAY"}',
  TRIP,
];

function write(url: string, ...places: string[]): Written[] {
  return jsonLinesOf(join(import.meta.dirname, "confluent_client.py"), url, ...places);
}

/** Puts each record into a segment of its topic, and returns what `kwire log` decodes. */
async function read(written: readonly Written[], url: string): Promise<{ values: string[]; warnings: string[] }> {
  const folder = mkdtempSync(join(tmpdir(), "kwire-serializers-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const segments = written.map(({ topic, value, headers }, partition) => {
    const record = {
      key: null,
      value: Buffer.from(value, "hex"),
      headers: headers.map(([key, hex]) => ({ key, value: Buffer.from(hex, "hex") })),
    };
    const path = join(folder, `${topic}-${partition}`, "00000000000000000000.log");
    mkdirSync(join(path, ".."));
    writeFileSync(path, batchOf([record]));
    return path;
  });
  const { stdout, stderr } = await kwire(["log", ...segments, "--records", "--registry", url]);
  return {
    values: stdout.match(/(?<="valueDecoded":).*(?=\}$)/gm) ?? [],
    warnings: stderr.match(/^warning.*/gm) ?? [],
  };
}

test("kwire reads what Confluent's client registers and writes, with references, by ID and by GUID", async () => {
  const { url } = await startRegistry({ authorization: `Basic ${btoa("ann:secret")}` });
  const written = write(url, "prefix", "header");
  expect(written.map(({ headers }) => headers.length)).toEqual([0, 0, 0, 1, 1, 1]);
  expect(await read(written, url.replace("//", "//ann:secret@"))).toEqual({
    values: [...VALUES, ...VALUES],
    warnings: [],
  });
});

longTest("kwire reads the same from Apicurio Registry, and tells a wrong URL from a missing schema", async () => {
  const root = await startApicurio();
  const url = `${root}/apis/ccompat/v6`;
  const written = write(url, "prefix");
  expect(await read(written, url)).toEqual({ values: VALUES, warnings: [] });
  for (const wrong of [root, `${root}/apis/registry/v2`])
    expect((await read(written, wrong)).warnings).toEqual([expect.stringContaining("/apis/ccompat/v6")]);
  const { warnings } = await read([{ topic: "avro", value: "00000003e702", headers: [] }], url);
  expect(warnings).toEqual([expect.stringContaining("schema 999 wasn't found")]);
});
