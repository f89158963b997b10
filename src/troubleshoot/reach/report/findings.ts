import { groupsOf, type Some } from "../../../core/collections/index.ts";
import { lacksTokenSwitch } from "../../../live/client/index.ts";
import { type Described, describedAs, NO_PICTURE } from "../../diagnosis/index.ts";
import { type DialOutcome, isSound, mayOnlyStopKwire, type Obstacle } from "../obstacle.ts";
import type { DialSetup } from "../setup.ts";
import { addressOf, type DialScene, type ObstacleAccount, placeOf } from "./account.ts";
import { protocolLines, TOKEN_SWITCH_LINES } from "./lines.ts";
import { loginAccount } from "./login.ts";
import { addressSetting, networkAccount } from "./network.ts";
import { tlsAccount } from "./tls.ts";
import { dependsOnUnused, toUnprovenNote } from "./unused.ts";

/** If the settings work at the bootstrap address, these mean that a broker advertises another kind of listener. */
const MISMATCHES: readonly Obstacle["kind"][] = [
  "tls-missing",
  "tls-unexpected",
  "login-missing",
  "login-unexpected",
  "wrong-mechanism",
];

/** Makes one finding of the tries that failed for the same cause. */
export function findingsOf(outcomes: readonly DialOutcome[], setup: DialSetup, user: string | undefined): Described[] {
  const joined = outcomes.find(({ end }) => end.kind === "joined");
  const sound = outcomes.filter((one) => one.nodeId === undefined && isSound(one));
  const failed = outcomes.filter(({ end }) => end.kind === "failed");
  const found = [...groupsOf(failed, causeOf)].map((tries: Some<DialOutcome>) => {
    const isAdvertised = tries[0].nodeId !== undefined;
    const scene = { tries, setup, user, isAdvertised, joinedAt: joined && addressOf(joined), place: placeOf(tries) };
    const finding = findingOf(scene, sound);
    if (mayOnlyStopKwire(tries[0])) return { ...finding, isNote: true };
    return dependsOnUnused(tries[0], setup) ? toUnprovenNote(finding) : finding;
  });
  return [...found, ...unusedEndpoint(setup)];
}

/** @param sound the bootstrap addresses that fit the settings */
function findingOf(scene: DialScene, sound: readonly DialOutcome[]): Described {
  const { tries, setup, isAdvertised } = scene;
  const obstacles = obstaclesOf(tries[0]);
  const accounts = obstacles.map((obstacle) => accountOf(obstacle, scene));
  const [first, ...later] = accounts as Some<ObstacleAccount>;
  const finding = describedAs(
    { id: first.id },
    {
      summary: first.summary,
      subjects: [...new Set(tries.map(addressOf))],
      details: [...first.details, ...later.flatMap((one) => [`Also: ${shortSummary(one, scene)}.`, ...one.details])],
      fix: accounts.map(({ fix }) => fix).join(" "),
      evidence: [],
      picture: NO_PICTURE,
    },
  );
  if (!isAdvertised && sound.length > 0 && !isSound(tries[0]))
    return {
      ...finding,
      isNote: true,
      details: [...finding.details, "Another bootstrap address works, so clients only take longer to start."],
      fix: `Fix this problem, or remove the address from ${addressSetting(scene)}.`,
    };
  if (isAdvertised && obstacles.some(({ kind }) => MISMATCHES.includes(kind)))
    return {
      ...finding,
      details: [
        ...finding.details,
        "Your settings work at the bootstrap address, so this address leads to another kind of listener.",
      ],
      fix: "Check that `advertised.listeners` on the broker has this listener's own port, and that the listener is the same on all brokers.",
    };
  const settings = [...protocolLines(obstacles, setup), ...accounts.flatMap((one) => one.settings ?? [])];
  return settings.length > 0 ? { ...finding, settings } : finding;
}

/** Leaves out the address, which the finding's summary already has. */
function shortSummary({ summary }: ObstacleAccount, { place }: DialScene): string {
  return summary.replace(` at ${place}`, "").replace(` of ${place}`, "");
}

function accountOf(obstacle: Obstacle, scene: DialScene): ObstacleAccount {
  switch (obstacle.kind) {
    case "tls-missing":
    case "tls-unexpected":
    case "untrusted":
    case "wrong-name":
    case "expired":
    case "weak":
    case "client-certificate":
    case "handshake":
      return tlsAccount(obstacle, scene);
    case "login-missing":
    case "login-unexpected":
    case "wrong-mechanism":
    case "no-token":
    case "login-refused":
    case "login-broken":
      return loginAccount(obstacle, scene);
    default:
      return networkAccount(obstacle, scene);
  }
}

function obstaclesOf({ end }: DialOutcome): Obstacle[] {
  return end.kind === "failed" ? end.obstacles : [];
}

/** Each broker has its own certificate, so only the part of it that is wrong counts. */
function causeOf(outcome: DialOutcome): string {
  const causes = obstaclesOf(outcome).map((obstacle) => {
    if (obstacle.kind === "untrusted") return [obstacle.kind, obstacle.chain[0]!.issuer, obstacle.problem];
    if (obstacle.kind === "expired") return [obstacle.kind, obstacle.certificate.validTo.replace(/ \d+:\d+:\d+/, "")];
    if (obstacle.kind === "weak") return obstacle.weaknesses.map((weakness) => ({ ...weakness, subject: "" }));
    return obstacle.kind === "wrong-name" ? obstacle.kind : obstacle;
  });
  return JSON.stringify([outcome.nodeId === undefined, causes]);
}

/** kwire uses a token endpoint in any case, so its own login would hide this mistake. */
function unusedEndpoint({ file, login, dialect }: DialSetup): Described[] {
  const hasEndpoint = login?.mechanism === "OAUTHBEARER" && typeof login.token !== "string";
  if (!file || !hasEndpoint || dialect === "flags" || !lacksTokenSwitch(file)) return [];
  const description = {
    summary: "The file has a token endpoint, but not the setting that makes a client use it",
    subjects: [],
    details: ["kwire uses the endpoint anyway. Your client doesn't, unless its code adds the setting."],
    fix: "Add the setting.",
    settings: TOKEN_SWITCH_LINES[dialect],
    evidence: [],
    picture: NO_PICTURE,
  };
  return [describedAs({ id: "token-failed" }, description)];
}
