/** Sockets and TLS: addresses, connecting, listening, certificates and key stores. @module */

export { isLoopback, isWildcard, parseAddress, parseAddresses, parseHostAndPort, plainAddress } from "./address.ts";
/** @internal Its type needs @types/node. */
export { connect } from "./connect.ts";
export { ConnectError, type ConnectProgress } from "./connect-error.ts";
export { distinguishedName } from "./distinguished-name.ts";
/** @internal Their types need @types/node. */
export { type ListenOptions, listen, type OpenPort } from "./listen.ts";
/** @internal Its type needs @types/node. */
export { certificatesOf } from "./parse-certificates.ts";
export { cleanPem, type PemKind } from "./pem.ts";
export { describeSocketError, isUntrusted, socketFailureOf, timeoutError } from "./socket-error.ts";
export { startsLikeTls } from "./starts-like-tls.ts";
export type { Identity } from "./stores/key-store.ts";
export { identityOfStore, isStore, trustOfStore } from "./stores/open-store.ts";
export type { TlsSettings } from "./tls-settings.ts";
/** @internal Their types need @types/node. */
export { contextOf, secureOptionsOf } from "./tls-settings.ts";
export { describeWeakness, describeWeaknessFix } from "./weakness-texts.ts";
/** @internal Its type needs @types/node. */
export { isAcceptedByJava, isWeaknessReason, type Weakness, weaknessesOf } from "./weaknesses.ts";
