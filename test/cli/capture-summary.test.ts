import { expect, test } from "vitest";
import type { PartitionFigures } from "../../src/troubleshoot/ledger/index.ts";
import { Exchanges, topicIdOf } from "../troubleshoot/ledger/exchanges.ts";
import { kwire } from "./run.ts";

/** The exchanges are a second apart, from 22:13:20 UTC on. */
const shop = (): Exchanges =>
  new Exchanges()
    .produce(1, { offset: 0 })
    .produce(1, { offset: 5 })
    .produce(1, { offset: 0, topic: "clicks" }, "web")
    .fetch("clerk", 0, 10)
    .commit("clerk", "filing", 5)
    .fetch("audit", 0, 5, "clicks");

async function summaryOf({ pcap }: Exchanges, flags: readonly string[] = []): Promise<string> {
  return (await kwire(["capture", "-", "--summary", ...flags], pcap)).stdout;
}

async function partitionsOf(traffic: Exchanges, flags: readonly string[] = []): Promise<PartitionFigures[]> {
  return JSON.parse(await summaryOf(traffic, ["--json", ...flags])).partitions;
}

test("the JSON has each partition with its readers, and null for what is unknown", async () => {
  const counts = { partition: 0, unconfirmed: 0, lost: 0, followers: [] };
  const audit = { group: null, clientId: "audit", fetched: 5, committed: null, lag: 0, delayMs: null };
  const filing = { group: "filing", clientId: null, fetched: 5, committed: 5, lag: 5, delayMs: null };
  expect(await partitionsOf(shop())).toEqual([
    { topic: "clicks", ...counts, confirmed: 5, end: 5, bytes: 116, readers: [audit] },
    { topic: "orders", ...counts, confirmed: 10, end: 10, bytes: 232, readers: [filing] },
  ]);
});

test("the text has a table of topics and one of partitions", async () => {
  expect(await summaryOf(shop())).toContain(
    [
      "Topic   written  group           read  lag  delay",
      "clicks  5        (client audit)  5     0    -",
      "orders  10       filing          5     5    -",
      "",
      "Partition  confirmed  end  group           fetched  committed  lag",
      "clicks-0   5          5    (client audit)  5        -          0",
      "orders-0   10         10   filing          5        5          5",
    ].join("\n"),
  );
});

test("a number that the capture shows in part is null with `seen`, or has a question mark", async () => {
  const traffic = (): Exchanges => shop().commit("clerk", "filing", 10, "silent");
  const [, orders] = await partitionsOf(traffic());
  expect(orders!.readers).toMatchObject([{ committed: null, lag: null, seen: { committed: 5, lag: 5 } }]);
  expect(await summaryOf(traffic())).toMatch(
    /filing +5 +5\? +-\n\? means that the capture, or your filter, leaves out a part/,
  );
});

test.each([
  ["--topic", "clicks", "clicks"],
  ["--group", "filing", "orders"],
  ["--client-id", "web", "clicks"],
  ["--client-id", "clerk", "orders"],
])("%s %s selects partitions, and leaves their numbers whole", async (flag, value, topic) => {
  const all = await partitionsOf(shop());
  expect(await partitionsOf(shop(), [flag, value])).toEqual(all.filter((own) => own.topic === topic));
});

test("--since limits what is counted", async () => {
  const [, orders] = await partitionsOf(shop(), ["--since", "2023-11-14T22:13:21Z"]);
  expect(orders).toMatchObject({ confirmed: 5, end: 10 });
});

test("on a pipe, a name that comes late still names the earlier records", async () => {
  const topicId = topicIdOf(1);
  const traffic = new Exchanges()
    .produce(1, { offset: 0, topicId })
    .metadata(topicId)
    .produce(1, { offset: 5, topicId });
  expect(await partitionsOf(traffic)).toMatchObject([{ topic: "orders", confirmed: 10, end: 10 }]);
});

test("the bytes of the clients add up to the total", async () => {
  const { bytes, clients } = JSON.parse(await summaryOf(shop(), ["--json"]));
  const own: { clientId: string; bytes: number; requestBytes: number; responseBytes: number }[] = clients;
  const till = own.find(({ clientId }) => clientId === "till")!;
  expect(own.reduce((sum, client) => sum + client.bytes, 0)).toBe(bytes);
  expect(till.requestBytes).toBeGreaterThan(232);
  expect(till.requestBytes + till.responseBytes).toBe(till.bytes);
  expect(await summaryOf(shop())).toMatch(
    new RegExp(`^till +10.0.0.20 +1 +${till.requestBytes} +${till.responseBytes}$`, "m"),
  );
});
