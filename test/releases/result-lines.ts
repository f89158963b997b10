// The command lines whose results `npm run record-release` stores. `resultOf` explains their form.

const REQUEST = "0000000e0012000000000001000464656d6f";
const BROKER = "capture IN/broker.pcap.gz";
const GROUP = "capture IN/kafkajs-group.pcap.gz";
const LATE = "capture IN/consumer-lag-java-late.pcap.gz";
const ORDERS = "capture IN/orders.pcap.gz";
const SEGMENT = "IN/logs/java-txn-0/00000000000000000002";
const TLS = "IN/tls13-kcat-broker-keys";
const REFUSED = "IN/handshake-ends.pcap.gz --keylog IN/handshake-ends.keylog";
const VOTE = '"message":"VoteRequest","version":2';

const REFERENCE = [
  "list --json",
  "list --removed --json",
  "list --listener controller --json",
  "list --release 2.8 --json",
  "list --messages --release 3.9 --json",
  "show Vote 2 --request --json",
  "show Vote 2 --request --tree | tree",
  "show Fetch 12 --response --tree | tree",
  "show Metadata 12 --bytes",
  "show Metdata 12",
  "show Vote 99",
  "errors 35 --json",
  "errors NOT_LEADER_OR_FOLLOWER --json",
  "errors --api Heartbeat --json",
  "errors 9999",
  "gotchas client-id --json",
  "gotchas no-such-gotcha",
  "diff Fetch 12 13 --json",
  "diff Produce 8 9 --request --json",
  "diff ConsumerGroupHeartbeat 0 --release 3.6 --to-release 3.7 --json",
  "compat 2.8 4.4 --json",
  "compat 4.4 2.3 --json",
  "compat --release 2.8,4.4 --json",
  `echo '{"apiKeys":[{"apiKey":18,"minVersion":0,"maxVersion":3}]}' | compat --response - --client 3.5 --json`,
  "no-such-command",
];

const MESSAGES = [
  "encode Vote 2",
  "encode Vote 2 --sample --frame",
  "encode Vote 2 --frame --set voterId=3 --set 'topics[0].topicName=orders'",
  "encode Vote 2 --set voterId=abc",
  "encode Vote 2 --set voterID=3",
  "encode ApiVersionsResponse 3 --sample --frame",
  "encode ProduceRequest 9 --preset realistic --frame",
  "encode TopicRecord 0 --sample --stored",
  `echo '{"voterId":3}' | encode Vote 2 --json -`,
  `echo '{${VOTE},"body":{"voterId":3}}' | encode`,
  `echo '{${VOTE},"body":{"voterId":3},"note":"from staging"}' | encode`,
  `echo '{"schema":"VoteRequest","version":0,"json":{}}' | encode --lines`,
  `echo '{"schema":"ApiVersionsRequest","version":3,"hex":"0261023100"}' | decode --lines`,
  `echo ${REQUEST} | decode | tree`,
  `echo ${REQUEST} | decode --json`,
  `echo ${REQUEST} | decode --kafka-json`,
  `echo ${REQUEST} | decode --json | encode`,
  `echo ${REQUEST.slice(0, -4)} | decode | exit`,
  `echo ${REQUEST}ff | decode | exit`,
  "echo 0000000a00000007002300000000 | decode ApiVersions 0 --response --json",
  "encode JoinGroup 9 --preset realistic --frame | decode --json",
  "encode FetchResponse 12 --preset realistic --frame | decode Fetch 12 --response --json",
  "encode FetchResponse 12 --preset realistic --frame | decode Fetch 12 --response | tree",
  `hex ${SEGMENT}.log | decode --records --json`,
  "explain 369295617 --json",
  `explain ${REQUEST} --json`,
  `explain ${REQUEST.slice(0, -4)} | exit`,
  "explain 'Unexpected api key: 84' --json",
  "explain 'nothing of Kafka' | exit",
];

