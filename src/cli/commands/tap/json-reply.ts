import type { ServerResponse } from "node:http";

/** The status of a response, and its body: a value, or JSON as bytes. */
export type JsonReply = [status: number, body: object];

/** Sends a reply when it's ready. An error gets status 400. */
export async function sendReply(response: ServerResponse, reply: Promise<JsonReply>): Promise<void> {
  const [status, body] = await reply.catch((error: Error): JsonReply => [400, { error: error.message }]);
  response.writeHead(status, { "Content-Type": "application/json", "Cache-Control": "no-store" });
  response.end(body instanceof Uint8Array ? body : `${JSON.stringify(body)}\n`);
}
