// What `npm run record-release` asks a release. Add a line for each new command that prints JSON or writes a table.

const REQUEST = "0000000e0012000000000001000464656d6f";
const SEGMENT = "IN/logs/java-txn-0/00000000000000000002";

/** Command lines for `shapeOf`. */
export const SHAPES: string[] = [
  "list --json",
  "list --removed --json",
  "catalog --json",
  "errors --json",
  "errors 35 --json",
  "gotchas --json",
  "diff Fetch 12 13 --json",
  "compat 2.8 4.4 --json",
  "compat --release 2.8,4.4 --json",
  'echo {"apiKeys":[{"apiKey":18,"minVersion":0,"maxVersion":3}]} | compat --response - --client 3.5 --json',
  "explain 369295617 --json",
  `explain ${REQUEST} --json`,
  `echo {"hex":"${REQUEST}"} | explain --lines`,
  'echo {"schema":"ApiVersionsRequest","version":3,"hex":"0261023100"} | decode --lines',
  'echo {"schema":"ApiVersionsRequest","version":0,"json":{}} | encode --lines',
  "encode Vote 2 --sample --print-json",
  "encode Vote 2 --sample --frame | decode --json",
  "encode Vote 2 --sample --frame | decode --kafka-json",
  "encode Vote 2 --sample | decode Vote 2 --body --json",
  "encode FetchResponse 12 --preset realistic --frame | decode Fetch 12 --response --json",
  `hex ${SEGMENT}.log | decode --records --json`,
  "capture IN/broker.pcap.gz --ndjson",
  "capture IN/broker.pcap.gz --ndjson --records --show-secrets",
  "capture IN/broker.pcap.gz --parquet OUT",
  "log IN/logs --parquet OUT",
  `log ${SEGMENT}.log --ndjson --records`,
  "log IN/logs/__consumer_offsets-0/00000000000000000000.log --ndjson --records",
  ...["log", "index", "timeindex", "txnindex", "snapshot"].map((ending) => `log ${SEGMENT}.${ending} --ndjson`),
];

/** Messages to store as JSON: the arguments of `encode`, and those of `decode`. */
export const MESSAGES: [encode: string, decode: string][] = [
  ["VoteRequest 2 --frame", "Vote 2"],
  ["VoteRequest 2", "Vote 2 --body"],
  ["MetadataResponse 12 --frame", "Metadata 12 --response"],
  ["JoinGroupRequest 9 --frame", "JoinGroup 9"],
  ["ProduceRequest 9 --frame", "Produce 9"],
  ["FetchResponse 12 --frame", "Fetch 12 --response"],
  ["TopicRecord 0 --stored", "TopicRecord 0 --stored"],
  ["OffsetCommitValue 3", "OffsetCommitValue 3"],
];

/** What to make share links of. The bytes are those of the message with this index in `MESSAGES`. */
export const LINKS: [message: number, subject: object, select: string][] = [
  [0, { kind: "frame", api: "Vote", direction: "request", version: 2, sizePrefix: true }, "header.clientId"],
  [1, { kind: "message", name: "VoteRequest", version: 2, stored: false }, "voterId"],
  [2, { kind: "frame", api: "Metadata", direction: "response", version: 12, sizePrefix: true }, "brokers[0].host"],
];

/** Uses generated code: bytes both ways, and where errors are. */
export const USES_GENERATED = `import { metadataResponseV12 as codec } from "./generated/index.ts";

const bytes = codec.encode({ brokers: [{ nodeId: 1, host: "café", port: 9092 }], topics: [{ name: "orders" }] });
console.log(codec.apiKey, codec.apiVersion, bytes.join(), JSON.stringify(codec.decode(bytes)));
for (const fails of [() => codec.decode(bytes.subarray(0, 17)), () => codec.encode({ brokers: [{ port: 2 ** 40 }] })]) {
  try {
    fails();
  } catch (error) {
    const { code, path } = error as { code: string; path: string };
    console.log(code, path);
  }
}
`;
