/** One connection to a real broker: TLS, login, versions, and which requests may be sent. @module */

export { parseAddress } from "../net/index.ts";
export {
  type ApiVersionsBody,
  askVersions,
  brokerError,
  commonVersions,
  inOneLine,
  openWithVersions,
  SOFTWARE,
} from "./ask-versions.ts";
export { Channel, ChannelError } from "./channel.ts";
export type { ConfigChoice } from "./config/application/application.ts";
export { createExpander } from "./config/application/placeholders.ts";
export { CONNECTION_KEY } from "./config/client-keys.ts";
export { ConfigFile } from "./config/config-file.ts";
export { jaasOf, LOGIN_MODULES, saslUserOf } from "./config/config-login.ts";
export { handlerOf, KAFKA_HANDLER, lacksTokenSwitch, TOKEN_URL, tokenSourceOf } from "./config/config-oauth.ts";
export { protocolOf } from "./config/config-servers.ts";
export { tlsOfSection } from "./config/config-tls.ts";
export { openConfig } from "./config/open-config.ts";
export { readNumber, type SettingFlaw } from "./config/validation/flaw.ts";
export { validateConfig } from "./config/validation/validate.ts";
export { describeWithheldLogin, WITHHELD_HINTS, type WithheldLogin } from "./config/withheld-login.ts";
export { type BrokerConnection, connect } from "./connect.ts";
export { explainMissing } from "./explain-missing.ts";
export {
  authenticate,
  isVariable,
  type Login,
  type LoginParts,
  LoginRefusal,
  loginOf,
  offeredMechanisms,
  proposeMechanism,
  secretOf,
} from "./login.ts";
export { claimsOf, type TokenClaims, TokenError } from "./oauth/token.ts";
export {
  checkCorrelation,
  decodeResponse,
  isFallback,
  type Outgoing,
  outgoingOf,
  requestName,
  splitRequests,
} from "./outgoing.ts";
export { checkReadOnly, effectOf, effectOfBody } from "./read-only.ts";
export { canReset, findResets, type Reset } from "./resets.ts";
export { routeOf } from "./route.ts";
export { readSmallFile, readText } from "./small-files.ts";
export {
  type BrokerOptions,
  type BrokerTarget,
  draftOf,
  explainClose,
  openChannel,
  pinTarget,
  targetOf,
} from "./target.ts";
export { readPem, readTrust } from "./tls-files.ts";
