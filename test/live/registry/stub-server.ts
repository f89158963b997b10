// The routes of Confluent's Schema Registry that serializers and deserializers use.
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { setTimeout } from "node:timers/promises";
import type { StubOptions } from "./stub-registry.ts";

const [options] = (await once(process, "message")) as [StubOptions];
const { schemas = [], authorization, tls, delayMs = 0, failures = [], isOld, fixed } = options;
const requests: string[] = [];

const contextOf = ({ subject }: Record<string, unknown>): string => /^:(\.\w+):/.exec(String(subject))?.[1] ?? ".";

/** Takes the subject in any context, or else the default context. Confluent's `getSchemaKeyUsingContexts` does the same. */
function findById(id: string, subject: string | null): Record<string, unknown> | undefined {
  const all = schemas.filter((schema) => String(schema.id) === id);
  const own = all.find((schema) => String(schema.subject).replace(/^:.*:/, "") === subject);
  return own ?? all.find((schema) => contextOf(schema) === ".");
}

async function find(request: IncomingMessage): Promise<object | undefined> {
  const { pathname, searchParams } = new URL(request.url!, "http://stub");
  const [root, name, kind, number] = pathname.split("/").slice(1).map(decodeURIComponent);
  if (root === "contexts") return [...new Set(schemas.map(contextOf))];
  if (root === "schemas" && name === "guids") return schemas.find(({ guid }) => guid === kind);
  if (root === "schemas") {
    const schema = findById(kind!, searchParams.get("subject"));
    if (schema && number === "versions") return [{ subject: schema.subject, version: 1 }];
    return schema && isOld ? { ...schema, subject: undefined } : schema;
  }
  if (root !== "subjects") return undefined;
  const own = schemas.filter(({ subject }) => subject === name);
  if (request.method === "GET") return number === "latest" ? own.at(-1) : own[Number(number) - 1];
  const posted = (await json(request)) as Record<string, unknown>;
  const known = own.find(({ schema }) => schema === posted.schema);
  if (known || kind !== "versions") return known;
  schemas.push({ ...posted, id: schemas.length + 1, guid: randomUUID(), subject: name, version: own.length + 1 });
  return schemas.at(-1);
}

async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const send = (status: number, body: object): void =>
    void response
      .writeHead(status, { "Content-Type": "application/vnd.schemaregistry.v1+json" })
      .end(JSON.stringify(body));
  requests.push(`${request.method} ${request.url}`);
  await setTimeout(delayMs);
  if (failures.length > 0) return send(failures.shift()!, {});
  if (fixed) return void response.writeHead(fixed.status, fixed.headers).end(fixed.body);
  if (request.headers.authorization !== authorization) return send(401, { error_code: 401, message: "Unauthorized" });
  const found = await find(request);
  send(found ? 200 : 404, found ?? { error_code: 40403, message: "Schema not found" });
}

const server = (tls ? createTlsServer(tls, respond) : createServer(respond)).listen(0, "127.0.0.1");
await once(server, "listening");
process.on("message", () => process.send!(requests)).on("disconnect", () => process.exit());
process.send!(`${tls ? "https" : "http"}://127.0.0.1:${(server.address() as AddressInfo).port}`);
