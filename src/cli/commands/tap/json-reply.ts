import type { ServerResponse } from "node:http";

/** The status of a response, its body as a value or as bytes, and more headers. The type is JSON unless they say otherwise. */
export type JsonReply = [status: number, body: object, headers?: Record<string, string>];

/** Sends a reply when it's ready. An error gets status 400. */
export async function sendReply(response: ServerResponse, reply: Promise<JsonReply>): Promise<void> {
  const [status, body, headers] = await reply.catch((error: Error): JsonReply => [400, { error: error.message }]);
  response.writeHead(status, { "Content-Type": "application/json", "Cache-Control": "no-store", ...headers });
  response.end(body instanceof Uint8Array ? body : `${JSON.stringify(body)}\n`);
}
