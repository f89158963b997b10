import type { ServerResponse } from "node:http";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, test, vi } from "vitest";
import { connect, openChannel, targetOf } from "../../../src/live/client/index.ts";
import { STORES, temporaryFiles } from "../../live/client/temporary-files.ts";
import { dial, javaOauth } from "./dial.ts";
import { signedToken, startIssuer } from "./issuer.ts";
import { BROKER_TLS, startListener } from "./listeners.ts";

const { file } = temporaryFiles();
const OAUTH = { mechanisms: ["OAUTHBEARER"] };
const CREDENTIALS = 'clientId="billing" clientSecret="billing-secret"';
const config = (lines: string): string => file(`security.protocol=SASL_PLAINTEXT\n${lines}`);
const kcatOauth = (url: string): string =>
  [
    "sasl.mechanism=OAUTHBEARER",
    "sasl.oauthbearer.method=oidc",
    `sasl.oauthbearer.token.endpoint.url=${url}`,
    "sasl.oauthbearer.client.id=billing",
    "sasl.oauthbearer.client.secret=billing-secret",
  ].join("\n");

test("all connections share one token, whose subject is the user", async () => {
  using issuer = await startIssuer();
  using listener = await startListener(OAUTH);
  const configFile = config(javaOauth(issuer.url, `${CREDENTIALS} extension_pool="7"`));
  const { status } = await dial({ to: listener.to, configFile }, [listener.to, listener.to]);
  expect(status).toMatchObject({ result: "ok", text: "plaintext, as `billing-svc` with OAUTHBEARER" });
  expect([issuer.calls.length, listener.logins.length]).toEqual([1, 3]);
  expect(listener.logins[0]).toContain("\x01pool=7\x01");
});

test.each([
  [
    (url: string) => javaOauth(url, 'clientId="a" clientSecret="b+ c" scope="x/y"'),
    "a:b+ c grant_type=client_credentials&scope=x/y",
  ],
  [
    (url: string) =>
      `${javaOauth(url, 'clientId="a" clientSecret="b+ c" scope="x/y"')}\nsasl.oauthbearer.header.urlencode=true`,
    "a:b%2B+c grant_type=client_credentials&scope=x%2Fy",
  ],
  [
    (url: string) =>
      `${javaOauth(url)}\nsasl.oauthbearer.client.credentials.client.id=a\nsasl.oauthbearer.client.credentials.client.secret=b\nsasl.oauthbearer.scope=c`,
    "a:b grant_type=client_credentials&scope=c",
  ],
  [kcatOauth, "billing:billing-secret grant_type=client_credentials"],
])("connect asks for a token as the file's client does: %#", async (lines, call) => {
  using issuer = await startIssuer({ respond: (response) => response.end('{"access_token":"t"}') });
  using listener = await startListener(OAUTH);
  await (await connect({ to: listener.to, configFile: config(lines(issuer.url)) })).close();
  expect([issuer.calls, listener.logins]).toEqual([[call], ["n,,\x01auth=Bearer t\x01\x01"]]);
});

test("a token that you give wins over the endpoint", async () => {
  const configFile = config(javaOauth("not a URL"));
  expect(targetOf({ to: "a:1", configFile }, { token: "t" }).login).toMatchObject({ token: "t" });
  expect(() => targetOf({ to: "a:1", configFile })).toThrow("expected a URL");
});

test("an expired token is replaced", async () => {
  using issuer = await startIssuer();
  using listener = await startListener(OAUTH);
  const target = targetOf({ to: listener.to, configFile: config(javaOauth(issuer.url)) });
  (await openChannel(target)).close();
  vi.setSystemTime(Date.now() + 3_600_000);
  onTestFinished(() => void vi.useRealTimers());
  (await openChannel(target)).close();
  expect(issuer.calls).toHaveLength(2);
});

