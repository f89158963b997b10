import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { listRules } from "../../../src/core/rules/index.ts";
import { listFormats } from "../../../src/inspect/formats/index.ts";
import { allGotchas } from "../../../src/inspect/gotchas/index.ts";
import { kwire } from "../../cli/run.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";

const { file } = temporaryFiles();
const printText = async (...flags: string[]): Promise<string> => (await kwire(["catalog", "--text", ...flags])).stdout;
const findLines = (text: string, start: string): string[] => text.split("\n").filter((line) => line.startsWith(start));
const whole = await printText();

test("the whole text is under 1 MB, and each line is a comment or begins with an address", () => {
  expect(Buffer.byteLength(whole)).toBeLessThan(1_000_000);
  expect(whole.split("\n").filter((line) => !/^(?:|# .+|\w+\/\S* \S.*)$/.test(line))).toEqual([]);
  expect(whole).not.toMatch(/\bundefined:|undefined\/|\[object /);
});

test("it has each rule, common mistake, error and format once", () => {
  const addresses = [
    ...listRules().map(({ page }) => page),
    ...allGotchas().map(({ id }) => `gotchas/#${id}`),
    ...defaultCatalog().errors.map(({ name }) => `errors/#${name}`),
    ...listFormats().flatMap(({ slug, rules }) => [
      `formats/${slug}/`,
      ...rules.map(({ id }) => `formats/${slug}/#${id}`),
    ]),
  ];
  expect(addresses.filter((address) => findLines(whole, `${address} `).length !== 1)).toEqual([]);
});

test.each([
  "types/int16/ INT16: Two bytes, big-endian, two's complement. Examples: 0 is `00 00`; 1 is `00 01`;",
  "reference/ Produce, API key 0: ",
  "nodes/ Send to group coordinator: OffsetCommit, ",
  "rules/connections/#correlation-id All APIs, receiver: A broker must copy",
  "formats/record-batch/#v2 RecordBatch field 7: last_offset_delta, int32: offset of the last record",
  "formats/record/#v2 Record field 5: key, bytes, after its varint length",
  "formats/record/#v2 Record field 7: headers, []Header, after a varint count",
  "formats/record-batch/#attributes Attributes: Bits: 4; Name: transactional; ",
  "formats/snappy/#write Write it: `kwire show snappy` prints this in Python.",
  "ApiVersions/#response ApiVersionsResponse v0-5: API key 18, flexible in v3-5, header v0.",
  "Fetch/v12/#request.Topics[0].Topic string, v0-12: ",
  "Fetch/v0/ Kafka 0.8.0 to 3.9, removed in 4.0.",
  "JoinGroup/v9/#using State: First request; MemberId: empty; GroupInstanceId: null",
  "JoinGroup/v9/#errors MEMBER_ID_REQUIRED (79), v4+: You joined without a member ID.",
  "JoinGroup/v9/#errors NOT_COORDINATOR (16), retriable: ",
  "formats/snappy/#java Java's framing: A sample from the Java client 4.4.0 has header struct {magic bytes (The byte `82`",
  "TopicRecord/v0/#message.TopicId uuid, v0: ",
  "errors/#NONE Error code 0: ",
  "errors/#UNKNOWN_TOPIC_OR_PARTITION Error code 3, retriable: ",
  "errors/#OFFSET_OUT_OF_RANGE Error code 1, not retriable: ",
  "values/#AuthorizedOperations Bit 3 is READ: ",
  "values/#AuthorizedOperations -2147483648 is ",
  "values/#Acks -1 is ",
])("a line begins with: %s", (start) => {
  expect(findLines(whole, start)).toHaveLength(1);
});

test.each([
  ["Produce/v13/#request.Acks ", "See values/#Acks"],
  ["errors/#NOT_LEADER_OR_FOLLOWER ", "Up to Kafka 2.5, its name was NOT_LEADER_FOR_PARTITION."],
  ["reference/ Produce,", "Versions: 3-13. Removed versions: 0-2. Listeners: broker."],
  ["rules/connections/#correlation-id ", "Source: RequestHeader.toResponseHeader. Tested on Kafka."],
  ["reference/ Heartbeat,", "Versions: 0-4. Listeners: broker."],
  ["rules/connections/#controlled-shutdown ", "Source: ApiKeys.requestHeaderVersion."],
])("the line %s ends with %s", (start, end) => {
  expect(findLines(whole, start)[0]!.slice(-end.length)).toBe(end);
});

test.each([
  [
    "--for client",
    [
      "rules/fetch/#partial-batch",
      "rules/connections/#size-prefix",
      "Fetch/v18/#using When",
      "nodes/",
      "gotchas/#response-order",
      "gotchas/#size-tls-alert",
      "EndTxnMarker/",
    ],
    ["rules/connections/#correlation-id", "rules/quorum/#quorum-flush", "Vote/", "AlterPartition/", "TopicRecord/"],
  ],
  [
    "--for broker",
    [
      "rules/connections/#correlation-id",
      "rules/connections/#size-prefix",
      "rules/connections/#sasl-session",
      "rules/idempotence/#sequence-after-rejection",
      "rules/fetch/#rotate-partitions",
      "rules/metadata/#hide-unauthorized-topic",
      "Fetch/v18/#using ACL",
    ],
    ["rules/fetch/#partial-batch", "Fetch/v18/#using When", "nodes/"],
  ],
  [
    "--api Produce",
    ["RequestHeader/", "formats/record-batch/", "formats/lz4/", "values/#Acks", "errors/#NONE", "gotchas/#client-id "],
    ["Fetch/", "rules/fetch/#partial-batch", "formats/sticky/", "errors/#MEMBER_ID_REQUIRED", "values/#ConfigSource"],
  ],
  [
    "--for broker --api joingroup,18 --api Vote",
    [
      "ApiVersions/",
      "Vote/",
      "rules/quorum/",
      "ConsumerProtocolSubscription/",
      "formats/sticky/",
      "errors/#MEMBER_ID_",
    ],
    ["formats/record-batch/", "formats/lz4/", "gotchas/#zigzag"],
  ],
])("%s has what that reader needs, and no more", async (flags, wanted, unwanted) => {
  const text = await printText(...flags.split(" "));
  expect(wanted.filter((start) => findLines(text, start).length === 0)).toEqual([]);
  expect(unwanted.filter((start) => findLines(text, start).length > 0)).toEqual([]);
  expect(unwanted.filter((start) => findLines(whole, start).length === 0)).toEqual([]);
});

test("a header has no release, because its schema file is newer than its bytes", () => {
  expect(findLines(whole, "RequestHeader/v1/ Kafka")).toEqual([]);
});

test("only a client's part says what to do about an API's error", async () => {
  const findError = async (side: string): Promise<string | undefined> =>
    findLines(await printText("--for", side, "--api", "JoinGroup"), "JoinGroup/v9/#errors MEMBER_ID_")[0];
  expect(await findError("client")).toBe(`${await findError("broker")} Send the request again with that MemberId.`);
});

test("a user's description stays on its line", async () => {
  const fields = [{ name: "Count", type: "int32", versions: "0+", about: "One.\n# Two." }];
  const schema = { type: "data", name: "Note", validVersions: "0", flexibleVersions: "none", fields };
  const text = await printText("--schemas", file(JSON.stringify(schema)));
  expect(findLines(text, "Note/v0/#")).toEqual(["Note/v0/#message.Count int32, v0: One. # Two."]);
  expect(findLines(text, "rules/fetch/#partial-batch")).toEqual([]);
});

test.each([
  ["--for client", "--for needs --text"],
  ["--json --api Fetch", "--api needs --text"],
  ["--text --for proxy", "client, broker"],
  ["--text --api Fetch,Prodce", 'unknown API "Prodce"'],
])("catalog %s gets one error", async (flags, message) => {
  const { stdout, stderr } = await kwire(["catalog", ...flags.split(" ")]);
  expect([stdout, stderr]).toEqual(["", expect.stringContaining(message)]);
});

test("the JSON has the rules and the formats, with their evidence", async () => {
  const { rules, formats, bytesFields } = JSON.parse((await kwire(["catalog", "--json"])).stdout);
  expect(rules.find(({ id }: { id: string }) => id === "client-software")).toMatchObject({
    area: "connections",
    who: "sender",
    apis: [{ name: "ApiVersions", versions: "3+" }],
    page: "rules/connections/#client-software",
    sources: [
      { name: "ApiVersionsRequest.isValid", url: expect.stringContaining("/requests/ApiVersionsRequest.java#L") },
      { name: "KIP-511", url: expect.stringContaining("KIP-511") },
    ],
    testedOnKafka: expect.any(Boolean),
  });
  expect(formats.find(({ slug }: { slug: string }) => slug === "lz4").rules).toContainEqual(
    expect.objectContaining({ id: "lz4-independent-blocks", testedOnKafka: true }),
  );
  expect(bytesFields).toContainEqual(expect.objectContaining({ id: "records" }));
});
