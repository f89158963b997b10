import { grouped } from "../../core/error/index.ts";
import type { Client, Library } from "./model/clients.ts";
import type { Failure } from "./model/failures.ts";

/** The Java client's settings, and what other libraries call them. */
const SETTINGS = {
  "security.protocol": { kafkajs: "ssl", "franz-go": "DialTLSConfig", sarama: "Net.TLS.Enable", platformatic: "tls" },
  "sasl.jaas.config": {
    librdkafka: "sasl.username and sasl.password",
    python: "sasl_plain_username and sasl_plain_password",
    kafkajs: "sasl",
    "franz-go": "SASL",
    sarama: "Net.SASL",
    platformatic: "sasl",
  },
  "sasl.mechanism": { "franz-go": "SASL", sarama: "Net.SASL.Mechanism" },
  "max.poll.interval.ms": {
    kafkajs: "rebalanceTimeout",
    "franz-go": "RebalanceTimeout",
    sarama: "Consumer.Group.Rebalance.Timeout",
    platformatic: "rebalanceTimeout",
  },
  "session.timeout.ms": {
    kafkajs: "sessionTimeout",
    "franz-go": "SessionTimeout",
    sarama: "Consumer.Group.Session.Timeout",
    platformatic: "sessionTimeout",
  },
  "linger.ms": { "franz-go": "ProducerLinger", sarama: "Producer.Flush.Frequency" },
  "transactional.id": {
    kafkajs: "transactionalId",
    "franz-go": "TransactionalID",
    sarama: "Producer.Transaction.ID",
    platformatic: "transactionalId",
  },
  "transaction.timeout.ms": {
    kafkajs: "transactionTimeout",
    "franz-go": "TransactionTimeout",
    sarama: "Producer.Transaction.Timeout",
    platformatic: "timeout",
  },
  "auto.offset.reset": {
    kafkajs: "fromBeginning",
    "franz-go": "ConsumeResetOffset",
    sarama: "Consumer.Offsets.Initial",
    platformatic: "fallbackMode",
  },
  "enable.idempotence=true": {
    python: "enable_idempotence=True",
    kafkajs: "idempotent: true",
    sarama: "Producer.Idempotent",
    platformatic: "idempotent: true",
  },
} as const;

/** Returns the name of a setting in a client's library, with its value if the traffic has it. */
export function setting(client: Client | undefined, name: keyof typeof SETTINGS, value?: number): string {
  const names: Partial<Record<Library, string>> = SETTINGS[name];
  const usual = client?.library === "python" ? name.replaceAll(".", "_") : name;
  return (names[client?.library ?? "java"] ?? usual) + (value === undefined ? "" : ` (now ${amount(value)})`);
}

/** `worker-3 (192.0.2.7)`. */
export function who({ name, host }: Client): string {
  return name === host ? `The client at ${host}` : `${name} (${host})`;
}

/** `12,400`. */
export function amount(value: number): string {
  return grouped(Math.round(value));
}

/** `once`, `3 times`. */
export function times(count: number): string {
  return count === 1 ? "once" : count === 2 ? "twice" : `${amount(count)} times`;
}

/** `2.5 s`, `42 s`, `7 min`. */
export function duration(seconds: number): string {
  return seconds < 9.95
    ? `${seconds.toFixed(1)} s`
    : seconds < 180
      ? `${amount(seconds)} s`
      : `${amount(seconds / 60)} min`;
}

/** `a`, `a and b`, `a, b, c and 4 more`. Each name counts once. */
export function listed(all: readonly (string | number | undefined)[]): string {
  const names = [...new Set(all.filter((name) => name !== undefined))];
  const last = names.length > 4 ? `${names.splice(3).length} more` : names.pop();
  return names.length === 0 ? String(last) : `${names.join(", ")} and ${last}`;
}

/** Says who got an error, how often and for how long. */
export function failureText(failures: readonly Failure[]): string {
  const { client, name, api, responses } = failures.reduce((a, b) => (b.responses.count > a.responses.count ? b : a));
  const others = new Set(failures.map((failure) => failure.client)).size - 1;
  const span = responses.seconds >= 1 ? ` in ${duration(responses.seconds)}` : "";
  return `${who(client)} got ${name} from ${api} ${times(responses.count)}${span}.${others > 0 ? ` ${others} more ${others === 1 ? "client" : "clients"} got it too.` : ""}`;
}
