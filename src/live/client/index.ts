/** One connection to a real broker: TLS, login, versions, and which requests may be sent. @module */

export { parseAddress } from "../net/index.ts";
export { type ApiVersionsBody, askVersions, commonVersions, SOFTWARE } from "./ask-versions.ts";
export { Channel, ChannelError } from "./channel.ts";
export { ConfigFile } from "./config/config-file.ts";
export { saslUserOf } from "./config/config-login.ts";
export { tlsOfSection } from "./config/config-tls.ts";
export { type BrokerConnection, connect } from "./connect.ts";
export { explainMissing } from "./explain-missing.ts";
export type { LoginParts } from "./login.ts";
export { checkCorrelation, decodeResponse, type Outgoing, outgoingOf, requestName, splitRequests } from "./outgoing.ts";
export { checkReadOnly, effectOf } from "./read-only.ts";
export { routeOf } from "./route.ts";
export { readSmallFile, readText } from "./small-files.ts";
export { type Reached, surveyBrokers } from "./survey.ts";
export { type BrokerOptions, type BrokerTarget, explainClose, openChannel, pinTarget, targetOf } from "./target.ts";
export { readPem, readTrust } from "./tls-files.ts";
