import { describe, expect, test } from "vitest";
import { packDefaults } from "../../../scripts/catalog/pack-defaults.ts";
import { behaviourOf, change, clientLines, LIBRARIES } from "../../../src/troubleshoot/advice/index.ts";
import {
  applyWrapper,
  DEFAULT_LABELS,
  describeDefault,
  findKnownLibrary,
  listWrappers,
  summarizeDefaults,
} from "../../../src/troubleshoot/known-problems/index.ts";

/** The sources of Kafka 4.4.0 and librdkafka 2.17.0 weren't available. */
const SOURCE_RELEASES: Record<string, string> = { Java: "4.3.1", librdkafka: "2.17.0-RC3" };

describe.each(LIBRARIES)("%s", (name) => {
  const library = findKnownLibrary(name)!;

  test("has each default, with its source and the release that was read", () => {
    expect(library.defaults.map(({ id }) => id)).toEqual(Object.keys(DEFAULT_LABELS));
    for (const { source, readIn } of library.defaults) {
      expect(source).toMatch(/\.\w+:\d+/);
      expect(readIn).toBe(`${library.name} ${SOURCE_RELEASES[name] ?? library.release}`);
    }
  });

  test("each default that can lose records did so on real Kafka, but not with its remedy", () => {
    const losses = library.defaults.filter(({ harm }) => harm === "lost");
    expect(losses.length).toBeGreaterThan(0);
    for (const { id, remedy, run } of losses) {
      expect(remedy, id).toBeDefined();
      expect(run, id).toMatchObject({ release: library.release, lostWith: 0 });
      expect(run!.lostWithout, id).toBeGreaterThan(0);
    }
  });

  test("names the calls that diagnose names", () => {
    const { markCall = "", heartbeatCall = "", blockingSendCall = "" } = behaviourOf({ library: name });
    const text = library.defaults.map(describeDefault).join(" ");
    for (const call of [markCall, heartbeatCall, blockingSendCall]) expect(text).toContain(call);
  });

  test("each of its wrappers has a file, which only names its problems", () => {
    expect(library.wrappers.filter((wrapper) => !applyWrapper(library, wrapper).wrapper)).toEqual([]);
    const namedIds = listWrappers(library).flatMap(({ problems }) => Object.keys(problems));
    expect(library.problems.map(({ id }) => id)).toEqual(expect.arrayContaining(namedIds));
  });
});

test.each([
  ["sarama", { acks: 1 }, "lost", "Set `Producer.RequiredAcks = sarama.WaitForAll`."],
  ["sarama", { acks: -1 }, undefined, undefined],
  ["kafka-go", { idempotence: false }, "duplicated", undefined],
  ["kafka-go", { start: "earliest" }, "duplicated", undefined],
  ["aiokafka", { idempotence: false }, "duplicated", "Set `enable_idempotence=True`."],
  ["aiokafka", { start: "latest" }, "lost", 'Set `auto_offset_reset="earliest"`.'],
])("in %s, the default %j has the harm %s and the remedy %s", (name, values, harm, remedy) => {
  const rows = Object.fromEntries(Object.entries(values).map(([id, value]) => [id, { value, source: "" }]));
  const [row] = packDefaults(name, "", rows, {});
  expect([row!.harm, row!.remedy]).toEqual([harm, remedy]);
});

test("diagnose says where platformatic takes a setting that it ignores elsewhere", () => {
  const client = { library: "platformatic" } as const;
  expect(change(client, "acks")).toBe("set acks: -1 (in each send())");
  expect(clientLines(client, "auto.offset.reset", {})).toEqual([
    { code: 'fallbackMode: "earliest"', remarks: ['in consume(), with mode: "committed"'] },
  ]);
});

test("the summary only names the harms that a default has", () => {
  const library = findKnownLibrary("java")!;
  const defaults = library.defaults.filter(({ harm }) => harm !== "lost");
  expect(summarizeDefaults({ ...library, defaults })).toMatch(/ can repeat records\.$/);
});
