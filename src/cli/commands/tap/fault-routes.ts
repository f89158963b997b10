import type { IncomingMessage } from "node:http";
import type { Fault, Faults } from "../../../live/faults/index.ts";
import type { JsonReply } from "./json-reply.ts";

const MAX_BODY_CHARACTERS = 16_384;
const ROUTES = "GET, POST or DELETE /faults, GET or DELETE /faults/ID, or GET /faults/ID/wait";

/**
 * Lists, adds and removes rules. Check the token and the origin first.
 * @throws Error if the request is wrong
 */
export async function replyToFaults(request: IncomingMessage, url: URL, faults: Faults): Promise<JsonReply> {
  const { pathname, searchParams } = url;
  const id = /^\/faults\/(\d+)/.exec(pathname)?.[1];
  const all = faults.list();
  const fault = all.find((one) => String(one.id) === id);
  if (id && !fault) return [404, { error: `no rule has the ID ${id}` }];
  switch (`${request.method} ${id ? pathname.replace(id, "{id}") : pathname}`) {
    case "GET /faults":
      return [200, { faults: all.map(jsonOf) }];
    case "POST /faults":
      return [201, jsonOf(faults.add(await readRule(request)))];
    case "DELETE /faults":
      faults.reset();
      return [200, { faults: all.map(jsonOf) }];
    case "GET /faults/{id}":
      return [200, jsonOf(fault!)];
    case "DELETE /faults/{id}":
      fault!.remove();
      return [200, jsonOf(fault!)];
    case "GET /faults/{id}/wait":
      return waitFor(fault!, searchParams);
    default:
      return [404, { error: `expected ${ROUTES}` }];
  }
}

function waitFor(fault: Fault, query: URLSearchParams): Promise<JsonReply> {
  for (const [name, value] of query)
    if (!/^(?:hits|timeoutMs)=\d+$/.test(`${name}=${value}`))
      throw new Error(`expected hits=N or timeoutMs=N, got ${name}=${value}`);
  const options = query.has("timeoutMs") ? { timeoutMs: Number(query.get("timeoutMs")) } : {};
  return fault.waitForHits(Number(query.get("hits") ?? 1), options).then(
    () => [200, jsonOf(fault)],
    (error: Error) => [408, { error: error.message }],
  );
}

/** Reads a rule as text, or as `{"rule": "…"}`. */
async function readRule(request: IncomingMessage): Promise<string> {
  let text = "";
  for await (const chunk of request.setEncoding("utf8")) if (text.length <= MAX_BODY_CHARACTERS) text += chunk;
  if (text.length > MAX_BODY_CHARACTERS) throw new Error(`expected at most ${MAX_BODY_CHARACTERS} characters`);
  if (!text.trimStart().startsWith("{")) return text;
  const { rule, ...others } = JSON.parse(text);
  if (typeof rule === "string" && Object.keys(others).length === 0) return rule;
  throw new Error('expected only a rule, such as {"rule": "Produce disconnect times=1"}');
}

function jsonOf({ id, rule, hits }: Fault): object {
  return { id, rule, hits };
}
