import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { parse, stringify } from "lossless-json";
import { rolldown } from "rolldown";
import { afterAll, beforeAll, describe, expect, inject, onTestFinished, test } from "vitest";
import manifest from "../../../package.json" with { type: "json" };
import { ENTRY_POINTS } from "../../../scripts/lib/entry-points.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { generateWireshark } from "../../../src/generate/index.ts";
import { readVectors, type Vector } from "../../core/vectors/vectors.ts";
import { longTest } from "../../long.ts";
import { installRuntime } from "./install-runtime.ts";
import { copyInstalledProject } from "./installed-project.ts";
import { bytesBelow, outputOf, ROOT } from "./packed.ts";
import { startServing } from "./serving.ts";

const { version } = manifest;
const tarball = inject("tarball");
const modules = ENTRY_POINTS.map(({ specifier }) => specifier);

let directory: string;
/** A folder with the package installed, and nothing else. */
let consumer: string;

beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "kwire-package-"));
  consumer = copyInstalledProject(join(directory, "consumer"));
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

test("the examples compile", async () => {
  const tsc = join(ROOT, "node_modules/typescript/bin/tsc");
  await outputOf(process.execPath, [tsc, "-p", "examples"], { cwd: ROOT });
});

describe("the packed package", () => {
  test("holds what it needs and no more", async () => {
    const listing = await outputOf("tar", ["-tzf", tarball], { cwd: directory });
    const files = listing
      .trim()
      .split("\n")
      .map((file) => file.replace(/^package\//, ""));
    const known =
      /^(package\.json|README\.md|CHANGELOG\.md|LICENSE|NOTICE|dist\/site\.bin|dist\/runtime\.json|dist\/licenses\.txt|examples\/[\w-]+\.(ts|pcap\.gz)|examples\/start-kafka-node|adapters\/(client|codec)\/[\w-]+\.(go|java|mjs|py|rs)|scenarios\/[\w@.-]+\.rules|examples\/tap\/([\w.]+\.(py|ts)|junit\/(pom\.xml|src\/.+\.java))|examples\/kafka-logs\/[\w./-]+|examples\/schemas\/[\w.-]+|dist\/.+\.(js|d\.ts)|dist\/bin\/(.+\.cjs|catalog\w+\.txt|\w+Data\.txt|licenses\.txt))$/;
    expect(files.filter((file) => !known.test(file))).toEqual([]);
    for (const file of [
      "LICENSE",
      "NOTICE",
      "README.md",
      "adapters/client/kafkajs.mjs",
      "examples/kafka-logs/java-txn-0/00000000000000000002.log",
      "examples/mock-broker.ts",
      "examples/rebalances.pcap.gz",
      "examples/start-kafka-node",
      "examples/tap/test_retry.py",
      "examples/tap/retry.test.ts",
      "examples/tap/junit/pom.xml",
      "examples/tap/junit/src/test/java/KwireTap.java",
      "scenarios/flaky-network.rules",
      "dist/bin/kwire.cjs",
      "dist/public/index.d.ts",
    ])
      expect(files).toContain(file);
  });

  // These limits only catch accidents, such as packed test data. Raise them when the product needs more.
  test("has at most 12 MB, and 40 MB installed with its dependencies", () => {
    expect(statSync(tarball).size).toBeLessThanOrEqual(12e6);
    expect(bytesBelow(join(consumer, "node_modules"))).toBeLessThanOrEqual(40e6);
  });

  test("loads Node's slow modules only in the commands that need them", () => {
    const shared = readFileSync(join(consumer, "node_modules/kafka-wire/dist/bin/core.cjs"), "utf8");
    expect(shared).toContain('require("node:fs")');
    expect(shared).not.toMatch(/require\("node:(?:tls|net|crypto|http)"\)/);
  });

  test("has types that a strict program compiles against", async () => {
    const imports = modules.map((module, i) => `import * as m${i} from "${module}";\nconsole.log(m${i});\n`);
    writeFileSync(join(consumer, "types.mts"), imports.join(""));
    const flags = [
      "--noEmit",
      "--strict",
      "--module",
      "nodenext",
      "--target",
      "es2023",
      "--lib",
      "es2024,dom",
      "--types",
      "",
    ];
    const node = process.execPath;
    await outputOf(node, [join(ROOT, "node_modules/typescript/bin/tsc"), ...flags, "types.mts"], { cwd: consumer });
  });

  describe("writes TypeScript for every message, which", () => {
    const node = process.execPath;
    const flags = [
      "strict",
      "exactOptionalPropertyTypes",
      "noUncheckedIndexedAccess",
      "noPropertyAccessFromIndexSignature",
    ];
    const more = ["noUnusedLocals", "noUnusedParameters", "isolatedDeclarations", "declaration", "erasableSyntaxOnly"];

    beforeAll(async () => {
      for (const out of [["generated"], ["generated-numbers", "--int64", "number"]])
        await outputOf("npx", ["--no-install", "kwire", "generate", "ts", "--out", ...out], { cwd: consumer });
      writeFileSync(join(consumer, "package.json"), JSON.stringify({ private: true, type: "module" }));
    }, 120_000);

    test("a strict compiler takes", async () => {
      const options = Object.fromEntries([...flags, ...more, "verbatimModuleSyntax"].map((flag) => [flag, true]));
      const target = { module: "nodenext", target: "es2023", types: [], rootDir: ".", outDir: "compiled" };
      const config = { compilerOptions: { ...options, ...target }, include: ["generated", "generated-numbers"] };
      writeFileSync(join(consumer, "tsconfig.json"), JSON.stringify(config));
      await outputOf(node, [join(ROOT, "node_modules/typescript/bin/tsc"), "-p", "."], { cwd: consumer });
    });

    test("imports nothing but kafka-wire/wire", () => {
      for (const file of readdirSync(join(consumer, "generated"))) {
        const imports = readFileSync(join(consumer, "generated", file), "utf8").matchAll(/ from "([^"]+)"/g);
        const foreign = [...imports].filter(([, module]) => module !== "kafka-wire/wire" && !module!.startsWith("./"));
        expect(file === "index.ts" ? [] : foreign).toEqual([]);
      }
    });

    test("bundles to what is used", async () => {
      const line = 'import { heartbeatRequestV4 } from "./generated/index.ts";\nconsole.log(heartbeatRequestV4);\n';
      writeFileSync(join(consumer, "one.ts"), line);
      const bundle = await rolldown({ input: join(consumer, "one.ts"), cwd: consumer });
      const { output } = await bundle.generate({ minify: true });
      expect(output[0].code).toContain("HeartbeatRequest v4");
      expect(output[0].code).not.toContain("HeartbeatRequest v3");
      expect(output[0].code.length).toBeLessThan(22_000);
    });
  });

  test("bundles a client with Fetch to less than 20 KB, gzipped", async () => {
    const program = `import { createCodecReader } from "kafka-wire/messages";
      import { fetchRequestV12 } from "kafka-wire/codecs/fetch-request";
      import { fetchResponseV12 } from "kafka-wire/codecs/fetch-response";
      const reader = createCodecReader("client", [fetchResponseV12]);
      reader.sent(fetchRequestV12.encodeFrame({ correlationId: 1 }, { topics: [{ topic: "orders" }] }));
      const sent = fetchResponseV12.encodeFrame({ correlationId: 1 }, { responses: [{ topic: "orders" }] });
      for (const frame of reader.push(sent))
        if (frame.kind !== "token" && frame.is(fetchResponseV12)) console.log(frame.api, frame.decode().responses[0].topic);`;
    writeFileSync(join(consumer, "client.mjs"), program);
    const bundle = await rolldown({ input: join(consumer, "client.mjs"), cwd: consumer });
    const { output } = await bundle.write({ minify: true, file: join(consumer, "bundle.mjs") });
    expect(gzipSync(output[0].code).length).toBeLessThan(20_000);
    expect(await outputOf("node", ["bundle.mjs"], { cwd: consumer })).toBe("Fetch orders\n");
  });

  longTest("works in Jest as the site says, with every compression type", async () => {
    const cwd = mkdtempSync(join(directory, "jest-"));
    const program = `test.each(["gzip", "snappy", "lz4", "zstd"])("%s", async (compression) => {
      const { responses } = await import("kafka-wire/messages");
      const { encodeBatch, iterateRecords, loadCodecs } = await import("kafka-wire/records");
      await loadCodecs();
      const records = encodeBatch({ compression, records: [{ key: null, value: Buffer.from("a") }] });
      const { encode, decode } = responses.Fetch(12);
      const fetched = decode(Buffer.from(encode({ responses: [{ partitions: [{ records }] }] })));
      const [record] = iterateRecords(fetched.responses[0].partitions[0].records);
      expect([...record.value]).toEqual([97]);
    });`;
    writeFileSync(join(cwd, "package.json"), JSON.stringify({ private: true }));
    writeFileSync(join(cwd, "records.test.js"), program);
    await outputOf("npm", ["install", "--no-audit", "--no-fund", tarball, "jest@30.5.2"], { cwd });
    const output = await outputOf("node", ["--experimental-vm-modules", "node_modules/jest/bin/jest.js", "--json"], {
      cwd,
    });
    expect(JSON.parse(output).numPassedTests).toBe(4);
  });

  test("runs by npx straight from the tarball, in an empty folder", async () => {
    const cwd = mkdtempSync(join(directory, "empty-"));
    const output = await outputOf("npx", ["--yes", `--package=${tarball}`, "kwire", "--version"], { cwd });
    expect(output.trim()).toBe(version);
  });
});

describe.each([
  // The oldest that `engines` allows.
  { release: "26.0.0", find: () => installNode("26.0.0") },
  { release: process.versions.node, find: async () => dirname(process.execPath) },
])("on Node $release", ({ release, find }: { release: string; find: () => Promise<string> }) => {
  let bin: string;
  const kwire = (args: string[], stdin = ""): Promise<string> =>
    outputOf("npx", ["--no-install", "kwire", ...args], { cwd: consumer, bin, stdin });

  beforeAll(async () => {
    bin = await find();
  });

  test("it is the Node that is meant", async () => {
    const output = await outputOf("node", ["--version"], { cwd: consumer, bin });
    expect(output.trim()).toBe(`v${release}`);
  });

  test("`kwire` tells its version", async () => {
    expect((await kwire(["--version"])).trim()).toBe(version);
  });

  test("`kwire list` names the APIs", async () => {
    expect(await kwire(["list"])).toMatch(/\bVote\b/);
  });

  test("`kwire show Vote 2 --request --tree` shows the first and the last field", async () => {
    expect(await kwire(["show", "Vote", "2", "--request", "--tree"])).toMatch(/ClusterId.*PreVote/s);
  });

  test("`kwire decode --lines` reads what Kafka wrote", async () => {
    const vectors = someVectors();
    const lines = vectors.map(({ schema, version, body }) => JSON.stringify({ schema, version, hex: body }));
    const answers = (await kwire(["decode", "--lines"], `${lines.join("\n")}\n`)).trim().split("\n");
    const jsons = answers.map((line) => stringify((parse(line) as { json: unknown }).json));
    expect(jsons).toEqual(vectors.map(({ json }) => stringify(json)));
  });

  test("`kwire generate wireshark` writes the plugin that the Wireshark tests use", async () => {
    expect(await kwire(["generate", "wireshark"])).toBe(generateWireshark(defaultCatalog()));
  });

  test("`kwire serve` has the reference, the guides, the library and the workbench", async () => {
    const { link, child } = await startServing(consumer, [], join(bin, "node"));
    onTestFinished(() => void child.kill());
    for (const path of ["", "Vote/v2/", "guides/", "library/", "workbench/"]) {
      const built = readFileSync(join(ROOT, "site/dist", path, "index.html"), "utf8");
      expect(await (await fetch(link + path)).text()).toBe(built);
    }
  });

  test("`kwire capture` reads a capture", async () => {
    expect(await kwire(["capture", join(ROOT, "examples/broker.pcap.gz")])).toContain("CONCURRENT_TRANSACTIONS");
  });

  test("CommonJS can require the library", async () => {
    const script = 'require("kafka-wire/messages").apiKeys.Vote';
    expect(await outputOf("node", ["-p", script], { cwd: consumer, bin })).toContain("52");
  });

  test("every module of the package loads", async () => {
    const script = `const names = await Promise.all(${JSON.stringify(modules)}.map((name) => import(name)));
      console.log(names.filter((module) => Object.keys(module).length > 0).length);`;
    const output = await outputOf("node", ["--input-type=module", "-e", script], { cwd: consumer, bin });
    expect(output.trim()).toBe(`${modules.length}`);
  });
});

async function installNode(release: string): Promise<string> {
  return dirname(await installRuntime("node", release, directory));
}

function someVectors(): Vector[] {
  const wanted = ["VoteRequest/2/full", "FetchResponse/17/full", "MetadataRequest/0/null", "AbortedTxn/0/full"];
  const vectors = [...readVectors()].filter(({ id }) => wanted.includes(id));
  expect(vectors).toHaveLength(wanted.length);
  return vectors;
}