test("a file: URL names a file with the token", async () => {
  using listener = await startListener(OAUTH);
  const configFile = config(javaOauth(pathToFileURL(file("t\n")).href, ""));
  expect((await dial({ to: listener.to, configFile })).status.result).toBe("ok");
  expect(listener.logins).toEqual(["n,,\x01auth=Bearer t\x01\x01"]);
});

test("the endpoint has its own trust, and gets no secret without it", async () => {
  using issuer = await startIssuer({ tls: BROKER_TLS });
  using listener = await startListener(OAUTH);
  const idsOf = async (lines: string) => (await dial({ to: listener.to, configFile: config(lines) })).ids;
  expect(await idsOf(`${javaOauth(issuer.url)}\nssl.truststore.location=${STORES}/root-a.pem`)).toEqual([
    "token-failed",
  ]);
  expect(issuer.calls).toEqual([]);
  const store = `ssl.truststore.location="${STORES}/trust.jks" ssl.truststore.password="store-secret"`;
  expect(await idsOf(javaOauth(issuer.url, `${CREDENTIALS} ${store}`))).toEqual([]);
  expect(await idsOf(`${kcatOauth(issuer.url)}\nhttps.ca.location=${STORES}/root-a.pem`)).toEqual([]);
});

test("a refused secret is sent once, and never printed", async () => {
  using issuer = await startIssuer();
  using listener = await startListener(OAUTH);
  const configFile = config(javaOauth(`${issuer.url}/token?key=hush`, 'clientId="billing" clientSecret="hush-hush"'));
  const { ids, text } = await dial({ to: `${listener.to},localhost:${listener.port}`, configFile });
  expect([ids, issuer.calls.length, text.includes("hush")]).toEqual([["token-failed"], 1, false]);
  expect(text).toContain("HTTP 401 (invalid_client)");
});

test.each<[(response: ServerResponse) => unknown, string]>([
  [(response) => response.writeHead(307, { location: "/other" }).end(), "got a redirect (HTTP 307)"],
  [(response) => response.end("<html>"), "expected JSON with a token"],
  [(response) => response.end('{"access_token":"a\\u0001b"}'), "expected JSON with a token"],
  [(response) => response.end(Buffer.alloc(2 << 20)), "at most 1 MiB"],
  [(response) => response.write("{"), "timed out"],
  [() => {}, "timed out"],
])("an endpoint without a usable response is a finding: %#", async (respond, problem) => {
  using issuer = await startIssuer({ respond });
  using listener = await startListener(OAUTH);
  const timeoutMs = problem === "timed out" ? 1500 : undefined;
  const { ids, text } = await dial({ to: listener.to, configFile: config(javaOauth(issuer.url)), timeoutMs });
  expect([ids, text, issuer.calls.length]).toEqual([["token-failed"], expect.stringContaining(problem), 1]);
});

test("an abort ends the wait for a token", async () => {
  const stop = new AbortController();
  using issuer = await startIssuer({ respond: () => stop.abort() });
  using listener = await startListener(OAUTH);
  const options = { to: listener.to, configFile: config(javaOauth(issuer.url)), timeoutMs: 600_000 };
  expect(await dial(options, [], stop.signal)).toMatchObject({ ids: [], status: { result: "unknown" } });
});

test("a refused token is described, and not printed", async () => {
  using listener = await startListener({ ...OAUTH, refuse: (credentials) => credentials });
  const token = signedToken({ exp: 1_700_000_000 });
  const { text } = await dial({ to: listener.to, sasl: { token } });
  expect(text).toContain("issuer `test-issuer` and audience `kafka`.\nIt expired on 2023-11-14 22:13 UTC.");
  expect(text).not.toContain(token.slice(0, 20));
});

test("an endpoint that the client would ignore is a problem", async () => {
  using issuer = await startIssuer();
  using listener = await startListener(OAUTH);
  const configFile = config(kcatOauth(issuer.url).replace("sasl.oauthbearer.method=oidc", ""));
  const { ids, settings } = await dial({ to: listener.to, configFile });
  expect([ids, settings]).toEqual([["token-failed"], ["sasl.oauthbearer.method=oidc"]]);
});
