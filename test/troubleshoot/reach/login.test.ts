import { expect, test } from "vitest";
import { effectOf, splitRequests } from "../../../src/live/client/index.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { dial, javaLogin } from "./dial.ts";
import { startListener } from "./listeners.ts";

const { file } = temporaryFiles();
const config = (lines: string): string => file(`security.protocol=SASL_PLAINTEXT\n${lines}`);

test("credentials come after ApiVersions, and go to one bootstrap address", async () => {
  using a = await startListener({ mechanisms: ["PLAIN"] });
  using b = await startListener({ mechanisms: ["PLAIN"] });
  const { ids, status } = await dial({ to: `${a.to},${b.to}`, configFile: config(javaLogin("PLAIN")) });
  expect([ids, status.text]).toEqual([[], "plaintext, as `alice` with PLAIN"]);
  expect([...a.logins, ...b.logins]).toEqual(["\0alice\0alice-secret"]);
  expect([a, b].map(({ requests }) => requests[0]!.is("ApiVersions"))).toEqual([true, true]);
});

test("after one refused login, no other bootstrap address gets one", async () => {
  const options = { mechanisms: ["PLAIN"], refuse: () => "Invalid\nuser" };
  using a = await startListener(options);
  using b = await startListener(options);
  const { ids, text, notChecked } = await dial({ to: `${a.to},${b.to}`, configFile: config(javaLogin("PLAIN")) });
  expect([ids, a.logins.length + b.logins.length, notChecked.length]).toEqual([["auth-failed"], 1, 1]);
  expect(text).toMatch(/^The login of user `alice` with PLAIN is refused .*\nThe broker says: "Invalid user"/);
});

test("after one refused login, the other brokers are not checked", async () => {
  using good = await startListener({ mechanisms: ["PLAIN"] });
  using bad = await startListener({ mechanisms: ["PLAIN"], refuse: () => "No" });
  const told = await dial({ to: good.to, configFile: config(javaLogin("PLAIN")) }, [bad.to, bad.to, bad.to]);
  expect([told.ids, told.unreached, bad.logins.length]).toEqual([["auth-failed"], [1, 2, 3], 1]);
  expect(told.text).toContain("The same login worked at");
  expect(told.notChecked).toEqual([expect.stringContaining("stops after one failed login")]);
});

test("a broker can't make kwire print the password", async () => {
  using listener = await startListener({ mechanisms: ["PLAIN"], refuse: (credentials) => credentials });
  const { ids, text } = await dial({ to: listener.to, configFile: config(javaLogin("PLAIN")) });
  expect([ids, text.includes("alice-secret")]).toEqual([["auth-failed"], false]);
});

test("a login that breaks off counts as a failed one", async () => {
  using listener = await startListener({ mechanisms: ["SCRAM-SHA-256"] });
  const to = `${listener.to},localhost:${listener.port}`;
  const { ids } = await dial({ to, configFile: config(javaLogin("SCRAM-SHA-256")) });
  expect([ids, listener.logins.length]).toEqual([["auth-failed"], 1]);
});

test("a listener without SASL gets no credentials", async () => {
  using listener = await startListener();
  const { ids, settings } = await dial({ to: listener.to, configFile: config(javaLogin("PLAIN")) });
  expect([ids, settings, listener.logins]).toEqual([["login-unexpected"], ["security.protocol=PLAINTEXT"], []]);
});

test.each([
  [javaLogin("SCRAM-SHA-256"), ["sasl.mechanism=SCRAM-SHA-512"]],
  [javaLogin("SCRAM-SHA512"), ["sasl.mechanism=SCRAM-SHA-512"]],
  [javaLogin("PLAIN").replace("sasl.mechanism=PLAIN", ""), ["sasl.mechanism=PLAIN"]],
  ["sasl.mechanisms=plain\nsasl.username=a\nsasl.password=b", ["sasl.mechanisms=PLAIN"]],
])("a wrong mechanism is replaced by the closest one on offer: %#", async (lines, settings) => {
  using listener = await startListener({ mechanisms: ["PLAIN", "SCRAM-SHA-512"] });
  const told = await dial({ to: listener.to, configFile: config(lines) });
  expect([told.ids, told.settings, listener.logins]).toEqual([["wrong-mechanism"], settings, []]);
});

test("another family of mechanisms gets its login module, without the password", async () => {
  using listener = await startListener({ mechanisms: ["SCRAM-SHA-512"] });
  const { settings } = await dial({ to: listener.to, configFile: config(javaLogin("PLAIN")) });
  expect(settings![1]).toMatch(/ScramLoginModule required username="alice" password="PASSWORD";$/);
});

test.each([
  ["sasl.mechanism=GSSAPI", "Kerberos"],
  ["sasl.mechanism=AWS_MSK_IAM", "AWS IAM"],
  [
    "sasl.mechanism=OAUTHBEARER\nsasl.login.callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler",
    "AWS IAM",
  ],
  ["sasl.mechanism=PLAIN\nsasl.client.callback.handler.class=shop.Vault", "the Java class `shop.Vault`"],
  ["sasl.mechanism=OAUTHBEARER", "a token that the application gets by itself"],
])("a login that kwire can't run is checked up to the credentials: %#", async (lines, name) => {
  using listener = await startListener({ mechanisms: ["GSSAPI", "AWS_MSK_IAM", "OAUTHBEARER", "PLAIN"] });
  const { ids, status, notChecked } = await dial({ to: listener.to, configFile: config(lines) });
  expect([ids, status.result, listener.logins]).toEqual([[], "unknown", []]);
  expect(notChecked).toEqual([expect.stringContaining(`can't log in with ${name}.`)]);
  using other = await startListener({ mechanisms: ["SCRAM-SHA-512"] });
  expect((await dial({ to: other.to, configFile: config(lines) })).ids).toEqual(["wrong-mechanism"]);
});

test("a diagnosis sends only requests that change nothing", async () => {
  using guarded = await startListener({ mechanisms: ["PLAIN"] });
  await dial({ to: guarded.to });
  await dial({ to: guarded.to, configFile: config(javaLogin("PLAIN")) });
  const frames = splitRequests(Buffer.concat(guarded.received));
  expect([frames.length, frames.flatMap((frame) => effectOf(frame) ?? [])]).toEqual([7, []]);
});
