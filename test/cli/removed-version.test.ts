// `explain` doesn't pass bytes that Kafka refuses for their version.
import { expect, test } from "vitest";
import { kwire } from "./run.ts";

const FILE = "test/cli/data/offset-commit-v1.hex";
const REMOVED = "Valid bytes, but Kafka 4.0 removed OffsetCommit v1.";
/** ApiVersions v4 from the client `a`, version `1`. */
const API_VERSIONS_V4 = "00000010 0012 0004 00000001 ffff 00 0261 0231 00";

test.each([[[]], [["--release", "4.4"]], [["--release", "4.0"]]])(
  "a removed version says so with %j",
  async (flags) => {
    const { stdout, code } = await kwire(["explain", FILE, "--no-tree", ...flags]);
    expect(stdout).toMatch(/^OffsetCommit request v1\n/);
    expect(stdout).toContain(`  ${REMOVED}\n`);
    expect(stdout).not.toContain("Check the tree's values");
    expect(code).toBe(0);
  },
);

test("a release that has the version says nothing of its removal", async () => {
  const { stdout } = await kwire(["explain", FILE, "--no-tree", "--release", "3.9"]);
  expect(stdout).toContain("Valid bytes. Check the tree's values");
  expect(stdout).not.toContain("removed");
});

test("with --release, the lacking version is still a fault in JSON", async () => {
  const { stdout } = await kwire(["explain", FILE, "--json", "--release", "4.4"]);
  expect(JSON.parse(stdout).verdicts[0]).toMatchObject({ faults: [REMOVED], reading: { version: 1 } });
});

test("a version that came after the release keeps its number too", async () => {
  const line = JSON.stringify({ text: API_VERSIONS_V4 });
  const { stdout } = await kwire(["explain", "--lines", "--release", "3.0"], line);
  expect(stdout).toContain("Valid bytes, but Kafka 3.0 doesn't have ApiVersions v4. It was added in 3.9.");
});

test("a request that breaks a rule keeps its version too", async () => {
  const { stdout: hex } = await kwire(["encode", "CreateTopics", "1", "--preset", "smallest", "--frame"]);
  const { stdout } = await kwire(["explain", hex, "--no-tree", "--release", "4.4"]);
  expect(stdout).toMatch(/^CreateTopics request v1\n.*Kafka 4\.0 removed CreateTopics v1\.\n.*Breaks rule topic-name/);
});

test("broken bytes of a removed version aren't called valid", async () => {
  const truncated = "00000012 0008 0001 00000007 0004 73686f70 0007 6269";
  for (const flags of [[], ["--release", "4.4"]])
    expect((await kwire(["explain", truncated, ...flags])).stdout).not.toContain("Valid bytes");
});

test("a response doesn't name its version, so it says nothing of a removal", async () => {
  // OffsetCommit v1, with correlation ID 1 and no topics.
  const { stdout } = await kwire(["explain", "00000008 00000001 00000000", "--as", "OffsetCommit response v1"]);
  expect(stdout).toMatch(/^OffsetCommit response v1\n/);
  expect(stdout).not.toContain("removed");
});

test("a response isn't blamed for a version that came after the release", async () => {
  // Heartbeat v4, with correlation ID 1000 and REBALANCE_IN_PROGRESS.
  const args = ["explain", "0000000c 000003e8 00 00000000 001b 00", "--as", "Heartbeat response", "--release", "2.3"];
  const { stdout } = await kwire(args);
  expect(stdout).toMatch(/^Heartbeat response/);
  expect(stdout).not.toContain("doesn't have");
});

test.each([
  // These bytes are also a valid response with a small correlation ID.
  [
    "Produce 0",
    /^.* response \(possible\)\n(?:.*\n)* {2}Or: Produce request v0\. Valid bytes, but Kafka 4\.0 removed/m,
  ],
  [
    "Produce 2",
    /^.* response \(possible\)\n(?:.*\n)* {2}Or: Produce request v2\. Valid bytes, but Kafka 4\.0 removed/m,
  ],
  ["ControlledShutdown 1", /^ControlledShutdown request v1\n/],
])("%s with default values is still read as that request", async (name, answer) => {
  const { stdout: hex } = await kwire(["encode", ...name.split(" "), "--frame"], "{}");
  const { stdout } = await kwire(["explain", hex, "--no-tree", "--release", "4.4"]);
  expect(stdout).toMatch(answer);
});
