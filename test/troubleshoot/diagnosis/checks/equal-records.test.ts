import { expect, test } from "vitest";
import { range, Script } from "../script.ts";

const REJECTED = { errorCode: 19 };

/** Lets a client write after one ordinary record, and returns the problems of that capture. */
async function listProblems(clientId: string, write: (client: ReturnType<Script["connect"]>) => void) {
  const script = new Script();
  write(script.connect(clientId).leaders(0, [1]).produce(0, { content: 1, timestamp: 1 }));
  const { findings } = await script.report();
  return findings.filter(({ severity }) => severity === "problem").map(({ summary }) => summary);
}

test("a retry with new timestamps doesn't overtake itself if two of its records are equal", async () => {
  const batch = { content: 2, keys: [..."abcdefga"] };
  const problems = await listProblems("kafkajs", (client) => {
    client.produce(1, { ...batch, timestamp: 100, ...REJECTED }).produce(1.3, { ...batch, timestamp: 400 });
  });
  expect(problems).toEqual([]);
});

test("an equal record minutes later isn't the retry of a library that keeps timestamps", async () => {
  const problems = await listProblems("rdkafka", (client) => {
    client.produce(1, { content: 2, timestamp: 1000, keys: ["a"], ...REJECTED });
    for (const i of range(30)) client.produce(2 + 6 * i, { content: 10 + i, timestamp: 2000 + 6000 * i });
    client
      .produce(200, { content: 2, timestamp: 200_000, keys: ["a"] })
      .produce(205, { content: 9, timestamp: 205_000 });
  });
  expect(problems).toEqual(["Client `rdkafka` gave up 1 record for topic `orders`"]);
});

test("true retries don't use up the room for reused sequence numbers", async () => {
  const problems = await listProblems("kafkajs", (client) => {
    const write = (time: number, sequence: number, key: string) =>
      client.produce(time, { sequence, keys: [key], timestamp: 1000 + sequence, offset: 1 + sequence });
    for (const i of range(1100)) for (const delay of [0, 0.02]) write(1 + i / 20 + delay, i, "a");
    write(60, 1099, "b");
  });
  expect(problems).toContainEqual(expect.stringContaining("1 confirmed record"));
});
