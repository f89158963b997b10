import { afterAll, beforeAll, expect } from "vitest";
import { longTest } from "../../../long.ts";
import { Cluster } from "../../kafka/cluster.ts";
import { Clients } from "./clients.ts";
import { diagnose, findingsAbout, type Result } from "./command.ts";
import { expectFault } from "./expect-fault.ts";
import { FAULTS } from "./scenes.ts";

const FAULTY = ["slow-classic", "stuck-json"];

const cluster = new Cluster({ KAFKA_VERSION: "3.3.2" });
const clients = new Clients(cluster);
let result: Result;

beforeAll(async () => {
  await Promise.all([cluster.start(1), clients.install()]);
  await clients.start([...FAULTY, "ok-keeping-up"]);
  result = await diagnose("--to", cluster.address());
});

afterAll(async () => {
  clients[Symbol.dispose]();
  await cluster[Symbol.asyncDispose]();
});

longTest.for(FAULTY)("on Kafka 3.3, group %s gets the finding of its fault", (group) => {
  expectFault(findingsAbout(result, group), FAULTS[group]!);
});

longTest("on Kafka 3.3, a healthy group and a healthy broker get no finding", () => {
  expect(result.flows.map(({ group }) => group)).toContain("ok-keeping-up");
  expect(result.findings).toHaveLength(FAULTY.length);
});
