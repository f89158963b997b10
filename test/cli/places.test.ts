import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { batch, range, Script } from "../troubleshoot/diagnosis/script.ts";
import { search } from "../troubleshoot/story/find-stories.ts";
import { runPipeline } from "./pipeline.ts";
import { kwire } from "./run.ts";

const DATA = "test/troubleshoot/diagnosis/data";
const STUCK = `${DATA}/stuck-consumer-java.pcap.gz`;
const DUPLICATES = `${DATA}/duplicates-java.pcap.gz`;
const ORDERS = "examples/orders.pcap.gz";
const SEGMENT = "examples/kafka-logs/java-txn-0/00000000000000000002.log";

const linesOf = (text: string) => text.split("\n").filter(Boolean);
const rowsOf = async (...args: string[]) =>
  linesOf((await kwire([...args, "--ndjson"])).stdout).map((line) => JSON.parse(line));
const storiesOf = async (...args: string[]) => JSON.parse((await kwire(["capture", ...args, "--json"])).stdout).records;

describe("--partition and --offset", () => {
  test.each(["duplicates-java", "hot-partition-confluent-kafka", "lost-writes-confluent-kafka", "share-consumer"])(
    "find the same stories in %s as a search for all records",
    async (name) => {
      const capture = readFileSync(`${DATA}/${name}.pcap.gz`);
      const all = (await search(capture)).stories.filter(({ offsets }) => offsets.length > 0);
      const unusual = all.filter(
        ({ offsets, steps }) => offsets.length > 1 || steps.some(({ tone }) => tone === "problem"),
      );
      for (const { topic, partition, offsets } of [all[0]!, all.at(-1)!, ...unusual.slice(0, 1)])
        for (const offset of offsets) {
          const query = { topic: [topic], partition: [`${partition}`], offset: [`${offset}`] };
          const there = all.filter(
            (own) => own.topic === topic && own.partition === partition && own.offsets.includes(offset),
          );
          expect((await search(capture, query)).stories).toEqual(there);
        }
    },
  );

  test("find one of very many equal records", async () => {
    const script = new Script();
    const producer = script.connect("p");
    for (const i of range(300)) producer.produce(i + 1, { keys: range(10).map(() => "a"), content: 0 });
    const { stories, finder } = await search(script.bytes(), { offset: ["2345"] }, { limit: 100 });
    expect([stories.map(({ offsets }) => offsets), finder.isFull]).toEqual([[[2345]], false]);
  });

  test("choose the exchanges that have the record, ask for its offset or commit it", async () => {
    const script = new Script();
    script
      .connect("p")
      .produce(1, { keys: ["a", "b"], offset: 4 })
      .produce(2, { keys: ["c"], offset: 6 });
    const consumer = script
      .connect("c")
      .fetch(3, { offset: 4, end: 7, records: batch({ keys: ["a", "b"], offset: 4 }) });
    consumer.fetch(4, { offset: 6, end: 7 }).commit(5, 5).commit(6, 7);
    const numbersFor = async (...flags: string[]) => {
      const { stdout } = await kwire(["capture", "-", "--ndjson", ...flags], script.bytes());
      return linesOf(stdout).map((line) => JSON.parse(line).number);
    };
    expect(await numbersFor("--offset", "5")).toEqual([1, 3, 5]);
    expect(await numbersFor("--offset", "6-")).toEqual([2, 4, 6]);
    expect(await numbersFor("--offset", "7", "--offset", "0-4")).toEqual([1, 3, 6]);
    expect(await numbersFor("--partition", "0", "--api", "Produce")).toEqual([1, 2]);
    expect(await numbersFor("--partition", "1")).toEqual([]);
  });

  test("list only the record at that place with --records", async () => {
    const { stdout } = await kwire(["capture", STUCK, "--topic", "coupons", "--offset", "57", "--records"]);
    expect(new Set(stdout.match(/^\S+ offset \d+/gm))).toEqual(new Set(["coupons-0 offset 57"]));
  });

  test.each([
    [["--partition", "orders-1"], /expected the number of a partition.*\n?.*topic orders and the partition 1/],
    [["--offset", "9-3"], /expected an offset, or a range/],
    [["--offset", "1,2"], /expected an offset, or a range/],
  ])("%j is a usage error", async (flags, message) => {
    expect(await kwire(["capture", STUCK, ...flags])).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(message),
    });
  });
});

describe("a finding", () => {
  test.each([
    [STUCK, "coupons-0: Written at offset 57."],
    [DUPLICATES, "refunds-0: Written twice"],
    [`${DATA}/lost-writes-confluent-kafka.pcap.gz`, ": Lost."],
  ])("in %s has the command that shows its record", async (file, story) => {
    const [, command] = /Record: (.*)/.exec((await kwire(["diagnose", file])).stdout)!;
    expect(await runPipeline(command!)).toContain(story);
  });

  test("on a stuck consumer has the command that skips the record", async () => {
    const { findings } = JSON.parse((await kwire(["diagnose", STUCK, "--json"])).stdout);
    expect(findings[0].commands).toEqual([
      expect.stringMatching(/--reset-offsets --group promotions --topic coupons:0 --to-offset OFFSET --execute$/),
    ]);
  });
});

describe("the exit code of diagnose", () => {
  test.each([
    [["--group", "promotion"], 1],
    [["--topic", "coupon"], 1],
    [["--client-id", "redeemr"], 1],
    [["--address", "192.0.2.99"], 1],
    [["--api", "Vote"], 1],
    [["--topic", "coupons", "--partition", "7"], 1],
    [["--since", "2001-01-01", "--until", "2001-01-02"], 1],
    [["--group", "dashboard-19"], 0],
    [["--group", "dashboard-19", "--slow", "600s"], 0],
    [["--group", "promotions"], 3],
    [["--topic", "coupons", "--partition", "0", "--offset", "57"], 3],
  ])("with %j is %i", async (flags, code) => {
    const result = await kwire(["diagnose", STUCK, ...flags]);
    expect(result.code).toBe(code);
    expect(result.stdout.startsWith("Nothing was checked: a filter matches no exchange\n")).toBe(code === 1);
  });
});

describe("--key and --contains", () => {
  const keysOf = (records: { key: unknown }[]) => [...new Set(records.map(({ key }) => key))].sort();
  const inLog = async (...flags: string[]) =>
    keysOf((await rowsOf("log", SEGMENT, "--records", ...flags)).flatMap(({ records }) => records));

  test("can be repeated in capture", async () => {
    expect(keysOf(await storiesOf(ORDERS, "--key", "k0", "--key", "k2"))).toEqual(["k0", "k2"]);
    expect(keysOf(await storiesOf(DUPLICATES, "--contains", '"n":61,', "--contains", '"n":62,'))).toEqual([
      "k61",
      "k62",
    ]);
  });

  test("take hex and texts in log too", async () => {
    expect(await inLog("--key", `0x${Buffer.from("key-2").toString("hex")}`)).toEqual(["key-2"]);
    expect(await inLog("--contains", "0af7651916cd")).toEqual(["key-2"]);
    expect(await inLog("--contains", "value 1", "--contains", "value 2")).toEqual(["key-1", "key-2"]);
  });

  test("log collects offsets too", async () => {
    const batches = await rowsOf("log", SEGMENT, "--records", "--offset", "3", "--offset", "7");
    expect(batches.flatMap(({ records }) => records.map(({ offset }: { offset: number }) => offset))).toEqual([3, 7]);
  });
});
