import type { Change } from "./change-kinds.ts";

/** The corrections up to 0.4.0 that a stored result shows, and what follows from a new suite. */
export const RELEASED_CORRECTIONS: Change[] = [
  // A suggested command names its suite, unless that is the latest.
  {
    since: "0.12.0",
    covers: [
      /^test broker TAP --suite 5 .*\.command: "kwire test broker TAP (.*)" → "kwire test broker TAP --suite 5 \1"$/,
    ],
  },
  // The first step is a `kwire diagnose` command.
  {
    since: "0.4.0",
    covers: [/^explain (?:IN\/consumer\.log|NOT_LEADER_OR_FOLLOWER|'Local: Queue full') --json: .*\.situation\.steps/],
  },
  // A step's value goes beyond the library's default.
  {
    since: "0.4.0",
    covers: [/^explain producer-fenced --json: .*\.steps\[1\]\.code: \[\] → \["transaction.timeout.ms=120000"\]$/],
  },
  // A filter that matches nothing gives exit code 1.
  { since: "0.4.0", covers: [/^diagnose .* --topic ordrs --json: \.code: 0 → 1$/] },
  // One error is a problem if the client then stops.
  { since: "0.4.0", covers: [/^diagnose \S+tap-faults\S+ --json: \.output\[0\]\.findings: 4 elements → 5 /] },
  // `commands` has the command that tells the causes apart.
  { since: "0.4.0", covers: [/\.commands: \[\] → \["kwire diagnose --config client\.properties"\]$/] },
  // A peer that closes in the middle of a message gives `closed-by-…` and exit code 0, not `response` and 1.
  {
    since: "0.3.0",
    covers: [
      /^capture IN\/tap-faults.*: \.code: 1 → 0$/,
      /^capture IN\/tap-faults.*\[49\]\.outcome: "response" → "closed-by-broker"$/,
      /^capture IN\/tap-faults.*\[49\]\.warnings: .* → \["truncated response","closed by the broker",/,
      /^capture IN\/tap-faults.pcapng.gz --errors \| rows: .*,47,53,.* → .*,47,50,53,/,
    ],
  },
  // `diagnose` has the finding `tls-rejected`, with exit code 3, if TLS handshakes end with an alert.
  {
    since: "0.3.0",
    covers: [/^diagnose IN\/handshake-ends.*: (?:\.code: 1 → 3|\.output\[0\]\.findings: 0 elements → 1 elements)$/],
  },
  // A finding comes after the one that causes it.
  {
    since: "0.3.0",
    covers: [/^diagnose IN\/duplicates-franz.*: \.output\[0\]\.findings\[[01]\]\.(?:id|subjects|evidence): /],
  },
  // ListOffset, AlterIsr, ElectPreferredLeaders and ListClientMetricsResources have the releases of their new names too.
  { since: "0.3.0", covers: [/^list --removed --json: \.output\[0\]\[9[5-8]\]\.(?:versions|removed): /] },
  // After damage, `log` also finds the batches whose timestamps are in microseconds.
  {
    since: "0.3.0",
    covers: [/^log IN\/microseconds.log \| rows: \.output: \[0,70\] → \[0,70,210,280,350,420,490,560,630,700,771\]$/],
  },
  // `encode` warns about a key of your own next to the body, and exits with 0.
  {
    since: "0.3.0",
    covers: [/"note":"from staging"}' \| encode: (?:\.code: 1 → 0|\.output: "" → "00000000030100\\n")$/],
  },
  // `more` of `gotchas --json` repeats the end of `text`.
  { since: "0.3.0", covers: [/^gotchas .*\.more: "" → /] },
  // A capture that begins in the middle of a connection exits with 0.
  { since: "0.2.0", covers: [/^capture IN\/consumer-lag-java-late.*: \.code: 1 → 0$/] },
  // `topics` and `--topic` include the topics of subscriptions, assignments, configurations and fetch sessions.
  {
    since: "0.2.0",
    covers: [/\]\.topics: \[\] → \["[\w-]+"\]$/, /--topic (?:java-txn|kafkajs-group) \| rows: \.output: /],
  },
  // `warnings` also says which side closed the connection, and which fault the tap injected.
  {
    since: "0.2.0",
    covers: [
      /\.warnings: \[(.*)\] → \[\1(?:,?"(?:closed by the \w+|injected \(.*\))")+\]$/,
      /\.warnings: \["no response","malformed request"\] → \["malformed request","no response","closed by the broker"\]$/,
    ],
  },
];
