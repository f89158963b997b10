import { isIP } from "node:net";
import { listed, quoted } from "../../../core/text/index.ts";
import { describeWithheldLogin, WITHHELD_HINTS } from "../../../live/client/index.ts";
import type { Described, Gap, Status } from "../../diagnosis/index.ts";
import { type DialOutcome, type DialStep, isSound, mayOnlyStopKwire } from "../obstacle.ts";
import type { DialSetup } from "../setup.ts";
import { addressOf, placeOf } from "./account.ts";
import { findingsOf } from "./findings.ts";
import { describeReading, isDoubtful, judgeSettings, spellFinding } from "./settings.ts";
import { dependsOnUnused, describeUnused } from "./unused.ts";

const STEPS: readonly DialStep[] = ["name", "tcp", "tls", "versions", "login"];

/** What all tries showed. */
export interface DialResult {
  found: Described[];
  status: Status;
  settingsStatus?: Status | undefined;
  /** What kwire saw, if it reached no cluster and no finding counts as a problem. */
  observation?: string | undefined;
  /** `unproven` if the application may connect in another way than kwire did. */
  allows: Gap["allows"];
  notChecked: string[];
}

/** Sums up the tries, which are in the order of their start. */
export function resultOf(all: readonly DialOutcome[], setup: DialSetup, user: string | undefined): DialResult {
  const outcomes = lastOfEach(all);
  const hasWorked = setup.dialect !== "flags" && outcomes.some(({ end }) => end.kind === "joined");
  const flaws = judgeSettings(setup.file, hasWorked);
  const failures = findingsOf(outcomes, setup, user).map((finding) => spellFinding(finding, setup.file));
  return {
    found: [...failures, ...flaws],
    settingsStatus: describeReading(setup, flaws, hasWorked),
    observation: describeObservation(outcomes, failures),
    allows: setup.file && isDoubtful(setup.file) ? "unproven" : "clean",
    status: { part: "Connection", ...statusOf(outcomes, setup, user) },
    notChecked: [...notCheckedOf(outcomes, setup), ...describeUnused(setup)],
  };
}

function describeObservation(outcomes: readonly DialOutcome[], failures: readonly Described[]): string | undefined {
  const blocked = outcomes.filter(({ end }) => end.kind === "cannot-log-in");
  if (blocked.length > 0) return `Kafka responds at ${placeOf(blocked)}, but kwire didn't log in`;
  // A refused login says more than another bootstrap address that is down.
  const furthest = outcomes.find(isSound) ?? outcomes.find(({ end }) => end.kind === "failed");
  const failure = furthest && failures.find(({ subjects }) => subjects.includes(addressOf(furthest)));
  if (!failure) return undefined;
  const summary = failure.summary.replace(/^[A-Z](?=[a-z ])/, (letter) => letter.toLowerCase());
  return summary.includes("tested settings") ? failure.summary : `With the tested settings, ${summary}`;
}

/** Keeps one try for each bootstrap address and node: the last one that came to a result. */
function lastOfEach(all: readonly DialOutcome[]): DialOutcome[] {
  const last = new Map<string | number, DialOutcome>();
  for (const outcome of all) {
    const key = outcome.nodeId ?? outcome.endpoint.text;
    const hasResult = outcome.end.kind === "joined" || outcome.end.kind === "failed";
    const before = last.get(key);
    // A failed login explains why the later ones were held back.
    const isFailedLogin = before?.end.kind === "failed" && isSound(before);
    if (!before || (hasResult && !isFailedLogin)) last.set(key, outcome);
  }
  return [...last.values()].sort((a, b) => (a.nodeId ?? -1) - (b.nodeId ?? -1));
}

