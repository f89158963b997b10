/** What `kwire conformance` tests. */
export type TestSubject = "broker" | "client" | "codec";

/** The flags that have a description of their own for a client or a codec. */
export const FLAG_HELP: Record<"client" | "codec", Record<string, string>> = {
  client: {
    "--save": "write the job, events, log and capture of each failure and note",
    "--jobs": "how many adapters run at once; by default 4 for each core, or 8 with --explore, up to 16",
    "--timeout": "how long a check may go without progress; 30 by default",
  },
  codec: {
    "--save": "write the failed vectors to failed.jsonl",
    "--jobs": "how many adapters run at once; 1 by default",
    "--timeout": "how long to wait for each reply; 30 by default",
  },
};

/** The text after the flags. */
export const SUBJECT_HELP: Record<TestSubject, string> = {
  client: `
An adapter is a small program that does one job with your library. You need no Kafka, because each check has its own scripted
cluster. Exit code 3 means that a check failed. In CI, give the suite's number, so that an upgrade adds no checks.
After the time of --explore, shrinking and confirming take up to 6 more minutes.

Examples:
  npm install kafkajs
  kwire conformance --client --print-adapter kafkajs > adapter.mjs
  kwire conformance --client --suite latest -- node adapter.mjs
  kwire conformance --client --suite latest --only producer --save captures -- node adapter.mjs
  kwire conformance --client --suite latest --only consumer/group/rebalance --serve
  kwire conformance --client --explore 5m --save cases -- node adapter.mjs
  kwire conformance --client --case cases -- node adapter.mjs
  kwire conformance --client --suite 1 --baseline baseline.txt --update-baseline -- node adapter.mjs
  kwire conformance --client --suite 1 --baseline baseline.txt -- node adapter.mjs`,
  codec: `
kwire sends the vectors of kwire generate vectors to an adapter. The adapter reads a line of JSON with "id", "schema", "version"
and "hex". It replies with a line that has the "id", and "hex", "value" or "error". For a version that it lacks, it replies "absent".
To test an encoder alone, reply with "needsValue": true. kwire then sends the line again, with "value" instead of "hex".
Exit code 3 means that a check failed.

Examples:
  pip install aiokafka
  kwire conformance --codec --print-adapter aiokafka > adapter.py
  kwire conformance --codec --suite latest -- python3 adapter.py
  kwire conformance --codec --suite latest --only Fetch/v11 -- python3 adapter.py`,
  broker: `
To test a library, see kwire conformance --client --help or kwire conformance --codec --help.

Without those flags, kwire tests a broker, proxy or mock. It sends unusual requests, which can crash them. Don't run it against
a cluster that matters.

uses        Which clients can write, read in a group and so on. kwire imitates four libraries, from suite 4 on.
bytes       Each advertised version responds, and the response decodes to its last byte.
manners     Unknown API keys, versions and tags, null client IDs, pipelining, split frames and acks=0.
behaviour   Records, offsets, idempotence, transactions, groups and topics, compared with Kafka 3.9 and 4.4.

Without --allow-changes, checks that can change the cluster are skipped. With it, kwire only uses topics and groups that start
with kwire-conformance-, and removes them. If you log in, suites 3 and later try one wrong password. Exit code 3 means that a check failed.

Examples:
  kwire conformance --suite latest --list --only manners
  kwire conformance localhost:9092 --suite latest --allow-changes --only uses
  kwire conformance localhost:9092 --suite latest --allow-changes --only behaviour/idempotence --only 'bytes/*/v0'
  kwire conformance localhost:9092 --suite 3 --allow-changes --strict --junit results.xml --known-failures known.txt
  kwire conformance localhost:9092 --suite 4 --allow-changes --baseline baseline.txt --update-baseline`,
};
