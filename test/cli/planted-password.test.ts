// The views of the page itself are in test/e2e/browser/secrets.test.ts.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { ListedFile } from "../../site/src/workbench/listing/listed-file.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { requests, responses } from "../../src/core/messages/index.ts";
import { METADATA_TOPIC_ID } from "../../src/core/protocol/index.ts";
import { encodeBatch } from "../../src/core/records/index.ts";
import { findBlankedField, openDoc, PRESETS, presetDoc, RECORDED_PRESETS } from "../../src/inspect/edit/index.ts";
import { fillDoc } from "../../src/inspect/samples/index.ts";
import { writePcap } from "../e2e/tools/wireshark/pcap.ts";
import { startScripted } from "../live/client/brokers.ts";
import { batchOf, PASSWORD_RECORD } from "../traffic/log/metadata-values.ts";
import { type Chunk, record } from "../troubleshoot/tap/record.ts";
import { captureOf, hasPassword, METADATA_LOG, PASSWORD, PLANTED, type Planted } from "./planted-password.ts";
import { kwire } from "./run.ts";
import { copyOf } from "./written-copy.ts";

const catalog = defaultCatalog();
const header = { correlationId: 7 };
const textOf = (bytes: Uint8Array) => Buffer.from(bytes).toString("latin1");
const printed = async (args: string[], input?: Uint8Array) => {
  const { stdout, stderr } = await kwire(args, input);
  return stdout + stderr;
};

/** Returns all rows and messages that the page gets. */
async function listed(bytes: Uint8Array, showSecrets = false) {
  const file = new ListedFile(new File([new Uint8Array(bytes)], "00000000000000000000.log"), () => {});
  const { entries } = (await file.list())!;
  const messages = [];
  for (const { number } of entries) messages.push(...(await file.messagesOf(number, showSecrets)));
  return { messages, text: JSON.stringify(entries) + messages.map(({ bytes }) => textOf(bytes)).join() };
}

async function send([request, response]: Planted["frames"], ...flags: string[]) {
  using broker = await startScripted(() => response);
  return await printed(["send", "--bytes", request.toHex(), "--to", broker.to, "--allow-changes", ...flags]);
}

test("the password is in every API that Kafka sends credentials with", () => {
  const names = PLANTED.filter(({ isForSend }) => isForSend).map(({ api }) => api);
  expect(names).toEqual(
    expect.arrayContaining([
      "SaslAuthenticate",
      "DescribeConfigs",
      "AlterConfigs",
      "CreateDelegationToken",
      "Envelope",
    ]),
  );
});

test.each(PLANTED)("no output has the password in $api", async (planted) => {
  const { frames, isForSend } = planted;
  const capture = captureOf([planted]);
  const chunks = [frames.map((bytes, i): Chunk => [i ? "response" : "request", bytes])];
  const outputs: Record<string, string> = {
    page: (await listed(capture)).text,
    "tap --write": textOf(record(chunks)),
    "capture --write": textOf(await copyOf(capture, "--records")),
  };
  for (const flags of ["--tree 1", "--records", "--ndjson --records", "--summary --json"])
    outputs[`capture ${flags}`] = await printed(["capture", "-", ...flags.split(" ")], capture);
  for (const flags of isForSend ? [[], ["--hex"], ["--values"], ["--json"], ["--kafka-json"]] : [])
    outputs[`send ${flags}`] = await send(frames, ...flags);
  expect(Object.keys(outputs).filter((name) => hasPassword(outputs[name]!))).toEqual([]);

  const shown = [(await listed(capture, true)).text, textOf(record(chunks, { showSecrets: true }))];
  if (isForSend) shown.push(await send(frames, "--json", "--show-secrets"), await send(frames, "--binary"));
  expect(shown.map(hasPassword)).not.toContain(false);
});

test.each([
  ["a controller's log", readFileSync(METADATA_LOG)],
  [
    "a log with a record of a newer Kafka",
    Buffer.concat([readFileSync(METADATA_LOG), batchOf([PASSWORD_RECORD.replace("\x04\0", "\x04\x63")], 9000)]),
  ],
  ["a user's topic", Buffer.concat([batchOf([["key", "text"]]), batchOf([PASSWORD_RECORD], 1)])],
])("the page doesn't get the password in %s", async (_, segment) => {
  const { messages, text } = await listed(segment);
  expect([hasPassword(text), hasPassword((await listed(segment, true)).text)]).toEqual([false, true]);
  expect(text).toContain("ssl.key.password");
  const faults = messages.map(
    ({ subject, bytes }) => openDoc(catalog, { subject: subject!, bytes, locks: [] }).findings,
  );
  expect(faults.flat().filter(({ finding }) => finding.code === "wrong-crc")).toEqual([]);
});

