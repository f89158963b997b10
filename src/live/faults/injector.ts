import { defaultCatalog } from "../../core/catalog/index.ts";
import type { SentRequest } from "../../core/conversation/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import { apiKeys } from "../../core/messages/index.ts";
import { TopicNames } from "../../traffic/dissect/index.ts";
import { errorResponse, mergeErrors } from "./error-response.ts";
import type { FaultPlan, RuledRequest } from "./fault-plan.ts";
import { FetchSessions, fullFetch } from "./fetch-sessions.ts";
import { GroupProtocols } from "./group-protocols.ts";
import { partitionRecords } from "./partition-records.ts";
import { planLink } from "./plan-link.ts";
import type { WorkingReaders } from "./readers.ts";
import type { Rule } from "./rule.ts";
import { type ArmedRule, RuleBook } from "./rule-book.ts";
import { mayMatch, type Origin, select } from "./select.ts";
import type { RequestSender } from "./sender.ts";
import { SequenceGuard } from "./sequence-guard.ts";
import { usesShareSession } from "./share-partitions.ts";
import { fullShareFetch, refusalOf, ShareSessions } from "./share-sessions.ts";
import { type Chooser, splitEntries } from "./split-entries.ts";

/**
 * How far into a record `stop after` aims. It's less than half, because finding the program's processes delays the signal.
 * The time between a write's response and the next write counts as the work on one record. After that next write's
 * response, the tap waits for this share of the time.
 */
const STOP_SHARE = 0.25;

/** A rule that selects a request. */
interface Match {
  rule: ArmedRule;
  sender: RequestSender;
}

/** Decides which requests fail. All connections share it, because producers and fetch sessions outlive them. */
export class Injector {
  readonly rules: RuleBook;
  readonly names: TopicNames = new TopicNames();
  /** Requests that a rule for a topic couldn't check, because no Metadata response had named their topic ID. */
  unnamedCount = 0;
  readonly #guard = new SequenceGuard();
  readonly #sessions = new FetchSessions();
  readonly #shareSessions = new ShareSessions();
  readonly #protocols = new GroupProtocols();
  readonly #isProgramBusy: () => boolean;
  /** When the busy program got the response to its last write, in microseconds. Only rules with `stop after` set it. */
  #workStart: number | undefined;

  /** @param isProgramBusy whether the program runs, and has unfinished input. Only then does a rule with `stop` match. */
  constructor(rules: RuleBook = new RuleBook(), isProgramBusy: () => boolean = () => false) {
    this.rules = rules;
    this.#isProgramBusy = isProgramBusy;
  }

