import type { TestSubject } from "./flags.ts";

/** The text after the list of `kwire test`'s commands. */
export const TEST_HELP = `
Each runs its checks, and lists the first things to fix. Exit code 3 means that a check failed, and 1 that a check has no result.

Examples:
  kwire test broker localhost:9092
  kwire test client --print-adapter kafkajs > adapter.mjs
  kwire test client -- node adapter.mjs
  kwire test codec -- python3 adapter.py
  kwire test cluster localhost:9092,localhost:9093,localhost:9094 -- ./node {n}`;

/** What each command does, and the text after its flags. */
export const SUBJECT_HELP: Record<TestSubject, { description: string; text: string }> = {
  broker: {
    description: "Check whether a broker, proxy or mock responds like Kafka.",
    text: `
Use a test broker: kwire sends unusual requests, which can crash it. Without --allow-changes, kwire asks in a terminal, and
elsewhere changes nothing. Most checks then have no result, so the run fails. If you log in, it also tries one wrong password.

kwire imitates the requests of Java, librdkafka, kafkajs and franz-go. It runs none of these libraries.

With a command, kwire starts the broker, goes on after a crash, and checks what survives SIGTERM and SIGKILL. It waits 6 times
the --timeout for a start, and 3 times for a stop.

Examples:
  kwire test broker localhost:9092
  kwire test broker localhost:9092 --allow-changes -- ./broker --data dir
  kwire test broker localhost:9092 --allow-changes --only behaviour/idempotence
  kwire test broker localhost:9092 --allow-changes --baseline baseline.txt --update-baseline
  kwire test broker --list --only manners`,
  },
  client: {
    description: "Check whether a client library keeps its records when Kafka fails.",
    text: `
The command is an adapter: a small program that produces or consumes with your library. You need no Kafka, because kwire plays
the cluster. To write an adapter, start from one that --print-adapter prints.

Examples:
  npm install kafkajs
  kwire test client --print-adapter kafkajs > adapter.mjs
  kwire test client -- node adapter.mjs
  kwire test client --only producer --save captures -- node adapter.mjs
  kwire test client --explore 5m --save cases -- node adapter.mjs`,
  },
  codec: {
    description: "Check whether a codec reads and writes each message like Kafka.",
    text: `
The command is an adapter: a small program that reads lines of JSON with "id", "schema", "version" and "hex". It replies with the
"id", and "hex", "value" or "error". To write an adapter, start from one that --print-adapter prints.

Examples:
  pip install aiokafka
  kwire test codec --print-adapter aiokafka > adapter.py
  kwire test codec -- python3 adapter.py
  kwire test codec --only Fetch/v11 -- python3 adapter.py`,
  },
};