test("the page gets users' records and unknown APIs as they are", async () => {
  const records = encodeBatch({ records: [{ timestamp: 1, value: Buffer.from(PASSWORD) }] });
  const produce = requests
    .Produce(9)
    .encodeFrame(header, { acks: 1, topicData: [{ name: "t", partitionData: [{ records }] }] });
  const unknown = Buffer.from(produce);
  unknown.writeInt16BE(99, 6);
  const response = responses.Produce(9).encodeFrame(header, {});
  const capture = writePcap(
    [produce, response, unknown].map((bytes, i) => ({ stream: 0, isFromClient: i !== 1, bytes })),
  );
  const { messages } = await listed(capture);
  const sent = messages.filter(({ label }) => label === "Request");
  expect(sent.map(({ bytes, secrets }) => [bytes.toHex(), secrets])).toEqual([
    [produce.toHex(), undefined],
    [unknown.toHex(), undefined],
  ]);
  expect((await listed(records)).messages.map(({ bytes }) => bytes)).toEqual([records]);
});

test.each([
  "SaslAuthenticate",
  "AlterConfigs",
  "DescribeDelegationToken",
  "Fetch of the metadata log",
  "FetchSnapshot of the metadata log",
])("the page doesn't get the password in an unknown version of %s", async (name) => {
  const [request, response] = PLANTED.find(({ api }) => api === name)!.frames.map((bytes) => Buffer.from(bytes));
  request!.writeInt16BE(99, 6);
  const first = [
    requests.Metadata(1).encodeFrame({ correlationId: 6 }, {}),
    responses.Metadata(1).encodeFrame({ correlationId: 6 }, {}),
  ];
  const capture = writePcap(
    [...first, request!, response!].map((bytes, i) => ({ stream: 0, isFromClient: i % 2 === 0, bytes })),
  );
  expect([hasPassword((await listed(capture)).text), hasPassword((await listed(capture, true)).text)]).toEqual([
    false,
    true,
  ]);
});

test("a recording has no password from a large part of the metadata log", async () => {
  const [request] = PLANTED[0]!.frames;
  const records = Buffer.concat(Array.from({ length: 100 }, () => readFileSync(METADATA_LOG)));
  const response = responses
    .Fetch(17)
    .encodeFrame(header, { responses: [{ topicId: METADATA_TOPIC_ID, partitions: [{ records }] }] });
  const file = record([
    [
      ["request", request],
      ["response", response],
    ],
  ]);
  expect(hasPassword(textOf(file))).toBe(false);
  expect(await kwire(["capture", "-"], file)).toMatchObject({ code: 0, stdout: expect.stringContaining("Fetch v17") });
});

test("send shows the settings, principals and error messages that you asked for", async () => {
  const configs = [
    { name: "log.dirs", value: "/var/kafka" },
    { name: "ssl.key.password", value: PASSWORD },
  ];
  const described = await send(
    [
      requests.DescribeConfigs(4).encodeFrame(header, {}),
      responses.DescribeConfigs(4).encodeFrame(header, { results: [{ configs }] }),
    ],
    "--json",
  );
  expect([described.includes("/var/kafka"), hasPassword(described)]).toEqual([true, false]);
  const refused = await send([
    requests.CreateAcls(3).encodeFrame(header, { creations: [{ principal: "alice" }] }),
    responses.CreateAcls(3).encodeFrame(header, { results: [{ errorCode: 42, errorMessage: "Bad principal alice" }] }),
  ]);
  expect(refused).toContain("Bad principal alice");
  expect(refused).not.toContain("--show-secrets");
});

test("send hides a token in a damaged response", async () => {
  const { frames } = PLANTED.find(({ api, isForSend }) => api === "CreateDelegationToken" && isForSend)!;
  const damaged = Buffer.from(frames[1]);
  // The length of the first string now reaches past the end.
  damaged[11] = 0x7f;
  expect(hasPassword(await send([frames[0], damaged], "--hex"))).toBe(false);
  expect(hasPassword(await send([frames[0], damaged], "--hex", "--show-secrets"))).toBe(true);
});

test("the page refuses to send each request in which it has hidden a value", async () => {
  const { messages } = await listed(captureOf(PLANTED));
  const sent = messages.filter(({ label }) => label === "Request");
  const isRefused = ({ subject, bytes }: (typeof sent)[number]) =>
    findBlankedField(catalog, openDoc(catalog, { subject: subject!, bytes, locks: [] })) !== undefined;
  expect(sent.filter((message) => isRefused(message) !== (message.secrets === "hidden"))).toEqual([]);
  expect(sent.filter(isRefused).length).toBeGreaterThan(20);
});

test("no sample of a request looks as if a value were hidden", () => {
  const refused = catalog.apis.flatMap(({ name, request }) =>
    catalog
      .versions(request.name)
      .slice(-1)
      .flatMap((version) => {
        const subject = { kind: "frame", api: name, direction: "request", version, sizePrefix: true } as const;
        const docs = PRESETS.map((preset) => presetDoc(catalog, subject, preset));
        for (const preset of RECORDED_PRESETS)
          try {
            docs.push(fillDoc(catalog, subject, preset).doc);
          } catch {
            // This API has no such recording.
          }
        return docs
          .flatMap((doc) => findBlankedField(catalog, openDoc(catalog, doc)) ?? [])
          .map((path) => `${name} ${path}`);
      }),
  );
  expect(refused).toEqual([]);
});