  /** Whether `plan` must see the requests of an API. Sessions and groups are always tracked, because rules can be added later. */
  wants(apiKey: number): boolean {
    if (apiKey === apiKeys.Fetch || (apiKey === apiKeys.Produce && !this.#guard.isEmpty)) return true;
    return (
      usesShareSession({ apiKey }) || this.#protocols.learnsFrom(apiKey) || this.rules.activeFor(apiKey).length > 0
    );
  }

  /** Tells the rules with `working` of a response. It only decodes one if a rule waits for this client's records. */
  noteResponse(apiKey: number, clientId: string, decode: () => StructValue | undefined): void {
    if (apiKey !== apiKeys.Fetch && apiKey !== apiKeys.ShareFetch) return;
    const waiting: WorkingReaders[] = this.rules
      .list()
      .flatMap(({ readers }) => (readers?.awaits(clientId) ? readers : []));
    const response = waiting.length > 0 && decode();
    if (response) for (const readers of waiting) readers.learn(clientId, response);
  }

  /** Tells the rules of a request whose version kwire doesn't know. No rule is meant for an unknown API, such as a fork's. */
  noteUnread({ apiKey, apiVersion }: SentRequest, origin: Origin): void {
    if (!defaultCatalog().findApi(apiKey)) return;
    for (const rule of this.rules.activeFor(apiKey))
      if (mayMatch(rule, apiKey, origin)) rule.unread ??= { apiKey, apiVersion, clientId: origin.clientId };
  }

  /** Plans a request of a known version. */
  plan({ apiKey, apiVersion: version }: SentRequest, body: StructValue, origin: Origin): FaultPlan {
    const catalog = defaultCatalog();
    const api = catalog.api(apiKey);
    const { struct } = catalog.layout(api.request.name, version);
    const responseStruct = catalog.layout(api.response.name, version).struct;
    this.#protocols.learn(apiKey, body);
    const protocol = this.#protocols.ofMember(body);
    const target: RuledRequest = { api, version, struct, responseStruct, body, names: this.names, protocol };
    const rules = this.rules
      .activeFor(apiKey)
      .filter(({ parsed }) => !parsed.kind.stopsProgram || this.#isProgramBusy());
    if (apiKey === apiKeys.Produce) return this.#planWrite(rules, target, origin);
    if (apiKey === apiKeys.Metadata) return this.#planRead(rules, target, origin);
    if (apiKey !== apiKeys.Fetch && !usesShareSession(api)) return this.#firstHit(rules, target, origin);
    // A restart, or a wait for input, isn't work on a record.
    if (this.#workStart !== undefined && !this.#isProgramBusy()) this.#workStart = undefined;
    if (usesShareSession(api)) return this.#planShare(rules, target, origin);
    const session = this.#sessions.update(origin.broker, body);
    const plan =
      rules.length > 0 ? this.#planRead(rules, { ...target, body: fullFetch(body, version, session) }, origin) : {};
    if (body.sessionEpoch === 0) plan.onSession = (id) => this.#sessions.keep(origin.broker, id, session);
    return plan;
  }

  /** A refused session stays refused. In any other, rules see all partitions of a ShareFetch, as they do in Fetch. */
  #planShare(rules: ArmedRule[], target: RuledRequest, origin: Origin): FaultPlan {
    const shareSession = this.#shareSessions.update(origin.broker, target);
    const errorCode = refusalOf(shareSession, target.body);
    if (errorCode) return { rule: "session guard", forward: null, edit: () => ({ errorCode }) };
    if (target.api.apiKey !== apiKeys.ShareFetch) return this.#firstHit(rules, { ...target, shareSession }, origin);
    const body = fullShareFetch(target.body, shareSession);
    const plan = this.#firstHit(rules, { ...target, body, shareSession }, origin);
    return shareSession.isNarrowed ? { forward: body, ...plan } : plan;
  }

  /** `stop after` aims at the next record. It only hits if the program still has unfinished input then. */
  #planWrite(rules: ArmedRule[], target: RuledRequest, origin: Origin): FaultPlan {
    const lateStops = rules.filter(({ parsed }) => parsed.kind.stopsProgram && parsed.when === "after");
    const others = rules.filter((rule) => !lateStops.includes(rule));
    const plan = this.#planGuarded(others, target, origin);
    const matches = this.#matching(lateStops, target, origin);
    if (matches.length === 0) return plan;
    const workStart = this.#workStart;
    const isDue = (): boolean =>
      this.#isProgramBusy() && matches.some(({ rule, sender }) => rule.offer(sender, () => true));
    plan.planStop = (responseTime) => {
      this.#workStart = responseTime;
      if (workStart === undefined) return undefined;
      const workMs = (origin.time - workStart) / 1000;
      return { ms: workMs * STOP_SHARE, isDue };
    };
    return plan;
  }

  /** A resent batch closes its gap. If a rule drops it with its connection, the gap is open again. */
  #planGuarded(rules: ArmedRule[], target: RuledRequest, origin: Origin): FaultPlan {
    const hadGaps = !this.#guard.isEmpty;
    const plan = this.#planProduce(rules, target, origin);
    const isDropped = plan.transport?.when === "before" && plan.transport.ends !== undefined;
    if (hadGaps && isDropped)
      for (const write of partitionRecords(plan.forward ?? target.body, this.names)) this.#guard.fail(write);
    return plan;
  }

  /** Batches after a gap get the error that a broker would give them. Rules only see the other batches. */
  #planProduce(rules: ArmedRule[], target: RuledRequest, origin: Origin): FaultPlan {
    const { api, version, struct, responseStruct, body, names } = target;
    const held = this.#guard.isEmpty ? [] : partitionRecords(body, names).filter((write) => !this.#guard.admit(write));
    if (held.length === 0) return this.#firstHit(rules, target, origin);
    const keys = new Set(held.map(({ topic, partition }) => `${partition} ${topic}`));
    const isHeld: Chooser = ({ topic, partition }) =>
      partition === undefined ? undefined : keys.has(`${partition} ${topic}`);
    const { chosen = body, rest = null } = splitEntries(struct, body, isHeld, names);
    const errors = errorResponse(api, version, chosen, this.#guard.errorFor(held), "entry")!;
    const plan = rest ? this.#firstHit(rules, { ...target, body: rest }, origin) : {};
    const edit = (response: StructValue): StructValue =>
      mergeErrors(responseStruct, plan.edit?.(response) ?? response, errors);
    return { rule: "sequence guard", forward: rest, ...plan, edit };
  }

  /** Errors and CRCs go into the broker's response: Fetch must keep its session's epoch, and Metadata its brokers. */
  #planRead(rules: ArmedRule[], target: RuledRequest, origin: Origin): FaultPlan {
    const late = rules.filter(({ parsed }) => !parsed.kind.link && !parsed.kind.stopsProgram);
    const plan = this.#firstHit(
      rules.filter((rule) => !late.includes(rule)),
      target,
      origin,
    );
    const isFetch = target.api.apiKey === apiKeys.Fetch;
    const matches = isFetch ? this.#matching(late, target, origin) : undefined;
    if (plan.rule || (matches ?? late).length === 0) return plan;
    plan.edit = (response) => {
      if (response.errorCode) return undefined;
      // A Metadata request for all topics doesn't name them.
      const asked = isFetch ? target : { ...target, body: { topics: response.topics } };
      for (const match of matches ?? this.#matching(late, asked, origin)) {
        const edited = editRead(match, asked, response);
        if (!edited) continue;
        plan.rule = match.rule.rule;
        return edited;
      }
      return undefined;
    };
    return plan;
  }

  #matching(rules: ArmedRule[], target: RuledRequest, origin: Origin): Match[] {
    if (rules.length === 0) return [];
    const { matching, sender, hasUnnamed } = select(rules, target, origin);
    if (hasUnnamed && rules.some((rule) => rule.parsed.filter.topic && !matching.includes(rule))) this.unnamedCount++;
    return matching.map((rule) => ({ rule, sender }));
  }

  #firstHit(rules: ArmedRule[], target: RuledRequest, origin: Origin): FaultPlan {
    for (const { rule, sender } of this.#matching(rules, target, origin)) {
      const plan = rule.offer(sender, (due) => this.#planOf(due, target));
      if (plan) return { ...plan, rule: rule.rule, ruleId: rule.id };
    }
    return {};
  }

  #planOf(rule: Rule, target: RuledRequest): FaultPlan | undefined {
    const { kind } = rule;
    if (kind.stopsProgram) return { stopsProgram: true };
    return kind.link ? planLink(kind, rule, target) : kind.plan?.(rule, target, this.#guard);
  }
}

function editRead({ rule, sender }: Match, target: RuledRequest, response: StructValue): StructValue | undefined {
  const { kind } = rule.parsed;
  const edit = kind.link ? undefined : kind.planRead?.(rule.parsed, target, response);
  return edit && rule.offer(sender, edit);
}
