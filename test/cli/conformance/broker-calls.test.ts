import { expect, test } from "vitest";
import { kwire } from "../run.ts";

const testBroker = (words: string) => kwire(["test", "broker", ...words.split(" ")]);

test("--list needs no address", async () => {
  expect(await testBroker("--list --only manners/stays-up")).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^manners\/stays-up/),
  });
});

test.each([
  ["localhost:9092 ./broker 9092", "localhost:9092 -- ./broker 9092"],
  ["localhost 9093", "localhost:9093"],
  ["--allow-changes", "localhost:9092"],
])("test broker %s only suggests test broker %s", async (words, corrected) => {
  const { code, stderr } = await testBroker(words);
  expect([code, stderr.match(/kwire test .*/g)]).toEqual([2, [`kwire test broker ${corrected}`]]);
});

test.each(["--allow-changes", "--skip", "--baseline", "--update-baseline", "--junit"])(
  "%s in the broker's command gets a warning",
  async (flag) => {
    const { stderr } = await testBroker(`--list --only manners/stays-up -- ./broker ${flag}`);
    expect(stderr).toContain(`your broker gets ${flag}.`);
  },
);
