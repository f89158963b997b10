// Kafka 4.0.0 has JoinGroup v2 to v9, and 4.0.1 has v0 to v9.
import { expect, test } from "vitest";
import { kwire } from "./run.ts";

const GAP = "Kafka 4.0.0 lacks JoinGroup v0 and v1, which 4.0.1 has again.";

async function print(...words: string[]): Promise<string> {
  const { stdout } = await kwire(words);
  return stdout.replace(/\s+/g, " ");
}

test.each([
  ["show JoinGroup 0", "Kafka releases 0.9.0 and later, except 4.0.0 "],
  ["show JoinGroupResponse 1", "Kafka releases 0.10.1 and later, except 4.0.0 "],
  ["diff JoinGroup", "v1, Kafka 0.10.1 and later, except 4.0.0 "],
  ["diff JoinGroup 1 2", "v1 is in Kafka 0.10.1 and later, except 4.0.0. v2 is in Kafka 0.11.0 and later."],
  ["diff 3.9 4.0 JoinGroup", "Kafka 4.0.0 also lacks JoinGroup v0 and v1, which 4.0.1 has again. So don't"],
])("%s names the exception", async (line, text) => {
  expect(await print(...line.split(" "))).toContain(text);
});

test.each(["show JoinGroup 2", "show SyncGroup 1"])("%s has no exception", async (line) => {
  expect(await print(...line.split(" "))).toMatch(/Kafka releases [\d.]+ and later [^,]/);
});

test("explain names the release that rejects JoinGroup v1", async () => {
  const line = "Received request for api with key 11 (JoinGroup) and unsupported version";
  expect(await print("explain", `${line} 1`)).toContain(GAP);
  expect(await print("explain", `${line} 2`)).not.toContain("4.0.0");
});

test.each(["compat 3.9 RELEASE --json", "compat --release 3.9,RELEASE", "show JoinGroup --release RELEASE"])(
  "%s prints 4.0.1 for 4.0.0, and says so",
  async (line) => {
    const lacking = await kwire(line.replace("RELEASE", "4.0.0").split(" "));
    const restored = await kwire(line.replace("RELEASE", "4.0.1").split(" "));
    expect(lacking.stdout).toBe(restored.stdout);
    expect(lacking.stderr).toContain(GAP);
    expect(restored.stderr).toBe("");
  },
);
