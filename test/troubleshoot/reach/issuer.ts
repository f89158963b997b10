import { generateKeyPairSync, sign } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { createServer as createTlsServer, type ServerOptions } from "node:https";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";

const { privateKey, publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });

/** Signs a token of `billing-svc` for the audience `kafka`. */
export function signedToken(claims: object = {}): string {
  const now = Math.floor(Date.now() / 1000);
  const body = { sub: "billing-svc", iss: "test-issuer", aud: "kafka", iat: now - 7200, exp: now + 3600, ...claims };
  const parts = [{ alg: "RS256", kid: "1" }, body].map((part) =>
    Buffer.from(JSON.stringify(part)).toString("base64url"),
  );
  return `${parts.join(".")}.${sign("sha256", Buffer.from(parts.join(".")), privateKey).toString("base64url")}`;
}

/** An OAuth server on this machine, with its keys at `/keys`. */
export interface Issuer extends Disposable {
  url: string;
  /** The credentials and the body of each request for a token. */
  calls: string[];
}

/** Starts an issuer that gives tokens to `billing:billing-secret`, unless `respond` replaces that. */
export async function startIssuer(
  options: { tls?: ServerOptions; respond?: (response: ServerResponse) => void } = {},
): Promise<Issuer> {
  const calls: string[] = [];
  const listener = async (request: IncomingMessage, response: ServerResponse): Promise<unknown> => {
    const key = { ...publicKey.export({ format: "jwk" }), kid: "1", alg: "RS256", use: "sig" };
    if (request.url === "/keys") return response.end(JSON.stringify({ keys: [key] }));
    const credentials = Buffer.from(request.headers.authorization!.replace("Basic ", ""), "base64").toString();
    calls.push(`${credentials} ${await text(request)}`);
    if (options.respond) return options.respond(response);
    if (credentials === "billing:billing-secret") return response.end(JSON.stringify({ access_token: signedToken() }));
    const refusal = { error: "invalid_client", error_description: `Unknown: ${credentials}` };
    return response.writeHead(401).end(JSON.stringify(refusal));
  };
  const server = options.tls ? createTlsServer(options.tls, listener) : createServer(listener);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `${options.tls ? "https" : "http"}://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { url, calls, [Symbol.dispose]: () => server.close().closeAllConnections() };
}
