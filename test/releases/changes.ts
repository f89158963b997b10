// Every stored result that is different today. CHANGELOG.md has the corrections after 0.12.0, and docs/upgrading.md the remedies.
import type { Contradiction, Correction } from "./change-kinds.ts";

/** The oldest first. `npm run release` adds a version before `next`, and gives it to the changes since `next`. */
export const RELEASE_ORDER: string[] = [
  "995ee40",
  "e8d0598",
  "0.2.0",
  "0.3.0",
  "0.4.0",
  "0.5.0",
  "0.6.0",
  "0.7.0",
  "0.8.0",
  "0.9.0",
  "0.10.0",
  "0.11.0",
  "0.12.0",
  "next",
];

export const CORRECTIONS: Correction[] = [
  {
    since: "next",
    now: "only says that a producer gave up records if the traffic proves it",
    example: "diagnose IN/still-down.pcap.gz --json: .output[0].findings: 2 elements → 1 elements",
    covers: [/^diagnose IN\/still-down\.pcap\.gz --json: .*\.findings: 2 elements → 1 elements$/],
  },
  {
    since: "next",
    now: "reports a Java transaction that timed out",
    example: "diagnose IN/transaction.pcap.gz | exit: .code: 0 → 3",
    covers: [/^diagnose IN\/transaction\.pcap\.gz \| exit: \.code: 0 → 3$/],
  },
  {
    since: "next",
    now: "never fills in the offset of a skip",
    example:
      'diagnose IN/bad-record-17.pcapng.gz --json: .output[0].findings[0].commands[0]: "kafka-consumer-groups.sh --bootstrap-server 127.0.0.1:19900 --reset-offsets --group tap-batch --topic tap-batch-in:0 --to-offset 11 --execute" → "kafka-consumer-groups.sh --bootstrap-server 127.0.0.1:19900 --reset-offsets --group tap-batch --topic tap-batch-in:0 --to-offset OFFSET --execute"',
    covers: [/^diagnose .*\.commands\[0\]: "(.*) --to-offset \d+ --execute" → "\1 --to-offset OFFSET --execute"$/],
  },
  {
    since: "next",
    now: 'If an entry announces a retry, its error can be "often harmless" again',
    example: 'explain IN/task-migrated.log --json: .output[0].verdicts[0].situation.harmless: "no" → "often"',
    covers: [/^explain IN\/task-migrated\.log --json: .*\.harmless: "no" → "often"$/],
  },
  {
    since: "next",
    now: "reports repeats without progress as `stuck-consumer`",
    example: "diagnose IN/new-ids.pcapng.gz | exit: .code: 0 → 3",
    covers: [/^diagnose IN\/new-ids\.pcapng\.gz \| exit: \.code: 0 → 3$/],
  },
  {
    since: "next",
    now: "no longer takes an assignment or another body for a truncated batch",
    example: "decode 00000000000100066f726465727300000002000000000000000100000000 | exit: .code: 0 → 1",
    covers: [/^decode 00000000000100066f\w+ \| exit: \.code: 0 → 1$/],
  },
  {
    since: "next",
    now: "without its version is only valid with `--body`",
    example:
      "explain --as ConsumerProtocolAssignment 0000000100066f726465727300000002000000000000000100000000 --json: .output[0].verdicts[0].repairs: 0 elements → 1 elements",
    covers: [/^explain --as ConsumerProtocolAssignment .*\.(?:faults|reading\.stored|versions|repairs): /],
  },
  {
    since: "next",
    now: "names every version that fits",
    example:
      "explain 000000350000000f0002076f7264657273020000000000000000000000000056ffffffffffffffff0000000000000000010000000000000000 --json: .output[0].verdicts[0].versions: [10,11,12] → [9,10,11,12]",
    covers: [/^explain 000000350000000f\w+ --json: .*\.versions: \[10,11,12\] → \[9,10,11,12\]$/],
  },
  {
    since: "0.12.0",
    now: "a removed member whose commits keep failing",
    example: "diagnose IN/two-members.pcapng.gz | exit: .code: 0 → 3",
    covers: [/^diagnose IN\/two-members\.pcapng\.gz \| exit: \.code: 0 → 3$/],
  },
  {
    since: "0.12.0",
    now: "Compressed input may be truncated after that exchange",
    example: "capture IN/truncated.pcap.gz --tree 3 | exit: .code: 1 → 0",
    covers: [/^capture IN\/truncated\.pcap\.gz --tree 3 \| exit: \.code: 1 → 0$/],
  },
  {
    since: "0.11.0",
    now: "and says what goes wrong",
    example:
      'conformance TAP --only bytes/Metadata/v9 --only bytes/ApiVersions/v3 --json: .output[0].causes[0].effect: "" → "Programs that send it fail or stall."',
    covers: [
      /^(?:conformance|test broker) TAP .*\.effect: "(?:Clients can't .* in this case\.)?" → "Programs that send it fail or stall\."$/,
    ],
  },
  {
    since: "0.11.0",
    now: "name a damaged batch",
    example: "diagnose IN/damaged-batch-java.pcap.gz | exit: .code: 0 → 3",
    covers: [/^diagnose IN\/damaged-batch-java\.pcap\.gz \| exit: \.code: 0 → 3$/],
  },
  {
    since: "0.11.0",
    now: "with a wrong checksum or length",
    example: "diagnose IN/wrong-checksum.pcap.gz | exit: .code: 0 → 1",
    covers: [/^diagnose IN\/wrong-checksum\.pcap\.gz \| exit: \.code: 0 → 1$/],
  },
  {
    since: "0.10.0",
    now: "The JSON of a recording has its records",
    example:
      'show Produce 13 --preset recorded --request --json: .output[0].request.topicData[0].partitionData[0].records: "" → [{"baseOffset":0,"partitionLeaderEpoch":-1,"magic":2,"compression":"none","timestampType":"CreateTime","transactional":false,"control":false,"deleteHorizonMs":null,"lastOffset":1,"baseTimestamp":1798820992842,"maxTimestamp":1798820993089,"producerId":1000,"producerEpoch":0,"baseSequence":0,"records":[{"offset":0,"timestamp":1798820992842,"key":"order-1001","value":"2 coffees","headers":[]},{"offset":1,"timestamp":1798820993089,"key":"order-1002","value":"1 tea","headers":[]}]}]',
    covers: [/^show Produce 13 --preset recorded .*\.records: "" → /],
  },
  {
    since: "0.10.0",
    now: "now have the class `must-fix`",
    example:
      'conformance TAP --only bytes/Metadata/v9 --only bytes/ApiVersions/v3 --json: .output[0].causes[0].class: "difference" → "must-fix"',
    covers: [/^(?:conformance|test broker) TAP .*\.class: "difference" → "must-fix"$/],
  },
  {
    since: "0.10.0",
    now: "is no longer named JOIN_GROUP_MEMBER_EPOCH",
    example:
      'diff ConsumerGroupHeartbeat 0 --release 3.6 --to-release 3.7 --json: .output[0][1].bytes[7].older.value: "0 (JOIN_GROUP_MEMBER_EPOCH)" → "0"',
    covers: [/^diff ConsumerGroupHeartbeat .*: \.output\[0\]\[1\]\..*: "0 \(JOIN_GROUP_MEMBER_EPOCH\)" → "0"$/],
  },
  {
    since: "0.10.0",
    now: "It counts those bytes as one fault",
    example:
      'explain 000000120003000100000007000474657374ffffffff000000000000000000000000 --json: .output[0].verdicts[0].kind: "frames" → "request"',
    covers: [/^explain \w+ffffffff0{24} --json: \.output\[0\]\.(?:frames|verdicts\[0\]\.(?:kind|faults|repairs)): /],
  },
  {
    since: "0.10.0",
    now: "No fix removes text that is left over",
    example:
      "explain 00000040000e0003000000040003617070000267310000000100026d31ffff0000000100026d310000000000010005616c70686100000002000000000000000100000000 --corrected | exit: .code: 0 → 1",
    covers: [/^explain 00000040000e\w+ --corrected \| exit: \.code: 0 → 1$/],
  },
  {
    since: "0.8.0",
    now: "`explain` keeps the version of `--as`, a header or a pasted request",
    example:
      "explain 000000160003000100000007000464656d6f7fffffff7fff7fff --json: .output[0].verdicts[0].bits: 116.37867474489127 → 116.39070900816523",
    covers: [/^explain \w+(?:7fff7fff|\.{3}) --json: .*\.bits: /],
  },
  {
    since: "0.7.0",
    now: "gzip data that zlib refuses",
    example:
      'explain IN/gzip-lengths.hex --json: .output[0].verdicts[0].faults: [] → ["[0].records: gzip: invalid stored block lengths"]',
    covers: [/^explain IN\/gzip-lengths\.hex --json: .*\.faults: \[\] → /],
  },
  {
    since: "0.7.0",
    now: "A shortened paste gets no fix",
    example:
      "explain 0009000100000007000464656d6f000762696c6c696e670000000100066f7264657273000000010000... --json: .output[0].verdicts[0].repairs: 1 elements → 0 elements",
    covers: [/^explain \w+\.{3} --json: .*\.(?:faults\[0\]|repairs|fix): /],
  },
  {
    since: "0.7.0",
    now: "is only `certain` of a message that fits",
    example:
      'explain 000000160003000100000007000464656d6f7fffffff7fff7fff --json: .output[0].verdicts[0].certainty: "certain" → "likely"',
    covers: [/^explain \w+7fff7fff --json: .*\.certainty: "certain" → "likely"$/],
  },
  {
    since: "0.6.0",
    now: "checks librdkafka's aliases and lists of values",
    example: "diagnose --config IN/librdkafka-alias.conf --to BROKER --for 0 | exit: .code: 0 → 3",
    covers: [/^diagnose --config IN\/librdkafka-alias\.conf .*: \.code: 0 → 3$/],
  },
  {
    since: "0.5.0",
    now: "`--config` uses the settings in Spring, `.env` and JAAS files.",
    example: "diagnose --config IN/spring.yml --to BROKER --for 0 | exit: .code: 0 → 3",
    covers: [/^diagnose --config IN\/spring\.yml .*: \.code: 0 → 3$/],
  },
  {
    since: "0.5.0",
    now: "An admin client passes if every rule injected its fault and the test has no expectations.",
    example: "tap --fault 'Metadata delay=1ms times=1' -- ADMIN: .code: 1 → 0",
    covers: [
      /^tap --fault 'Metadata .* -- ADMIN: \.(?:code: 1 → 0|report\.verdict: "unknown" → "passed"|report\.checked: \[\] →)/,
    ],
  },
  {
    since: "0.5.0",
    now: "`diagnose`, `compat --to` and the tap's verdict reconnect if a broker closes the connection.",
    example: "diagnose --to TAP --for 0 | exit with Metadata disconnect skip=1 times=1: .code: 1 → 0",
    covers: [/^(?:diagnose|compat) --to TAP .* with Metadata disconnect .*: \.code: 1 → 0$/],
  },
  {
    since: "0.5.0",
    now: "A partition that fails every time kwire asks is a problem.",
    example: "diagnose IN/probe-partition-error.pcapng.gz | exit: .code: 0 → 3",
    covers: [/^diagnose IN\/probe-partition-error\S+ \| exit: \.code: 0 → 3$/],
  },
  {
    since: "0.5.0",
    now: "The realistic samples of ten APIs have values that Kafka accepts.",
    example:
      "encode Vote 2 --preset realistic --print-json: .output[0].body.topics[0].partitions[0].lastOffsetEpoch: 5 → 4",
    covers: [
      /^encode Vote 2 --preset realistic .*\.(?:lastOffsetEpoch|voterDirectoryId): /,
      /^encode CreateTopics 7 --preset realistic .*\.numPartitions: 0 → 6$/,
    ],
  },
  {
    since: "0.5.0",
    now: "A request with an unknown API or version doesn't count as slow.",
    example: "diagnose IN/kafkajs-group.pcap.gz --schemas IN/fork --json: .output[0].findings: 1 elements → 0 elements",
    covers: [/^diagnose \S+ --schemas IN\/fork --json: \.output\[0\]\.findings: 1 elements → 0 elements$/],
  },
  {
    since: "0.5.0",
    now: "`conformance` fails null records, a marker without a value, and a leader that isn't a listed broker.",
    example: "conformance FAULTY --only bytes/Fetch | exit with null records: .code: 0 → 3",
    covers: [/^conformance FAULTY .* with (?:null records|a leaked port): \.code: 0 → 3$/],
  },
];

