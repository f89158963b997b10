import { expect, test, vi } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { startTap } from "../../../src/troubleshoot/tap/index.ts";
import { TapWatch } from "../../../src/troubleshoot/verdict/index.ts";
import { kwire } from "../../cli/run.ts";
import { exampleFixture } from "../../live/client/example-fixture.ts";
import { posixTest } from "../../posix.ts";
import { batch } from "./scripted-link.ts";
import { ask } from "./sockets.ts";

const EXPECTATION = "count orders = 0";
const { broker } = await exampleFixture();

async function write(address: string, count: number): Promise<void> {
  const topicData = [{ name: "orders", partitionData: [{ records: batch() }] }];
  await ask(address, requests.Metadata(12), { topics: [{ name: "orders" }] });
  for (let i = 0; i < count; i++) await ask(address, requests.Produce(9), { acks: -1, topicData });
}

test("each test of startTap counts only its own bypasses", async () => {
  using noteEnds = vi.spyOn(TapWatch.prototype, "noteOutputEnds");
  await using tap = await startTap({ to: `PLAINTEXT://${broker.to}`, expect: [EXPECTATION] });
  const countBypasses = async (count: number): Promise<number | undefined> => {
    await (noteEnds.mock.contexts[0] as TapWatch).run.startEnds;
    await write(broker.to, count);
    return (await tap.finalReport()).expectations[0]!.bypassed;
  };
  expect(await countBypasses(2)).toBe(2);
  tap.startTest({ expect: [EXPECTATION] });
  expect(await countBypasses(3)).toBe(3);
});

posixTest("a program that writes straight to the broker is told to use the tap", async () => {
  const program = ["env", `KWIRE_BOOTSTRAP=${broker.to}`, process.execPath, `${import.meta.dirname}/producer.ts`];
  const flags = ["--to", broker.to, "--quiet", "--expect", EXPECTATION];
  const { stderr } = await kwire(["tap", ...flags, "--", ...program]);
  expect(stderr).toContain("1 record in topic `orders` bypassed the tap. If your service wrote it, its producer must");
});
