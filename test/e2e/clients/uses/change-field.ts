import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import type { DecodedFrame } from "../../../../src/core/protocol/index.ts";

/**
 * Returns an edit for the watching proxy, which changes one field in every response of an API.
 * kwire's own requests, which prepare the topics, still get true responses.
 * @param change is a path and `null`, `empty` or a number: `Fetch.sessionId = -1`
 */
export function changeField(change: string): (response: DecodedFrame, request: DecodedFrame) => void {
  const [path, text] = change.split(" = ") as [string, string];
  const [apiName, ...keys] = path.split(".");
  const set = (parent: Body | Body[] | undefined, [key, ...rest]: string[]): void => {
    if (Array.isArray(parent)) for (const entry of parent) set(entry, [key!, ...rest]);
    else if (rest.length > 0) set(parent?.[key!], rest);
    else if (parent?.[key!] === undefined || parent[key!] === null) return;
    else if (text === "null") parent[key!] = null;
    else if (text === "empty") parent[key!] = parent[key!].slice(0, 0);
    else parent[key!] = typeof parent[key!] === "bigint" ? BigInt(text) : Number(text);
  };
  return ({ api, body }, { header }) => {
    if (api.name === apiName && header.clientId !== "kwire") set(body, keys);
  };
}