export const CONTRADICTIONS: Contradiction[] = [
  {
    since: "0.4.0",
    remedy: "`broker-restart@0.3`",
    covers: [/^tap --scenario [a-z].*: \.report\.faults\[\d\]\.rule: /],
  },
  { since: "0.2.0", remedy: "`--any-error`", covers: [/^capture .* --errors.*: \.output: /] },
  { since: "0.2.0", remedy: "SET TimeZone = 'UTC'", covers: [/\.hasZone: false → true$/] },
  {
    since: "0.2.0",
    remedy: '"still waiting when the capture ends"',
    covers: [/\.warnings\[0\]: "no response" → "still waiting when the capture ends"$/],
  },
  { since: "0.2.0", remedy: "*__consumer_offsets*.parquet", covers: [/\.name: "(__.*)" → "table-\1"$/] },
  { since: "0.2.0", remedy: "<(cat ", covers: [/^capture \S+ \S+ --tree 1 \| tree: \.output: /] },
  {
    since: "0.2.0",
    remedy: "`--hide-details`",
    covers: [/\.(?:metadata|assignment|reason): "\[hidden\]" → /],
  },
  { since: "e8d0598", remedy: "Read `.apis[].api`.", covers: [/^errors \w+ --json: \.output\[0\]\.apis\b/] },
  { since: "e8d0598", remedy: "sort_by(.code)", covers: [/^errors --api Heartbeat --json: \.output\[0\]\[/] },
  { since: "e8d0598", remedy: "Store the bytes", covers: [/--preset realistic.*: \.output/] },
  { since: "e8d0598", remedy: "to `decode --lines`", covers: [/decode --records --json: \.output: 1 elements → 5 /] },
  { since: "e8d0598", remedy: "Instead of `almost`", covers: [/\.certainty: "told" → "certain"$/] },
];
