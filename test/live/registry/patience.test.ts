import { expect, test } from "vitest";
import { Registry, registryTargetsOf } from "../../../src/live/registry/index.ts";
import { PATIENCE, type Patience } from "../../../src/live/registry/registry-api.ts";
import { type StubOptions, startRegistry } from "./stub-registry.ts";

const schemas = [1, 2].map((id) => ({ id, subject: "a-value", schema: '"int"' }));
const keyOf = (id: number) => ({ id, subject: "a-value" });

async function open(options: StubOptions, patience: Partial<Patience> = {}) {
  const { url, requests } = await startRegistry({ schemas, ...options });
  const targets = registryTargetsOf(url, undefined, { login: undefined, token: undefined });
  return { registry: new Registry(targets, { ...PATIENCE, pauseMs: 1, ...patience }), requests };
}

test("408, 429 and 5xx are tried again", async () => {
  const { registry } = await open({ failures: [408, 429, 503] });
  expect([registry.find(keyOf(1))?.content, registry.outage]).toEqual(['"int"', undefined]);
});

test("after three retries, the registry isn't asked again", async () => {
  const { registry, requests } = await open({ fixed: { status: 429, body: "" } });
  for (const id of [1, 2]) await registry.load(keyOf(id));
  expect(registry.outage).toMatch(/can't be used: expected HTTP 200, got 429 \(4 tries\)$/);
  expect(await requests()).toHaveLength(4);
});

test("a Retry-After beyond the time for a schema isn't waited for", async () => {
  const { registry, requests } = await open({ fixed: { status: 429, body: "", headers: { "Retry-After": "3600" } } });
  await registry.load(keyOf(1));
  expect([registry.outage, (await requests()).length]).toEqual([expect.stringMatching(/got 429$/), 1]);
});

test("a response that doesn't come is tried again", async () => {
  const { registry } = await open({ delayMs: 60_000 }, { responseMs: 20 });
  await registry.load(keyOf(1));
  expect(registry.outage).toMatch(/timed out.*\(4 tries\)$/);
});

test("a chain of slow references ends with the time for one schema", async () => {
  const chain = Array.from({ length: 150 }, (_, i) => ({
    id: i + 1,
    subject: `s${i}`,
    schema: '"int"',
    references: i < 149 ? [{ name: `n${i}`, subject: `s${i + 1}`, version: 1 }] : [],
  }));
  const { registry } = await open({ schemas: chain, delayMs: 50 }, { schemaMs: 300 });
  expect([registry.find(keyOf(1)), registry.outage]).toEqual([undefined, expect.stringMatching(/timed out|took more/)]);
});

test("slow schemas share a total time", async () => {
  const { registry, requests } = await open({ delayMs: 50 }, { slowMs: 10, totalMs: 40 });
  expect([1, 2].map((id) => registry.find(keyOf(id))?.content)).toEqual(['"int"', undefined]);
  expect([registry.outage, (await requests()).length]).toEqual([expect.stringContaining("is slow"), 1]);
});

test("keys that are numbers don't end the lookups for other subjects", async () => {
  const { registry } = await open({});
  for (let id = 100; id < 400; id++) await registry.load({ id, subject: "a-key" });
  expect(() => registry.find({ id: 399, subject: "a-key" })).toThrow('lacks 20 schemas of subject "a-key"');
  expect(registry.find(keyOf(1))?.content).toBe('"int"');
});
