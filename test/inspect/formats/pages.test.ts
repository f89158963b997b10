import { createHash, createHmac, pbkdf2Sync } from "node:crypto";
import { expect, test } from "vitest";
import WRITTEN from "../../../src/conformance/broker/checks/client-batches.json" with { type: "json" };
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { choosePartition } from "../../../src/core/records/index.ts";
import { listRules } from "../../../src/core/rules/index.ts";
import { findFormatPage } from "../../../src/inspect/encodings/index.ts";
import { findBytesContent, listBytesContents, listFormats, traceSample } from "../../../src/inspect/formats/index.ts";
import { fieldsOf } from "../../../src/inspect/render/index.ts";
import { listFolder } from "../../../src/live/folders/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";

const catalog = defaultCatalog();
const getSection = (slug: string, id: string) => findFormatPage(slug)!.sections.find((section) => section.id === id)!;
const getBytes = (slug: string, id: string) => Buffer.from(traceSample(getSection(slug, id).sample!).bytes);
const getRows = (slug: string, id: string) =>
  getSection(slug, id).table!.rows.map((row) => row.map((cell) => cell.replaceAll("`", "")));
const listTitles = (bytes: Uint8Array) => explain(catalog, bytes).verdicts.map(({ title }) => title);

test("every bytes field of every version links to its format, or says who defines it", () => {
  const fields = [...catalog.messages.values(), ...catalog.pastMessages]
    .flatMap(({ name }) => catalog.versions(name).map((version) => catalog.layout(name, version)))
    .flatMap(({ struct }) => [...fieldsOf(struct).values()])
    .filter(({ typeName }) => /^(?:\[\])?(?:bytes|records)$/.test(typeName));
  const listed = listBytesContents().flatMap((content) => content.fields);
  expect(listed.sort()).toEqual([...new Set(fields.map(({ message, name }) => `${message}.${name}`))].sort());
  for (const field of fields) {
    const { links, about } = findBytesContent(field)!;
    expect(links.length > 0 || about.includes("defines"), field.name).toBe(true);
  }
});

test("show knows each page that a field or a format links to", async () => {
  const names = new Set([
    ...listBytesContents().flatMap(({ links }) => links),
    ...listFormats().flatMap(({ slug, related }) => [slug, ...related]),
  ]);
  // Only the site has guides.
  names.delete("authentication");
  for (const name of names) {
    const page = findFormatPage(name);
    const hasOnlyTables = page?.sections.every(({ sample }) => !sample);
    expect((await kwire(["show", name])).stdout, name).toContain(hasOnlyTables ? page!.title : "byte layout");
  }
});

test("each file is a page, and no name or ID has two meanings", () => {
  const files = listFolder(new URL("../../../catalog/formats/", import.meta.url));
  expect(new Set(listFormats().map(({ slug }) => `${slug}.json`))).toEqual(new Set(files));
  const ruleIds = [...listRules(), ...listFormats().flatMap(({ rules }) => rules)].map(({ id }) => id);
  expect(ruleIds).toEqual([...new Set(ruleIds)]);
  for (const page of listFormats())
    for (const name of [page.slug, page.title, ...page.aliases])
      expect(catalog.findApi(name) ?? catalog.findMessage(name) ?? findFormatPage(name)).toBe(page);
});

test.each([
  ["lz4 --tree", /size uint32le = 36 \[0x0007, 4B\] Size of/],
  ["xerial --hex", /0000 {2}82 53 4e 41 50 50 59 00/],
  ["SCRAM-SHA-512 --rules", /^scram-header\n.*Source: ScramMessages/s],
  ["murmur2", /seed 0x9747b28c/],
  ["formats", /^kwire show gzip\n.*\nkwire show coordinator\n/s],
  ["SaslAuthenticate", /Inside AuthBytes\n.*\n {2}kwire show plain\n/],
  ["topic-settings", /\nflush\.ms\n {2}Type: LONG\n {2}Default: 9223372036854775807\n {2}Valid values: 0 or more\n/],
  ["share-group-settings", /--add-config.*\nshare\.heartbeat\.interval\.ms\n.*\nshare\.session\.timeout\.ms\n/s],
  ["share-group-settings --rules", /^No rules are listed for share-group-settings\.\n$/],
  ["classic-group --tree", /--tree needs a page with bytes/],
  ["JoinGroup", /kwire\s+show\s+classic-group/],
  ["lz4 2", /a format has no versions/],
  ["lz4 --json", /--json needs an API or a message/],
  ["formats --tree", /--tree needs one format/],
])("show %s", async (line, expected) => {
  const { stdout, stderr } = await kwire(["show", ...line.split(" ")]);
  expect(stdout + stderr).toMatch(expected);
});

