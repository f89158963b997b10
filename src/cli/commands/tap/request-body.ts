import type { IncomingMessage } from "node:http";

const MAX_CHARACTERS = 16_384;

/**
 * Reads the body of a request as text.
 * @throws Error if it's too long
 */
export async function readBody(request: IncomingMessage): Promise<string> {
  let text = "";
  for await (const chunk of request.setEncoding("utf8")) if (text.length <= MAX_CHARACTERS) text += chunk;
  if (text.length > MAX_CHARACTERS) throw new Error(`expected at most ${MAX_CHARACTERS} characters`);
  return text;
}
