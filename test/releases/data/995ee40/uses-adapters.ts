// Calls what has changed since this release, and prints facts without prose. The recording has the release's own output.
import * as k from "kwire";
import { codecOf, loadCodecs } from "kwire/compression";
import * as edit from "kwire/edit";
import { readInput } from "kwire/input";
import * as recognize from "kwire/recognize";
import { encodeBatch, iterateRecords, LazyRecord, readBatches } from "kwire/records";
import { fromHex, toHex } from "kwire/wire";

const plain = (_: string, value: unknown): unknown =>
  typeof value === "bigint" ? `${value}n` : value instanceof Uint8Array ? toHex(value) : value;
const print = (...facts: unknown[]): void => console.log(JSON.stringify(facts, plain));

function printSpans(root: k.Span): void {
  for (const { span, branch, head, range } of k.treeLines(root)) {
    const { kind, value, label, prefix, key, schemaPath, secret, warnings, error } = span;
    print(
      branch + head + range,
      kind,
      value,
      label,
      !error && prefix,
      key,
      schemaPath,
      secret,
      warnings?.length,
      !error,
    );
  }
}

await loadCodecs();
const catalog = k.defaultCatalog();
const vote = catalog.api("Vote");
const record = { timestamp: 1e12, key: fromHex("6b")!, value: fromHex("76")!, headers: [{ key: "h", value: null }] };
const batch = encodeBatch({ records: [record] });
const topicData = [{ name: "orders", partitionData: [{ records: batch }] }];
const produce = k.requests.Produce(9).encodeFrame({ correlationId: 1 }, { acks: 1, topicData });
const authBytes = fromHex("0061007077")!;
const login = k.requests.SaslAuthenticate(2).encodeFrame({ correlationId: 2 }, { authBytes });
const resources = [{ configs: ["ssl.key.password", "retention.ms"].map((name) => ({ name, value: "1" })) }];
const configs = k.requests.AlterConfigs(2).encodeFrame({ correlationId: 3 }, { resources });

for (const bytes of [produce, login, configs, produce.subarray(0, 26)]) {
  const { span, warnings, error } = k.decodeRequest(catalog, bytes);
  printSpans(span);
  print(warnings.length, error?.path, k.tilingProblems(span), k.spansAt(span, 9).length, k.leaves(span).length);
  print(edit.secretsIn(span, false), edit.blanked(bytes, edit.secretsIn(span, true)), [...k.valuePaths(span).values()]);
  print(k.gridRows(bytes, k.regionLeaves(span, "request"))[0]!.runs.map(({ leaf }) => leaf?.span.name));
}
print(k.decodeRequest(catalog, produce, { maxSpans: 9 }).error?.code);
printSpans(k.traceRequestHeader(catalog, login));
printSpans(k.messageSpecimen(catalog, "TopicRecord", 0).span);
print(k.storedPrefix(catalog.message("TopicRecord"), 0).map((field) => field.slice(0, 3)));
k.readSaslToken({ bytes: authBytes, start: 0, end: 5 })!.spans.forEach(printSpans);
const subscription = { bytes: fromHex("000000000001000161ffffffff")!, start: 0, end: 13 };
k.openConsumerProtocol(catalog, "ConsumerProtocolSubscription", subscription).spans.forEach(printSpans);

const own = ({ start, end }: { start: number; end: number }): k.Span[] => [
  { ...k.createSpan("value", "own", "int8", start), end, value: 7 },
];
const damaged = batch.with(20, 0);
readBatches(damaged, 0, batch.length, { openRecord: (key) => ({ key: own(key!) }) }).spans.forEach(printSpans);
print(k.traceRecords(catalog, damaged).warnings.length, k.decodeRecords(catalog, batch).spans.length);
print(
  [...iterateRecords(batch)][0] instanceof LazyRecord,
  readBatches(batch, 0, batch.length, { maxSpans: 3 }).error?.code,
);
print(codecOf("lz4")!.inflate(codecOf("lz4")!.deflate(authBytes), { maxBytes: 9 }).bytes);
const layout = catalog.layout("SaslAuthenticateResponse", 0);
const body = k.message("SaslAuthenticateResponse", 0).encode({ errorCode: 58, authBytes });
printSpans(k.decode(layout, body, { label: k.messageLabels(catalog, layout.name), openBytes: own }).span);
print(
  layout.struct.fields.map(({ type }) => k.encodingName(type)),
  k.versionsOf(layout.schema),
);

