import { JAVA_KEYS, KCAT_KEYS } from "../client-keys.ts";
import type { ConfigFile } from "../config-file.ts";
import {
  checkIdempotence,
  checkNewGroupProtocol,
  checkValues,
  forbidKeys,
  readNumber,
  requireKey,
  requireValue,
  type SettingFlaw,
} from "./flaw.ts";

/** The first word of a key. Keys with other ones may be for a binding or the application, or be part of a secret. */
const FAMILIES = new Set([...KCAT_KEYS.keys()].map((key) => key.split(".")[0]));

const ACKS = [/^(?:all$|(?:-1|1000|\+?\d{1,3})(?!\d))/i, "`all`, or an integer from -1 up to 1000"] as const;
const DEBUG =
  "generic|broker|topic|metadata|feature|queue|msg|protocol|cgrp|security|fetch|interceptor|plugin|consumer|admin|eos|mock|assignor|conf|telemetry|all";
/** The values that are neither one range nor one word. */
const FORMS: Readonly<Record<string, readonly [form: RegExp, expected: string]>> = {
  acks: ACKS,
  "request.required.acks": ACKS,
  debug: [new RegExp(`^(?:[ ,]|[+-]?(?:${DEBUG})(?=,|$))*$`, "i"), `a list of ${DEBUG.replaceAll("|", ", ")}`],
  "partition.assignment.strategy": [
    /^(?:(?:[ ,]*(?:range|roundrobin) *(?:,|$))*|(?:[ ,]*cooperative-sticky *(?:,|$))+)$/,
    "`cooperative-sticky`, or a list of `range` and `roundrobin`",
  ],
};

/** Finds the settings with which librdkafka doesn't start. @source rd_kafka_conf_set, rd_kafka_conf_finalize */
export function* validateForLibrdkafka(file: ConfigFile): Generator<SettingFlaw> {
  yield* checkValues(file, KCAT_KEYS, Number.parseFloat);
  for (const [key, [form, expected]] of Object.entries(FORMS)) {
    const value = file.peek(key);
    if (value && !value.includes("${") && !form.test(value))
      yield { key, reason: `must be ${expected}`, fix: "Correct the value." };
  }
  for (const key of file.keys) {
    // kcat converts a JAAS entry.
    const isKnown = KCAT_KEYS.has(key) || key.startsWith("topic.") || key === "sasl.jaas.config";
    if (!isKnown && (JAVA_KEYS.has(key) || (/^[a-z]+\.[a-z.]+$/.test(key) && FAMILIES.has(key.split(".")[0]))))
      yield { key, reason: "isn't a setting of librdkafka 2.15", fix: "Correct the name, or remove the line." };
  }
  yield* requireKey(file, "ssl.keystore.location", "ssl.keystore.password");
  if (file.has("https.ca.pem")) yield* forbidKeys(file, ["https.ca.location"], "together with `https.ca.pem`");
  yield* checkIdempotence(file, false);
  const compare = (key: string, fallback: number, lower: string, lowerFallback: number, gap = 0): SettingFlaw[] => {
    const least = readNumber(file, lower, lowerFallback) + gap;
    return readNumber(file, key, fallback) < least
      ? [requireValue(key, least, `must be at least ${least}, because of \`${lower}\``)]
      : [];
  };
  // librdkafka adjusts some defaults to the other setting.
  const adjusted = Number.NaN;
  if (file.peek("group.protocol")?.toLowerCase() === "consumer") yield* checkNewGroupProtocol(file);
  else yield* compare("max.poll.interval.ms", 300_000, "session.timeout.ms", 45_000);
  yield* compare("fetch.max.bytes", adjusted, "message.max.bytes", 1_000_000);
  yield* compare("receive.message.max.bytes", adjusted, "fetch.max.bytes", adjusted, 512);
  yield* compare("reconnect.backoff.max.ms", 10_000, "reconnect.backoff.ms", 100);
  const timeout = file.later("message.timeout.ms", "delivery.timeout.ms");
  if (readNumber(file, timeout) !== 0)
    yield* compare(timeout, adjusted, file.later("linger.ms", "queue.buffering.max.ms"), adjusted, 1);
  if (file.has("transactional.id")) {
    yield* compare("transaction.timeout.ms", 60_000, "socket.timeout.ms", adjusted, -100);
    yield* compare("transaction.timeout.ms", 60_000, timeout, adjusted);
  }
  const isOn = (key: string): boolean => /^(?:true|t|1)$/i.test(file.peek(key) ?? "");
  if (isOn("enable.idempotence") || file.has("transactional.id")) {
    const required = { "queuing.strategy": "fifo", "queue.buffering.backpressure.threshold": "1" };
    for (const [key, value] of Object.entries(required))
      if ((file.peek(key)?.toLowerCase() ?? value) !== value)
        yield requireValue(key, value, `must be ${value} for an idempotent producer`);
  } else if (isOn("enable.gapless.guarantee"))
    yield requireValue("enable.idempotence", "true", "must be true with `enable.gapless.guarantee`");
}
