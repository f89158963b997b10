import type { IncomingMessage } from "node:http";
import { type Fault, type Faults, scenarioNames } from "../../../live/faults/index.ts";
import type { JsonReply } from "./json-reply.ts";
import { readBody } from "./request-body.ts";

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
      return [200, { faults: all.map(faultJson) }];
    case "POST /faults":
      return [201, faultJson(addRule(faults, await readRule(request)))];
    case "DELETE /faults":
      faults.reset();
      return [200, { faults: all.map(faultJson) }];
    case "GET /faults/{id}":
      return [200, faultJson(fault!)];
    case "DELETE /faults/{id}":
      fault!.remove();
      return [200, faultJson(fault!)];
    case "GET /faults/{id}/wait":
      return waitFor(fault!, searchParams);
    default:
      return [404, { error: `expected ${ROUTES}` }];
  }
}

function addRule(faults: Faults, rule: string): Fault {
  const name = rule.trim();
  if (!scenarioNames().includes(name)) return faults.add(rule);
  throw new Error(`expected a rule, got the scenario ${name}. Send {"scenario": "${name}"} to POST /test.`);
}

function waitFor(fault: Fault, query: URLSearchParams): Promise<JsonReply> {
  for (const [name, value] of query)
    if (!/^(?:hits|timeoutMs)=\d+$/.test(`${name}=${value}`))
      throw new Error(`expected hits=N or timeoutMs=N, got ${name}=${value}`);
  const options = query.has("timeoutMs") ? { timeoutMs: Number(query.get("timeoutMs")) } : {};
  return fault.waitForHits(Number(query.get("hits") ?? 1), options).then(
    () => [200, faultJson(fault)],
    (error: Error) => [408, { error: error.message }],
  );
}

/** Reads a rule as text, or as `{"rule": "…"}`. */
async function readRule(request: IncomingMessage): Promise<string> {
  const text = await readBody(request);
  if (!text.trimStart().startsWith("{")) return text;
  const { rule, ...others } = JSON.parse(text);
  if (typeof rule === "string" && Object.keys(others).length === 0) return rule;
  if ("scenario" in others) throw new Error("expected a rule, got a scenario. Send this body to POST /test.");
  throw new Error('expected only a rule, such as {"rule": "Produce disconnect times=1"}');
}

/** Returns a rule as the routes give it. */
export function faultJson({ id, rule, hits }: Fault): object {
  return { id, rule, hits };
}
