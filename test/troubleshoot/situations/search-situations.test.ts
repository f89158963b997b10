import { expect, test } from "vitest";
import { command } from "../../../src/troubleshoot/advice/index.ts";
import {
  allSituations,
  findSituation,
  SYMPTOMS,
  searchSituations,
  situationAreas,
} from "../../../src/troubleshoot/situations/index.ts";

const idsFor = (words: string): string[] => searchSituations(words).situations.map(({ id }) => id);

test.each([
  ["can't connect from docker", "cannot-connect", "advertised-address"],
  ["cannot connect to kafka from my laptop", "cannot-connect", "advertised-address"],
  ["connection refused", "cannot-connect", "advertised-address"],
  ["consumer can’t connect", "cannot-connect", "advertised-address"],
  ["works locally but not in docker", "cannot-connect", "advertised-address"],
  ["can't connect since we rotated the certificates", "cannot-connect", "untrusted-certificate"],
  ["broker disk is filling up", undefined, "disk-full"],
  ["login fails", "cannot-connect", "auth-failed"],
  ["wrong password", "cannot-connect", "auth-failed"],
  ["SSL handshake fails", "cannot-connect", "tls-rejected"],
  ["access denied", "access-refused", "not-authorized"],
  ["no permission to write to topic", "access-refused", "not-authorized"],
  ["my consumer group is stuck", "consumer-stuck", "stuck-consumer"],
  ["consumer hangs", "consumer-stuck", "stuck-consumer"],
  ["consumer is not consuming", "consumer-stuck", "stuck-consumer"],
  ["consumer lag growing", "consumer-stuck", "consumer-lag"],
  ["lag", "consumer-stuck", "consumer-lag"],
  ["consumer is falling behind", "consumer-stuck", "consumer-lag"],
  ["my consumer doesn't receive any messages", "consumer-stuck", "skipped-records"],
  ["offsets not committed", "consumer-stuck", "no-commits"],
  ["group keeps rebalancing", "group-rebalancing", "rebalance-storm"],
  ["consumer group stuck in rebalancing", "group-rebalancing", "rebalance-storm"],
  ["consumers get kicked out of the group", "group-rebalancing", "member-removed"],
  ["producer is slow", "producer-failing", "throttled"],
  ["producer times out", "producer-failing", "delivery-timeout"],
  ["can't send messages", "producer-failing", "delivery-timeout"],
  ["duplicate messages", "records-missing", "duplicates"],
  ["messages are lost", "records-missing", "dropped-writes"],
  ["consumer loses messages", "records-missing", "offset-reset"],
  ["messages out of order", "records-missing", "key-scatter"],
  ["broker crashed", "broker-down", "broker-unreachable"],
  ["Kafka is down", "broker-down", "broker-unreachable"],
  ["under-replicated partitions", "broker-down", "not-enough-replicas"],
  ["certificate expired", undefined, "expired-certificate"],
  ["message too large", undefined, "record-too-large"],
  ["disk full", undefined, "disk-full"],
  ["poison pill", undefined, "stuck-consumer"],
  ["hot partition", undefined, "hot-partition"],
  ["topic not found", undefined, "unknown-topic"],
])('"%s" has the symptom %s, and %s is one of its first two pages', (words, symptom, id) => {
  expect(searchSituations(words).symptom?.id).toBe(symptom);
  expect(idsFor(words).slice(0, 2)).toContain(id);
  expect(idsFor(words).length).toBeLessThanOrEqual(5);
});

test.each([
  "share group gets no records",
  "my share consumer doesn't receive any messages",
  "share group skips records",
])('"%s" leads to the start of a share group first', (words) => expect(idsFor(words)[0]).toBe("share-start-offset"));

test.each([
  ["bufer-full", "buffer-full"],
  ["stuck-consumr", "stuck-consumer"],
  ["Rebalance-Strom", "rebalance-storm"],
])("the mistyped ID %s finds only %s", (typed, id) => {
  expect(idsFor(typed)).toEqual([id]);
});

test.each([
  "",
  "hello world",
  "hello-world",
  "postgres is slow",
  "can't connect to postgres",
  "my car won't start",
  "my computer is slow",
  "lost my keys",
  "the video lags",
  "it does not work",
  "Something went wrong",
  "no such file or directory",
  "duplicate key value violates unique constraint",
  "error",
])('"%s" finds nothing', (words) => {
  expect(searchSituations(words)).toEqual({ symptom: undefined, situations: [] });
});

test("a long text finds nothing", () => {
  expect(idsFor("consumer lag ".repeat(1_000_000))).toEqual([]);
});

test.each(SYMPTOMS)("$id is found by its title, and has a kwire command and existing situations", (symptom) => {
  expect(searchSituations(symptom.title).symptom).toBe(symptom);
  expect(command(symptom.command, {})).toMatch(/^kwire /);
  expect(symptom.situations.filter((id) => !findSituation(id))).toEqual([]);
  expect([...allSituations(), ...situationAreas()].map(({ id }) => id)).not.toContain(symptom.id);
});
