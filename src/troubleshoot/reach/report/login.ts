import { listed, named, quoted } from "../../../core/text/index.ts";
import {
  inOneLine,
  isVariable,
  type LoginRefusal,
  type TokenClaims,
  type TokenError,
} from "../../../live/client/index.ts";
import { cited } from "../../diagnosis/index.ts";
import type { LoginObstacle } from "../obstacle.ts";
import type { DialSetup } from "../setup.ts";
import { type DialScene, dateOf, type ObstacleAccount } from "./account.ts";
import { closestMechanism, hasPassword, loginLines, mechanismKeyOf } from "./lines.ts";

const NO_MORE_LOGINS = "kwire tried no other login after this failure.";

/** Describes a failure of the login. */
export function loginAccount(obstacle: LoginObstacle, scene: DialScene): ObstacleAccount {
  const { place, setup } = scene;
  const { mechanism = "", file, dialect } = setup;
  switch (obstacle.kind) {
    case "login-missing":
      return {
        id: "login-missing",
        summary: `The listener at ${place} needs a login, but your settings don't enable SASL`,
        details: [
          offerOf(obstacle.offered),
          !file?.application?.sections[0]?.protocolSource &&
            file?.keys.some((key) => key.startsWith("sasl.")) &&
            "The file has SASL settings. Clients ignore them unless `security.protocol` starts with `SASL_`.",
        ],
        ...loginFix(obstacle.offered, setup),
      };
    case "wrong-mechanism":
      return {
        id: "wrong-mechanism",
        summary: `The listener at ${place} doesn't offer the mechanism ${quoted(inOneLine(mechanism))}`,
        details: [
          offerOf(obstacle.offered),
          dialect !== "flags" &&
            !file!.keys.includes(mechanismKeyOf(file!)) &&
            "The file has no `sasl.mechanism`, and the default is Kerberos (GSSAPI).",
        ],
        ...loginFix(obstacle.offered, setup),
      };
    case "login-unexpected":
      return {
        id: "login-unexpected",
        summary: `The listener at ${place} doesn't use SASL, but your settings do`,
        details: ["The listener speaks Kafka, but doesn't accept SaslHandshake."],
        fix: `Use the port of a SASL listener, or ${dialect === "flags" ? "leave out the login" : "turn the login off"}.`,
      };
    case "no-token":
      return noToken(obstacle.error, setup);
    case "login-refused":
      return mechanism === "OAUTHBEARER"
        ? refusedToken(obstacle.refusal, obstacle.claims, scene)
        : refusedPassword(obstacle.refusal, scene);
    case "login-broken":
      return {
        id: "auth-failed",
        summary: `The login with ${mechanism} at ${place} ends without a result`,
        details: [`The error is ${cited(obstacle.problem)}.`, workedAt(scene), NO_MORE_LOGINS],
        fix: "Read the broker's log. The credentials may be wrong, or the broker may be unable to check them.",
      };
  }
}

function offerOf(offered: readonly string[]): string {
  return offered.length > 0
    ? `The listener offers ${offered.map(quoted).join(", ")}.`
    : "The listener lists no mechanism.";
}

function loginFix(offered: readonly string[], setup: DialSetup): Pick<ObstacleAccount, "fix" | "settings"> {
  const mechanism = closestMechanism(offered, setup);
  if (!mechanism) return { fix: "Ask the cluster's operator for the settings of this listener." };
  const choice = offered.length > 1 ? ", or with another of these mechanisms if your account uses it" : "";
  const fix = `Log in with ${mechanism}${choice}.`;
  if (mechanism !== "OAUTHBEARER" && !hasPassword(mechanism))
    return {
      fix: `${fix} This mechanism needs more settings: ask the cluster's operator.`,
      settings: loginLines(mechanism, setup),
    };
  if (setup.dialect !== "flags") return { fix, settings: loginLines(mechanism, setup) };
  const secret = hasPassword(mechanism) ? "--user USER --password-file FILE" : "--token-file FILE";
  return { fix: `${fix} Use \`--sasl ${mechanism} ${secret}\`.` };
}

