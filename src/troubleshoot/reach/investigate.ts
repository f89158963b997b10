import { recognizeForeign } from "../../core/conversation/index.ts";
import { ChannelError, inOneLine } from "../../live/client/index.ts";
import { ConnectError, describeSocketError, startsLikeTls, type TlsSettings } from "../../live/net/index.ts";
import { faultsOfChain, NO_CODE } from "./certificates.ts";
import type { Greeter, Greeting, NotGreeted } from "./greet.ts";
import { checkListener, isController } from "./listener.ts";
import type { Obstacle } from "./obstacle.ts";
import type { DialSetup } from "./setup.ts";

const ALERT = /^ERR_SSL_.*?(?:ALERT|TLSV1(?=_UNRECOGNIZED))_(\w+)$/;
const CERTIFICATE_ALERT = /certificate|unknown_ca/;

/** Finds out why a connection failed before the login. It may connect again with one thing changed, without credentials. */
export async function investigate(greeter: Greeter, failed: NotGreeted, setup: DialSetup): Promise<Obstacle[]> {
  const { step, code, error } = failed;
  if (step === "name") return [{ kind: "unresolved", isUnknown: code === "ENOTFOUND" }];
  if (step === "tcp") {
    if (code === "ECONNREFUSED") return [{ kind: "refused" }];
    if (code === "ETIMEDOUT" || code === "ECONNRESET") return [breakOf(failed)];
    return [{ kind: "unroutable", problem: inOneLine(describeSocketError(error.cause)) }];
  }
  const known = foreignOf(failed) ?? alertOf(failed);
  if (known) return [known];
  if (!setup.tls) return tryWithTls(greeter, failed, setup);
  if (step === "versions") return [breakOf(failed)];
  if (failed.chain.length === 0) return tryWithoutTls(greeter, failed, setup);
  const reason = code === NO_CODE ? (error.cause as Error).message : code;
  const faults = faultsOfChain(failed.chain, reason, greeter.endpoint.address, setup.tls);
  const tls = anonymous(setup.tls);
  return lookBehind(faults.length > 0 ? faults : [breakOf(failed)], greeter, await greeter.greet(tls), tls, setup);
}

async function tryWithTls(greeter: Greeter, failed: NotGreeted, setup: DialSetup): Promise<Obstacle[]> {
  const tls = anonymous(setup.dormantTls);
  const other = await greeter.greet(tls);
  const hasAlert = !other.channel && alertOf(other);
  if (!other.tlsVersion && !hasAlert && !startsLikeTls(receivedOf(failed))) return [breakOf(failed)];
  const { chain, certificateCode } = other;
  const host = greeter.endpoint.address;
  const faults = certificateCode ? faultsOfChain(chain, certificateCode, host, setup.dormantTls) : [];
  return lookBehind([{ kind: "tls-missing" }, ...faults], greeter, other, tls, setup);
}

async function tryWithoutTls(greeter: Greeter, failed: NotGreeted, setup: DialSetup): Promise<Obstacle[]> {
  const other = await greeter.greet(undefined);
  if (other.channel) return lookBehind([{ kind: "tls-unexpected" }], greeter, other, undefined, setup);
  return [foreignOf(other) ?? breakOf(failed)];
}

/** Adds what a client would meet after these obstacles. If the port isn't a broker's, they don't matter. */
async function lookBehind(
  first: Obstacle[],
  greeter: Greeter,
  other: Greeting,
  tls: TlsSettings | undefined,
  { mechanism, certificate }: DialSetup,
): Promise<Obstacle[]> {
  if (!other.channel) {
    const foreign = foreignOf(other);
    if (foreign) return [foreign];
    // This connection had no certificate, so it says nothing about the user's.
    const alert = certificate ? undefined : alertOf(other);
    return alert ? [...first, alert] : first;
  }
  if (isController(other.versions)) return [{ kind: "controller" }];
  const next = await checkListener(greeter, other, tls, mechanism);
  return next && next.kind !== "closed" && next.kind !== "silent" ? [...first, next] : first;
}

/** Returns settings that accept any certificate, and so must have none of their own. */
function anonymous({ ca, needsRoot, crl, anyHost, serverName }: TlsSettings): TlsSettings {
  return { ca, needsRoot, crl, anyHost, serverName, insecure: true };
}

function foreignOf(failed: NotGreeted): Obstacle | undefined {
  const received = receivedOf(failed);
  if (received.length < 4 || startsLikeTls(received)) return undefined;
  const isFrame = received[0] === 0 && received[1]! < 0x10;
  const what = recognizeForeign(received)?.what ?? (isFrame ? undefined : "bytes of another protocol");
  return what === undefined ? undefined : { kind: "foreign", what, hasTls: Boolean(failed.tlsVersion) };
}

/** In TLS 1.3, the alert for a client certificate comes after the handshake, in place of the first response. */
function alertOf({ code }: NotGreeted): Obstacle | undefined {
  const alert = ALERT.exec(code)?.[1]?.toLowerCase();
  if (!alert) return undefined;
  return { kind: CERTIFICATE_ALERT.test(alert) ? "client-certificate" : "handshake", alert };
}

function breakOf({ step, code, error }: NotGreeted): Obstacle {
  const isSilent = error instanceof ChannelError ? error.kind === "silent" : code === "ETIMEDOUT";
  if (isSilent) return { kind: "silent", step };
  const problem = error instanceof ConnectError ? describeSocketError(error.cause) : error.reason;
  return { kind: "closed", step, problem: inOneLine(problem) };
}

function receivedOf({ error }: NotGreeted): Uint8Array {
  return error instanceof ChannelError ? error.received : new Uint8Array();
}
