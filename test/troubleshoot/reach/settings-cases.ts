import { STORES } from "../../live/client/temporary-files.ts";
import { javaLogin } from "./dial.ts";

const UNTYPED = `security.protocol=SASL_SSL\nssl.truststore.location=${STORES}/root-a.pem`;
const TLS = `${UNTYPED}\nssl.truststore.type=PEM`;
const JAVA = `${TLS}\n${javaLogin("PLAIN")}\ngroup.id=g`;
const KCAT = `security.protocol=SASL_SSL\nssl.ca.location=${STORES}/root-a.pem
sasl.mechanisms=PLAIN\nsasl.username=alice\nsasl.password=alice-secret`;

/** The key that the client refuses, or nothing, and the lines of a file. */
type SettingsCase = [key: string, lines: string];

/** The last line has the refused key. */
function addFlaws(base: string, flaws: string[]): SettingsCase[] {
  return flaws.map((lines) => [lines.split("\n").at(-1)!.split("=")[0]!, `${base}\n${lines}`]);
}

const FOR_BOTH = [
  "session.timeout.ms=soon",
  "enable.auto.commit=yes",
  "compression.type=zip",
  "auto.offset.reset=first",
  "enable.idempotence=true\nacks=1",
  "enable.idempotence=true\nretries=0",
  "enable.idempotence=true\nmax.in.flight.requests.per.connection=6",
  "transactional.id=t\nenable.idempotence=false",
  "linger.ms=2000\ndelivery.timeout.ms=1000",
];

/** The wrong module comes before the right one, which registers SCRAM for the whole JVM. */
export const JAVA_SETTINGS: SettingsCase[] = [
  ["sasl.jaas.config", `${JAVA}\nsasl.mechanism=SCRAM-SHA-256`],
  ["sasl.jaas.config", JAVA.replace(";", "")],
  ["sasl.jaas.config", JAVA.replace("plain.Plain", "Plain")],
  ["ssl.truststore.type", `${UNTYPED}\n${javaLogin("PLAIN")}`],
  ["sasl.username", `${TLS}\nsasl.mechanism=PLAIN\nsasl.username=alice\nsasl.password=alice-secret`],
  ...addFlaws(JAVA, [
    ...FOR_BOTH,
    "acks=2",
    "max.poll.records=0",
    "isolation.level=READ_COMMITTED",
    "heartbeat.interval.ms=45000",
    "group.protocol=consumer\nsession.timeout.ms=10000",
    "max.in.flight.requests.per.connection=6",
    "ssl.truststore.type=pem",
    "ssl.truststore.password=x",
    "ssl.keystore.password=x",
    "ssl.enabled.protocols=TLSv1.1",
    "ssl.enabled.protocols=TLS1.2",
    "ssl.protocol=SASL_SSL",
    "ssl.endpoint.identification.algorithm=none",
  ]),
  ["", JAVA],
  ["", `${JAVA}\nacks=1\nretries=0\nunknown.key=1\nssl.enabled.protocols=TLSv1.2,TLSv1.1\nssl.protocol=SSL`],
  ["", `${TLS}\n${javaLogin("SCRAM-SHA-256")}\nsasl.mechanism=PLAIN`],
];

export const KCAT_SETTINGS: SettingsCase[] = [
  ...addFlaws(KCAT, [...FOR_BOTH, "sasl.user=alice", "max.block.ms=1", "reconnect.backoff.max.ms=1"]),
  ["", KCAT],
  ["", `${KCAT}\nacks=1\nauto.offset.reset=SMALLEST\nlinger.ms=0.5\nenable.auto.commit=0\ndebug=conf,eos`],
];
