// Every stored result that is different today, and why. docs/upgrading.md shows each entry.

/** A change to the results of earlier releases. */
interface Change {
  /** The release that has it first. */
  since: string;
  /** The differences that it explains, as `LINE: PATH: OLD → NEW`. Empty if no stored result shows it. */
  covers: RegExp[];
}

/** A result that was wrong. */
interface Correction extends Change {
  now: string;
  reason: string;
}

/** Two releases gave different results, and the later one holds. */
interface Contradiction extends Change {
  /** What docs/upgrading.md offers for the old result. */
  remedy: string;
}

/** The oldest first. The last one is the next release. */
export const RELEASE_ORDER: string[] = ["995ee40", "e8d0598", "0.2.0", "0.3.0", "0.4.0"];

export const CORRECTIONS: Correction[] = [
  {
    since: "0.3.0",
    now: "After the tap injects `NOT_LEADER_OR_FOLLOWER`, the idempotent batches in flight get the same error, not `OUT_OF_ORDER_SEQUENCE_NUMBER`.",
    reason: "An old leader refuses them all. The other error made librdkafka abort its transaction.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`explain` looks for bytes in a log only up to 4 MiB, and up to 1 MiB if it has a known error. With `--as`, it still reads a larger one as bytes.",
    reason: "It answers a log with its errors, and reads it as a stream.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`explain` gives an error's situation, and a text's verdicts have the likely root first. It leaves out wrappers and error codes that the root explains. A match of everyday words is `possible`, and a timestamp isn't hex.",
    reason: "It blamed `advertised.listeners` for a wrong bootstrap address, and a broker for a client's own timeout.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "A response with a wrong correlation ID belongs to its request, and a frame whose size counts itself is whole. `warnings` names these mistakes, a response in the wrong version, and other lengths that count themselves. `--errors` lists such exchanges.",
    reason: "They showed as `no response`, `truncated` or only `malformed`, or not at all.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`diagnose` has the findings `wrong-correlation-id`, `wrong-response-version` and `length-counts-itself`, with exit code 3. They replace `malformed-message` where they explain it.",
    reason: "It blamed a slow broker, or found no problem.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`explain` names a length that counts itself, and its fix corrects that length. After a request, it names a response in another version.",
    reason: "The fix added zeros, or removed bytes.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "A JAAS setting is read as Java reads it. One that neither Java nor kcat accepts gives exit code 1.",
    reason: "A comment or a similar option could change the user or the password.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "A Java config file is ISO-8859-1 and has escapes. In a kcat file, the later of two aliases wins.",
    reason: "Java and kcat read them that way.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "Placeholders of the providers `env` and `file` are resolved, or give exit code 1. An address from one, or from a continued line, needs its port.",
    reason: "The placeholder was sent as the password.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "The CAs in a key store aren't trusted, nor those in `tls.pfx` of `connect()`. Add them to the trust store, or to `tls.ca`.",
    reason: "The CA of your own certificate could pose as the broker.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "A trust store may have only an intermediate CA. `ssl.crl.location` and each value of `enable.ssl.certificate.verification` count.",
    reason: "Java or kcat trusts the same.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "In a file that kcat refuses, kcat's settings can't turn off the check of certificates or host names. Use `--tls-insecure`.",
    reason: "Java ignores them, and verifies.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "Line ends after a password are dropped.",
    reason: "They were sent with it.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "A broken certificate, a key that doesn't match, several keys in a store, a malformed token, a bad address in a list, and an oversized ApiVersions response give exit code 1.",
    reason: "They were skipped, or failed later without their cause.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "A peer that closes in the middle of a message gives `closed-by-…` and exit code 0, not `response` and 1.",
    reason: "No packet is missing. A restart does this, and so does the tap's `truncate`.",
    covers: [
      /^capture IN\/tap-faults.*: \.code: 1 → 0$/,
      /^capture IN\/tap-faults.*\[49\]\.outcome: "response" → "closed-by-broker"$/,
      /^capture IN\/tap-faults.*\[49\]\.warnings: .* → \["truncated response","closed by the broker",/,
      /^capture IN\/tap-faults.pcapng.gz --errors \| rows: .*,47,53,.* → .*,47,50,53,/,
    ],
  },
  {
    since: "0.3.0",
    now: "After the tap closes a connection, the client's writes fail.",
    reason: "They succeeded and were lost, which no broker does.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "The tap keeps a SASL token in its place among the responses.",
    reason: "After SaslHandshake v0, a later response could overtake it.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "Trees and recordings have the topics of kafka-go's subscriptions.",
    reason: "They say version 1 but have the fields of version 0, and were overwritten as unreadable.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`diagnose` has the finding `tls-rejected`, with exit code 3, if TLS handshakes end with an alert.",
    reason: "It found no problem, or blamed the key log.",
    covers: [/^diagnose IN\/handshake-ends.*: (?:\.code: 1 → 3|\.output\[0\]\.findings: 0 elements → 1 elements)$/],
  },
  {
    since: "0.3.0",
    now: "Several fixes of `diagnose` name other settings, and those that they need.",
    reason: "They stopped the client from starting, or named the wrong limit, quota or library.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "The texts of `diagnose` have other figures for the wait in rebalances, the time of a churn, and errors in several partitions.",
    reason: "They counted the first join, began at the first close, or counted one partition.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`diagnose` finds lost, dropped, reordered and unread records, and [other broken rules](diagnose.md#the-rules). It then exits with 3.",
    reason: 'It said "No problems found".',
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`offline-partition`, `shared-address`, `slow-replica` and `member-fenced` replace `persistent-error` where they explain it. One error is enough if it rejects records or stops a client.",
    reason: "It repeated the error without its cause, or missed it.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`tiny-batches`, `connection-churn` and `rebalance-storm` are notes if they do no harm. `broker-unreachable` is a problem if clients still need the broker.",
    reason: "Healthy jobs and health checks gave exit code 3, and a dead cluster 0.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`diagnose` has no finding for a standby that is up to date, for a broker that is back, or for NOT_ENOUGH_REPLICAS that comes from a transaction coordinator.",
    reason: "They were false.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "A finding comes after the one that causes it.",
    reason: "Duplicates were listed before the stall that led to them.",
    covers: [/^diagnose IN\/duplicates-franz.*: \.output\[0\]\.findings\[[01]\]\.(?:id|subjects|evidence): /],
  },
  {
    since: "0.3.0",
    now: "GROUP_ID_NOT_FOUND from ConsumerGroupDescribe is a step of the protocol, also for `--errors`.",
    reason: "Admin clients get it for every classic group, and go on with DescribeGroups.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "ListOffset, AlterIsr, ElectPreferredLeaders and ListClientMetricsResources have the releases of their new names too.",
    reason: "They were renamed, not removed.",
    covers: [/^list --removed --json: \.output\[0\]\[9[5-8]\]\.(?:versions|removed): /],
  },
  {
    since: "0.3.0",
    now: "`list --messages --schemas` exits with 0 if a schema has no versions.",
    reason: "Kafka's own jar has such schemas.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "A Fetch that opens a session, and a FetchSnapshot with a replica's ID, need `--write`.",
    reason: "They can evict another client's session, or count as a voter's sign of life.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`send` decodes a response with another request's correlation ID as the response to that request.",
    reason: "It was read with the wrong layout.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`decode` and `send` print only an error for a message with more than 2,000,000 fields. The exit code stays 1.",
    reason: "Printing a part took gigabytes.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`conformance --skip` exits with 2 if no check has the ID.",
    reason: "The check that you meant still ran.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`conformance` runs ten more checks on a broker that lacks Metadata or a topic, and they can fail.",
    reason: "They were absent or skipped, although they need neither.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "`conformance` names a wrong error code as the `field` before a wrong CRC, and reads known failures with CR line ends.",
    reason: "The code is the cause, and such a file counted as one line.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "Reading a batch with a wrong CRC leaves your Buffer as it is.",
    reason: "Its CRC was overwritten with zeros, and `conformance` showed those.",
    covers: [],
  },
  {
    since: "0.3.0",
    now: "After damage, `log` also finds the batches whose timestamps are in microseconds.",
    reason: "They were skipped.",
    covers: [/^log IN\/microseconds.log \| rows: \.output: \[0,70\] → \[0,70,210,280,350,420,490,560,630,700,771\]$/],
  },
  {
    since: "0.3.0",
    now: "`encode` warns about a key of your own next to the body, and exits with 0.",
    reason: "The first `kafka-wire` accepted such keys. A near miss of a real key is still an error.",
    covers: [/"note":"from staging"}' \| encode: (?:\.code: 1 → 0|\.output: "" → "00000000030100\\n")$/],
  },
  {
    since: "0.3.0",
    now: "`more` of `gotchas --json` repeats the end of `text`.",
    reason: "It was empty, but programs for `kwire` read it.",
    covers: [/^gotchas .*\.more: "" → /],
  },
  {
    since: "0.2.0",
    now: "A capture that begins in the middle of a connection exits with 0.",
    reason: "That is normal, and no packet is missing.",
    covers: [/^capture IN\/consumer-lag-java-late.*: \.code: 1 → 0$/],
  },
  {
    since: "0.2.0",
    now: "`topics` and `--topic` include the topics of subscriptions, assignments, configurations and fetch sessions.",
    reason: "These exchanges are about the topic too.",
    covers: [/\]\.topics: \[\] → \["[\w-]+"\]$/, /--topic (?:java-txn|kafkajs-group) \| rows: \.output: /],
  },
  {
    since: "0.2.0",
    now: "`warnings` also says which side closed the connection, and which fault the tap injected. Faults in the bytes come first.",
    reason: "That is why the exchange failed.",
    covers: [
      /\.warnings: \[(.*)\] → \[\1(?:,?"(?:closed by the \w+|injected \(.*\))")+\]$/,
      /\.warnings: \["no response","malformed request"\] → \["malformed request","no response","closed by the broker"\]$/,
    ],
  },
  {
    since: "0.2.0",
    now: "`encode` refuses a file in Windows-1252.",
    reason: "Its letters were replaced silently. Save it as UTF-8.",
    covers: [],
  },
];

export const CONTRADICTIONS: Contradiction[] = [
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
