// Every command takes the names of APIs and errors as people copy them.
import { describe, expect, test } from "vitest";
import { lookUp } from "../../src/cli/guess/index.ts";
import { defaultCatalog, findCopiedApi, findCopiedError, resolveMessageName } from "../../src/core/catalog/index.ts";
import { chooseMessages } from "../../src/generate/index.ts";
import { parseRule } from "../../src/live/faults/parse-rule.ts";
import { API_FORMS, fillForm, LIBRARY_NAMES } from "../core/names/forms.ts";
import { kwire } from "./run.ts";

const catalog = defaultCatalog();
const withoutDirection = (name = "") => name.replace(/Re(?:quest|sponse)$/, "");

function findPage(text: string): readonly string[] {
  if (catalog.findApi(text) ?? catalog.findMessage(text)) return ["show", text];
  try {
    const found = lookUp(catalog, [text], { part: undefined });
    return typeof found === "string" ? [] : found;
  } catch {
    return [];
  }
}

test.each(API_FORMS)("%s is each API's page, and its name in other commands", (form) => {
  const misses = fillForm(form).filter(({ text, name, version, isResponse }) => {
    const [, page, pageVersion] = findPage(text);
    const resolved = resolveMessageName(catalog, text);
    const isRight = (found = "") =>
      withoutDirection(found.toLowerCase().replace(/re(quest|sponse)$/, "")) === name.toLowerCase() &&
      /response$/i.test(found) === isResponse;
    return (
      !isRight(page) || !isRight(resolved?.name) || pageVersion !== version?.toString() || resolved!.version !== version
    );
  });
  expect(misses.map(({ text }) => text)).toEqual([]);
});

describe("the real names of libraries", () => {
  const ofKind = (kind: string) => LIBRARY_NAMES.filter((name) => name.kind === kind);

  test("each API has its page", () => {
    const misses = ofKind("api").filter(({ text, number }) => {
      const [, page] = findPage(text);
      return findCopiedApi(catalog, page ?? "")?.apiKey !== number;
    });
    // Without their keys, kafkajs's name is a format, and Wireshark's is a field.
    expect(misses.map(({ text }) => text)).toEqual(["GroupCoordinator", "Offsets"]);
  });

  test("each error has its page in errors and in show", () => {
    const misses = ofKind("error").filter(({ text, number }) => {
      const [command, name] = findPage(text);
      const isShown = command === "explain" || catalog.findError(name ?? "")?.code === number;
      return findCopiedError(catalog, text)?.code !== number || !isShown;
    });
    // These have several meanings.
    const ambiguous = /^(?:NONE|Unknown|UNKNOWN)$|IncompatibleBrokerVersion$/;
    expect(misses.map(({ text }) => text).filter((text) => !ambiguous.test(text))).toEqual([]);
  });

  test("a client's own error is no error code", () => {
    const found = ofKind("local").filter(({ text }) => findCopiedError(catalog, text));
    expect(found.map(({ text }) => text)).toEqual([]);
  });
});

const REQUEST = "0000000e0012000000000001000464656d6f";
const CAPTURE = "examples/orders.pcap.gz";

