// What the evidence for a failure says. Kafka's side is from the real recordings.
import { expect, test, vi } from "vitest";
import { failureDetails, failureText } from "../../../src/cli/commands/conformance/broker/failure-text.ts";
import { Links } from "../../../src/conformance/broker/connections/links.ts";
import type { BrokerCause, BrokerEntry, CheckFailure } from "../../../src/conformance/broker/index.ts";
// The command loads these later, which would count as the time of the first test.
import "../../../src/cli/commands/conformance/broker/broker-command.ts";
import "../../../src/conformance/broker/model/recorded.json" with { type: "json" };
import { kwire } from "../../cli/run.ts";
import { ADDRESS, MadeUpBroker } from "./made-up-broker.ts";

const TOPICS = "Metadata CreateTopics DeleteTopics Produce:3-9";

async function check(only: string): Promise<string> {
  const args = ["test", "broker", ADDRESS, "--allow-changes", "--only", only];
  return (await kwire(args, "", { columns: 200 })).stdout;
}

test("a wrong offset is named before a wrong timestamp, and both are marked", async () => {
  new MadeUpBroker(`${TOPICS} ListOffsets:1-1`).replies.ListOffsets = ({ body }) => ({
    topics: [{ name: body.topics[0].name, partitions: [{ timestamp: 5n, offset: 1n }] }],
  });
  const text = await check("behaviour/lookups/time-in-empty-log");
  expect(text).toContain("ListOffsets returns the wrong offset");
  expect(text.match(/(?<=^ {2}> \S+\.)\w+ /gm)).toEqual(["timestamp ", "offset "]);
});

test("a version that no client of the census sends names none", async () => {
  new MadeUpBroker("ListGroups:0-2").replies.ListGroups = () => "closed";
  expect(await check("bytes/ListGroups/v1")).not.toContain("Clients that send");
  expect(await check("bytes/ListGroups/v2")).toContain("  Clients that send ListGroups v2 include kafkajs.\n");
});

test("an earlier step that runs in each version is named once", async () => {
  const broker = new MadeUpBroker("Metadata FindCoordinator JoinGroup SyncGroup Heartbeat");
  broker.replies.JoinGroup = ({ body }) => {
    if (!body.memberId) return { errorCode: 79, memberId: "me" };
    return { memberId: "me", leader: "me", generationId: 1, protocolType: "consumer", protocolName: "range" };
  };
  broker.replies.SyncGroup = () => ({ errorCode: 22 });
  expect(await check("behaviour/classic-group-versions/sync")).toContain(
    "\n  Earlier steps: join (JoinGroup v9), join-again/v9 (JoinGroup v9).\n  Sent SyncGroup v5.",
  );
});

test("of many earlier steps, the last six are named", () => {
  const earlierSteps = Array.from("abcdefgh", (name) => ({ name, sent: "X" }));
  const failure = { earlierSteps, rule: {}, step: {} };
  const check = { id: "behaviour/a", kind: "behaviour", failure, command: "", checkCommand: "" };
  const cause = { example: check, checks: [check], uses: [] } as unknown as BrokerCause<BrokerEntry>;
  expect(failureText(cause, 80)).toContain("Earlier steps: 2 more, c (X), d (X), e (X), f (X), g (X), h (X).\n");
});

test.each(["fallback", "retry"])("an unreadable response in api-versions-%s says to respond in v0", async (name) => {
  new MadeUpBroker("Metadata");
  const open = vi.mocked(Links.prototype.open).getMockImplementation()!;
  vi.mocked(Links.prototype.open).mockImplementation(async (...args) => {
    const channel = await open(...args);
    const { write } = channel;
    // The broker takes an unknown version for v3, and responds in that.
    channel.write = (bytes, split) => {
      const copy = Buffer.from(bytes);
      if (copy.readInt16BE(6) === 9999) copy.writeInt16BE(3, 6);
      return write(copy, split);
    };
    return channel;
  });
  expect(await check(`manners/api-versions-${name}`)).toMatch(/don't decode.*unknown version of ApiVersions\s+in v0/s);
});

test("the table has null as null, also where the recording can't tell it from empty", () => {
  const kafka = { release: "4.4", rows: { a: '"x"', b: '""' } };
  const failure = { kafka, rows: { a: "null", b: "null" }, row: "a" } as Partial<CheckFailure> as CheckFailure;
  const lines = failureDetails(failure, 80).map((line) => line.replaceAll(/ +/g, " "));
  expect(lines.slice(1)).toEqual([expect.stringContaining('> a "x" null'), ' b "" or null null']);
});
