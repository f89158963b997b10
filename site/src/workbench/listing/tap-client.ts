import { fromBase64 } from "../../../../src/core/wire/index.ts";
import { SITE_ROOT } from "../page.ts";

const STOPPED = "The tap has stopped, so the bytes of its messages are gone.";
const RETRY_MS = 300;

/**
 * Sends a request to `kwire tap --ui`.
 * @throws Error with a sentence for the page, if the tap refuses it or has stopped
 */
export async function askTap(path: string, token: string, signal: AbortSignal, method = "GET"): Promise<Response> {
  const response = await sendToTap(path, token, { signal, method });
  if (!response.ok) throw new Error((await response.json()).error);
  return response;
}

/**
 * Like `askTap`, but it can send a body. It also returns the errors that come as JSON, such as that of a wrong rule.
 * @throws Error with a sentence for the page, if the tap refuses the request or has stopped
 */
export async function sendToTap(path: string, token: string, init: RequestInit): Promise<Response> {
  const headers = { Authorization: `Bearer ${token}` };
  const send = (): Promise<Response | undefined> =>
    fetch(`${SITE_ROOT}live-tap/${path}`, { ...init, headers }).catch(() => undefined);
  let response = await send();
  // A request that only reads is safe to repeat.
  if (init.method === "GET" && (!response || response.status >= 500)) {
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    response = await send();
  }
  if (response?.ok || response?.headers.get("Content-Type") === "application/json") return response;
  throw new Error(!response || response.status === 404 ? STOPPED : (await response.text()).trim());
}

/** Parses JSON from the tap, in which bytes are `{"base64": "…"}`. */
export function parseWithBytes<Value>(json: string): Value {
  return JSON.parse(json, (_, value) => (value?.base64 === undefined ? value : fromBase64(value.base64)));
}
