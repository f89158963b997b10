// A log gives the same answer however it was saved.
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { Explanation } from "../../../src/inspect/recognize/index.ts";
import { explainLog } from "../../../src/troubleshoot/error-texts/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";
import { fc } from "../../fast-check.ts";
import { sample, sampleSize } from "../../long.ts";
import { readLogs } from "./recorded-logs.ts";
import { DECORATIONS, inOneRun, JSON_DOCUMENTS, PREFIXES, RECORDS } from "./saved-forms.ts";

const catalog = defaultCatalog();
const FORMS = Object.entries({ ...PREFIXES, ...RECORDS, ...JSON_DOCUMENTS, ...DECORATIONS });

const traceOf = (root: string, second = 2): string[] => [
  `2026-03-01 10:00:0${second},200 ERROR c.e.Orders - The record failed`,
  "org.springframework.kafka.listener.ListenerExecutionFailedException: see the cause",
  "\tat com.example.Orders.handle(Orders.java:10)",
  `Caused by: ${root}`,
  "\tat com.example.Stock.take(Stock.java:42)",
  "\t... 13 more",
];
const TRACE = traceOf('java.lang.IllegalStateException: stock of "A-17" is below zero, again');
const FENCED = "ERROR c.e.Orders - org.apache.kafka.common.errors.ProducerFencedException";
const recorded = (...programs: string[]): string[][] =>
  programs.flatMap(readLogs).map(({ text }) => text.split("\n").filter(Boolean));
/** Logs that have the frames of a trace, or times with levels. Their lines show where a prefix ends. */
const LOGS = recorded("java", "broker", "librdkafka", "kafkajs", "kafka-python", "aiokafka");

/** The answer without places: they differ between the forms, and a collector adds times to lines that have none. */
function answerOf({ verdicts, notes }: Explanation): unknown {
  const answer = verdicts
    .filter(({ seen, kind }) => seen || kind === "unknown")
    .map(({ seen, ...verdict }) => ({ ...verdict, count: seen?.count }));
  return JSON.parse(JSON.stringify({ answer, notes }).replace(/in line [\d,]+/g, "in a line"));
}

function streamed(text: string, pieceLength = 1 << 16): Promise<Explanation> {
  async function* pieces(): AsyncGenerator<string> {
    for (let at = 0; at < text.length; at += pieceLength) yield text.slice(at, at + pieceLength);
  }
  return explainLog(catalog, pieces());
}

describe.each(sample(FORMS, FORMS.length / 2))("%s", (_name, save) => {
  test("a trace keeps its root cause and its time", () => {
    const saved = explain(catalog, save(TRACE));
    expect(answerOf(saved)).toEqual(answerOf(explain(catalog, TRACE.join("\n"))));
    expect(saved.verdicts).toHaveLength(1);
    expect(saved.verdicts[0]!.why.join()).toContain("is below zero, again");
    expect(saved.verdicts[0]!.seen!.firstTime).toBe("2026-03-01 10:00:02");
  });

  test("recorded logs give the answer of the plain log, in pieces of any length", () =>
    fc.assert(
      fc.property(
        fc.array(fc.constantFrom(...LOGS), { minLength: 1, maxLength: 3 }),
        fc.integer({ min: 1, max: 5_000 }),
        async (logs, pieceLength) => {
          const lines = inOneRun([...logs.flat(), ...TRACE]);
          expect(answerOf(await streamed(save(lines), pieceLength))).toEqual(
            answerOf(await streamed(lines.join("\n"))),
          );
        },
      ),
      { numRuns: sampleSize({ slow: 5, long: 25 }) },
    ));

  test("a long log has each of its traces once", async () => {
    const { verdicts, notes } = await streamed(
      save(
        Array(700)
          .fill([...TRACE, FENCED])
          .flat(),
      ),
    );
    expect([verdicts.map(({ seen }) => seen!.count), notes]).toEqual([[700, 700], []]);
  });
});