const builder = new k.TraceBuilder({ left: 9 });
const built = builder.open("struct", "Own", "", 0);
builder.warn(builder.open("value", "part", "int8", 0), "odd");
builder.abandon(3, "stopped");
k.shiftSpan(built, 2);
print(k.renderTree(built), builder.warnings);

const diff = k.diffMessages(k.frameSpecimen(catalog, vote, "request", 1), k.frameSpecimen(catalog, vote, "request", 2));
print(k.foldRows(k.diffBytes(diff.older, diff.newer)).map((row) => (row.kind === "fold" ? 0 : row.newer?.span.name)));
print(k.messageDiffJson(diff).bytes, k.renderByteDiff(diff.bytes, ["a", "b"], (text) => `<${text}>`).includes("<"));
print(k.kipsText(k.versionSteps(catalog, ["VoteRequest"]).find(({ version }) => version === 1)!.kips));
print(k.decodeLine(catalog, '{"schema":"ApiVersionsRequest","version":3,"hex":"0261023100"}'));

const schemas = [vote.request, vote.response, catalog.message("RequestHeader")];
const small = new k.Catalog(schemas, { errors: catalog.errors, apiErrors: { Vote: ["INVALID_REQUEST"] } });
print(
  small.apisWithError(small.findError(42)!).length,
  catalog instanceof k.Catalog,
  catalog.artifacts.get("VoteRequest"),
);
const frame = k.frameCodec(small, vote, "request", 2).encodeFrame({ correlationId: 4 }, { voterId: 3 });
for (const read of k.createFrameReader("server", { catalog: small }).push(frame))
  print(read.kind === "request" && read.decode());
const forms = new Map([["VoteRequest", catalog.history!.forms("VoteRequest")]]);
print([...new k.MessageHistory({ releases: catalog.history!.releases, forms, early: {} }).versions("VoteRequest")]);
const range = k.VersionRange.of(0, 5);
print(range.subtract(k.VersionRange.of(2, 3)).join());
print(
  k.negotiate(k.apiHistory(catalog.history!), new Map([[0, range]]), new Map([[1, range]])).map(({ reason }) => reason),
);

const subject = { kind: "frame", api: "Produce", direction: "request", version: 9, sizePrefix: true } as const;
const view = edit.openDoc(catalog, { subject, bytes: produce, locks: [] });
for (const { id, span, above } of view.places.values()) print(id, view.ids.get(span) === id, above.length);
const name = view.places.get("topicData[0].name")!;
print(edit.editingOf(catalog, view, name).text, edit.ghostsOf(catalog, name), !edit.anatomyOf(name.span, produce));
const edited = edit.applyEdit(catalog, view, { kind: "value", id: name.id, value: "x" }).view;
print(edited.doc.bytes, edited.places.get(name.id)!.span.value);
const large = { doc: { ...view.doc, bytes: new Uint8Array(16 << 20) }, select: undefined };
print(edit.readShare(edit.shareFragment(large))!.doc.bytes.length);

const input = readInput(toHex(frame));
print(input.kind === "bytes" && input.dress);
const { reading, decoded } = recognize.explain(catalog, frame).verdicts[0]!;
print(decoded!.span.name, recognize.readingTitle(reading!, [0, 1, 2]), reading!.lead);
printSpans(
  recognize.decodeReading(catalog, { ...reading!, headerVersion: undefined, lead: 1 }, frame.subarray(14)).span,
);
const short = fromHex("0862696c6c696e6700000009046d2d3100")!;
const hints = { api: "Heartbeat", version: 4, direction: "request" } as const;
print(recognize.explain(catalog, short, hints).verdicts[0]!.repairs[0]!.edits.reduce(recognize.applyEdit, short));
