import { defaultCatalog } from "../../core/catalog/index.ts";
import { apiKeys, encodeToken, errorCodes, responses } from "../../core/messages/index.ts";
import { decodeRequest, encodeFrame } from "../../core/protocol/index.ts";
import { Reader } from "../../core/wire/index.ts";
import { ADMIN_HANDLERS } from "./apis/admin.ts";
import { CLASSIC_GROUP_HANDLERS } from "./apis/classic-groups.ts";
import { CONSUMER_GROUP_HANDLERS } from "./apis/consumer-groups.ts";
import { CREATE_TOPICS_HANDLERS } from "./apis/create-topics.ts";
import { DISCOVERY_HANDLERS, getVersions, listApis } from "./apis/discovery.ts";
import { FETCH_HANDLERS } from "./apis/fetch.ts";
import { LOGIN_HANDLERS, logIn } from "./apis/login.ts";
import { OFFSET_HANDLERS } from "./apis/offsets.ts";
import { PRODUCE_HANDLERS } from "./apis/produce.ts";
import { TRANSACTION_HANDLERS } from "./apis/transactions.ts";
import { fitToVersion, type OfferedApi, UNKNOWN_TAGS } from "./bodies.ts";
import type { NodeCall } from "./call.ts";
import type { ScriptedCluster } from "./cluster.ts";
import { findExceededLimit } from "./default-limits.ts";
import type { Handlers } from "./handlers.ts";
import { findInvalidField } from "./invalid-fields.ts";

const HANDLERS: Handlers<OfferedApi> = {
  ...DISCOVERY_HANDLERS,
  ...ADMIN_HANDLERS,
  ...CREATE_TOPICS_HANDLERS,
  ...LOGIN_HANDLERS,
  ...PRODUCE_HANDLERS,
  ...TRANSACTION_HANDLERS,
  ...FETCH_HANDLERS,
  ...OFFSET_HANDLERS,
  ...CLASSIC_GROUP_HANDLERS,
  ...CONSUMER_GROUP_HANDLERS,
};
/** A size, an API key, a version and a correlation ID. */
const SHORTEST_REQUEST = 12;
const MAX_NODES = 50_000;

/** Handles a request, and returns the response's frame. Without one, the call has a refusal, or a fault dropped it. */
export async function respond(cluster: ScriptedCluster, call: NodeCall): Promise<Uint8Array | undefined> {
  const { requestBytes, connection } = call;
  if (connection.login === "token")
    return logIn(cluster, requestBytes.subarray(4), call) ? encodeToken(new Uint8Array()) : refuse(call, "no-login");
  call.api = "A frame";
  if (requestBytes.length < SHORTEST_REQUEST) return refuse(call, "malformed");
  const header = new Reader(requestBytes, 4);
  const [apiKey, version, correlationId] = [header.int16(), header.int16(), header.int32()];
  call.api = defaultCatalog().findApi(apiKey)?.name ?? `API ${apiKey}`;
  call.version = version;
  if (!listApis(cluster).includes(call.api as OfferedApi)) return refuse(call, "api");
  const offered = getVersions(cluster, call.api as OfferedApi);
  if (version < offered.minVersion || version > offered.maxVersion) {
    // A client may know a version that the cluster only pretends to have, but not the last of those.
    const isPretended =
      version > offered.maxVersion && version < offered.maxVersion + (cluster.options.extraVersions ?? 0);
    call.offeredVersions = `v${offered.minVersion} to v${offered.maxVersion}${version < offered.minVersion && !cluster.options.minVersions ? ", because Kafka 4.0 removed the older versions" : ""}`;
    if (apiKey !== apiKeys.ApiVersions) return refuse(call, isPretended ? "api" : "version");
    const errorCode = errorCodes.UNSUPPORTED_VERSION;
    call.addLine(undefined, "", errorCode);
    return responses.ApiVersions(0).encodeFrame({ correlationId }, { errorCode, apiKeys: [{ apiKey, ...offered }] });
  }
  call.decoded = decodeRequest(defaultCatalog(), requestBytes, { maxNodes: MAX_NODES });
  // Kafka ignores bytes after the end of a request.
  if (call.decoded.error && call.decoded.error.code !== "leftover") return refuse(call, "malformed");
  const needsLogin = !(call.api in LOGIN_HANDLERS) && apiKey !== apiKeys.ApiVersions;
  if (needsLogin && connection.login !== "done") return refuse(call, "no-login");
  if (needsLogin && call.requestedAt > connection.expiresAt) return refuse(call, "expired");
  const { schedule } = cluster.script;
  if (schedule && !(await schedule.admit(call))) return undefined;
  return encodeResponse(await handle(cluster, call), call, correlationId);
}

function refuse(call: NodeCall, refusal: NodeCall["refusal"]): undefined {
  call.refusal = refusal;
  call.delivery = "close";
  return undefined;
}

async function handle(cluster: ScriptedCluster, call: NodeCall): Promise<object> {
  const request = call.decoded!.body;
  const invalidField = findInvalidField(call);
  if (invalidField) call.validationError = call.refuseField(invalidField);
  else call.exceededLimit = findExceededLimit(call);
  if (call.exceededLimit && !cluster.options.hasRaisedLimits) call.validationError = call.exceededLimit.errorCode;
  await Promise.all(cluster.script.trigger("before", call.api, call, request));
  const response = await HANDLERS[call.api as OfferedApi](cluster, request as never, call);
  await Promise.all(cluster.script.trigger("after", call.api, call, response));
  await cluster.script.schedule?.changeResponse(call, response);
  if (call.lines.length === 0 && "errorCode" in response && response.errorCode)
    call.addLine(undefined, "", response.errorCode);
  return response;
}

function encodeResponse(
  response: object,
  { decoded, version, unknownTags }: NodeCall,
  correlationId: number,
): Uint8Array {
  const { api } = decoded!;
  const { struct } = defaultCatalog().bodyLayout(api, "response", version);
  const header = { correlationId, ...(unknownTags === "header" && UNKNOWN_TAGS) };
  const body = fitToVersion(struct, response, unknownTags === "body");
  return encodeFrame(defaultCatalog(), { api, direction: "response", version, header, body });
}