test.each([
  [["show", "kmsg.VoteRequest", "--fields"], "show VoteRequest --fields"],
  [["show", "Vote", "v1", "response"], "show VoteResponse 1"],
  [["errors", "NotLeaderOrFollowerException"], "errors 6"],
  [["errors", "Error: Not Leader For Partition (6)"], "errors 6"],
  [["errors", "[Error 7] RequestTimedOutError"], "errors 7"],
  [["errors", "error_code:-1"], "errors UNKNOWN_SERVER_ERROR"],
  [["diff", "VoteRequest_v0", "VoteRequest_v2"], "diff VoteRequest 0 2"],
  [["show", "metadata_topic_id"], "show METADATA_TOPIC_ID"],
  [["errors", "--api", "ListOffsetsRequest"], "errors --api ListOffsets"],
  [["diff", "LIST_OFFSETS", "5", "6"], "diff ListOffsets 5 6"],
  [["diff", "VoteRequest_v1"], "diff VoteRequest 1"],
  [["diff", "4.3", "4.4", "--api", "ApiKeys.FETCH"], "diff 4.3 4.4 --api Fetch"],
  [["encode", "LIST_OFFSETS", "5", "--sample"], "encode ListOffsets 5 --sample"],
  [["encode", "Kafka Vote v1 Response", "--sample"], "encode VoteResponse 1 --sample"],
  [["decode", "ApiVersionRequest_v0", REQUEST], `decode ApiVersionsRequest 0 ${REQUEST}`],
  [["explain", "--as", "API_VERSIONS 0 request", REQUEST], `explain --as ApiVersions,0,request ${REQUEST}`],
  [["capture", CAPTURE, "--api", "sarama.ProduceRequest"], `capture ${CAPTURE} --api Produce`],
  [["catalog", "--text", "--api", "RD_KAFKAP_Vote"], "catalog --text --api Vote"],
])("%j is kwire %s", async (args, line) => {
  const plainArgs = line.split(" ").map((word) => word.replaceAll(",", " "));
  const plain = await kwire(plainArgs);
  expect(plain.code, plain.stderr).toBe(0);
  expect(await kwire(args)).toEqual(plain);
});

test("a fault rule takes copied names", () => {
  const toJson = (text: string) => JSON.stringify({ ...parseRule(text), text: "" });
  expect(toJson("ProduceRequest error=ErrNotLeaderForPartition")).toBe(toJson("Produce error=6"));
  expect(parseRule("ApiKeys.FETCH disconnect").matches({ apiKey: 1, apiName: "Fetch" } as never)).toBe(true);
});

test("diff --as and generate take copied names", async () => {
  const { stdout } = await kwire(["diff", "--bytes", REQUEST, REQUEST, "--as", "ApiVersionsRequest_v0"]);
  expect(stdout).toContain("the same bytes");
  expect(chooseMessages(catalog, ["ApiKey::Vote:1", "FetchRequest_v12"], "all")).toEqual([
    { name: "VoteRequest", versions: [1] },
    { name: "VoteResponse", versions: [1] },
    { name: "FetchRequest", versions: [12] },
  ]);
});

test.each([
  ["send DeleteTopicRequest --to localhost:1", "unknown API"],
  ["send DeleteTopicsRequest.json --to localhost:1", "no such file"],
  ["send kmsg.MetadataResponse --to localhost:1", "unknown API"],
  ["send MetadataRequest_v1 2 a.json --to localhost:1", "has its version"],
  ["decode VoteRequest_v1 2 a.bin", "has its version"],
  [`capture ${CAPTURE} --api ProduceRequest_v9`, "this takes all versions, so write Produce"],
  ["send partition.Offset 1 --to localhost:1", "the file comes last"],
  ["send DeleteTopics(1) --to localhost:1", "unknown API"],
  ["errors Error:Offset_Out_Of_Range(104)", "unknown error"],
  ["show consumer.Metadata", "several meanings"],
  ["show group_id", "several meanings"],
  ["errors java.util.concurrent.TimeoutException", "unknown error"],
  ["errors NotLeaderOrFolowerException", "unknown error"],
  ["show FetchRequest.Metadata", "unknown"],
])("kwire %s is refused, because it would need a guess", async (line, error) => {
  const { code, stdout, stderr } = await kwire(line.split(" "));
  expect([code === 0, stdout]).toEqual([false, ""]);
  expect(stderr).toContain(error);
});

test("letter case separates a constant from a field", async () => {
  expect((await kwire(["show", "CLIENT_ID"])).stdout).toMatch(/^QuotaEntityType/);
  for (const name of ["client_id", "high_watermark", "kafka.client_id"]) {
    const { stdout, stderr } = await kwire(["show", name]);
    expect(stdout).toBe("");
    expect(stderr).toMatch(/several meanings.*kwire show field \w+\.(?:\w+\.)*(?:ClientId|HighWatermark)/s);
  }
});

test.each(["FetchRequestData.maxWaitMs", "kmsg.FetchRequest.max_wait_ms", "FetchRequestData#setMaxWaitMs(500)"])(
  "%s is a field",
  async (text) => {
    expect((await kwire(["show", text])).stdout).toMatch(/^FetchRequest\.MaxWaitMs/);
  },
);