function refusedPassword({ brokerText, round }: LoginRefusal, scene: DialScene): ObstacleAccount {
  const { mechanism, login, dialect } = scene.setup;
  const password = login && "password" in login ? login.password : "";
  const user = named("user", scene.user ?? "");
  const [userAt, passwordAt] = {
    java: ["`sasl.jaas.config`", "`sasl.jaas.config`"],
    kcat: ["`sasl.username`", "`sasl.password`"],
    flags: ["`--user`", "`--password-file` or `KWIRE_PASSWORD`"],
  }[dialect];
  const isScram = mechanism !== "PLAIN";
  // SCRAM's first message has only the user.
  const isUnknownUser = isScram && round === 1;
  const fixes = {
    elsewhere: "Give this broker the same users as the others.",
    unknown: `Correct the user in ${userAt}, or create its ${mechanism} credentials. Each SCRAM mechanism has its own credentials.`,
    wrong: isScram
      ? `Correct the password in ${passwordAt}.`
      : `Check the user, and the password in ${passwordAt}. The broker doesn't say which is wrong.`,
  };
  return {
    id: "auth-failed",
    summary: `The login of ${user} with ${mechanism} is refused at ${scene.place}`,
    details: [
      brokerText && `The broker says: ${cited(brokerText)}`,
      isUnknownUser &&
        `The broker refused the user name before it checked the password, so ${user} has no ${mechanism} credentials there.`,
      isScram && !isUnknownUser && "The broker accepted the user name, but refused the password.",
      isVariable(password) && "The password is a variable that nothing replaced. Declare it in `config.providers`.",
      /^(["']).*\1$|^\s|\s$/.test(password) &&
        "The password has quotes or spaces around it, which count as part of it.",
      /^[‘“„].*[’”“]$/.test(password) && "The password has curly quotes around it, which count as part of it.",
      workedAt(scene),
      NO_MORE_LOGINS,
    ],
    fix: scene.joinedAt ? fixes.elsewhere : isUnknownUser ? fixes.unknown : fixes.wrong,
  };
}

function refusedToken(
  { brokerText }: LoginRefusal,
  claims: TokenClaims | undefined,
  scene: DialScene,
): ObstacleAccount {
  const { subject, issuer, audience = [], expiresAt } = claims ?? {};
  const hasExpired = expiresAt !== undefined && expiresAt < Date.now();
  const contents = [
    issuer === undefined ? "no issuer" : named("issuer", issuer),
    audience.length === 0 ? "no audience" : named("audience", audience),
  ];
  return {
    id: "token-failed",
    summary: `The token${subject ? ` of ${quoted(subject)}` : ""} is refused at ${scene.place}`,
    details: [
      brokerText && `The broker says: ${cited(/"status":"(\w+)"/.exec(brokerText)?.[1] ?? brokerText)}`,
      claims ? `The token has ${listed(contents)}.` : "The token isn't a JSON Web Token, so kwire can't read it.",
      expiresAt !== undefined && `It ${hasExpired ? "expired on" : "is valid until"} ${dateOf(expiresAt)}.`,
      workedAt(scene),
      NO_MORE_LOGINS,
    ],
    fix: hasExpired
      ? "Get a new token. If this token is new, check the clocks."
      : "Compare the token with the broker's `sasl.oauthbearer.expected.issuer` and `sasl.oauthbearer.expected.audience`. The broker's log has the reason.",
  };
}

function noToken({ kind, problem, location = "" }: TokenError, { file }: DialSetup): ObstacleAccount {
  const fixes: Record<TokenError["kind"], string> = {
    unreachable: "Check `sasl.oauthbearer.token.endpoint.url`, and the network from this host to that endpoint.",
    untrusted: file?.isForKcat
      ? "Name the endpoint's CA in `https.ca.location`."
      : "Name the endpoint's CA in `sasl.jaas.config`, with the option `ssl.truststore.location=\"FILE\"`. The broker's trust store doesn't apply.",
    weak: "Replace the endpoint's certificate, or lower the security level. Your application may accept it as it is.",
    busy: "The endpoint is overloaded or unavailable. Try again later.",
    refused: "Check the client ID, the secret and the scope.",
    unusable: "Check `sasl.oauthbearer.token.endpoint.url`, and what it leads to.",
  };
  return {
    id: "token-failed",
    summary: `kwire got no token from ${quoted(inOneLine(location))}`,
    details: [`The error is ${cited(problem)}.`],
    fix: fixes[kind],
  };
}

function workedAt({ joinedAt }: DialScene): string | undefined {
  return joinedAt && `The same login worked at ${quoted(joinedAt)}.`;
}
