import type { X509Certificate } from "node:crypto";
import type { LoginRefusal, TokenClaims, TokenError } from "../../live/client/index.ts";
import { isAcceptedByJava, type Weakness } from "../../live/net/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";

/** The steps to a broker, in their order. */
export type DialStep = "name" | "tcp" | "tls" | "versions" | "login";

/** The address leads to no broker. */
export type NetworkObstacle =
  | { kind: "invalid-address" | "refused" | "controller" }
  /** `isUnknown` means that DNS responded. */
  | { kind: "unresolved"; isUnknown: boolean }
  | { kind: "unroutable"; problem: string }
  | { kind: "silent"; step: DialStep }
  | { kind: "closed"; step: DialStep; problem: string }
  | { kind: "foreign"; what: string; hasTls: boolean };

/** TLS fails. A chain starts with the broker's own certificate. */
export type TlsObstacle =
  | { kind: "tls-missing" | "tls-unexpected" }
  | { kind: "untrusted"; chain: X509Certificate[]; problem: string | undefined }
  | { kind: "wrong-name"; certificate: X509Certificate }
  | { kind: "expired"; certificate: X509Certificate }
  | { kind: "weak"; weaknesses: Weakness[] }
  | { kind: "client-certificate" | "handshake"; alert: string };

/** The login fails. */
export type LoginObstacle =
  | { kind: "login-missing" | "wrong-mechanism"; offered: string[] }
  | { kind: "login-unexpected" }
  | { kind: "no-token"; error: TokenError }
  | { kind: "login-refused"; refusal: LoginRefusal; claims: TokenClaims | undefined }
  | { kind: "login-broken"; problem: string };

/** A fact that keeps a client from using an address. */
export type Obstacle = NetworkObstacle | TlsObstacle | LoginObstacle;

/** How a try ended. */
export type DialEnd =
  | { kind: "joined" | "aborted" }
  /** All steps before the credentials worked. `spare`: another bootstrap address was faster. `held`: a login failed elsewhere. */
  | { kind: "spare" | "held" | "cannot-log-in" }
  /** The first obstacle is that of the step. The others would come next. */
  | { kind: "failed"; step: DialStep; obstacles: Obstacle[] };

/** What one try showed. */
export interface DialOutcome {
  endpoint: Endpoint;
  /** Undefined for a bootstrap address. */
  nodeId: number | undefined;
  /** Such as `TLS 1.3`, if the handshake worked. */
  tlsVersion: string | undefined;
  /** Whether the listener asked for a client certificate. */
  wantsCertificate?: boolean | undefined;
  end: DialEnd;
}

/** Whether all steps before the credentials worked. */
export function isSound({ end }: DialOutcome): boolean {
  if (end.kind !== "failed") return end.kind !== "aborted";
  return end.obstacles.some(({ kind }) => kind === "no-token" || kind === "login-refused" || kind === "login-broken");
}

/** Whether a try only failed at certificates that the application may accept. kwire doesn't see a token endpoint's. */
export function mayOnlyStopKwire({ end }: DialOutcome): boolean {
  const isTolerable = (obstacle: Obstacle): boolean =>
    obstacle.kind === "weak"
      ? isAcceptedByJava(obstacle.weaknesses)
      : obstacle.kind === "no-token" && obstacle.error.kind === "weak";
  return end.kind === "failed" && end.obstacles.every(isTolerable);
}
