import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { listFolder } from "../../../src/live/folders/index.ts";
import { kwire } from "../../cli/run.ts";
import { weakTls } from "../../troubleshoot/reach/listeners.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";
import { startRegistry } from "./stub-registry.ts";

const CAPTURE = "examples/orders.pcap.gz";
const SCHEMAS = "examples/schemas";
const STORES = "test/live/client/data/stores";
const TYPES: Record<string, string | undefined> = { proto: "PROTOBUF", json: "JSON" };
const schemas = listFolder(SCHEMAS).map((file) => {
  const [id, extension] = file.split(".");
  return { id, guid: id, schemaType: TYPES[extension!], schema: readFileSync(`${SCHEMAS}/${file}`, "utf8") };
});
const BASIC = `Basic ${btoa("ann:s3:cr%t")}`;

const folder = mkdtempSync(join(tmpdir(), "kwire-registry-"));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());

function config(...lines: string[]): string[] {
  writeFileSync(join(folder, "client.properties"), lines.join("\n"));
  return ["--config", join(folder, "client.properties")];
}

async function list(registry: string, ...flags: string[]) {
  const run = await kwire(["capture", CAPTURE, "--records", "--registry", registry, ...flags]);
  return { ...run, warnings: run.stderr.split("\n").filter((line) => line.startsWith("warning")) };
}
const expected = (await list(SCHEMAS)).stdout;

test("a URL gives what the folder gives, with one request for each ID or GUID", async () => {
  const registry = await startRegistry({ schemas });
  expect(await list(`${registry.url}/`)).toMatchObject({ stdout: expected, code: 0, warnings: [] });
  expect((await registry.requests()).sort()).toEqual([
    "GET /contexts",
    "GET /schemas/guids/0cbe1b86-cdec-49e3-afb4-59d6936f61ba",
    "GET /schemas/guids/19b287b1-6147-447d-a0ca-490d4686ee04",
    "GET /schemas/ids/1?subject=orders-avro-value",
    "GET /schemas/ids/3?subject=orders-proto-value",
    "GET /schemas/ids/4?subject=orders-proto-nested-value",
    "GET /schemas/ids/6?subject=orders-json-schema-value",
  ]);
});

test("the URL in a file of settings isn't asked", async () => {
  const registry = await startRegistry({ schemas });
  await kwire(["capture", CAPTURE, "--records", ...config(`schema.registry.url=${registry.url}`)]);
  expect(await registry.requests()).toEqual([]);
});

test("the login comes from the URL, the file or the environment", async () => {
  const { url } = await startRegistry({ schemas, authorization: BASIC });
  expect((await list(url.replace("//", "//ann:s3%3Acr%25t@"))).stdout).toBe(expected);
  for (const key of ["basic.auth.user.info", "schema.registry.basic.auth.user.info"])
    expect((await list(url, ...config(`${key}=ann:s3:cr%t`))).stdout).toBe(expected);
  vi.stubEnv("KWIRE_REGISTRY_LOGIN", "ann:s3:cr%t");
  expect((await list(url)).stdout).toBe(expected);
});

test("a token comes from the file or the environment", async () => {
  const { url } = await startRegistry({ schemas, authorization: "Bearer abc" });
  expect((await list(url, ...config("bearer.auth.token=abc"))).stdout).toBe(expected);
  vi.stubEnv("KWIRE_REGISTRY_TOKEN", "abc\n");
  expect((await list(url)).stdout).toBe(expected);
});

const JAAS = 'sasl.jaas.config=a.PlainLoginModule required username="ann" password="s3:cr%t";';

test.each([
  ["SASL_INHERIT", ["basic.auth.credentials.source=SASL_INHERIT", JAAS]],
  [
    "USER_INFO",
    ["basic.auth.credentials.source=USER_INFO", "basic.auth.user.info=ann:s3:cr%t", "bearer.auth.token=old"],
  ],
  ["URL", ["basic.auth.credentials.source=URL", "schema.registry.url=http://ann:s3%3Acr%25t@HOST"]],
  ["Connect's prefix", ["key.converter.basic.auth.user.info=a:b", "value.converter.basic.auth.user.info=ann:s3:cr%t"]],
  ["Spring's prefix", ["spring.kafka.properties.schema.registry.basic.auth.user.info=ann:s3:cr%t"]],
  ["a prefix and SASL_INHERIT", ["value.converter.basic.auth.credentials.source=SASL_INHERIT", JAAS]],
  [
    "the prefix that has the registry's URL",
    ["basic.auth.user.info=a:b", "b.schema.registry.url=http://HOST", "b.basic.auth.user.info=ann:s3:cr%t"],
  ],
])("the login of a file with %s is found", async (_, lines) => {
  const { url } = await startRegistry({ schemas, authorization: BASIC });
  const flags = config(...lines.map((line) => line.replace("HOST", new URL(url).host)));
  expect(await list(url, ...flags)).toMatchObject({ warnings: [], stdout: expected });
});

