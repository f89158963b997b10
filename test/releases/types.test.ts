import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { ENTRY_POINTS } from "../../scripts/lib/entry-points.ts";
import { kwire } from "../cli/run.ts";
import { chooseByTier } from "../sample.ts";
import { RELEASE_ORDER } from "./changes.ts";
import { compareTypes } from "./compare-types.ts";
import { describeTypes, SAMPLE_CODECS } from "./describe-types.ts";
import { DIFFERENCES } from "./differences.ts";
import { listReleases, ROOT } from "./library.ts";
import { readParts, readRecording, type TypeGraph, writeProject } from "./release.ts";

/** These tables of generated codecs take most of the time. A sample still has their frames, through `createFrameReader`. */
const OMITTED = chooseByTier<string[]>({ all: [], slow: ["requests", "responses"] });

const folder = mkdtempSync(join(tmpdir(), "kwire-derived-types-"));
beforeAll(() => writeProject(folder, {}));
afterAll(() => rmSync(folder, { recursive: true }));

describe("the parameters and results of all functions and methods", () => {
  const releases = readParts<TypeGraph>("types");
  let current: TypeGraph;

  beforeAll(async () => {
    const entryPoints = ENTRY_POINTS.filter(({ specifier }) => !specifier.includes("/internal/"));
    const modules = Object.fromEntries(
      entryPoints.map(({ specifier, source }) => [specifier, join(ROOT, `src/${source}.ts`)]),
    );
    const messages = Object.keys(SAMPLE_CODECS).join();
    await kwire(["generate", "ts", "--messages", messages, "--extension", "ts", "--out", folder]);
    for (const codec of Object.values(SAMPLE_CODECS))
      modules[`kafka-wire/codecs/${codec}`] = join(folder, `${codec}.ts`);
    current = describeTypes(modules, OMITTED);
  });

  test("are recorded for the last release", () => {
    expect(releases.map(([name]) => name)).toContain(listReleases().at(-1)![0]);
  });

  test.each(releases)("are those of release %s", (name, released) => {
    const sampled = Object.entries(released.exports).filter(([key]) => !OMITTED.includes(key.split(": ")[1]!));
    const exports = Object.fromEntries(sampled);
    const allowsSecondParameter = RELEASE_ORDER.indexOf(name) < RELEASE_ORDER.indexOf("0.10.0");
    expect(compareTypes({ ...released, exports }, current, allowsSecondParameter)).toEqual(
      DIFFERENCES[name]?.types ?? [],
    );
  });
});

test("the comparison finds the builder that 0.9.0 widened", () => {
  const differences = compareTypes(readRecording("0.8.0/types"), readRecording("0.9.0/types"), true);
  expect(differences).toEqual(["kafka-wire/records: createBatchBuilder().tryAppend(0).value: now also has string"]);
});

test("the comparison finds the parameter that 0.10.0 added to formatReleases", () => {
  const differences = compareTypes(readRecording("0.9.0/types"), readRecording("0.10.0/types"));
  expect(differences.filter((line) => line.includes("map would"))).toEqual([
    "kafka-wire: formatReleases(1): is new, and map would fill it with an index",
    "kafka-wire/render: formatReleases(1): is new, and map would fill it with an index",
  ]);
});

/** The type of an export before and after a change, and the difference if the change can break a program. */
const CHANGES: [before: string, after: string, difference?: string][] = [
  ["(a: number) => void", "(a: number | string) => void", "(0): now also has string"],
  ["(a: number | null) => void", "(a: number) => void", "(0): no longer has null"],
  ["(a: number) => void", "(a?: number) => void", "(0): is gone, or has become optional"],
  ["() => void", "(a: number | undefined) => void", "(0): is new and required"],
  ["(a: { b: 1 }) => void", "(a: { b: 1; c: 1 }) => void", "(0).c: is new and required"],
  ["(a: { b?: 1 }) => void", "(a: { b?: 1 | string }) => void", "(0).b?: now also has string"],
  ["(a: Map<string, 1[]>) => void", "(a: Map<string, 2[]>) => void", "(0)<1><0>: was 1, is 2"],
  ["(...a: number[]) => void", "(...a: string[]) => void", "(0?): was number, is string"],
  ["<T extends number>(a: T) => T", "<T extends number | string>(a: T) => T", "(0): now also has string"],
  ["() => { a: 1; b: 1 }", "() => { a: 1 }", "().b: is gone, or has become optional"],
  ["() => [number, 1]", "() => [number, 2]", "()<1>: was 1, is 2"],
  ["() => Partial<Record<'a', 1>>", "() => Partial<Record<'a', 2>>", "().a?: no longer has 1"],
  ["() => Promise<{ a(): number }>", "() => Promise<{ a(): any }>", "()<0>.a(): was number, is any"],
  ["new () => { a(b: 1): void }", "new () => { a(b: number): void }", "().a(0): was 1, is number"],
  ["(a: () => { b: 1 }) => void", "(a: () => { b: 1; c: 1 }) => void", "(0)().c: is new and required"],
  ["(a: number) => void", "{ (a: number): void; (a: string): void }", "(0): was number, is string"],
  ["(a: number) => void", "{ (a: string): void; (a: number): void }"],
  ["(a: 1) => void", "(a: 1, b?: 1) => void", "(1): is new, and map would fill it with an index"],
  ["(a?: 1) => void", "(a?: 1, ...b: 1[]) => void", "(1): is new, and map would fill it with an index"],
  ["(a: 1, b: 1) => void", "(renamed: 1, b: 1, c?: 1, ...d: 1[]) => void"],
  ["(a: { b: 1 }) => void", "(a: { b: 1; c?: 1 }) => void"],
  ["() => { a: 1 }", "() => { a: 1; b: 1 }"],
  ["(a: (b: { c: 1 }) => void) => void", "(a: (b: { c: 1; d: 1 }, e: 1) => void) => void"],
  ["(a: 'b' | 'c') => void", "(a: 'b' | 'c' | 'd') => void"],
];

describe("the comparison", () => {
  let differences: string[];

  function describeColumn(column: 0 | 1): TypeGraph {
    const file = join(folder, `column-${column}.ts`);
    writeFileSync(file, CHANGES.map((row, index) => `export declare const row${index}_: ${row[column]};`).join("\n"));
    return describeTypes({ table: file });
  }

  beforeAll(() => {
    differences = compareTypes(describeColumn(0), describeColumn(1));
  });

  const rows = CHANGES.map(([before, after, difference], index) => ({ before, after, difference, index }));
  test.each(rows)("of $before with $after gives $difference", ({ difference, index }) => {
    const name = `table: row${index}_`;
    expect(differences.find((line) => line.startsWith(name))?.slice(name.length)).toBe(difference);
  });
});
