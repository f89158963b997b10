import { expect, test, vi } from "vitest";
import { Links } from "../../../../src/conformance/broker/connections/links.ts";
import { recordedExpectations, runConformance } from "../../../../src/conformance/broker/index.ts";
import { compilePatterns } from "../../../../src/conformance/shared/index.ts";
import { requests } from "../../../../src/core/messages/index.ts";
import { targetOf } from "../../../../src/live/client/index.ts";
import { inVirtualTime } from "../../cluster/virtual-time.ts";
import type { RoughFault } from "../rough-fault.ts";
import { StoredBroker } from "./stored-broker.ts";

const ADDRESS = "127.0.0.1:1";
const SERIES = `records lookups delete-records log-start topics topic-id recreated-topic offsets idempotence
  transaction-commit transaction-abort transaction-offsets transaction-aborted-offsets transaction-errors
  transaction-timeout found-newer-commit found-fenced`.split(/\s+/);
const expectations = await recordedExpectations();

function startBroker(...faults: RoughFault[]): StoredBroker {
  const broker = new StoredBroker([], faults);
  broker.start();
  return broker;
}

function createTopic(broker: StoredBroker) {
  return broker.openChannel(ADDRESS).ask(requests.Metadata(1), { topics: [{ name: "a" }] });
}

async function restartAndCountTopics(broker: StoredBroker): Promise<number> {
  broker.start();
  return (await broker.openChannel(ADDRESS).ask(requests.Metadata(0), { topics: [] })).topics.length;
}

test("the stored broker responds as Kafka does, although it is killed before each request", async () => {
  const broker = startBroker();
  const { send } = Links.prototype;
  using _send = vi.spyOn(Links.prototype, "send").mockImplementation(function (this: Links, ...parameters) {
    broker.crash();
    broker.start();
    return send.apply(new Links(this.target), parameters);
  });
  using _open = vi.spyOn(Links.prototype, "open").mockImplementation(async ({ text }) => broker.openChannel(text));
  using _death = vi.spyOn(Links.prototype, "deathOf").mockResolvedValue(undefined);
  using _clock = vi.spyOn(performance, "now").mockImplementation(() => Date.now());
  const isWanted = compilePatterns(SERIES.map((name) => `behaviour/${name}`));
  const { checks, error } = await inVirtualTime(() =>
    runConformance(targetOf({ to: ADDRESS, write: true }), { expectations, jobs: 1, keep: true, isWanted }),
  );
  const played = checks.filter(({ result }) => result !== "absent");
  expect(error).toBeUndefined();
  expect(played.filter(({ result }) => result !== "pass").map(({ id }) => id)).toEqual([]);
  expect(new Set(played.map(({ id }) => id.split("/")[1]))).toEqual(new Set(SERIES));
});

test("the broker serves during SIGTERM, then closes its connections and refuses new ones", () =>
  inVirtualTime(async () => {
    const broker = startBroker();
    const channel = broker.openChannel(ADDRESS);
    await Promise.all([broker.stop("SIGTERM"), createTopic(broker)]);
    await expect(channel.read()).rejects.toMatchObject({ kind: "closed" });
    expect(() => broker.openChannel(ADDRESS)).toThrow(expect.objectContaining({ failure: "refused" }));
    expect(await restartAndCountTopics(broker)).toBe(1);
  }));

test.each([
  ["intercept", 0],
  ["rewrite", 1],
])("a crash in %s sends no response, and stores %i of 1 topics", (hook, count) =>
  inVirtualTime(async () => {
    const broker: StoredBroker = startBroker({ [hook]: vi.fn().mockImplementationOnce(() => broker.crash()) });
    await expect(createTopic(broker)).rejects.toMatchObject({ kind: "closed" });
    expect(await restartAndCountTopics(broker)).toBe(count);
  }),
);

test("a request without a response times out in virtual time", () =>
  inVirtualTime(() =>
    expect(createTopic(startBroker({ intercept: () => "silent" }))).rejects.toMatchObject({ kind: "silent" }),
  ));
