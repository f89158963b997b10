import { amountOf, capital, listed, named } from "../../core/text/index.ts";
import type { ArmedRule } from "../../live/faults/index.ts";
import type { Evidence, Remark, TestRun } from "./remarks.ts";
import type { TapReport } from "./tap-report.ts";

/** What the tap itself knows. */
export interface Trial {
  readonly rules: readonly ArmedRule[];
  /** Those that were removed during the test. */
  readonly removedRules: readonly ArmedRule[];
  readonly seed: number;
  /** The node IDs of the brokers that clients were told about. */
  readonly nodeIds: readonly number[];
}

const NO_STOP =
  "The program wasn't stopped, because no rule hit while it had unfinished input. Give your service more input, and let it read in a consumer group or a share group.";

/** Lists the rules that a verdict rests on. A removed rule needn't hit. */
export function listTestedRules({ rules, removedRules }: Trial): ArmedRule[] {
  return [...rules, ...removedRules.filter(({ hits }) => hits > 0)].sort((a, b) => a.id - b.id);
}

/** Lists all rules of a test, with their hits. */
export function listFaults({ rules, removedRules }: Trial): TapReport["faults"] {
  const faults = [...rules, ...removedRules].map(({ id, rule, hits, hitsByClient }, index) => ({
    id,
    rule,
    hits,
    clients: Array.from(hitsByClient, ([clientId, count]) => ({ clientId, hits: count })),
    ...(index >= rules.length && { removed: true as const }),
  }));
  return faults.sort((a, b) => a.id - b.id);
}

/** A test whose fault didn't happen has shown nothing. */
export function* ruleRemarks(trial: Trial, run: Evidence): Generator<Remark> {
  const rules = listTestedRules(trial);
  const missed = rules.filter((rule) => rule.hits === 0 && !lacksRequests(rule, run));
  const required = missed.filter(({ parsed }) => !parsed.isOptional);
  for (const rule of required) yield ["failure", `The rule \`${rule.rule}\` never hit: ${missOf(rule, trial, run)}`];
  if (lacksStop(rules)) yield ["doubt", NO_STOP];
  else if (rules.some(({ hits }) => hits > 0))
    yield* [
      ...missedKills(rules),
      ...missedLateStops(rules),
      ...sparedProducers(rules, run),
      ...sparedServices(rules, run),
    ];
  else if (missed.length > 0 && missed.length === rules.length && required.length === 0)
    yield ["doubt", "No fault happened, because the clients sent too few of the requests that the rules select."];
}

/** Whether an unread request may be why a rule never hit. `working` and `protocol=` learn from other APIs too. */
function lacksRequests({ unread, parsed }: ArmedRule, run: TestRun): boolean {
  const usesOtherApis = parsed.needsWork || parsed.protocols !== undefined;
  return unread !== undefined || (usesOtherApis && run.unread.size > 0);
}

function missOf({ matches, parsed: { brokers, kind } }: ArmedRule, { nodeIds }: Trial, run: TestRun): string {
  if (run.ledger.exchanges === run.exchangesBefore) return "no client used the tap.";
  if (nodeIds.length > 0 && brokers?.every((id) => !nodeIds.includes(id)))
    return `the cluster only has the node ${nodeIds.length === 1 ? "ID" : "IDs"} ${listed(nodeIds)}.`;
  if (kind.isOutage) return "no client used the broker at that time. Let your program run for longer.";
  return matches === 0 ? "no request matched it." : `only ${amountOf(matches, "request")} matched it.`;
}

/** Without its stop, a run hasn't tested a deployment, even if other faults have hit. */
function lacksStop(rules: readonly ArmedRule[]): boolean {
  const stops = rules.filter(({ parsed }) => parsed.kind.stopsProgram);
  return stops.length > 0 && stops.every(({ hits }) => hits === 0);
}

/** Other faults have hit, but no optional kill. A held write only tests something together with a crash. */
function* missedKills(rules: readonly ArmedRule[]): Generator<Remark> {
  const kills = rules.filter(({ parsed }) => parsed.kind.link?.ends === "kill");
  if (kills.length === 0 || kills.some(({ hits, parsed }) => hits > 0 || !parsed.isOptional)) return;
  const reason = `the rule \`${kills[0]!.rule}\` never hit.`;
  yield rules.some(({ parsed }) => parsed.kind.link?.needsClient)
    ? ["doubt", `The program didn't crash: ${reason}`]
    : ["limit", `What the program does after a crash: ${reason}`];
}

/** A service that writes all its outputs at once has no next record to be stopped in. */
function* missedLateStops(rules: readonly ArmedRule[]): Generator<Remark> {
  const stops = rules.filter(({ parsed }) => parsed.kind.stopsProgram && parsed.when === "after");
  if (stops.length > 0 && stops.every(({ hits }) => hits === 0))
    yield ["limit", `What the program does at SIGTERM between two writes: the rule \`${stops[0]!.rule}\` never hit.`];
}

/** A test's own producer can use up a rule that is meant for all. */
function* sparedProducers(rules: readonly ArmedRule[], { history }: TestRun): Generator<Remark> {
  if (!rules.some(({ parsed }) => parsed.apis?.some(({ name }) => name === "Produce"))) return;
  const producers = new Set(Array.from(history.writers.values(), ({ client }) => client));
  const spared = [...producers].filter(({ name, host }) =>
    rules.every(({ hitsByClient }) => !hitsByClient.has(name === host ? "" : name)),
  );
  const names = spared.map(({ name }) => name);
  if (names.length > 0)
    yield [
      "limit",
      `What ${named("client", names)} would do after a fault: no rule hit ${new Set(names).size > 1 ? "these clients" : "this client"}.`,
    ];
}

/** A test's own consumer can take all hits of a scenario. A tester's own rules may aim at that consumer, so they aren't checked. */
function* sparedServices(
  rules: readonly ArmedRule[],
  { groups, consumers: { targets }, history }: Evidence,
): Generator<Remark> {
  if (rules.some(({ parsed }) => !parsed.isOptional || parsed.kind.isOutage)) return;
  const services = groups.filter(({ outputs }) => outputs.length > 0);
  const isAnyHit = services.some(({ group, inputs, outputs }) => {
    const writers = [...history.writers.values()].filter(({ partition }) => outputs.includes(partition.topic));
    const parts = [...inputs.flatMap(({ readers }) => readers), ...writers];
    return targets.has(group) || parts.some(({ client }) => targets.has(client));
  });
  const names = services.map(({ group }) => group);
  if (names.length > 0 && !isAnyHit)
    yield [
      "doubt",
      `${capital(named("group", names))} met no fault: the rules only hit other clients. Let your service work for longer.`,
    ];
}
