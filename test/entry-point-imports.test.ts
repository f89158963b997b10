import { rolldown } from "rolldown";
import { expect, test } from "vitest";

/** Bundles an entry point for browsers. Returns the files that it loads, and the imports that are left. */
async function bundle(name: string): Promise<{ files: string[]; imports: string[] }> {
  const build = await rolldown({ input: `src/public/${name}.ts`, platform: "browser" });
  const { output } = await build.generate({ codeSplitting: false });
  return { files: await build.watchFiles, imports: output[0].imports };
}

test.each(["wire", "records", "schema"])("kafka-wire/%s doesn't load the catalogue", async (name) => {
  const { files } = await bundle(name);
  expect(files.length).toBeGreaterThan(1);
  expect(files.filter((file) => file.includes("catalog-data"))).toEqual([]);
});

test("the main entry point imports nothing of Node", async () => {
  expect((await bundle("index")).imports).toEqual([]);
});