describe("interleaved programs", () => {
  const [a, b] = [TRACE, traceOf("org.apache.kafka.common.errors.RecordTooLargeException: too large", 3)];
  test.each<[string, (pod: number, line: string) => string]>([
    ["stern", (pod, line) => `orders-7d9f-x${pod} app ${line}`],
    ["Compose", (pod, line) => `${["orders-1 ", "billing-1"][pod]} | ${line}`],
    ["the journal", (pod, line) => `Mar  1 10:00:02 node1 java[81${pod}]: ${line}`],
    ["JSON", (pod, log) => JSON.stringify({ log, kubernetes: { pod_name: `orders-${pod}` } })],
  ])("each trace keeps its own lines: %s", (_name, save) => {
    const text = a.flatMap((line, i) => [save(0, line), save(1, b[i]!)]).join("\n");
    expect(answerOf(explain(catalog, text))).toEqual(answerOf(explain(catalog, [...a, ...b].join("\n"))));
  });
});

describe("newest first", () => {
  const entries = [
    ["2026-03-01 10:00:01 ERROR BufferError: Local: Queue full"],
    TRACE,
    [`2026-03-01 10:00:10 ${FENCED}`],
    [`2026-03-01 10:00:50 ${FENCED}`],
  ];
  const timesOf = ({ verdicts }: Explanation) => verdicts.map(({ seen }) => [seen!.firstTime, seen!.lastTime]);
  test.each([
    ["entries", entries.toReversed().flat().join("\n")],
    ["lines", entries.flat().reverse().join("\n")],
    ["rows", RECORDS["CSV with a header"]!(entries.flat().reverse())],
    ["records", JSON.stringify(entries.toReversed().map((lines) => ({ message: lines.join("\n") })))],
  ])("reversed %s give the same answer and times", (_name, text) => {
    const [saved, plain] = [explain(catalog, text), explain(catalog, entries.flat().join("\n"))];
    expect(answerOf(saved)).toEqual(answerOf(plain));
    expect(timesOf(saved)).toEqual(timesOf(plain));
  });

  test("recorded logs with traces give the same answer upside down", () =>
    fc.assert(
      fc.property(fc.constantFrom(...LOGS), async (log) => {
        const lines = [...TRACE, ...log];
        const plain = await streamed(lines.join("\n"));
        expect(answerOf(await streamed(lines.toReversed().join("\n")))).toEqual(answerOf(plain));
      }),
      { numRuns: 100 },
    ));

  test("a long log has each of its traces once", async () => {
    const { verdicts, notes } = await streamed(Array(700).fill(TRACE).flat().reverse().join("\n"));
    expect([verdicts.map(({ seen }) => seen!.count), notes]).toEqual([[700], []]);
  });

  test("midnight doesn't turn a log around", () => {
    const { seen } = explain(catalog, `23:59:58 ${FENCED}\n00:00:03 ${FENCED}`).verdicts[0]!;
    expect([seen!.firstTime, seen!.lastTime]).toEqual(["23:59:58", "00:00:03"]);
  });
});

describe("a program's own records", () => {
  const names = ["SaslAuthenticationException", "BufferExhaustedException", "NoOffsetForPartitionException"];
  const records = names.map((name, i) => ({
    time: `2026-03-01T10:00:0${i}Z`,
    level: "ERROR",
    message: `a.b.${name}`,
  }));
  test.each([
    ["an array", JSON.stringify(records, null, 2)],
    ["an array in an object", JSON.stringify({ events: records })],
    ["a truncated array", JSON.stringify(records).slice(0, -3)],
    ["objects in a row", records.map((record) => JSON.stringify(record, null, 2)).join("\n")],
    ["an array after a command", `$ search logs\n${JSON.stringify(records, null, 2)}\n$`],
    ["lines, one of them truncated", `{"a":[{"b":\n${records.map((record) => JSON.stringify(record)).join("\n")}`],
    ["CSV", `time,level,message\n${records.map((record) => Object.values(record).join()).join("\n")}`],
  ])("each is an entry: %s", (_name, text) => {
    const found = explain(catalog, text).verdicts.map(({ situation, seen }) => `${situation?.id} ${seen?.firstTime}`);
    expect(found.sort()).toEqual([
      "auth-failed 2026-03-01 10:00:00",
      "buffer-full 2026-03-01 10:00:01",
      "no-offset 2026-03-01 10:00:02",
    ]);
  });

  test("a trace in a field of its own has its root cause", () => {
    const record = { message: "The record failed", stack_trace: TRACE.slice(1).join("\n"), level: "ERROR" };
    expect(answerOf(explain(catalog, JSON.stringify(record)))).toEqual(answerOf(explain(catalog, TRACE.join("\n"))));
  });
});

