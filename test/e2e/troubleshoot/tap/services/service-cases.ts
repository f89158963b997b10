import type { Program } from "./builds.ts";

export const INPUT_COUNT = 120;
/** Takes the place of a scenario: the tap injects nothing, and a real broker gets SIGKILL. */
export const SIGKILL = "sigkill";

export const SERVICES = {
  streams: { file: "services/StreamsService.java" },
  "streams-throw": { file: "services/StreamsService.java", args: ["throw"] },
  "streams-eos": { file: "services/StreamsService.java", args: ["exactly-once"] },
  "streams-eos-throw": { file: "services/StreamsService.java", args: ["exactly-once", "throw"] },
  spring: { file: "services/SpringService.java" },
  "spring-poison": { file: "services/SpringService.java", args: ["poison"] },
  python: { file: "services/service.py" },
  "python-commit-first": { file: "services/service.py", args: ["commit-first"] },
  go: { file: "services/service.go" },
  "go-eos": { file: "services/service.go", args: ["exactly-once"] },
  "share-java": { file: "shares/ShareService.java" },
  "share-go": { file: "shares/service.go" },
  "share-python": { file: "shares/service.py" },
  "share-python-ack-first": { file: "shares/service.py", args: ["ack-first"] },
  "share-python-accept-failed": { file: "shares/service.py", args: ["accept-failed"] },
} satisfies Record<string, Program>;

/** The scenarios that the manual recommends for a service. */
const RECOMMENDED = [
  "refused-write",
  "crash-before-commit",
  "crash-after-commit",
  "crash-before-delivery",
  "deployment",
  "chaos",
];

/** The tap's flags for each thing that a tester can expect of the service `name`. */
export const EXPECTATIONS = {
  nothing: () => [],
  "exactly-once": (name) => [
    ...["--expect", `each ${name}-in -> ${name}-out`],
    ...["--expect", `count ${name}-out = ${INPUT_COUNT}`],
    ...["--expect", `lag ${name} = 0`],
  ],
  "at-least-once": () => ["--expect", "each *-in -> *-out by key", "--allow", "duplicates"],
} satisfies Record<string, (name: string) => string[]>;

/** One run of a service under the tap. */
export interface ServiceCase {
  service: keyof typeof SERVICES;
  scenario: string;
  expects: keyof typeof EXPECTATIONS;
  /** By default, 1. */
  seed?: number;
}

/** Whether a case's service reads in a share group. */
export function isShareCase({ service }: ServiceCase): boolean {
  return service.startsWith("share-");
}

/** Names a case, its group and its folder. */
export function nameOf({ service, scenario, expects, seed }: ServiceCase): string {
  return [service, scenario, expects, seed ?? []].flat().join(".");
}

function under(
  service: ServiceCase["service"],
  expects: ServiceCase["expects"],
  ...scenarios: string[]
): ServiceCase[] {
  return scenarios.map((scenario) => ({ service, scenario, expects }));
}

/** Each scenario, with and without expectations. A service that skips input always has one, because the tap needs it. */
export const SERVICE_CASES = [
  under("python", "nothing", "long-outage", "removed-member", "failed-commit", "crash-before-commit", "chaos", SIGKILL),
  under("python", "exactly-once", "rebalance", "crash-after-commit", "lost-responses"),
  under("python", "at-least-once", "crash-before-commit", "chaos"),
  under("python-commit-first", "at-least-once", "crash-after-commit"),
  under("go", "nothing", "rebalance", "broker-restart", "crash-after-commit", "moved-coordinator"),
  under("go", "exactly-once", "crash-before-commit", "failed-commit", "flaky-network", SIGKILL),
  under("go", "at-least-once", "long-outage", "removed-member", "chaos"),
  under("go-eos", "nothing", "late-end-txn", "crash-before-commit", "chaos", SIGKILL),
  under("go-eos", "exactly-once", "failed-commit", "moved-coordinator"),
  under("streams", "nothing", "lost-responses", "crash-before-commit", SIGKILL),
  under("streams", "at-least-once", "chaos"),
  under("streams-throw", "nothing", "leader-change"),
  under("streams-eos", "nothing", "flaky-network", "crash-before-commit", "removed-member"),
  under("streams-eos", "exactly-once", "late-end-txn", "chaos", SIGKILL),
  under("streams-eos-throw", "nothing", "leader-change"),
  under("spring", "nothing", "rebalance", "failed-commit"),
  under("spring", "exactly-once", "broker-restart", SIGKILL),
  under("spring", "at-least-once", "crash-before-commit"),
  under("spring-poison", "at-least-once", "leader-change"),
  ...(["share-java", "share-go", "share-python"] as const).map((service) => [
    ...[1, 2, 3].flatMap((seed) => under(service, "at-least-once", ...RECOMMENDED).map((one) => ({ ...one, seed }))),
    ...under(service, "at-least-once", SIGKILL),
  ]),
  under("share-python-ack-first", "at-least-once", "crash-after-commit"),
  under("share-python-accept-failed", "at-least-once", "refused-write"),
].flat();
