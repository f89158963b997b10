import { execFileSync } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Catalog, defaultCatalog } from "../../src/core/catalog/index.ts";
import { encode } from "../../src/core/codec/index.ts";
import type { StructValue } from "../../src/core/layout/index.ts";
import { parseSchema } from "../../src/core/schema/index.ts";
import { type MessageCodec, toHex } from "../../src/core/wire/index.ts";
import { generateTs } from "../../src/generate/index.ts";

const ROOT = new URL("../../", import.meta.url);
const directory = new URL(`.cache/strict-${process.pid}/`, ROOT);
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const field = (name: string, type: string, more: object = {}) => ({ name, type, versions: "0+", about: "*/", ...more });
const tagged = (tag: number) => ({ tag, taggedVersions: "0+" });
/** A schema as Kafka has none: names that functions and objects have, and one struct's name that begins another's. */
const ODD = {
  apiKey: 1,
  type: "request",
  name: "OddRequest",
  validVersions: "0",
  flexibleVersions: "0+",
  listeners: ["broker"],
  fields: [
    field("Constructor", "int32"),
    field("ToString", "int64", { ...tagged(0), default: "9223372036854775807" }),
    field("A", "[]Topic", { fields: [field("X", "int64")] }),
    field("B", "[]TagsTopic", { fields: [field("Name", "string"), field("Length", "int32")] }),
    field("C", "[]StepsTopic", { fields: [field("ValueOf", "string")] }),
    field("D", "[]ListTopic", { fields: [field("Y", "[]string")] }),
    field("E", "bytes", tagged(1)),
    field("F", "string", { ...tagged(2), default: 'a"b`$' }),
    field("G", "float64", { ...tagged(3), default: "-0.0" }),
    field("H", "Maybe", { nullableVersions: "0+", default: "null", fields: [field("Q", "int8")] }),
    field("I", "MaybeTagged", { ...tagged(4), nullableVersions: "0+", default: "null", fields: [field("Q", "int64")] }),
    field("J", "Tagged", { ...tagged(5), fields: [field("Q", "int64"), field("R", "[]int64", tagged(0))] }),
  ],
};
const odd = new Catalog([parseSchema(JSON.stringify(ODD), "OddRequest.json").schema!]);

/** Writes modules that import the sources. */
function generate(name: string, catalog: Catalog, names: readonly string[], int64: "bigint" | "number"): void {
  const messages = names.map((name) => ({ name, versions: catalog.versions(name) }));
  mkdirSync(new URL(`${name}/`, directory), { recursive: true });
  for (const { path, text } of generateTs(catalog, { messages, extension: "ts", int64 }))
    writeFileSync(
      new URL(`${name}/${path}`, directory),
      text.replace('"kafka-wire/wire"', '"../../../src/core/wire/index.ts"'),
    );
}

beforeAll(() => {
  const names = ["FetchRequest", "FetchResponse", "ProduceResponse", "ListOffsetsRequest", "ApiVersionsResponse"];
  for (const int64 of ["bigint", "number"] as const) {
    generate(`some-${int64}`, defaultCatalog(), names, int64);
    generate(`odd-${int64}`, odd, ["OddRequest"], int64);
  }
});

test("a strict compiler accepts generated code, also with int64 as numbers and for odd schemas", {
  timeout: 120_000,
}, () => {
  const flags = [
    "strict",
    "exactOptionalPropertyTypes",
    "noUncheckedIndexedAccess",
    "noPropertyAccessFromIndexSignature",
  ];
  const more = ["noUnusedLocals", "noUnusedParameters", "noImplicitReturns", "erasableSyntaxOnly", "noEmit"];
  const options = Object.fromEntries([...flags, ...more, "allowImportingTsExtensions"].map((flag) => [flag, true]));
  const target = {
    module: "nodenext",
    target: "es2023",
    // The generated code imports the source here, and not its declarations.
    lib: ["es2025", "es2026.typedarrays"],
    types: ["node"],
    allowUnreachableCode: false,
  };
  writeFileSync(
    new URL("tsconfig.json", directory),
    JSON.stringify({ compilerOptions: { ...options, ...target, skipLibCheck: true }, include: ["*/*.ts"] }),
  );
  const tsc = fileURLToPath(new URL("node_modules/typescript/bin/tsc", ROOT));
  execFileSync(process.execPath, [tsc, "-p", fileURLToPath(directory)], { stdio: "pipe" });
});

test("codecs of odd schemas write and read what the reference does", async () => {
  const layout = odd.layout("OddRequest", 0);
  for (const int64 of ["bigint", "number"] as const) {
    const { oddRequestV0: codec } = (await import(new URL(`odd-${int64}/index.ts`, directory).href)) as {
      oddRequestV0: MessageCodec<StructValue>;
    };
    const bytes = encode(layout, { b: [{ name: "n" }], j: { r: [1n] } });
    expect(toHex(codec.encode({ b: [{ name: "n" }], j: { r: [1n] } }))).toBe(toHex(bytes));
    expect(toHex(codec.encode(codec.decode(bytes)))).toBe(toHex(bytes));
    expect(() => codec.encode({ c: [{ valueOf: 5 }] } as never)).toThrow(/c\[0\]\.valueOf: 5 doesn't fit/);
    expect(() => codec.encode({ j: { r: ["x"] } } as never)).toThrow(/j\.r\[0\]: "x" doesn't fit/);
  }
});
