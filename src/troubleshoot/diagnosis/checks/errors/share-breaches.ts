import { defaultCatalog } from "../../../../core/catalog/index.ts";
import { groupsByKey, type Some, sumOf } from "../../../../core/collections/index.ts";
import { getRule } from "../../../../core/rules/index.ts";
import { amount, capital, duration, listed, named, times } from "../../../../core/text/index.ts";
import { type ClientFailure, cached, type Ledger, type ShareBreach, type ShareMisstep } from "../../../ledger/index.ts";
import type { Cause, Check, Description } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theClients, who } from "../../words.ts";

/** How a finding tells a misstep. */
interface Telling {
  rule: string;
  fact: string;
  /** By default, the rule's text. */
  fix?: string;
}

const ONLY_ACQUIRED = "Only deliver and acknowledge the offsets in `AcquiredRecords`, even if the batches have more.";
/** These rest on something that the member didn't get or didn't send, which a lost packet can hide. */
const FROM_ABSENCE: readonly ShareMisstep["kind"][] = [
  "past-acquired",
  "not-acquired",
  "gap-skipped",
  "never-acknowledged",
  "acknowledged-late",
];

const provenBreachesIn = cached(({ shareBreaches, gaps }) =>
  [...shareBreaches.all.values()].filter(({ client, first: { kind }, requests }) => {
    if (kind === "gap-skipped" && shareBreaches.gapSenders.has(client)) return false;
    return (
      !FROM_ABSENCE.includes(kind) || !gaps.has({ client, work: "reads", to: requests.first, withBlackouts: true })
    );
  }),
);

const breachesByClientIn = cached((ledger) => groupsByKey(provenBreachesIn(ledger), ({ client }) => client));

/** Whether broken rules explain most of these errors. */
export function isShareBreach({ client, api, code, responses }: ClientFailure, ledger: Ledger): boolean {
  const own = api.startsWith("Share") ? (breachesByClientIn(ledger).get(client) ?? []) : [];
  return 2 * sumOf(own, ({ codes, requests }) => (codes.has(code) ? requests.count : 0)) >= responses.count;
}

/** A member of a share group breaks a rule of the protocol. */
export const shareRuleBroken: Check<ShareBreach> = {
  id: "share-rule-broken",
  // Whole batches can also end one offset after the acquired ones.
  find: (ledger) =>
    provenBreachesIn(ledger).filter(
      ({ client, first }) =>
        first.kind !== "past-acquired" ||
        !breachesByClientIn(ledger)
          .get(client)!
          .some((other) => other.first.kind === "not-acquired"),
    ),
  keyOf: ({ group, first }) => `${first.kind} ${tell(first).rule} ${group}`,
  describe(breaches, ledger) {
    const { rule, fix } = tell(breaches[0].first);
    return {
      ...describeBreaches(breaches, `broke the rule \`${rule}\``, ledger),
      fix: `Correct the client library. ${fix ?? getRule(rule).text}`,
    };
  },
};

/** A member holds records for longer than their lock lasts. */
export const shareLockExpired: Cause<ShareBreach> = {
  id: "share-lock-expired",
  fits: ({ first: { kind } }) => kind === "acknowledged-late" || kind === "never-acknowledged",
  keyOf: ({ group, first }) => `${first.kind} ${group}`,
  describe(breaches, ledger) {
    const isLate = breaches[0].first.kind === "acknowledged-late";
    const deed = isLate
      ? "acknowledged records after their lock expired"
      : "let locks expire without an acknowledgement";
    return {
      ...describeBreaches(breaches, deed, ledger),
      isNote: sumOf(breaches, ({ requests }) => requests.count) === 1,
      fix: "Acknowledge each record before its lock expires. If the work takes longer, renew the lock, fetch fewer records, or raise the group's share.record.lock.duration.ms.",
    };
  },
};

function describeBreaches(breaches: Some<ShareBreach>, deed: string, { catalog }: Ledger): Omit<Description, "fix"> {
  const [{ client, group, first, partition, codes, requests }] = breaches;
  const clients = breaches.map((breach) => breach.client);
  const errors = Array.from(codes, (code) => catalog.findError(code)?.name ?? String(code));
  const refusal = errors.length > 0 ? `, and got ${listed(errors)}` : "";
  return {
    subjects: [group, partition?.topic, ...clients.map(({ name }) => name)],
    during: [requests.first, requests.last],
    summary: `${capital(theClients(clients))} of ${named("share group", group)} ${deed}`,
    details: [
      tell(first).fact,
      `${who(client)} did that ${times(requests.count)}${refusal}.`,
      partition && `The first time was in ${named("partition", partition.name)}.`,
    ],
    leadsTo: ["repeated-records"],
    evidence: requests.evidence,
    picture: countPicture("Such requests", client.name, requests, "shareSessionEpoch"),
  };
}

function tell(misstep: ShareMisstep): Telling {
  const held = "share-acknowledge-only-held";
  const offset = "offset" in misstep ? `offset ${amount(misstep.offset)}` : "";
  switch (misstep.kind) {
    case "invalid-request":
      return { rule: misstep.rule, fact: `\`${misstep.field}\` ${misstep.fact}.` };
    case "wrong-epoch":
      return {
        rule: "share-session-epoch-counts-both",
        fact: `The member sent session epoch ${misstep.epoch} after a successful ${misstep.previousApi} with epoch ${misstep.previousEpoch}.`,
      };
    case "session-not-reopened":
      return {
        rule: "share-session-opened-by-fetch",
        fact: `After ${defaultCatalog().findError(misstep.errorCode)!.name}, the member sent session epoch ${misstep.epoch} instead of opening a new session.`,
      };
    case "past-acquired":
      return {
        rule: held,
        fact: `An acknowledgement ends at ${offset}, which is one past the offsets that the member acquired.`,
        fix: `\`LastOffset\` is the last offset that you acknowledge, not the one after it. ${ONLY_ACQUIRED}`,
      };
    case "not-acquired":
      return {
        rule: "share-deliver-only-acquired",
        fact: `The member acknowledged ${offset}, which it hadn't acquired.`,
        fix: ONLY_ACQUIRED,
      };
    case "gap-skipped":
      return {
        rule: "share-acknowledge-gaps",
        fact: `The member acquired ${offset}, which has no record to deliver. It acknowledged the next record, but not that gap.`,
      };
    case "never-acknowledged":
      return { rule: held, fact: `The lock of ${offset} expired, and the member got that record again.` };
    case "acknowledged-late":
      return {
        rule: held,
        fact: `The member acknowledged ${offset} at least ${duration(misstep.lateSeconds)} after its lock expired. By then, the broker can deliver it again.`,
      };
  }
}
