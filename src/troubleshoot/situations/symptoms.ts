import type { CommandName } from "../advice/index.ts";

/** What a person notices, without an error message. */
export interface Symptom {
  /** It differs from the IDs of situations and areas. */
  id: string;
  title: string;
  /** What the command tells. Code is in backticks. */
  about: string;
  command: CommandName;
  /** The IDs of the situations to read first. */
  situations: readonly string[];
  /** A text has the symptom if it has all words of one phrase. `a|b` stands for either word. */
  phrases: readonly string[];
}

/** The common symptoms, each with the command that looks for its cause. */
export const SYMPTOMS: readonly Symptom[] = [
  {
    id: "cannot-connect",
    title: "I can't connect, or my login fails",
    about: "This command names the first step that fails at each broker: DNS, TCP, TLS or the login.",
    command: "diagnoseCluster",
    situations: ["advertised-address", "bootstrap-refused", "tls-mismatch", "auth-failed"],
    phrases: [
      "cannot|not|fail|refused|timeout|docker|kubernetes connect",
      "cannot|not|fail|refused|wrong login|password|sasl|tls|certificate|handshake",
      "locally|laptop|outside not|cannot docker|kubernetes|container",
      "unreachable",
      "disconnect",
    ],
  },
  {
    id: "access-refused",
    title: "I'm not allowed to read or write",
    about: "This command shows whether your user may read and write the topic. Add `--group` to check a group too.",
    command: "diagnoseTopic",
    situations: ["not-authorized", "cluster-not-authorized", "unknown-topic"],
    phrases: [
      "cannot|not|fail|refused|missing access",
      "not allowed read|write|topic|group|consumer|producer",
      "unauthorized|forbidden",
    ],
  },
  {
    id: "consumer-stuck",
    title: "My consumer is stuck or lags",
    about: "This command watches the group's offsets. It shows the lag, and whether the group is stuck, slow or empty.",
    command: "diagnoseGroup",
    situations: ["stuck-consumer", "consumer-lag", "open-transaction", "skipped-records"],
    phrases: [
      "lag",
      "consumer|group|offset stuck|slow|behind",
      "consumer|group not|cannot receive|read|record|poll|progress",
      "not|cannot consumer",
      "offset not move|commit|advance",
    ],
  },
  {
    id: "group-rebalancing",
    title: "My group keeps rebalancing",
    about: "This command watches the group. It shows whether members come and go, or a rebalance doesn't end.",
    command: "diagnoseGroup",
    situations: ["rebalance-storm", "poll-too-slow", "session-expired", "slow-rebalance"],
    phrases: [
      "rebalance",
      "rebalance stuck|slow|loop consumer|group",
      "consumer|member kicked|leave|rejoin|removed",
      "partition revoked",
    ],
  },
  {
    id: "producer-failing",
    title: "My producer fails or is slow",
    about:
      "This command checks that you may write to the topic, and that each partition has a leader and enough replicas.",
    command: "diagnoseTopic",
    situations: ["delivery-timeout", "buffer-full", "throttled", "tiny-batches"],
    phrases: ["producer|send|write slow|fail|timeout|stuck|cannot|throughput", "producer not"],
  },
  {
    id: "records-missing",
    title: "Records are missing, duplicated or out of order",
    about:
      "This command starts a proxy for your application, and reports lost and duplicated records in its traffic. " +
      "For TLS or a login, add `--config client.properties`.",
    command: "recordWithTap",
    situations: ["duplicates", "repeated-records", "dropped-writes", "offset-reset"],
    phrases: ["record missing|duplicate|skipped|reprocess", "duplicate", "same record again", "record order out|wrong"],
  },
  {
    id: "broker-down",
    title: "A broker is down or doesn't start",
    about:
      "This command shows which brokers respond, and which partitions lack a leader or replicas. " +
      "If a broker doesn't start, only its log has the cause.",
    command: "diagnoseCluster",
    situations: ["broker-unreachable", "offline-partition", "listeners-invalid", "controller-unreachable"],
    phrases: [
      "broker|cluster|controller down|crash|dead|died|offline|restart|stuck",
      "broker|cluster|controller not|cannot|fail start|boot",
      "partition offline",
      "under replicated",
    ],
  },
];