const CAPTURES = [
  `${BROKER} | rows`,
  `${BROKER} --ndjson`,
  `${BROKER} --ndjson --records --show-secrets`,
  `${BROKER} --errors --ndjson --show-secrets`,
  `${BROKER} --errors | rows`,
  `${BROKER} --api Produce --api EndTxn | rows`,
  `${BROKER} --api 1 --slow 100 | rows`,
  `${BROKER} --api NoSuchApi`,
  `${BROKER} --client-id java-admin | rows`,
  `${BROKER} --topic java-txn | rows`,
  `${BROKER} --topic no-such-topic | rows`,
  `${BROKER} --group java-txn-read | rows`,
  `${BROKER} --address :19092 | rows`,
  `${BROKER} --since 21:32:17 --until 21:32:19 | rows`,
  `${BROKER} --tree 25 | tree`,
  `${BROKER} --tree 9999`,
  `${BROKER} --summary --json`,
  `${BROKER} --upgrade-to 4.0 --check --json`,
  `${BROKER} --records`,
  `${BROKER} --contains 1 --topic java-txn --json`,
  `${BROKER} --contains 1 --describe | rows`,
  `${BROKER} --parquet OUT`,
  `${BROKER} IN/kcat-acks0.pcap.gz --tree 1 | tree`,
  `${GROUP} --ndjson`,
  `${GROUP} --topic kafkajs-group | rows`,
  `${GROUP} --upgrade-to 4.4 --check --json`,
  `${GROUP} --parquet OUT`,
  `${LATE} | exit`,
  `${LATE} --api Fetch --since 11:30:07.8 --ndjson`,
  `${LATE} --client-id stats --ndjson`,
  `${LATE} --errors | rows`,
  "capture IN/kcat-acks0.pcap.gz --ndjson --records",
  "capture IN/franz-zstd.pcap.gz --api Produce --ndjson --records",
  "capture IN/franz-sasl-scram256.pcap.gz --api SaslAuthenticate --ndjson",
  "capture IN/raw-unknown.pcap.gz --ndjson",
  "capture IN/unknown-topic-franz.pcap.gz --errors | rows",
  `capture ${TLS}.pcap.gz | rows`,
  `capture ${TLS}.pcap.gz --keylog ${TLS}.keylog --ndjson`,
  `capture ${REFUSED} | rows`,
  "capture IN/tap-duplicates.pcapng.gz --ndjson --records",
  "capture IN/tap-faults.pcapng.gz --ndjson --records",
  "capture IN/tap-faults.pcapng.gz --errors | rows",
  "capture IN/no-such.pcap",
  `capture ${SEGMENT}.log`,
];

const STORIES = [
  "capture IN/tap-duplicates.pcapng.gz --contains hello --json",
  "capture IN/duplicates-franz.pcap.gz --contains 10 --json",
  `${GROUP} --contains e --json`,
  `${ORDERS} --key k1 --json`,
  `${ORDERS} --key 0x6b31 --registry IN/schemas --json`,
  `${ORDERS} --key no-such-key --json`,
  `${ORDERS} --key k1 --describe | rows`,
  `${ORDERS} --contains Zürich --registry IN/schemas --ndjson --records`,
  `${ORDERS} --ndjson --records`,
];

const ERRORS = [
  "explain IN/consumer.log --json",
  "explain producer-fenced --json",
  "explain NOT_LEADER_OR_FOLLOWER --json",
  "explain 'Local: Queue full' --json",
];

const DIAGNOSES = [
  "diagnose IN/healthy-quiet.pcap.gz --json",
  "diagnose IN/auth-failed-franz.pcap.gz --json",
  "diagnose IN/duplicates-franz.pcap.gz --json",
  "diagnose IN/unknown-topic-franz.pcap.gz --json",
  "diagnose IN/tls-mismatch-kcat.pcap.gz --json",
  "diagnose IN/consumer-lag-java-late.pcap.gz --json",
  "diagnose IN/tap-duplicates.pcapng.gz --json",
  `diagnose ${TLS}.pcap.gz --json`,
  `diagnose ${REFUSED} --json`,
  "diagnose IN/tap-faults.pcapng.gz --json",
  "diagnose IN/consumer-lag-java-late.pcap.gz --client-id stats --json",
  "diagnose IN/tap-duplicates.pcapng.gz --topic orders --json",
  "diagnose IN/tap-duplicates.pcapng.gz --topic ordrs --json",
  "diagnose IN/healthy-quiet.pcap.gz --errors --json",
];

const LOGS = [
  "log IN/logs | exit",
  "log IN/logs --deep | exit",
  "log IN/logs --parquet OUT",
  `log ${SEGMENT}.log | rows`,
  `log ${SEGMENT}.log --ndjson`,
  `log ${SEGMENT}.log --ndjson --records`,
  `log ${SEGMENT}.log --offset 3-6 --ndjson --records`,
  `log ${SEGMENT}.log --key key-1 --key key-2 --ndjson --records`,
  `log ${SEGMENT}.log --tree 3 | tree`,
  `log ${SEGMENT}.index --ndjson`,
  `log ${SEGMENT}.txnindex --ndjson`,
  `log ${SEGMENT}.snapshot --ndjson`,
  "log IN/logs/__consumer_offsets-0/00000000000000000000.log --ndjson --records",
  "log IN/microseconds.log | rows",
  "log IN/broker.pcap.gz",
];

/** Add lines for each new command and flag. Never change one, because its results are stored under its text. */
export const RESULT_LINES: string[] = [REFERENCE, MESSAGES, ERRORS, CAPTURES, STORIES, DIAGNOSES, LOGS].flat();