test("a placeholder without a value is named, and isn't sent", async () => {
  const { url } = await startRegistry({ schemas, authorization: BASIC });
  const flags = config(`spring.kafka.properties.basic.auth.user.info=ann:\${UNSET_SECRET}`);
  expect(await list(url, ...flags)).toMatchObject({ stdout: "", stderr: expect.stringContaining("UNSET_SECRET") });
});

test("with a login, a missing schema may be a missing permission", async () => {
  const { url } = await startRegistry({ authorization: BASIC });
  const { warnings } = await list(url, "--topic", "orders-avro", ...config("basic.auth.user.info=ann:s3:cr%t"));
  expect(warnings).toEqual([expect.stringContaining("schema 1 wasn't found, or your login may not read it")]);
});

test("of several URLs, the next one is asked if one is dead", async () => {
  const { url } = await startRegistry({ schemas });
  expect(await list(`http://127.0.0.1:${await freePort()},${url}`)).toMatchObject({ warnings: [], stdout: expected });
});

test("a certificate that is too weak for Node is called that", async () => {
  const { url } = await startRegistry({ schemas, tls: weakTls("rsa-1024") });
  const { warnings } = await list(url, ...config(`schema.registry.ssl.ca.location=${STORES}/../weak/roots.pem`));
  expect(warnings).toEqual([expect.stringMatching(/too weak for Node \(EE certificate key too weak\).*SECLEVEL=0/)]);
});

test("a dead registry gets its line for a value of eight bytes too", async () => {
  const { stderr } = await kwire(["explain", "0000000007046869", "--registry", `http://127.0.0.1:${await freePort()}`]);
  expect(stderr.match(/^warning.*/gm)).toEqual([expect.stringContaining("connection refused")]);
});

test("a wrong login is tried once, and isn't printed", async () => {
  const registry = await startRegistry({ schemas, authorization: BASIC });
  const { warnings, stderr } = await list(registry.url.replace("//", "//ann:hunter2@"));
  expect(warnings).toEqual([expect.stringContaining("it refused the login (HTTP 401). Set basic.auth.user.info")]);
  expect(stderr).not.toContain("hunter2");
  expect(await registry.requests()).toHaveLength(1);
});

test("a private CA comes from the file", async () => {
  const read = (file: string) => readFileSync(`${STORES}/${file}`, "utf8");
  const tls = { cert: read("broker.pem") + read("middle.pem"), key: read("broker.key") };
  const { url } = await startRegistry({ schemas, tls });
  expect((await list(url)).warnings).toEqual([expect.stringContaining("Set schema.registry.ssl.ca.location")]);
  const trusted = await list(url, ...config(`schema.registry.ssl.ca.location=${STORES}/root-a.pem`));
  expect(trusted).toMatchObject({ warnings: [], stdout: expected });
});

test("a dead registry gets one line, and the records show as bytes", async () => {
  const { warnings, stdout, code } = await list(`http://127.0.0.1:${await freePort()}`);
  expect(warnings).toEqual([expect.stringMatching(/the registry at http:\S+ can't be used: connection refused/)]);
  expect([code, stdout.match(/^\S+ offset/gm)!.length]).toEqual([0, 36]);
  expect(stdout).toContain("00 00 00 00 01 82 80");
});

test.each([
  [{ fixed: { status: 200, body: "<html>" } }, "expected JSON"],
  [{ fixed: { status: 400, body: "" } }, "expected HTTP 200, got 400"],
  [{ fixed: { status: 302, body: "", headers: { Location: "/elsewhere" } } }, "it redirects"],
  [{ fixed: { status: 200, body: " ".repeat(5 << 20) } }, "at most 4 MiB"],
])(
  "a server that isn't a working registry is asked once (%#)",
  async (options, text) => {
    const registry = await startRegistry(options);
    expect((await list(registry.url)).warnings).toEqual([expect.stringContaining(text)]);
    expect(await registry.requests()).toHaveLength(1);
  },
  30_000,
);

test("a wrong path isn't taken for a missing schema", async () => {
  const { url } = await startRegistry({ fixed: { status: 404, body: '{"error_code":404}' } });
  expect((await list(url)).warnings).toEqual([expect.stringContaining("For Apicurio, it ends in /apis/ccompat/")]);
});

test("a missing schema gets one line, and the others still work", async () => {
  const { url } = await startRegistry({ schemas: schemas.filter(({ id }) => id !== "1") });
  const { warnings, stdout } = await list(url);
  expect(warnings).toEqual([expect.stringContaining("schema 1 wasn't found")]);
  expect(stdout).toContain("(Protobuf, schema 3)");
});

test("references that form a circle are fetched once", async () => {
  const references = [{ name: "a.proto", subject: "a/b", version: 1 }];
  const schema = { id: 3, subject: "a/b", schemaType: "PROTOBUF", schema: 'import "a.proto";', references };
  const registry = await startRegistry({ schemas: [schema] });
  expect((await list(registry.url, "--topic", "orders-proto")).warnings).toHaveLength(1);
  expect(await registry.requests()).toEqual([
    "GET /schemas/ids/3?subject=orders-proto-value",
    "GET /subjects/a%2Fb/versions/1?deleted=true",
    "GET /contexts",
  ]);
});
