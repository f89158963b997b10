import { stripVTControlCharacters } from "node:util";
import { describe, expect, test } from "vitest";
import { listApiRules } from "../../src/core/rules/index.ts";
import { kwire } from "./run.ts";

const outputs = new Map<string, string>();

async function print(line: string): Promise<string> {
  if (!outputs.has(line)) outputs.set(line, (await kwire(["diff", ...line.split(" ")])).stdout);
  return outputs.get(line)!;
}

const readJson = async (line: string) => JSON.parse(await print(`${line} --json`));
/** The rows of the list, without their padding and their number of rules. */
const listRows = async (line: string) =>
  (await print(line))
    .split("\n")
    .filter((row) => /^[-+~] /.test(row))
    .map((row) => row.replace(/ {2,}/, " | ").replace(/ It has \d+ rules? in all: .*/, ""));
const readSummary = async (line: string) => (await print(line)).split("\n\n")[0]!.replaceAll("\n", " ");

describe("kwire diff with releases", () => {
  test("4.3 to 4.4 fits 50 lines of 80 columns, and begins with the counts", async () => {
    const { stdout, code } = await kwire(["diff", "4.3", "4.4"], "", { columns: 80, isTTY: true });
    const lines = stripVTControlCharacters(stdout).trimEnd().split("\n");
    expect(code).toBe(0);
    expect(lines[0]).toBe("Upgrading from Kafka 4.3 to 4.4 adds 2 APIs, 5 versions and 3 error codes.");
    expect(lines.length).toBeLessThanOrEqual(50);
    expect(lines.filter((line) => line.length > 80)).toEqual([]);
  });

  const ROWS = [
    ["4.4", "+ ApiVersions v5 | New (KIP-1242). The request adds ClusterId, NodeId."],
    ["4.4", "+ GROUP_DELETION_FAILED | New error. Code 134."],
    [
      "4.4",
      "+ UnregisterController v0 | New API (KIP-1312). Key 94. Removes the registration of a controller that you have shut down for good.",
    ],
    ["4.0", "- Fetch v0-3 | Removed (KIP-896)."],
    ["4.0", "- AlterPartition v0-1 | Removed."],
    ["4.0", "- LeaderAndIsr v0-7 | API removed. Key 4."],
    ["4.1", "- ShareFetch v0 | Removed. It's unstable."],
    ["4.1", "~ ListConfigResources | Renamed. Its old name is ListClientMetricsResources."],
    ["4.2", "~ StreamsGroupDescribe v0 | Became stable (KIP-1071)."],
    ["3.7", "+ DescribeCluster v1 | New (KIP-919). The request adds EndpointType. So does the response."],
    ["3.7", "+ ListClientMetricsResources v0 | New API (KIP-1000). Key 74."],
    [
      "3.6",
      "+ OffsetCommit v9 | New (KIP-848). It's unstable. Lowest version for members that use the consumer protocol.",
    ],
    ["3.4", "~ ApiVersions v3 | Same version, changed (KIP-866). The response adds ZkMigrationReady."],
    [
      "2.4",
      "+ ApiVersions v3 | New (KIP-482, KIP-511). Becomes flexible. Uses request header v2. The request adds ClientSoftwareName, ClientSoftwareVersion.",
    ],
    ["0.10.0", "+ Metadata v1 | New (KIP-4)."],
    ["3.3 4.4", "~ ApiVersions v3 | Same version, changed in 3.4 (KIP-866). The response adds ZkMigrationReady."],
    ["3.5 4.4", "+ OffsetCommit v9 | New in 3.6 (KIP-848). Lowest version for members that use the consumer protocol."],
    [
      "3.6 4.4",
      "~ OffsetCommit v9 | Became stable in 3.7 (KIP-848). Lowest version for members that use the consumer protocol.",
    ],
    [
      "3.8 4.4",
      "+ ShareAcknowledge v1-2 | New API in 3.9 (KIP-932, KIP-1222). Key 79. v1 came in 4.1. v2 came in 4.2. Tells the broker what happened to the records you got from ShareFetch.",
    ],
    ["3.0 4.4", "- StopReplica v0-3 | API removed in 4.0. Key 5."],
    ["4.4 4.3", "- ApiVersions v5 | Lost: added in 4.4 (KIP-1242). The request adds ClusterId, NodeId."],
    ["4.4 4.3", "- UnregisterController v0 | API lost: added in 4.4 (KIP-1312). Key 94."],
    ["4.4 4.3", "- GROUP_DELETION_FAILED | Error lost: added in 4.4. Code 134."],
    ["4.4 3.9", "+ Fetch v0-3 | Back: removed in 4.0 (KIP-896)."],
    ["4.2 4.1", "~ StreamsGroupDescribe v0 | Unstable again: became stable in 4.2 (KIP-1071)."],
    [
      "3.4 3.3",
      "~ ApiVersions v3 | Same version, undone: changed in 3.4 (KIP-866). The response adds ZkMigrationReady.",
    ],
  ] as const;

  test.each(ROWS)("diff %s has the row %s", async (line, row) => {
    expect(await listRows(line)).toContain(row);
  });

  test.each([
    [
      "4.1",
      "Upgrading from Kafka 4.0 to 4.1 adds 5 APIs, 12 versions and 4 error codes, removes 4 versions, makes 5 versions stable, changes the fields of 1 existing version, and renames 1 API.",
    ],
    [
      "4.0 3.9",
      "Downgrading from Kafka 4.0 to 3.9 loses 11 versions and 2 error codes, and brings back 4 APIs and 29 versions.",
    ],
    ["4.2 4.1", "Downgrading from Kafka 4.2 to 4.1 loses 8 versions, and makes 4 versions unstable."],
    ["0.8.0", "Kafka 0.8.0 adds 8 APIs and 12 error codes."],
    [
      "4.3 4.4 Fetch",
      "Upgrading from Kafka 4.3 to 4.4 adds or removes no API, version or error code. This list is limited to Fetch.",
    ],
  ])("diff %s begins with: %s", async (line, summary) => {
    expect(await readSummary(line)).toBe(summary);
  });

  test("what clients see comes first, even with a higher key", async () => {
    expect(await print("4.0")).toMatch(
      /\nFor clients\n.*\+ ConsumerGroupDescribe v1 .*\+ REBOOTSTRAP_REQUIRED .*\n\nBetween brokers and controllers\n\+ Vote .*- LeaderAndIsr /s,
    );
  });

  test("a new version is followed by the rules that begin with it", async () => {
    const text = (await print("4.0")).replaceAll(/\n {4}/g, " ");
    expect(text).toMatch(/\+ ConsumerGroupHeartbeat v1 .*\n {2}\* A member must generate its own member ID/);
    expect(text).toMatch(/\+ EndTxn v5 .*(?:\n {2}\* .*)*start its sequences at 0/);
    expect(text).not.toContain("exactly one batch");
    expect(await print("4.0 3.9")).not.toContain("  * ");
    const { apis } = await readJson("4.0 ConsumerGroupHeartbeat");
    expect(apis[0].rules[0]).toMatchObject({
      id: "client-member-id",
      who: "sender",
      page: "rules/groups/#client-member-id",
    });
  });

  test("the first version of an API names the command for its rules, which works", async () => {
    const [, count, command] = /Became stable.* It has (\d+) rules in all: kwire (.*)\.\n/.exec(
      await print("3.7 ConsumerGroupHeartbeat"),
    )!;
    expect(Number(count)).toBe(listApiRules("ConsumerGroupHeartbeat", 0).length);
    expect((await kwire(command!.split(" "))).code).toBe(0);
    expect(await print("4.1 ShareFetch")).toMatch(/\+ ShareFetch v1 .*kwire show ShareFetch 1 --rules/);
    expect((await readJson("4.1 ShareFetch")).apis.at(-1)).toMatchObject({
      versions: [1],
      ruleCount: listApiRules("ShareFetch", 1).length,
    });
    expect(await print("4.1 ShareFetch")).toMatch(/An\sunstable\sversion\smay\sstill\schange/);
    expect(await print("4.0 ConsumerGroupHeartbeat")).not.toContain("--rules");
  });

  test("notes belong to their releases and APIs, and the end says that behaviour can be missing", async () => {
    expect(await print("4.0 SaslHandshake")).toMatch(
      /\nNotes for clients\n {2}\* With Kerberos .*\n\n.*read the\sKIPs too\.\n$/s,
    );
    expect(await print("3.9 4.4 SaslHandshake")).toContain("* 4.0: With Kerberos");
    expect((await readJson("4.0 SaslHandshake")).notes).toMatchObject([{ release: "4.0" }]);
    expect((await readJson("4.4 SaslHandshake")).notes).toMatchObject([{ apis: [] }]);
    expect((await readJson("4.0 4.3 SaslHandshake")).notes).toEqual([]);
  });

  test("a changed header is named with its fields", async () => {
    expect(await listRows("0.8.2 2.4 ControlledShutdown")).toEqual(
      expect.arrayContaining([
        "+ ControlledShutdown v1 | New in 0.9.0. Uses request header v1 (adds ClientId).",
        "+ ControlledShutdown v3 | New in 2.4 (KIP-482). Becomes flexible. Uses request header v2 and response header v1.",
      ]),
    );
  });

  test("an upgrade lists its gains first", async () => {
    const marks = (await listRows("3.9 4.1 Fetch")).map((row) => row.split(" | ")[0]);
    expect(marks).toEqual(["+ Fetch v18", "- Fetch v0-3"]);
  });

  test("a downgrade lists its losses first", async () => {
    const marks = (await listRows("4.1 3.9 Fetch")).map((row) => row.split(" | ")[0]);
    expect(marks).toEqual(["- Fetch v18", "+ Fetch v0-3"]);
  });

  test("a section without changes is left out", async () => {
    expect(await print("4.4")).not.toContain("Between brokers and controllers");
  });

  test("an error that only controllers return isn't listed for clients", async () => {
    const { errors } = await readJson("3.9");
    expect(errors).toContainEqual({
      kind: "error-added",
      name: "INVALID_VOTER_KEY",
      code: 125,
      release: "3.9",
      isForClients: false,
    });
  });

  test("a version that came and went between the releases is left out", async () => {
    const { apis } = await readJson("3.8 4.4 ShareFetch");
    expect(apis).toMatchObject([{ kind: "api-added", versions: [1, 2], release: "3.9" }]);
  });

  test.each([
    "4.3 4.4 --api DeleteGroups,18",
    "DeleteGroups ApiVersions 4.3 4.4",
    "4.3 latest --api apiversions, DeleteGroups",
  ])("diff %s only has those APIs and their errors", async (line) => {
    const subjects = (await listRows(line)).map((row) => row.split(" | ")[0]);
    expect(subjects).toEqual(["+ ApiVersions v5", "+ DeleteGroups v3", "+ GROUP_DELETION_FAILED"]);
  });

  test("an error only counts for an API if one of its versions in that release returns it", async () => {
    expect((await readJson("4.0 --api ApiVersions")).errors).toEqual([]);
    expect((await readJson("3.9 4.4 --api ApiVersions")).errors).toMatchObject([{ name: "REBOOTSTRAP_REQUIRED" }]);
    expect(await print("4.0 --api ApiVersions")).toContain("An error code only counts if Kafka returns it");
  });

  test("a downgrade undoes exactly the changes of its upgrade", async () => {
    expect(await print("4.4 4.3")).not.toContain("Same version");
    const [upgrade, downgrade] = [await readJson("2.4 4.4"), await readJson("4.4 2.4")];
    const dropKind = ({ kind, ...change }: { kind: string }) => change;
    expect(downgrade.apis.map(dropKind)).toEqual(upgrade.apis.map(dropKind));
    expect(upgrade.apis.filter(({ kind }: { kind: string }) => kind === "fields-changed")).toMatchObject([
      { api: "ApiVersions", release: "2.7", kips: [{ number: 584 }] },
      { api: "ApiVersions", release: "3.4", kips: [{ number: 866 }] },
    ]);
  });

  test("JSON has the changes from the first release's point of view", async () => {
    expect(await readJson("4.4 4.3 --api ApiVersions")).toMatchObject({
      from: "4.4",
      to: "4.3",
      isDowngrade: true,
      areFieldsKnown: true,
      apis: [
        {
          kind: "version-removed",
          api: "ApiVersions",
          apiKey: 18,
          versions: [5],
          release: "4.4",
          messages: [{ direction: "request", fields: [{ kind: "added", path: "ClusterId" }, { path: "NodeId" }] }],
          kips: [{ number: 1242 }],
        },
      ],
    });
  });

  test.each([
    ["2.2 2.3", true],
    ["2.3 2.2", true],
    ["2.3 2.4", false],
  ])("diff %s says that fields aren't known: %s", async (line, isSaid) => {
    expect((await print(line)).includes("Releases before 2.3 have no schemas")).toBe(isSaid);
  });

  test.each([
    ["3.9.0 v4.0", true],
    ["3.9 v4.0", false],
    ["0.10.0", false],
  ])("diff %s says that it takes the newest patch: %s", async (line, isSaid) => {
    expect((await print(line)).includes("newest patch")).toBe(isSaid);
  });

  test.each([
    ["4.3 4.9", 1, /unknown Kafka release "4\.9".*known releases: 0\.8\.0, .* 4\.4/s],
    ["4.3 4", 1, /unknown Kafka release "4"/],
    ["Fetch 12 13.0", 2, /13\.0: expected a version/],
    ["4.0.0 4.0.1", 2, /expected two releases, got 4\.0 twice/],
    ["4.2 4.3 4.4", 2, /expected at most 2 releases, got 3/],
    ["4.3 4.4 --api Fetc", 1, /unknown API "Fetc".*Fetch/s],
    ["4.3 4.4 --request", 2, /--request doesn't apply/],
    ["4.3 --to-release 4.4", 2, /--to-release doesn't apply/],
    ["Fetch 12 --api Fetch", 2, /--api needs releases/],
  ])("diff %s is refused with exit code %i", async (line, code, error) => {
    const run = await kwire(["diff", ...line.split(" ")]);
    expect(run).toMatchObject({ stdout: "", stderr: expect.stringMatching(error), code });
  });
});

test("the diff of two versions names the releases of each", async () => {
  expect(await print("Fetch 3 18 --fields")).toContain(
    "Fetch v3 → v18\nv3 is in Kafka 0.10.1 to 3.9, removed in 4.0. v18 is in Kafka 4.1 and later.\n",
  );
  const [{ older, newer }] = await readJson("Fetch 17 18");
  expect([older.releases.first, newer.releases.first]).toEqual(["3.9", "4.1"]);
});

test("the diff of two versions has the rules that begin between them", async () => {
  expect(await print("EndTxn 4 5 --fields")).toContain("* A producer must continue with the producer ID");
  const listIds = async (line: string) => (await readJson(line))[0].rules.map(({ id }: { id: string }) => id);
  expect(await listIds("EndTxn 2 5")).toContain("epoch-per-transaction");
  expect(await listIds("EndTxn 2 4")).not.toContain("epoch-per-transaction");
  expect(await listIds("EndTxn 5 4")).toEqual([]);
  expect(await listIds("RequestHeader 1 2")).toEqual([]);
});