test("the start of a message isn't taken for a prefix", () => {
  const failure = "2026-03-01 10:00:01 ERROR Topic parcels not present in metadata after 60000 ms.";
  const { verdicts } = explain(catalog, `${failure}\n${failure} at com.example.Orders.send(Orders.java:10)`);
  expect(verdicts.map(({ situation, seen }) => [situation!.id, seen!.count])).toEqual([["metadata-timeout", 2]]);
});

describe("files and pipes", () => {
  const log = Buffer.from(`${TRACE.join("\n")}\n2026-03-01 10:00:10 ${FENCED} 订单处理失败\n`);
  const run = async (input: Uint8Array) => JSON.parse((await kwire(["explain", "--json"], input)).stdout);
  test.each([
    ["gzip", gzipSync(log)],
    ["gzip in two members", Buffer.concat([gzipSync(log.subarray(0, 99)), gzipSync(log.subarray(99))])],
    ["NULs at the start", Buffer.concat([Buffer.alloc(300), log])],
    ["5 MB of NULs at the start", Buffer.concat([Buffer.alloc(5e6), log])],
    ["NULs at the end", Buffer.concat([log, Buffer.alloc(4096)])],
    ["NULs in gzip", gzipSync(Buffer.concat([Buffer.alloc(5e6), log]))],
    ["UTF-16 with NULs at the end", Buffer.concat([Buffer.from(`\ufeff${log}`, "utf16le"), Buffer.alloc(512)])],
    ["Latin-1", Buffer.from(log.toString().replace("订单处理失败", "größer"), "latin1")],
  ])("%s", async (_name, input) => expect(await run(input)).toEqual(await run(log)));

  test("a truncated gzip file gives what it has, and says so", async () => {
    const routine = Array.from({ length: 9_000 }, (_, i) => `2026-03-01 10:01:00 INFO receipt ${i}\n`).join("");
    const { verdicts, notes } = await run(gzipSync(log + routine).subarray(0, -2_000));
    expect(verdicts).toEqual((await run(log)).verdicts);
    expect(notes).toEqual([expect.stringContaining("The file is truncated or damaged")]);
  });

  test("compressed data that isn't a log stays gzip data", async () => {
    expect((await run(gzipSync('{"sku": "A-17", "state": "paid"}'))).verdicts[0].title).toBe("gzip data");
  });

  test.each([
    ["in Chinese", `2026-03-01 09:00:00 信息 ${"订单处理完成，库存已更新".repeat(9)}\n`],
    ["of base64", `09:00:00.123 DEBUG ${"T3JkZXIgQS0xNyBwYWlk".repeat(200)}\n`],
    ["without times and levels", `${"T3JkZXIgQS0xNyBwYWlk".repeat(200)}\n`],
  ])("a log %s is read beyond 32 MiB", async (_name, routine) => {
    const count = Math.ceil(2 ** 25 / Buffer.byteLength(routine));
    const { verdicts } = await run(Buffer.from(routine.repeat(count) + FENCED));
    expect(verdicts[0].seen).toMatchObject({ count: 1, firstLine: count + 1 });
  });
});

test.each([
  ["java.io.EOFException", "unreadable-message"],
  ["bytes remaining: 4", "bytes-left-over"],
])("%s alone is a guess", (text, id) => {
  expect(explain(catalog, text).verdicts).toMatchObject([{ certainty: "possible", situation: { id } }]);
});