function statusOf(outcomes: readonly DialOutcome[], setup: DialSetup, user: string | undefined): Omit<Status, "part"> {
  const bootstrap = outcomes.filter(({ nodeId }) => nodeId === undefined);
  const joined = bootstrap.find(({ end }) => end.kind === "joined");
  if (joined) {
    const text = securityOf(joined, setup, user);
    const missing = outcomes.filter(({ nodeId, end }) => nodeId !== undefined && end.kind !== "joined");
    const failed = missing.filter((one) => one.end.kind === "failed" && !mayOnlyStopKwire(one));
    if (failed.length > 0) return { result: "failed", text: `${text}, but not to ${brokersOf(failed)}` };
    if (missing.length > 0) return { result: "unknown", text: `${text}; ${brokersOf(missing)} not checked` };
    return { result: "ok", text };
  }
  const blocked = bootstrap.find(({ end }) => end.kind === "cannot-log-in");
  if (blocked) {
    const text = `${stepsBefore("login", blocked)} worked, and the broker offers ${setup.mechanism}`;
    return { result: "unknown", text: `${text}; ${explainNoLogin(setup)}` };
  }
  const failures = bootstrap.flatMap((outcome) => (outcome.end.kind === "failed" ? { outcome, ...outcome.end } : []));
  const furthest = failures.sort((a, b) => STEPS.indexOf(b.step) - STEPS.indexOf(a.step))[0];
  const isOpen = bootstrap.some(({ end }) => end.kind === "aborted") && !bootstrap.some(isSound);
  if (!furthest || isOpen) return { result: "unknown", text: "stopped before a broker was reached" };
  const { outcome, obstacles } = furthest;
  const isTls = obstacles[0]?.kind === "client-certificate" || obstacles[0]?.kind === "tls-missing";
  const step = isTls ? "tls" : furthest.step;
  const isAtMetadata = step === "login" && !setup.mechanism && obstacles[0]?.kind !== "login-missing";
  const failure =
    obstacles[0]?.kind === "controller"
      ? "the port is a controller's"
      : `${isAtMetadata ? "Metadata" : nameOf(step)} failed`;
  const worked = stepsBefore(step, outcome);
  return {
    result: dependsOnUnused(outcome, setup) || mayOnlyStopKwire(outcome) ? "unknown" : "failed",
    text: worked ? `${worked} worked; ${failure}` : failure,
  };
}

function securityOf(
  { tlsVersion, wantsCertificate }: DialOutcome,
  { mechanism, tls }: DialSetup,
  user: string | undefined,
): string {
  const transport = `${tlsVersion ?? "plaintext"}${tls?.insecure ? " (certificate not verified)" : ""}`;
  if (mechanism) return `${transport}, ${user === undefined ? "" : `as ${quoted(user)} `}with ${mechanism}`;
  if (user !== undefined && !wantsCertificate)
    return `${transport}, as \`ANONYMOUS\`: the listener didn't ask for your certificate (ssl.client.auth)`;
  return `${transport}, ${user === undefined ? "without a login" : `with the certificate of ${quoted(user)}`}`;
}

/** Lists the steps that a try has passed. Empty if none. */
function stepsBefore(step: DialStep, { endpoint, tlsVersion }: DialOutcome): string {
  const passed = STEPS.slice(0, STEPS.indexOf(step)).flatMap((one) => {
    if (one === "name" && isIP(endpoint.address)) return [];
    return one === "tls" ? (tlsVersion ?? []) : nameOf(one);
  });
  return passed.length > 0 ? listed(passed) : "";
}

function nameOf(step: DialStep): string {
  return { name: "DNS", tcp: "TCP", tls: "TLS", versions: "ApiVersions", login: "the login" }[step];
}

function brokersOf(tries: readonly DialOutcome[]): string {
  return `broker${tries.length > 1 ? "s" : ""} ${listed(tries.map(({ nodeId }) => nodeId))}`;
}

function explainNoLogin({ foreignLogin, withheld }: DialSetup): string {
  if (!withheld) return `kwire can't log in with ${foreignLogin}`;
  return describeWithheldLogin({ ...withheld, source: quoted(withheld.source) });
}

function notCheckedOf(outcomes: readonly DialOutcome[], setup: DialSetup): string[] {
  const lines: string[] = [];
  for (const isNode of [false, true]) {
    const endedAs = (kind: DialOutcome["end"]["kind"]): DialOutcome[] =>
      outcomes.filter(({ nodeId, end }) => end.kind === kind && (nodeId !== undefined) === isNode);
    const [held, aborted] = [endedAs("held"), endedAs("aborted")];
    if (held.length > 0) lines.push(`The login at ${placeOf(held)}: kwire stops after one failed login.`);
    if (aborted.length > 0) lines.push(`The connection to ${placeOf(aborted)}: kwire was stopped.`);
  }
  const tokenHint = setup.mechanism === "OAUTHBEARER" ? " Get a token yourself, and add `--token-file FILE`." : "";
  const remedy = setup.withheld ? ` ${WITHHELD_HINTS[setup.withheld.reason]}` : tokenHint;
  if (outcomes.some(({ end }) => end.kind === "cannot-log-in"))
    lines.push(`The login, and all that comes after it: ${explainNoLogin(setup)}.${remedy}`);
  return lines;
}
