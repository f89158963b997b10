import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { Injector, RuleBook, readScenario, scenarioNames } from "../../../src/live/faults/index.ts";
import { parseRule } from "../../../src/live/faults/parse-rule.ts";
import { batch, outcome, produce, scriptedLink } from "../../troubleshoot/tap/scripted-link.ts";

const folder = mkdtempSync(join(tmpdir(), "kwire-scenarios-"));
afterAll(() => rmSync(folder, { recursive: true }));

function read(content: string | Uint8Array): string[] {
  writeFileSync(join(folder, "own.rules"), content);
  return readScenario(join(folder, "own.rules"));
}

test("each shipped scenario has rules", () => {
  expect(scenarioNames()).toEqual([
    "broker-restart",
    "chaos",
    "crash-after-commit",
    "crash-before-commit",
    "crash-before-delivery",
    "deployment",
    "failed-commit",
    "flaky-network",
    "late-end-txn",
    "leader-change",
    "long-outage",
    "lost-responses",
    "moved-coordinator",
    "rebalance",
    "refused-write",
    "removed-member",
    "storage-error",
    "unknown-producer",
  ]);
  for (const name of scenarioNames()) expect(readScenario(name).length).toBeGreaterThan(0);
});

test.each([
  [[-1], []],
  [[0], []],
  [[1, 0], []],
  [[1], ["1: 0=59"]],
])("under unknown-producer, the tap responds to the sequences %j with %j", (sequences, expected) => {
  const { client, got } = scriptedLink(readScenario("unknown-producer"));
  const batches = sequences.map((sequence) => batch(sequence));
  client(produce(1, batches));
  expect(got.client.map(outcome)).toEqual(expected);
});

test.each([
  ["hold", "stays", 2],
  ["hold", "leaves", 0],
  ["delay", "leaves", 2],
])("under %s, a client that %s gets %i requests to the broker", (fault, action, count) => {
  const { client, link, wake, got } = scriptedLink([`${fault}=1s times=1`]);
  client(produce(1), produce(2));
  if (action === "leaves") link.end("client");
  wake();
  expect(got.broker).toHaveLength(count);
});

describe("a scenario file", () => {
  const TEXT = '# One\r\n\r\n  down  # two\r\nsilence group="a # b" client-id=c#d\r\n';

  test.each([
    ["with CRLF", TEXT],
    ["with a BOM", `\ufeff${TEXT}`],
    ["with a comment in Windows-1252", Buffer.from(`# René\r\n${TEXT}`, "latin1")],
    ["in UTF-16", Buffer.from(`\ufeff${TEXT}`, "utf16le")],
  ])("is read %s", (_, content) => {
    expect(read(content)).toEqual(["down", 'silence group="a # b" client-id=c#d']);
  });

  test("is refused if a rule is in Windows-1252", () => {
    const content = Buffer.from("down\nsilence group=café", "latin1");
    expect(() => read(content)).toThrow("line 2: expected UTF-8, got invalid bytes");
  });

  test("needs a rule, and can't be huge or a folder", () => {
    expect(() => read("# nothing\n")).toThrow("got none");
    expect(() => read("#".repeat(2 << 20))).toThrow("at most 1 MiB");
    expect(() => readScenario(folder)).toThrow("the file can't be read");
  });
});

test.each([
  ["Produce down", 'down can only have broker=, since=, until=, for=, got "api=Produce"'],
  ["down chance=5%", 'got "chance=5%"'],
  ["disconect", 'unknown word "disconect"'],
  ["down broker=a", "broker: expected an integer"],
  ["down since=5s", 'did you mean "+5s"?'],
  ["down since=+5s until=+2s", "ends after it begins"],
  ["down for=2s until=+5s", "got both"],
  ["down since=14:00 for=2s", "use until="],
  ["down for=soon", "expected a time such as 500ms or 2s"],
  ["silence chance=0.1", "expected a percentage"],
  ["silence chance=101%", "expected a percentage"],
  ["delay=2s..1s", "expected a range"],
  ["silence per-client=0", "per-client: expected an integer from 1"],
  ["silence protocol=eager", 'expected one of classic, consumer, streams, share, got "eager"'],
  ["stop after", "leave out after"],
  ["api=Produce api=Fetch stop after", "stop after needs Produce"],
  ["Produce stop before", "leave out before"],
  ["hold=1s after", "use delay"],
  ["Fetch silence mid-sequence", "mid-sequence needs Produce"],
  ["OffsetCommit silence acknowledging", "acknowledging needs api=ShareFetch or api=ShareAcknowledge"],
  ["silence acknowledging", "acknowledging needs"],
  ["delay=1s..", "expected a time"],
])("the rule %j is refused", (text, message) => {
  expect(() => parseRule(text)).toThrow(message);
});

test.each([
  ["since=+5s for=10s", [5, 14]],
  ["since=+5s until=+14s", [5]],
  ["for=5s", [0, 4]],
  ["since=+14s", [14, 15]],
  ["since=00:01:45 until=+15s", [5, 14]],
])("%s applies at the seconds %j of a rule that starts at 00:01:40", (words, expected) => {
  const { isInTime } = parseRule(`down ${words}`);
  expect([0, 4, 5, 14, 15].filter((second) => isInTime((100 + second) * 1e6, 100e6))).toEqual(expected);
});

describe("the seed", () => {
  /** The delays that 1,000 requests get. */
  function delaysOf(seed: number, rules: string[]): number[] {
    const injector = new Injector(new RuleBook(seed));
    for (const rule of rules) injector.rules.add(rule);
    return Array.from({ length: 1000 }, () => {
      const { client, events } = scriptedLink([], injector);
      client(produce(1));
      return Number(events[0]?.split(" ")[1] ?? 0);
    });
  }
  const RULE = "delay=50ms..2s chance=10%";

  test("gives the same draws again, also next to other rules", () => {
    expect(delaysOf(7, ["Fetch silence chance=50%", RULE])).toEqual(delaysOf(7, [RULE]));
    expect(delaysOf(8, [RULE])).not.toEqual(delaysOf(7, [RULE]));
  });

  test("gives about the chance, and delays all over the range", () => {
    const delays = delaysOf(7, [RULE])
      .filter(Boolean)
      .sort((a, b) => a - b);
    expect(Math.abs(delays.length - 100)).toBeLessThan(30);
    expect([delays[0]! >= 50, delays[0]! < 250, delays.at(-1)! > 1800, delays.at(-1)! <= 2000]).not.toContain(false);
  });
});
