import { pbkdf2Sync } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { requests } from "../../../../src/core/messages/index.ts";
import { explain } from "../../../../src/troubleshoot/explain/index.ts";
import { ask } from "../../../troubleshoot/tap/sockets.ts";
import { type Cluster, until } from "../cluster.ts";
import { COMPRESSION_CASES, produceBody } from "./compression-cases.ts";
import { logIn } from "./log-in.ts";
import { LOGIN_CASES, scramMessages } from "./login-cases.ts";
import { writeTitle } from "./refusals.ts";

const catalog = defaultCatalog();
const REFUSAL = /Error processing append|Failed authentication|Unexpected error from/;
const USUAL_CREDENTIAL = { name: "", mechanism: 1, iterations: 4096, salt: "salt", hash: "sha256", length: 32 };

/** Credentials for SCRAM-SHA-256. `login` is the result of a login with the right password and the unescaped name. */
const CREDENTIALS: [changes: Partial<typeof USUAL_CREDENTIAL>, error: string, login: string | undefined][] = [
  [{}, "NONE", "NONE"],
  [{ iterations: 16_384 }, "NONE", "NONE"],
  [{ salt: "" }, "NONE", "NONE"],
  [{ name: "a=b" }, "NONE", "SASL_AUTHENTICATION_FAILED"],
  [{ name: "a,b" }, "NONE", "SASL_AUTHENTICATION_FAILED"],
  [{ name: "zoë" }, "NONE", "SASL_AUTHENTICATION_FAILED"],
  [{ length: 20 }, "NONE", "SASL_AUTHENTICATION_FAILED"],
  [{ length: 64 }, "NONE", "SASL_AUTHENTICATION_FAILED"],
  [{ hash: "sha1" }, "NONE", "SASL_AUTHENTICATION_FAILED"],
  [{ length: 0 }, "UNKNOWN_SERVER_ERROR", undefined],
  [{ iterations: -1 }, "UNACCEPTABLE_CREDENTIAL", undefined],
  [{ iterations: 4095 }, "UNACCEPTABLE_CREDENTIAL", undefined],
  [{ iterations: 16_385 }, "UNACCEPTABLE_CREDENTIAL", undefined],
  [{ name: "" }, "UNACCEPTABLE_CREDENTIAL", undefined],
  [{ mechanism: 0 }, "UNSUPPORTED_SASL_MECHANISM", undefined],
  [{ mechanism: 3 }, "UNSUPPORTED_SASL_MECHANISM", undefined],
];

/** Adds tests of what Kafka accepts, and of how `explain` reads its log. They share a broker, which takes long to start. */
export function testFormats(cluster: Cluster, topic: string): void {
  const logFile = join(cluster.directory, "1/broker.log");

  async function explainRefusalAfter(position: number): Promise<string | undefined> {
    const entry = await until("the broker's log entry", async () => {
      const entries = readFileSync(logFile)
        .toString("utf8", position)
        .split(/^(?=\[)/m);
      return entries.find((text) => REFUSAL.test(text));
    });
    const { situation } = explain(catalog, entry).verdicts[0]!;
    return situation?.id;
  }

  async function produce(batch: Uint8Array, version: 6 | 7): Promise<string> {
    const { responses } = await ask(cluster.address(), requests.Produce(version), produceBody(topic, batch));
    return catalog.findError(responses[0]!.partitionResponses[0]!.errorCode)!.name;
  }

  const compressionTests = COMPRESSION_CASES.map((row) => [writeTitle(row.type, row), row] as const);
  test.each(compressionTests)("%s", async (_title, { batch, error, situation }) => {
    const position = statSync(logFile).size;
    expect(await produce(batch, 7)).toBe(error);
    if (situation) expect(await explainRefusalAfter(position)).toBe(situation);
  });

  test("zstd-produce-v7: an older version is refused", async () => {
    const { batch } = COMPRESSION_CASES.find(({ type, error }) => type === "zstd" && error === "NONE")!;
    expect(await produce(batch, 6)).toBe("UNSUPPORTED_COMPRESSION_TYPE");
  });

  const loginTests = LOGIN_CASES.map((row) => [writeTitle(row.mechanism, row), row] as const);
  test.each(loginTests)("%s", async (_title, { mechanism, messages, error, situation }) => {
    const position = statSync(logFile).size;
    expect(await logIn(cluster.address("sasl"), mechanism, messages)).toBe(error);
    if (situation) expect(await explainRefusalAfter(position)).toBe(situation);
  });

  let userCount = 0;

  /** The broker applies credentials in their order. So it has all of them once a new user can log in. */
  async function waitForCredentials(): Promise<void> {
    const name = `user-${++userCount}`;
    await store({ ...USUAL_CREDENTIAL, name });
    await until("the credentials", async () => (await logInAs(name)) === "NONE");
  }

  function logInAs(name: string): Promise<string> {
    return logIn(cluster.address("sasl"), "SCRAM-SHA-256", scramMessages({ first: `n=${name},r=abc` }));
  }

  async function store({ name, mechanism, iterations, salt, hash, length }: typeof USUAL_CREDENTIAL): Promise<string> {
    const saltedPassword = pbkdf2Sync("alice-secret", salt, Math.max(iterations, 1), 64, hash).subarray(0, length);
    const upsertions = [{ name, mechanism, iterations, salt: Buffer.from(salt), saltedPassword }];
    const { results } = await ask(cluster.address(), requests.AlterUserScramCredentials(0), { upsertions });
    return catalog.findError(results[0]!.errorCode)!.name;
  }

  test.each(CREDENTIALS)(
    "scram-iterations, scram-salted-password: a credential with %j gets %s",
    async (changes, error, login) => {
      const credential = { ...USUAL_CREDENTIAL, name: `user-${++userCount}`, ...changes };
      expect(await store(credential)).toBe(error);
      if (!login) return;
      await waitForCredentials();
      expect(await logInAs(credential.name)).toBe(login);
    },
  );

  test("scram-user-name: a user can log in with an escaped name", async () => {
    await store({ ...USUAL_CREDENTIAL, name: "c=d,e" });
    await waitForCredentials();
    expect(await logInAs("c=3Dd=2Ce")).toBe("NONE");
  });
}
