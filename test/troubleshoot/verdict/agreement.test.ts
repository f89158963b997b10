// The tap, `diagnose` and `capture --key` get the same traffic. They may know more or less, but never contradict each other.
import { expect, test } from "vitest";
import { errorCodes, responses } from "../../../src/core/messages/index.ts";
import { Recording } from "../../../src/live/record/index.ts";
import { diagnose } from "../../../src/troubleshoot/diagnosis/index.ts";
import type { TapReport } from "../../../src/troubleshoot/verdict/index.ts";
import { search } from "../story/find-stories.ts";
import { produce, RULES } from "./random-producer.ts";
import { scene } from "./scene.ts";

function recorder() {
  const pieces: Uint8Array[] = [];
  const recording = new Recording({ write: (bytes) => void pieces.push(bytes), isFull: () => false }, true);
  async function read() {
    const capture = Buffer.concat(pieces);
    return { ...(await diagnose(capture)), stories: (await search(capture)).stories };
  }
  return { recording, read };
}

const textOf = (findings: TapReport["findings"]) =>
  findings.flatMap(({ summary, details }) => [summary, ...details]).join("\n");
const countIn = (text: string, pattern: RegExp) => Number(pattern.exec(text)?.[1] ?? 0);

test.each([
  ["DUPLICATE_SEQUENCE_NUMBER", false, "untested", [], "Written, but the response has no offset."],
  ["UNKNOWN_SERVER_ERROR", false, "unknown", ["persistent-error", "duplicates"], "Written at offset 1. Another try"],
  ["NOT_LEADER_OR_FOLLOWER", true, "unknown", ["duplicates"], "Written at offset 1. Another try"],
] as const)("a broker stores a batch, and responds with %s", async (error, tellsOffset, verdict, ids, story) => {
  const { recording, read } = recorder();
  const { connect, report, broker, pass } = scene([], 1, [recording]);
  const isRetried = error !== "DUPLICATE_SEQUENCE_NUMBER";
  Object.assign(broker, { errorCode: errorCodes[error], tellsOffset });
  const shop = connect().send(["a"], isRetried ? {} : { sequence: 0 });
  broker.errorCode = 0;
  if (isRetried) shop.send(["a"]);
  pass(15_000);
  shop.send(["b"], isRetried ? {} : { sequence: 1 });

  const { findings, stories } = await read();
  expect(report().verdict).toBe(verdict);
  expect(report().flows[0]).toMatchObject({ written: 2 });
  expect(findings.map(({ id }) => id)).toEqual(ids);
  expect(textOf([...findings, ...report().findings])).not.toMatch(/weren't stored|gave up|more than once/);
  expect(stories[0]!.verdict).toContain(story);
});

/** The broker stores each batch, whichever of these it responds with. */
const RESPONSES = [
  { errorCode: errorCodes.UNKNOWN_SERVER_ERROR, tellsOffset: false },
  { errorCode: errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND, tellsOffset: false },
  { errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER, tellsOffset: true },
];
const MORE_RULES = ["Produce error=INVALID_RECORD chance=4%", "Produce error=INVALID_RECORD after chance=4%"];

test("in 120 random runs, the three agree with each other and with the broker's log", async () => {
  const seen = new Set<string>();
  for (let seed = 0; seed < 120; seed++) {
    const { recording, read } = recorder();
    const isIdempotent = seed % 7 < 2;
    const duplicate = { errorCode: errorCodes.DUPLICATE_SEQUENCE_NUMBER, tellsOffset: false };
    const odd = [...RESPONSES, ...(isIdempotent ? [duplicate] : [])];
    let flight = 0;
    const { report, log, connect, pass } = produce(seed, {
      rules: [...RULES, ...MORE_RULES].filter((_, i) => ((seed * 37) >> i) % 2 === 1),
      batchCount: 25,
      isIdempotent,
      listeners: [recording],
      beforeFlight(broker) {
        const isOdd = seed % 4 === 0 && ++flight % 9 === 0;
        Object.assign(broker, isOdd ? odd[(seed / 4 + flight) % odd.length] : { errorCode: 0 });
      },
    });
    // A capture only calls a record given up if time has passed without a retry.
    pass(15_000);
    connect("other").close("client");
    const tap = report();
    const { findings, stories } = await read();
    const diagnosis = textOf(findings);
    const place = `seed ${seed}\n${diagnosis}`;

    const offsetsOf = (value: string) => log.flatMap((own, offset) => (own === value ? offset : []));
    const missing = 50 - new Set(log).size;
    const twice = [...new Set(log)].filter((value) => offsetsOf(value).length > 1).length;
    expect([tap.records.sent, stories.length], place).toEqual([50, 50]);
    for (const { value, offsets, verdict } of stories) {
      const truth = offsetsOf(Buffer.from(value!).toString());
      const kind = /^Not written|^Sent|Another try|has no offset/.exec(verdict)?.[0] ?? "Written";
      seen.add(kind);
      expect(truth, `${place}\n${verdict}`).toEqual(expect.arrayContaining(offsets));
      if (kind === "Not written" || kind === "Written") expect(offsets, `${place}\n${verdict}`).toEqual(truth);
      if (kind === "has no offset") expect(truth, place).not.toEqual([]);
    }

    const claims = {
      givenUp: countIn(diagnosis, / gave up (\d+)/),
      writtenTwice: countIn(diagnosis, /wrote (\d+) .* more than once/),
      reordered: countIn(diagnosis, /wrote (\d+) .* out of order/),
    };
    for (const [harm, count] of Object.entries(claims)) {
      if (count > 0) seen.add(harm);
      expect(count, `${harm}, ${place}`).toBeLessThanOrEqual(tap.records[harm as keyof typeof claims]);
    }
    expect(tap.records.givenUp, place).toBeLessThanOrEqual(missing);
    expect(tap.records.writtenTwice, place).toBeLessThanOrEqual(twice);
    if (twice > 0) seen.add("twice");
    if (twice > 0) expect(diagnosis, place).toMatch(/duplicates|more than once/);
    if (twice + missing > 0) expect(tap.verdict, place).not.toBe("passed");
  }
  const kinds = ["Written", "Not written", "Sent", "Another try", "has no offset", "givenUp", "reordered", "twice"];
  expect([...seen]).toEqual(expect.arrayContaining(kinds));
});

test("an injected DUPLICATE_SEQUENCE_NUMBER doesn't show that a record is stored", async () => {
  const { recording, read } = recorder();
  const { connect, report } = scene(["Produce error=DUPLICATE_SEQUENCE_NUMBER"], 1, [recording]);
  connect().send(["a"], { sequence: 0 });
  expect(report().findings[0]).toMatchObject({ id: "lost-writes", fix: expect.stringContaining("Don't inject") });
  expect((await read()).stories[0]!.verdict).toMatch(/^Sent\./);
});

test.each([
  [errorCodes.COORDINATOR_NOT_AVAILABLE, "unknown"],
  [errorCodes.NOT_COORDINATOR, "unknown"],
  [errorCodes.INVALID_TXN_STATE, "failed"],
])("a commit that the coordinator fails with the error %i is %s", (errorCode, verdict) => {
  const { connect, report, broker } = scene();
  const shop = connect().send(["a"], { sequence: 0, isTransactional: true });
  broker.respond = (frame) => responses.EndTxn(3).encodeFrame({ correlationId: frame.readInt32BE(8) }, { errorCode });
  shop.end(true);
  expect(report().verdict).toBe(verdict);
});

test("the tap reports a loss with acks=0 once, although the high watermark shows it too", () => {
  const { connect, report, pass, book, broker, clock, watch } = scene();
  connect().send(["0"], { acks: 0 });
  const fetch = () => ({ time: clock.ms * 1000, latencyMs: 0, number: 1, broker: "b", connection: { id: 99 } });
  const addWatermark = () =>
    watch.ledger.partitions.at({ name: "orders" }, 0).addWatermark(broker.logs[0]!.length, fetch() as never);
  addWatermark();
  book.add("Produce error=NOT_LEADER_OR_FOLLOWER times=5");
  for (let i = 1; i <= 10; i++, pass(500)) connect().send([`${i}`], { acks: 0 });
  pass(5000);
  addWatermark();
  const ids = report().findings.map(({ id }) => id);
  expect(ids.filter((id) => id.endsWith("-writes"))).toEqual(["lost-writes"]);
});

test.each(["MESSAGE_TOO_LARGE after", "INVALID_RECORD after", "NOT_ENOUGH_REPLICAS_AFTER_APPEND before"])(
  "no finding is sure of the wrong result after error=%s",
  async (error) => {
    const { recording, read } = recorder();
    const { connect, report, pass } = scene([`Produce error=${error} times=1`], 1, [recording]);
    const shop = connect().send(["a"]);
    pass(15_000);
    shop.send(["b"]);
    const text = textOf([...(await read()).findings, ...report().findings]);
    expect(text).toMatch(/may (not be|have) stored|may be in the log/);
    expect(text).not.toMatch(/weren't stored|is in the log/);
  },
);

test("a diagnosis says if it is too early to call a rejected record given up", async () => {
  const { recording, read } = recorder();
  const { connect } = scene(["Produce error=NOT_LEADER_OR_FOLLOWER times=1"], 1, [recording]);
  connect().send(["a", "b"]).send(["c"]);
  expect((await read()).notChecked).toContainEqual(expect.stringContaining("`shop` gave up 2 rejected records"));
});
