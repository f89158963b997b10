// Healthy applications that are easy to take for an incident.
import { expect, test } from "vitest";
import { diagnose } from "../../../src/public/traffic.ts";
import { kwire } from "../../cli/run.ts";
import { DATA, read } from "./recorded.ts";

const findingsIn = async (name: string) => (await diagnose(read(`${name}.pcap.gz`))).findings;

test.each([
  ["an admin client tries ConsumerGroupDescribe on a classic group", "group-describe-loop"],
  ["a standby replica reads each burst at once", "streams-standby"],
  ["a broker is back after a restart", "rolling-restart-back-up"],
])("no finding if %s", async (_, name) => {
  expect(await findingsIn(name)).toEqual([]);
});

test.each(["rolling-restart-transactions", "healthy-rolling-restart-franz"])(
  "in %s, NOT_ENOUGH_REPLICAS is about the transaction coordinator, and not about replicas",
  async (name) => {
    const { stdout } = await kwire(["capture", `${DATA}/${name}.pcap.gz`, "--errors", "--api", "Produce", "--ndjson"]);
    expect(stdout).toContain("Unable to verify the partition has been added to the transaction");
    expect((await findingsIn(name)).map(({ id }) => id)).not.toContain("not-enough-replicas");
  },
);

test("a job that runs five times disturbs nobody", async () => {
  const { severity, details, fix } = (await findingsIn("repeated-job"))[0]!;
  expect([severity, details.at(-1)]).toEqual(["note", expect.stringContaining("normal for a job")]);
  expect(details.join()).not.toContain("Members waited");
  expect(fix).toMatch(/^If the application isn't a job/);
});

test("an asynchronous producer at 50 records a second gets a note that starts with its setting", async () => {
  expect(await findingsIn("sarama")).toMatchObject([
    {
      severity: "note",
      fix: "Raise Producer.Flush.Frequency. If the application waits for each record, send asynchronously.",
    },
  ]);
});

test("a canary gets a note that allows for a health check", async () => {
  expect(await findingsIn("canary")).toMatchObject([
    { severity: "note", fix: expect.stringContaining("health check") },
  ]);
});

test.each(["group-describe-loop", "streams-standby", "repeated-job", "sarama", "canary"])(
  "the exit code for %s is 0",
  async (name) => {
    expect((await kwire(["diagnose", `${DATA}/${name}.pcap.gz`])).code).toBe(0);
  },
);
