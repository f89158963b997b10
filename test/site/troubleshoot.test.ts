import { expect, test } from "vitest";
import { fieldAt } from "../../site/src/guides/fields.ts";
import { checkTable } from "../../site/src/troubleshoot/check-table.ts";
import { headlineOf } from "../../site/src/troubleshoot/headline.ts";
import { incidents } from "../../site/src/troubleshoot/incidents.ts";
import { captureOf, diagnosisOf, recordingOf } from "../../site/src/troubleshoot/recording.ts";
import { recognize } from "../../site/src/workbench/recognition.ts";
import { CHECKS } from "../../src/troubleshoot/diagnosis/checks/all.ts";
import { allSituations, findSituation, follows } from "../../src/troubleshoot/situations/index.ts";

const PAGES = incidents.map(({ id }) => id);

test("each incident is a situation", () => {
  expect(PAGES.filter((id) => !findSituation(id))).toEqual([]);
});

test("each incident belongs to a kind of finding", () => {
  const ids: string[] = CHECKS.flatMap(({ kinds }) => kinds.map(({ id }) => id));
  expect(PAGES.filter((id) => !ids.includes(id))).toEqual([]);
});

test("the table of checks has each finding once, and names the checks that a cause explains", () => {
  const rows = checkTable().flatMap((principle) => principle.rows);
  const findings = allSituations().filter(({ finding }) => finding);
  expect(rows.map(({ id }) => id).sort()).toEqual(findings.map(({ id }) => id).sort());
  const explainsOf = (id: string) => rows.find((row) => row.id === id)!.explains;
  expect(explainsOf("broker-blocked")).toEqual(["unanswered-requests", "broker-unreachable"]);
  expect(explainsOf("unanswered-requests")).toEqual([]);
});

test("the table of checks keeps the rules for captures and for a live cluster apart", () => {
  const rows = new Map(checkTable().flatMap(({ rows }) => rows.map((row) => [row.id, row] as const)));
  expect(rows.get("consumer-lag")).toMatchObject({ isLiveOnly: false, foundLiveIf: expect.stringMatching(/^The lag/) });
  expect(rows.get("no-members")).toMatchObject({ isLiveOnly: true, foundIf: expect.stringMatching(/^A group/) });
});

test("the captures take at most 33.4 KB on average", () => {
  const bytes = incidents.reduce((sum, incident) => sum + captureOf(incident).length, 0);
  expect(bytes / incidents.length).toBeLessThanOrEqual(600_000 / 18);
});

test.each(incidents)("the finding in the capture of $id links to that page", async (incident) => {
  expect((await diagnosisOf(incident)).finding.page).toBe(`troubleshoot/${incident.id}/`);
});

const textOf = (value: unknown): string => String(value instanceof Uint8Array ? Buffer.from(value) : value);

test("the bytes on each page have the values that its text names", async () => {
  const shown: Record<string, string> = {};
  for (const incident of incidents)
    shown[incident.id] = (await recordingOf(incident)).excerpts
      .map(({ message, fields }) => fields.map((field) => textOf(fieldAt(message.traced, field).node.value)).join(" "))
      .join(" | ");
  expect(shown).toMatchInlineSnapshot(`
    {
      "advertised-address": "1 127.0.0.1 21415",
      "auth-failed": "58",
      "broker-blocked": "payments charges 2",
      "broker-stalled": "11 0",
      "connection-churn": "18 0 webhook",
      "consumer-lag": "rollups 770",
      "duplicates": "-1 -1",
      "fetch-delay": "8986 10000",
      "hot-partition": "5 host host",
      "idle-close": "2 0",
      "idle-drop": "3 reports",
      "idle-members": "0 0",
      "key-scatter": "2 account-1 | 3 account-1",
      "linger-delay": "1798250090226 1798250090629 5",
      "lost-writes": "0 210 | 0 210",
      "member-fenced": "router-1 router | 82",
      "mixed-subscriptions": "logins 1",
      "no-commits": "loaders -1 | 0 0",
      "not-authorized": "29 salaries",
      "not-enough-replicas": "19 -1 | 1 2 1",
      "offline-partition": "5 -1 3",
      "offset-reset": "0 1 | 0 680",
      "open-transaction": "0 860 126",
      "producer-fenced": "sync-2 sync-tx | 47 -1",
      "rebalance-storm": "dispatch-2 consumer poll timeout has expired.",
      "record-too-large": "10 -1",
      "shared-address": "1 23035 2 23035 | 6 -1",
      "skipped-records": "0 -1 | 0 250",
      "slow-rejoin": "12 mailers 1 | mailers 30000",
      "slow-replica": "0 15",
      "stuck-consumer": "0 35",
      "throttled": "0 4308",
      "tiny-batches": "163 99 1",
      "tls-mismatch": "36 18 labeler",
      "unknown-topic": "3 user-event",
    }
  `);
});

/** The lines on these pages also come in healthy traffic, or have other common causes. */
const AMBIGUOUS = [
  "connection-churn",
  "idle-close",
  "idle-drop",
  "idle-members",
  "no-commits",
  "offline-partition",
  "shared-address",
  "skipped-records",
  "slow-replica",
];
/** These pages quote lines that prove less than the incident, and so have another situation. */
const LINE_SITUATIONS: Record<string, string> = { "lost-writes": "log-truncated", "stuck-consumer": "handler-failed" };
const LINES = incidents.flatMap(({ id, logs }) => logs.map(([, line]) => [line, id] as const));

test.each(LINES.filter(([, id]) => !AMBIGUOUS.includes(id)))("%j leads to %s or a related page", (line, id) => {
  const { situation, page } = recognize(line, {}).opinions[0]!;
  const [own, found] = [findSituation(id)!, findSituation(situation!.id)!];
  const isRelated = found === own || follows(found, own) || follows(own, found);
  expect(isRelated || found.id === LINE_SITUATIONS[id], found.id).toBe(true);
  expect(page).toBe(`troubleshoot/${found.id}/`);
});

test.each(LINES.filter(([, id]) => AMBIGUOUS.includes(id)))("%j isn't blamed on %s", (line, id) => {
  expect(recognize(line, {}).opinions[0]?.situation?.id).not.toBe(id);
});

test("an opinion says whether it's harmless once, apart from what happened", () => {
  const { harm, why } = recognize("No resolvable bootstrap urls given in bootstrap.servers", {}).opinions[0]!;
  expect(harm?.harmless).toBe("no");
  expect(why.join(" ")).not.toContain(harm!.label);
});

test.each([
  ["certain", "A topic doesn't exist"],
  ["likely", "A topic doesn't exist (likely)"],
  ["possible", "A topic doesn't exist (a guess)"],
] as const)("the headline of a %s opinion is %j", (certainty, headline) => {
  const opinion = recognize("unknown-topic", {}).opinions[0]!;
  expect(headlineOf({ ...opinion, title: "A topic doesn't exist", certainty })).toBe(headline);
});
