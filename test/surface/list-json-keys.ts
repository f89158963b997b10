import { runLine } from "../cli/run-line.ts";
import { startExample } from "../live/client/brokers.ts";
import { PRODUCER, runBehindTap } from "../troubleshoot/tap/run-behind-tap.ts";

const REQUEST = "0000000e0012000000000001000464656d6f";
const CAPTURE = "kwire capture examples/broker.pcap.gz";
const SEGMENT = "examples/kafka-logs/java-txn-0/00000000000000000002";
const NODE = `'${process.execPath}'`;
const REFUSING_CODEC = "test/surface/refusing-codec.ts";

/** The command lines that print each JSON output. `BROKER` is the address of the example broker. */
const OUTPUTS: Record<string, readonly string[]> = {
  "capture --key": ["kwire capture examples/orders.pcap.gz --key k1 --json"],
  "capture --ndjson": [`${CAPTURE} --ndjson`],
  "capture --summary": [`${CAPTURE} --summary --json`],
  "capture --upgrade-to": ["kwire capture test/traffic/dissect/data/kafkajs-group.pcap.gz --upgrade-to 4.4 --json"],
  catalog: ["kwire catalog --json"],
  compat: ["kwire compat 2.8 4.4 --json"],
  "compat --release": ["kwire compat --release 2.8,4.4 --json"],
  "compat --response": [
    `echo '{"apiKeys":[{"apiKey":18,"minVersion":0,"maxVersion":3}]}' | kwire compat --response - --client 3.5 --json`,
  ],
  decode: [
    `kwire decode ${REQUEST} --json`,
    "kwire encode Vote 2 --sample | kwire decode Vote 2 --body --json",
    "kwire decode ApiVersions 0 0000000a00000007002300000000 --response --json",
  ],
  "decode --kafka-json": [`kwire decode ${REQUEST} --kafka-json`],
  "decode --lines": [`echo '{"schema":"ApiVersionsRequest","version":3,"hex":"0261023100"}' | kwire decode --lines`],
  "decode --records": [`xxd ${SEGMENT}.log | kwire decode --records --json`],
  diagnose: [
    "kwire diagnose test/cli/data/results/tap-faults.pcapng.gz --json",
    "kwire diagnose examples/stuck-group.pcap.gz --json",
  ],
  diff: ["kwire diff Fetch 12 13 --json"],
  "encode --lines": [`echo '{"schema":"ApiVersionsRequest","version":0,"json":{}}' | kwire encode --lines`],
  "encode --print-json": ["kwire encode Vote 2 --sample --print-json"],
  errors: ["kwire errors --json"],
  "errors CODE": ["kwire errors 35 --json"],
  explain: [
    "kwire explain 369295617 --json",
    `kwire explain ${REQUEST.slice(0, -4)} --json`,
    "kwire explain test/cli/data/results/task-migrated.log --json",
  ],
  "explain --lines": [`echo '{"hex":"${REQUEST}"}' | kwire explain --lines`],
  gotchas: ["kwire gotchas --json"],
  list: ["kwire list --json", "kwire list --removed --json"],
  "list --messages": ["kwire list --messages --json"],
  "log .index": [`kwire log ${SEGMENT}.index --ndjson`],
  "log .log": [
    `kwire log ${SEGMENT}.log --ndjson --records`,
    "kwire log examples/kafka-logs/__consumer_offsets-0/00000000000000000000.log --ndjson --records",
  ],
  "log .snapshot": [`kwire log ${SEGMENT}.snapshot --ndjson`],
  "log .timeindex": [`kwire log ${SEGMENT}.timeindex --ndjson`],
  "log .txnindex": [`kwire log ${SEGMENT}.txnindex --ndjson`],
  send: ["kwire send ApiVersions 3 --to BROKER --json"],
  show: ["kwire show Vote 2 --request --json"],
  "test broker": ["kwire test broker BROKER --only bytes/Fetch/v12 --json"],
  "test client": [
    `kwire test client --only producer/records/null-and-empty --json -- ${NODE} test/conformance/client/faulty-adapter.ts empty-as-null`,
  ],
  "test codec": [`kwire test codec --only Heartbeat --json -- ${NODE} ${REFUSING_CODEC}`],
};

/** The keys inside these keys are data, such as the fields of a message. */
const DATA_KEYS: ReadonlySet<string> = new Set(["request", "response", "body", "json", "keyDecoded", "valueDecoded"]);

/** Lists the keys of the commands' JSON: `json errors CODE: .apis[].api`. It only finds those that these inputs cause. */
export async function listJsonKeys(): Promise<string[]> {
  using broker = await startExample("mock-broker", plantNullRecords);
  const keys: string[][] = [];
  for (const [name, lines] of Object.entries(OUTPUTS))
    for (const line of lines) {
      const documents = await readDocuments(line.replace("BROKER", broker.to));
      keys.push(documents.flatMap((document) => listKeys(document, `json ${name}: `)));
    }
  const { report } = await runBehindTap(["--scenario", "lost-responses", "--expect", "count orders = 1"], PRODUCER);
  keys.push(listKeys(report, "json tap --report: "));
  return keys.flat();
}

/** Plants a bug, so that the report of `test broker` has a failure. */
function plantNullRecords(source: string): string {
  return source.replace("records: new Uint8Array(0)", "records: null");
}

async function readDocuments(line: string): Promise<unknown[]> {
  const { stdout, stderr } = await runLine(line);
  if (stdout === "") throw new Error(`${line}: expected JSON, got no output\n${stderr}`);
  // In one document with a line for each element, the line before ends with `[` or a comma.
  const texts = stdout.split(/(?<![[,])\n(?=[{[])/);
  return texts.map((text) => JSON.parse(text));
}

function listKeys(value: unknown, path: string): string[] {
  if (typeof value !== "object" || value === null) return [];
  if (Array.isArray(value)) return value.flatMap((element) => listKeys(element, `${path}[]`));
  return Object.entries(value).flatMap(([key, inner]) => {
    const name = /^\d/.test(key) ? "NUMBER" : key;
    const innerPath = `${path}.${name}`;
    // A nested field of a schema has the same keys as its parent.
    const isNestedField = key === "fields" && path.endsWith(".fields[]");
    // A client's versions are listed by API.
    const isData = DATA_KEYS.has(key) || innerPath.endsWith(".clients[].versions");
    return isData || isNestedField ? [innerPath] : [innerPath, ...listKeys(inner, innerPath)];
  });
}