test.each(listFormats())("show $slug has no empty heading", async ({ slug }) => {
  expect((await kwire(["show", slug])).stdout).not.toMatch(/^Rules\n\n\n|^Sources \(.*\n(?! )/m);
});

test("a part with more bytes than its type is an error", () => {
  const parts = [["size", "int32", "", "0000000100"]] as const;
  expect(() => traceSample({ name: "", writer: "", parts })).toThrow("size: expected one int32, got 5 bytes");
});

test.each([
  ["gzip", "member"],
  ["snappy", "raw"],
  ["lz4", "frame"],
  ["zstd", "frame"],
] as const)("the %s sample is what librdkafka sent", (type, id) => {
  expect(getBytes(type, id)).toEqual(Buffer.from(WRITTEN[type].librdkafka, "base64").subarray(61));
});

test("SCRAM's formulas give the tables' values, the recorded login and the stored keys", () => {
  const getText = (id: string) => getBytes("scram", id).toString();
  const sign = (key: Buffer, text: string) => createHmac("sha256", key).update(text).digest();
  const [final, sentProof] = getText("client-final").split(",p=");
  const salt = Buffer.from(getText("server-first").split(",")[1]!.slice(2), "base64");
  const authMessage = [getText("client-first").slice(3), getText("server-first"), final].join();
  const salted = pbkdf2Sync("alice-secret", salt, 4096, 32, "sha256");
  const [clientKey, serverKey] = [sign(salted, "Client Key"), sign(salted, "Server Key")];
  const storedKey = createHash("sha256").update(clientKey).digest();
  const [signature, verifier] = [sign(storedKey, authMessage), sign(serverKey, authMessage)];
  const proof = Buffer.from(clientKey.map((byte, i) => byte ^ signature[i]!));
  expect(proof.toString("base64")).toBe(sentProof);
  expect(`v=${verifier.toString("base64")}`).toBe(getText("server-final"));
  const values = [salted, clientKey, storedKey, serverKey, signature, proof, verifier];
  expect(getRows("scram", "proof").map((row) => row[2])).toEqual(values.map((value) => value.toString("hex")));
  expect(getRows("scram-credential", "keys")).toEqual(getRows("scram", "proof").slice(0, 4));
  for (const value of [salt, storedKey, serverKey])
    expect(getBytes("scram-credential", "stored").includes(value)).toBe(true);
});

test("the formulas give the partitions that Java and Kafka chose", () => {
  for (const [key, hash, partition] of getRows("key-partition", "examples")) {
    expect((Number(hash) & 0x7fffffff) % 12).toBe(Number(partition));
    expect(choosePartition(Buffer.from(JSON.parse(key!)), 12)).toBe(Number(partition));
  }
  for (const [id, ...numbers] of getRows("coordinator", "examples")) {
    const units: string[] = JSON.parse(id!).split("");
    const hash = units.reduce((sum, unit) => (31 * sum + unit.charCodeAt(0)) | 0, 0);
    expect([hash, hash === -(2 ** 31) ? 0 : Math.abs(hash) % 50]).toEqual(numbers.map(Number));
  }
});

test.each([
  ["gzip", "member", "gzip data"],
  ["snappy", "java", "snappy data in Java's framing"],
  ["snappy", "raw", "Raw snappy block"],
  ["lz4", "frame", "lz4 frame"],
  ["zstd", "frame", "zstd data"],
  ["plain", "message", "SASL/PLAIN token"],
  ["scram", "client-first", "SASL/SCRAM token"],
  ["scram", "server-first", "SASL/SCRAM token"],
  ["scram", "client-final", "SASL/SCRAM token"],
  ["scram", "server-final", "SASL/SCRAM token"],
  ["oauthbearer", "message", "SASL/OAUTHBEARER token"],
  ["oauthbearer", "rejection", "SASL/OAUTHBEARER error"],
  ["sticky", "user-data", "User data of a sticky assignor"],
])("explain names the sample %s#%s and its page, but no secret", (slug, id, expected) => {
  const { title, faults, why, advice } = explain(catalog, getBytes(slug, id).toString("hex")).verdicts[0]!;
  expect([title, faults]).toEqual([expected, []]);
  expect(advice.at(-1)).toContain(`kwire show ${slug}`);
  expect([...why, ...advice].join()).not.toMatch(/alice-secret|eyJ|p=/);
});

test.each([
  ["04224d184040c000000000", "lz4 frame with linked blocks"],
  ["04224d186140010000000000000000", "lz4 frame with a dictionary"],
  ["02214c18020000001061", "lz4 data in the legacy frame"],
  ["ff060000734e61507059", "snappy data in the official stream format"],
])("explain says that Kafka refuses %s", (hex, title) => {
  expect(explain(catalog, hex).verdicts).toMatchObject([{ title, faults: [expect.stringContaining("Kafka refuses")] }]);
});

test.each([
  ["624082", "reserved bits"],
  ["a04082", "frame version 1, got 2"],
  ["604182", "BD byte"],
  ["60c082", "BD byte"],
  ["603082", "block size ID 3"],
  ["60401a", "header checksum 0x82, got 0x1a"],
])("explain says why Kafka refuses the lz4 header %s", (header, reason) => {
  expect(explain(catalog, `04224d18${header}00000000`).verdicts).toMatchObject([
    { title: "lz4 frame", faults: [expect.stringContaining("Kafka refuses"), expect.stringContaining(reason)] },
  ]);
});

test.each(["04224d186040", "04224d1868409700"])("the start %s of a valid lz4 header has no fault", (hex) => {
  expect(explain(catalog, hex).verdicts).toMatchObject([{ title: "lz4 frame", faults: [] }]);
});

test.each([
  ...["client-first", "server-first", "client-final", "server-final"].map((id) => getBytes("scram", id).toString()),
  "n,,n=alice,r=00000a1b2c3d4e5f60718293a4b5c6d7,password=hunter2",
])("explain names the SCRAM text %s, without its values", (text) => {
  for (const input of [text, Buffer.from(`${text}\n`)]) {
    const explanation = explain(catalog, input);
    expect(explanation).toMatchObject({ bytes: undefined, verdicts: [{ title: "SASL/SCRAM token" }] });
    for (const [value] of text.matchAll(/(?<==)[^,]+/g)) expect(JSON.stringify(explanation)).not.toContain(value);
  }
});

test.each(["v=1", "e=timeout", "r=5", "n=alice,r=abc", "n,,n=alice,r=abc failed"])("%s isn't SCRAM", (text) => {
  expect(explain(catalog, text).verdicts[0]!.kind).not.toBe("sasl");
});

test.each([
  ["snappy", "raw"],
  ["sticky", "user-data"],
])("%s has no magic bytes, so it must fit exactly", (slug, id) => {
  const bytes = getBytes(slug, id);
  for (const other of [bytes.subarray(0, -1), bytes.subarray(1), Buffer.concat([bytes, Buffer.of(0)])])
    expect(listTitles(other).join()).not.toContain(slug);
});

test.each([
  ["000003e8", "ElectLeaders request v0"],
  ["0000ea60", "ElectLeaders request v0"],
  ["", "DescribeLogDirs request v0, v1"],
])("sticky data with the generation '%s' is also an %s, so neither is certain", (generation, title) => {
  const hex = getBytes("sticky", "user-data").subarray(0, -4).toString("hex") + generation;
  expect(explain(catalog, hex).verdicts).toMatchObject([
    { title, certainty: "likely" },
    { title: "User data of a sticky assignor", certainty: "possible" },
  ]);
});

test("sticky data without a generation is also an assignment that lacks its version, so all readings are only possible", () => {
  const hex = `${getBytes("sticky", "user-data").subarray(0, -4).toString("hex")}ffffffff`;
  const { verdicts } = explain(catalog, hex);
  const titles = ["ConsumerProtocolAssignment v0 to v3", "ElectLeaders request v0", "User data of a sticky assignor"];
  expect(verdicts.map(({ title }) => title)).toEqual(expect.arrayContaining(titles));
  expect(verdicts.filter(({ certainty }) => certainty !== "possible")).toEqual([]);
});
