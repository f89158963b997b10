import { expect, test } from "vitest";
import { renderGroup } from "../../src/cli/commands/diagnose/group-text.ts";
import { kwire } from "./run.ts";

const RECORDING = "test/troubleshoot/diagnosis/cluster/scenes.pcapng.gz";

test("only a named group gets its members and the lag of each partition", async () => {
  expect((await kwire(["diagnose", RECORDING, "--group", "ok-keeping-up"])).stdout).toContain(`
  Member 1: ok-keeping-up-1 (127.0.0.1)
  Partition               end offset  lag  member
  ok-keeping-up-events-0  5761        5    1
  ok-keeping-up-events-1  5761        5    1
`);
  expect((await kwire(["diagnose", RECORDING])).stdout).not.toContain("Member 1");
});

test("a large group shows 50 partitions and their members, and counts the rest", () => {
  const members = Array.from({ length: 60 }, (_, i) => `app-${i + 1}`);
  const partitions = members.map((_, i) => ({ name: `orders-${i}`, end: 7, lag: undefined, member: 59 }));
  const text = renderGroup({ group: "billing", state: "Stable", members, partitions });
  expect(text).toContain("Member 50: app-50\n  Member 60: app-60\n  and 9 more\n");
  expect(text).toMatch(/orders-49 +7 +no commit +60\n {2}and 10 more$/);
});

test("a partition of a share group shows all its members, or counts them", () => {
  const partitions = [[0, 1], [0, 1, 2, 3, 4, 5], []].map((sharers, i) => ({
    name: `jobs-${i}`,
    end: 7,
    lag: undefined,
    member: undefined,
    sharers,
  }));
  const text = renderGroup({ group: "jobs", state: "Stable", members: [..."abcdef"], partitions });
  expect(text).toMatch(/jobs-0 +7 +no offset +1, 2\n +jobs-1 +7 +no offset +6 members\n +jobs-2 +7 +no offset +-$/);
});
