// Two instances on one host can have the same client ID, because that is every library's default.
import { readFileSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { diagnose } from "../../../../src/troubleshoot/diagnosis/index.ts";
import { Ledger } from "../../../../src/troubleshoot/ledger/index.ts";
import { beMember } from "../member.ts";
import { type Peer, range, Script, verdictOf } from "../script.ts";

const UNKNOWN_MEMBER_ID = 25;
const hasNotice = (notChecked: readonly string[]) => notChecked.some((line) => line.includes("the same client ID"));

function commit(peer: Peer, at: number, memberId: string, errorCode: number): void {
  const listTopics = (entry: object) => [{ name: "orders", partitions: [entry] }];
  peer.ask(
    at,
    "OffsetCommit",
    { groupId: "g", memberId, topics: listTopics({}) },
    { topics: listTopics({ errorCode }) },
  );
}

test("a removed member whose commits keep failing is a problem next to its twin", async () => {
  const { findings, notChecked } = await diagnose("test/troubleshoot/diagnosis/checks/data/two-members.pcapng.gz");
  expect([verdictOf(findings), hasNotice(notChecked)]).toEqual(["problem persistent-error", true]);
});

test.each([
  ["never comes back", undefined, "problem persistent-error"],
  ["comes back with a new ID", "new", "note persistent-error"],
  ["succeeds again", "old", "note persistent-error"],
])("a member that fails for 15 s next to its twin, and %s", async (_name, laterId, verdict) => {
  const script = new Script();
  const [failing, twin] = [script.connect("app"), script.connect("app")];
  for (const at of range(16)) commit(failing, at, "old", UNKNOWN_MEMBER_ID);
  for (const at of range(18)) commit(twin, at + 0.5, "twin", 0);
  if (laterId) commit(failing, 17, laterId, 0);
  expect(await script.verdict()).toBe(verdict);
});

test.each([
  ["at the same time", 5, true],
  ["one after the other", 25, false],
])("two members with one client ID %s", async (_name, from, isNamed) => {
  const script = new Script();
  beMember(script.connect("app"), { until: 20 });
  beMember(script.connect("app"), { id: "other", from, until: 40 });
  expect(hasNotice((await script.report()).notChecked)).toBe(isNamed);
});

test.each([
  ["reassignment", []],
  ["removed-version-sarama", ["persistent-error"]],
  ["two-readers-java", []],
])("with one client ID for all, %s has the problems %j, and says what it can't tell", async (name, problems) => {
  const { add } = Ledger.prototype;
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(Ledger.prototype, "add").mockImplementation(function (this: Ledger, event) {
    if ("exchange" in event) Object.defineProperty(event.exchange, "clientId", { value: "app", configurable: true });
    add.call(this, event);
  });
  const { findings, notChecked } = await diagnose(readFileSync(`test/troubleshoot/diagnosis/data/${name}.pcap.gz`));
  expect(findings.filter(({ severity }) => severity === "problem").map(({ id }) => id)).toEqual(problems);
  expect(JSON.stringify(findings)).not.toContain("for a seek");
  expect(hasNotice(notChecked)).toBe(true);
});

test("a member that keeps failing is a problem next to two others", async () => {
  const script = new Script();
  const [failing, second, third] = [script.connect("app"), script.connect("app"), script.connect("app")];
  for (const at of range(16)) {
    commit(failing, at, "old", UNKNOWN_MEMBER_ID);
    commit(second, at + 0.3, "second", 0);
    commit(third, at + 0.6, "third", 0);
  }
  expect(await script.verdict()).toBe("problem persistent-error");
});

test.each([
  ["apache-kafka-java", false],
  ["sarama", true],
])("a Java client that comes back as another version of %s counts as several: %s", async (name, isNamed) => {
  const script = new Script();
  for (const [at, clientSoftwareName] of ["apache-kafka-java", name].entries())
    script
      .connect("app", { at })
      .speaks({ ApiVersions: 3 })
      .ask(at, "ApiVersions", { clientSoftwareName, clientSoftwareVersion: `4.${at}.0` }, {})
      .produce(at)
      .close(at);
  expect(hasNotice((await script.report()).notChecked)).toBe(isNamed);
});
