import { CLIENT_NAMES, type ClientName } from "../clients.ts";
import type { Settings } from "./programs.ts";

export const SCENARIOS = ["broker-restart", "leader-change", "lost-responses", "flaky-network", "moved-coordinator"];
const SEEDS = [1, 2, 3, 4, 5];
const COMPRESSIONS = ["none", "gzip", "snappy", "lz4", "zstd"];
const RECORD_COUNT = 270;
const KEY_COUNTS = [0, 6, RECORD_COUNT];

const NOT_IDEMPOTENT = { "enable.idempotence": false, "max.in.flight.requests.per.connection": 5 } as const;
const SHORT_DELIVERY = { "request.timeout.ms": 1000, "delivery.timeout.ms": 1500 } as const;

/** Each entry has the settings that differ from a safe producer's. */
const UNSAFE = {
  "no-idempotence": NOT_IDEMPOTENT,
  "no-retries": { ...NOT_IDEMPOTENT, retries: 0 },
  "short-request-timeout": { ...NOT_IDEMPOTENT, "request.timeout.ms": 1000 },
  "short-delivery-timeout": SHORT_DELIVERY,
  "acks-1": { ...NOT_IDEMPOTENT, acks: 1 },
  "acks-0": { ...NOT_IDEMPOTENT, acks: 0 },
  "resend-without-retries": { ...NOT_IDEMPOTENT, retries: 0, "app.resend": true },
  "resend-after-timeout": { ...SHORT_DELIVERY, "app.resend": true },
} satisfies Record<string, Partial<Settings>>;
type UnsafeStyle = keyof typeof UNSAFE;
const UNSAFE_STYLES = Object.keys(UNSAFE) as UnsafeStyle[];

/** One run of a program under the tap. */
export interface Case {
  scenario: string;
  client: ClientName;
  style: "idempotent" | "transactional" | UnsafeStyle;
  seed: number;
}

export function isSafe({ style }: Case): boolean {
  return !(style in UNSAFE);
}

/** Names a case, its topic and its files. */
export function nameOf({ scenario, client, style, seed }: Case): string {
  return [scenario, client, style, seed].join(".");
}

/** A safe and an unsafe case for each scenario, client and seed. Each scenario and each client gets all styles. */
export const CASES: Case[] = SEEDS.flatMap((seed) =>
  SCENARIOS.flatMap((scenario, scenarioIndex) =>
    CLIENT_NAMES.flatMap((client, clientIndex): Case[] => {
      const turn = seed + SEEDS.length * scenarioIndex + clientIndex;
      return [
        { scenario, client, seed, style: turn % 5 < 2 ? "transactional" : "idempotent" },
        { scenario, client, seed, style: UNSAFE_STYLES[turn % UNSAFE_STYLES.length]! },
      ];
    }),
  ),
);

/** Returns the settings of a run of about 7 seconds. */
export function settingsOf(one: Case): Settings {
  const { scenario, client, style, seed } = one;
  const name = nameOf(one);
  const turn = seed + SCENARIOS.indexOf(scenario);
  // kafkajs only has gzip, and keeps the order only with one request in flight.
  const compressions = client === "kafkajs" ? COMPRESSIONS.slice(0, 2) : COMPRESSIONS;
  return {
    "enable.idempotence": true,
    acks: "all",
    retries: 1000,
    "max.in.flight.requests.per.connection": client === "kafkajs" ? 1 : 5,
    "request.timeout.ms": 30_000,
    "delivery.timeout.ms": 60_000,
    "compression.type": compressions[turn % compressions.length]!,
    "app.topic": name,
    "app.partitions": 3,
    "app.count": RECORD_COUNT,
    "app.pause.ms": 25,
    "app.keys": KEY_COUNTS[turn % KEY_COUNTS.length]!,
    "app.tries": 3,
    "app.transaction.size": 30,
    ...((scenario === "moved-coordinator" || turn % 4 === 0) && { "app.group": name }),
    ...(style === "transactional" ? { "transactional.id": name } : style !== "idempotent" && UNSAFE[style]),
  };
}

/** Returns the flags that a user would write. Some programs also read their topic, only to have a group of that name. */
export function assertionsOf(one: Case): string[] {
  const name = nameOf(one);
  return ["--expect", `count ${name} = ${RECORD_COUNT}`, ...("app.group" in settingsOf(one) ? ["--trust", name] : [])];
}
