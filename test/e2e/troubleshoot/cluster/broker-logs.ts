import { readFileSync } from "node:fs";
import { join } from "node:path";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { type ApiName, type RequestCodec, requests } from "../../../../src/core/messages/index.ts";
import { effectOf, outgoingOf } from "../../../../src/live/client/index.ts";
import type { Cluster } from "../../kafka/cluster.ts";
import { NODES } from "./secured-cluster.ts";

/** A request as a broker has decoded it. */
export interface LoggedRequest {
  api: ApiName;
  version: number;
  clientId: string;
  user: string;
  body: Record<string, unknown>;
}

/** The fields that decide whether a request only reads. The log writes others, such as IDs, in formats of its own. */
const DECIDING_FIELDS = ["allowAutoTopicCreation", "replicaId", "replicaState", "sessionId", "sessionEpoch"];

function linesOf({ directory }: Cluster, file: string): string[] {
  // The broker may be writing the last line.
  return NODES.flatMap((node) =>
    readFileSync(join(directory, `${node}/${file}`), "utf8")
      .split("\n")
      .slice(0, -1),
  );
}

/** Returns kwire's requests: all on the SASL listeners, except those of Kafka's tools. Logins aren't in this log. */
export function probeRequests(cluster: Cluster): LoggedRequest[] {
  return linesOf(cluster, "requests.log")
    .filter((line) => line.includes('"listener":"SASL"'))
    .map((line) => JSON.parse(line.slice(line.indexOf("{"))))
    .filter(({ requestHeader }) => !requestHeader.clientId.startsWith("adminclient-"))
    .map(({ requestHeader, request, principal }) => ({
      api: defaultCatalog().api(requestHeader.requestApiKey).name as ApiName,
      version: requestHeader.requestApiVersion,
      clientId: requestHeader.clientId,
      user: principal.replace("User:", ""),
      body: request,
    }));
}

/** Returns why `kwire send` would refuse the request without `--allow-changes`, if it would. */
export function effectOfLogged({ api, version, body }: LoggedRequest): string | undefined {
  const fields = Object.fromEntries(Object.entries(body).filter(([name]) => DECIDING_FIELDS.includes(name)));
  if (api === "Metadata") fields.topics = (body.topics as unknown[] | null)?.map(() => ({ name: "any" })) ?? null;
  const codecOf = requests[api] as (version: number) => RequestCodec<object, object>;
  return effectOf(outgoingOf(codecOf(version).encodeFrame({ correlationId: 1, clientId: "" }, fields)));
}

/** Counts the logins that the brokers have refused for a wrong password. */
export function refusedLogins(cluster: Cluster): number {
  return linesOf(cluster, "broker.log").filter((line) => /Failed authentication.*invalid credentials/.test(line))
    .length;
}
