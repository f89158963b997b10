// Libraries and project references compile with `declaration: true`, which must name the type of each export.
import { globSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import { ENTRY_POINTS } from "../../../scripts/lib/entry-points.ts";
import { installPackage, outputOf, ROOT } from "./packed.ts";
import { writeProject } from "./write-project.ts";

const INFER_RESULT = `declare function inferResult<Value>(value: Value):
  Value extends (...args: never) => infer Result ? Awaited<Result>
  : Value extends abstract new (...args: never) => infer Instance ? Instance
  : Value;`;

const USUAL_EXPORTS = `
import { defaultCatalog } from "kafka-wire";
import { createFrameReader, message, requests, responses } from "kafka-wire/messages";
import { iterateBatches, iterateRecords, type LazyBatch, type LazyRecord } from "kafka-wire/records";
declare const bytes: Uint8Array;
export const catalog = defaultCatalog();
export const codecs = [requests.Fetch(12), responses.Fetch(12), message("ConsumerProtocolAssignment", 3)] as const;
export const partitions = requests.Fetch(12).response.decode(bytes).responses[0]!.partitions;
export const frames = [...createFrameReader("server").push(bytes)];
export const records = [...iterateBatches(bytes)].flatMap((batch) => [...batch.records()]);
export const batches = Array.from(iterateRecords(bytes), ({ batch }) => batch);
export const moveRecord = (stub: LazyRecord, offset: bigint): LazyRecord => ({ ...stub, offset });
export const moveBatch = (stub: LazyBatch, baseOffset: bigint): LazyBatch => ({ ...stub, baseOffset });`;

const PARTS_OF_RESULTS = `
import { defaultCatalog, explain } from "kafka-wire";
import { createFrameReader } from "kafka-wire/messages";
export const { history, messages } = defaultCatalog();
export const steps = explain(defaultCatalog(), "").verdicts[0]?.situation?.steps;
const [frame] = createFrameReader("server").push(new Uint8Array());
export const narrowed = frame?.kind === "request" && frame.is("Fetch", 4, 12) && [frame, frame.decode()];`;

let cwd: string;
beforeAll(async () => {
  cwd = await installPackage(["typescript@5.9.3"], inject("tarball"));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

/** Writes a module that exports the result of each function and class of an entry point. */
function exportResults(specifier: string): string {
  const require = createRequire(join(cwd, "package.json"));
  const names = Object.keys(require(specifier));
  const lines = names.map((name) => `export const ${name}Result = inferResult(${name});`);
  return [`import { ${names.join()} } from "${specifier}";`, INFER_RESULT, ...lines].join("\n");
}

describe.each(["5.9", "7"])("TypeScript %s", (version) => {
  /** Compiles modules together, and returns their declarations. */
  async function declare(name: string, modules: string[]): Promise<string> {
    const project = join(cwd, version, name);
    const files = Object.fromEntries(modules.map((code, index) => [`${index}.ts`, code]));
    writeProject(project, files);
    const compiler = join(version === "7" ? ROOT : cwd, "node_modules/typescript/bin/tsc");
    const flags = "--strict --declaration --emitDeclarationOnly --skipLibCheck --module nodenext --target esnext";
    await outputOf(process.execPath, [compiler, ...flags.split(" "), ...Object.keys(files)], { cwd: project });
    return globSync(join(project, "*.d.ts"))
      .map((file) => readFileSync(file, "utf8"))
      .join("");
  }

  test("names the result of every public function, and the parts of results", async () => {
    const specifiers = ENTRY_POINTS.map(({ specifier }) => specifier);
    const modules = [...specifiers, "kafka-wire/codecs/fetch-request"].map(exportResults);
    expect(await declare("all", [...modules, PARTS_OF_RESULTS])).toContain("const readPartitionResult: ");
  });

  test("needs no internal path for messages, records and the catalogue", async () => {
    const declarations = await declare("usual", [USUAL_EXPORTS]);
    expect(declarations).toContain("highWatermark: bigint");
    expect(declarations.match(/kafka-wire\/internal[^;<]*/g)).toBeNull();
  });
});
