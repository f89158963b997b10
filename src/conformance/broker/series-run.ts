import { defaultCatalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { type ApiName, errorCodes, newTopicId } from "../../core/messages/index.ts";
import { ZERO_UUID } from "../../core/wire/index.ts";
import { type Channel, effectOf, type Outgoing, outgoingOf } from "../../live/client/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";
import {
  type Body,
  type CheckSeries,
  type CheckStep,
  describeCheck,
  type MakeFrame,
  type Rows,
  type SeriesState,
} from "./check.ts";
import { READABLE_RESPONSE } from "./checks/bytes.ts";
import { noteSuccess, type Traces } from "./clean-up.ts";
import { type Cluster, denialIn, isCold, roleOf } from "./cluster.ts";
import { type BrokerReply, exchange } from "./exchange.ts";
import type { Expectations, KafkaResponse } from "./expectations.ts";
import { type CheckResult, type Difference, differenceOf, OUTCOME, RESPONDED } from "./judge.ts";
import type { Links } from "./links.ts";
import { errorCodesIn, type Observation, observe } from "./observe.ts";
import type { RunRelations } from "./relations/run-relations.ts";
import { needsTopicId, requestFrame } from "./request-frame.ts";
import { sentText } from "./sent-text.ts";

/** Kafka 4 has removed the versions below these. Only the level `bytes` sends them. */
const FIRST_VERSIONS: Partial<Record<ApiName, number>> = {
  Produce: 3,
  Fetch: 4,
  ListOffsets: 1,
  OffsetCommit: 2,
  OffsetFetch: 1,
};
/** At the level `bytes`, any error code is fine. A run only waits for these APIs, which should succeed. */
const SUCCEED_AS_BYTES: readonly ApiName[] = ["Produce", "InitProducerId", "OffsetCommit", "OffsetFetch"];
/** After this many timeouts, the other checks of an API are skipped. */
const MAX_SILENCES = 2;

/** What the series of a run share. */
export interface RunContext {
  links: Links;
  cluster: Cluster;
  relations: RunRelations;
  expectations: Expectations;
  /** How many versions to go below the highest. */
  versionsBack: number;
  silences: Map<ApiName, number>;
  /** Why topics can't be created. */
  noTopics?: string;
  /** Why the run can't go on. */
  death?: KwireError;
}

type CheckOutcome = Omit<CheckResult, "id">;

/** The requests of a check, and what came back. */
interface CheckAttempt {
  id: string;
  step: CheckStep;
  version: number;
  body: Body;
  requests: readonly Outgoing[];
  endpoint: Endpoint;
  reply: BrokerReply;
}

/** Runs the steps of one series. */
export class SeriesRun {
  readonly traces: Traces;
  readonly #shared: RunContext;
  readonly #series: CheckSeries;
  readonly #state: SeriesState;
  readonly #waiting: Channel[] = [];
  /** The result of all remaining steps. */
  #rest: CheckOutcome | undefined;
  /** The result of the steps that need the topic, if it can't be created. */
  #withoutTopic: CheckOutcome | undefined;
  #hasIds = true;

  constructor(shared: RunContext, series: CheckSeries, name: string) {
    this.#shared = shared;
    this.#series = series;
    const topics = new Set([name]);
    const named = (suffix: string): string => {
      topics.add(`${name}-${suffix}`);
      return `${name}-${suffix}`;
    };
    this.#state = {
      name,
      named,
      missing: named("missing"),
      topicId: newTopicId(),
      mayWrite: shared.links.target.write,
      // Earlier than any timestamp of the broker, but too recent for retention.
      time: Date.now() - 60_000,
      memberId: "",
      secondMemberId: "",
      generation: -1,
      producerId: -1n,
      producerEpoch: -1,
    };
    this.traces = { state: this.#state, apis: new Set(), topics, created: new Set(), hasGroup: false };
  }

  /** Finds out whether the series can run, and creates its topic. */
  async prepare(): Promise<void> {
    const { cluster, links } = this.#shared;
    const { id, steps, topic, feature, settings } = this.#series;
    const lacking = steps.find((step) => step.vital && this.#versionOf(step) === undefined);
    if (lacking) this.#rest = absent(lacking);
    else if (settings && links.versionsOf("CreateTopics").length === 0) this.#rest = absent({ api: "CreateTopics" });
    else if (feature && (await cluster.levelOf(feature[0])) < feature[1])
      this.#rest = { result: "absent", reason: `the feature ${feature[0]} is below ${feature[1]}` };
    else if (!links.target.write) {
      if (topic === "needed" || id.startsWith("behaviour")) this.#rest = NEEDS_WRITE;
    } else if (topic && steps.some((step) => !step.outcome && this.#versionOf(step) !== undefined)) {
      if (!this.#shared.noTopics) await this.#createTopic();
      if (this.#shared.noTopics && topic === "needed")
        this.#withoutTopic = { result: "skipped", reason: this.#shared.noTopics };
    }
  }

  async #createTopic(): Promise<void> {
    try {
      const topicId = await this.#shared.cluster.createTopic(this.#state.name, this.#series.settings);
      this.traces.created.add(this.#state.name);
      if (topicId !== ZERO_UUID) this.#state.topicId = topicId;
      else this.#hasIds = this.#series.topic === "wanted";
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      this.traces.apis.add("CreateTopics");
      const reason = `cannot create a topic: ${error.reason}`;
      // A broker that refuses a setting may still create other topics.
      if (this.#series.settings) this.#withoutTopic = { result: "skipped", reason };
      else this.#shared.noTopics = reason;
    }
  }

  async run(usual: CheckStep): Promise<CheckResult> {
    const alternatives = (usual.alternatives ?? []).map((changes) => ({ ...usual, ...changes }));
    const step = [usual, ...alternatives].find((choice) => this.#versionOf(choice) !== undefined) ?? usual;
    const id = `${this.#series.id}/${step.name}`;
    const version = this.#versionOf(step);
    if (version === undefined) return { id, ...(step.outcome ?? absent(step)), api: step.api };
    const withoutTopic = step.needsNoTopic ? undefined : this.#withoutTopic;
    const verdict: CheckOutcome = step.outcome ?? this.#rest ?? withoutTopic ?? (await this.#check(id, step, version));
    // A step that only breaks a relation has done its work.
    if (step.vital && verdict.result !== "pass" && !verdict.failure?.relation)
      this.#rest ??= verdict.result === "fail" ? { result: "skipped", reason: `${id} failed` } : verdict;
    return { id, ...(!step.frames && !step.outcome && { api: step.api, version }), ...verdict };
  }

  /** Closes the connections of background steps. */
  close(): void {
    for (const channel of this.#waiting) channel.close();
  }

  #versionOf({ api, versions: [first, last = Infinity] = [FIRST_VERSIONS[api] ?? 0] }: CheckStep): number | undefined {
    const versions = this.#shared.links
      .versionsOf(api)
      .filter((version) => version >= first && version <= last && (this.#hasIds || !needsTopicId(api, version)));
    return versions[this.#series.oldest ? 0 : Math.max(0, versions.length - 1 - this.#shared.versionsBack)];
  }

  async #check(id: string, step: CheckStep, version: number): Promise<CheckOutcome> {
    const lack = step.findLack?.(this.#state);
    if (lack) return { result: "absent", reason: lack };
    const body = step.body(this.#state);
    const requests = this.#requestsOf(step, version, body);
    const skipped = this.#skipOf(step, requests);
    if (skipped) return skipped;
    this.traces.apis.add(step.api);
    const { endpoint, reply } = await this.#sendUntilSettled(step, body, requests);
    if (!reply) return { result: "pass" };
    const attempt: CheckAttempt = { id, step, version, body, requests, endpoint, reply };
    const declined = this.#declineIn(attempt);
    if (declined) return declined;
    this.#learnFrom(attempt);
    const response = bodyOf(reply);
    const exemption = response && step.findExemption?.(response, this.#state);
    return exemption ? { result: "absent", reason: exemption } : this.#judge(attempt);
  }

  #requestsOf(step: CheckStep, version: number, body: Body): Outgoing[] {
    const { links } = this.#shared;
    const make: MakeFrame = ({ api = step.api, header, ...own } = {}) => {
      const usual = api === step.api ? version : (links.versionsOf(api)[0] ?? 0);
      return requestFrame(api, own.version ?? usual, { ...links.nextHeader(), ...header }, own.body ?? body);
    };
    return (step.frames?.(make) ?? [make()]).map((bytes) => outgoingOf(bytes));
  }

  /** Returns the result of a check whose requests must not be sent. */
  #skipOf(step: CheckStep, requests: readonly Outgoing[]): CheckOutcome | undefined {
    const { links, cluster, silences } = this.#shared;
    if (step.isMisdirected && !cluster.hasSeveralBrokers) return { result: "absent", reason: "needs a second broker" };
    const mayChangeCluster = links.target.write || step.isProbe;
    if (!mayChangeCluster && requests.some(effectOf)) return NEEDS_WRITE;
    const isApiSilent = (silences.get(step.api) ?? 0) >= MAX_SILENCES;
    if (isApiSilent && !step.frames)
      return { result: "skipped", reason: `the broker didn't respond to earlier ${step.api} requests` };
    return undefined;
  }

  /** Repeats the requests while the broker isn't ready for them. A background step has no reply. */
  #sendUntilSettled(
    step: CheckStep,
    body: Body,
    requests: readonly Outgoing[],
  ): Promise<{ endpoint: Endpoint; reply: BrokerReply | undefined }> {
    const { links, cluster } = this.#shared;
    const role = roleOf(step.api, body);
    const shouldSucceed = this.#series.id !== "bytes" || SUCCEED_AS_BYTES.includes(step.api);
    const waits = links.target.write && shouldSucceed;
    return cluster.patiently(
      async () => {
        const responsible = await cluster.find(role, this.#state.name);
        const endpoint = (step.isMisdirected && cluster.findOther(responsible)) || responsible;
        return { endpoint, reply: await this.#send(step, endpoint, requests) };
      },
      ({ reply }) => !waits || isSettled(step, reply, this.#state),
    );
  }

  /** Returns the result of a check that the broker isn't set up for. */
  #declineIn({ step, reply }: CheckAttempt): CheckOutcome | undefined {
    const response = bodyOf(reply);
    const denial = response && denialIn(response);
    if (denial) return { result: "skipped", reason: `no permission: ${denial}` };
    const isTurnedOff = this.#series.optional && response?.errorCode === errorCodes.UNSUPPORTED_VERSION;
    return isTurnedOff ? { result: "absent", reason: `${step.api} is turned off` } : undefined;
  }

  /** Notes what later steps and the clean-up need. */
  #learnFrom({ step, body, reply }: CheckAttempt): void {
    const { silences } = this.#shared;
    if (reply.missing?.kind === "silent" && !step.frames) silences.set(step.api, (silences.get(step.api) ?? 0) + 1);
    const response = bodyOf(reply);
    if (!response) return;
    if (errorCodesIn(response).length === 0) noteSuccess(this.traces, step.api, body);
    Object.assign(this.#state, step.keep?.(response));
  }

  /** Compares a reply with the recorded responses of Kafka. */
  async #judge(attempt: CheckAttempt): Promise<CheckOutcome> {
    const { id, step, version, body, reply } = attempt;
    const seen = this.#observe(step, reply, body);
    const recordedAs = { id, version, ...step.recordedAs };
    const recorded = this.#shared.expectations(recordedAs.id, recordedAs.version, seen.rows);
    if (await this.#hasKilledBroker(attempt))
      return this.#failure(attempt, BROKER_GONE, { ...seen.rows, [OUTCOME]: "no broker" }, recorded[0]);
    // At the level `bytes`, any response is right, even in a version that neither recorded release has.
    const outcomes = [RESPONDED, ...recorded.map(({ rows }) => rows[OUTCOME]!)].map((one) => ({ [OUTCOME]: one }));
    const expected = this.#series.id === "bytes" ? outcomes : recorded.map(({ rows }) => rows);
    const difference = differenceOf(reply, seen, expected);
    const contradiction = await this.#checkRelations(attempt, seen);
    if (difference) return this.#failure(attempt, difference, seen.rows, recorded[0]);
    if (contradiction) return this.#failure(attempt, contradiction, seen.rows, undefined);
    if (this.#shared.relations.isFull) return TOO_MANY_VALUES;
    return expected.length > 0 ? { result: "pass" } : { result: "skipped", reason: "no response of Kafka is recorded" };
  }

  async #checkRelations(
    { requests, endpoint, reply }: CheckAttempt,
    seen: Observation,
  ): Promise<Difference | undefined> {
    if (!reply.frame || reply.fault) return undefined;
    const request = requests.findLast(({ hasResponse }) => hasResponse)!;
    return this.#shared.relations.check(endpoint, request, reply.frame, this.#series.id === "bytes" ? seen : undefined);
  }

  /** After a missing response, it tries a new connection. If that fails too, the run ends. */
  async #hasKilledBroker({ id, endpoint, reply }: CheckAttempt): Promise<boolean> {
    const death = reply.frame ? undefined : await this.#shared.links.deathOf(endpoint);
    if (!death) return false;
    const reason = `the broker stopped responding after ${id}: ${death}`;
    this.#shared.death = new KwireError(reason, { code: "invalid-value", location: endpoint.text });
    return true;
  }

  #failure(attempt: CheckAttempt, difference: Difference, rows: Rows, kafka: KafkaResponse | undefined): CheckOutcome {
    const { step, requests, endpoint, reply } = attempt;
    // Only the checks with their own frames are about the order of responses.
    const isUnreadable = difference.fault === "layout" || (difference.fault === "order" && !step.frames);
    const behaviour = describeCheck(this.#series, isUnreadable ? READABLE_RESPONSE : step);
    const { text, ruleId = behaviour.ruleId } = difference.relation ?? behaviour;
    const failure = {
      ...difference,
      sent: sentText(requests, step.split),
      rule: { ...behaviour, ruleId, text },
      address: endpoint.text,
      request: Buffer.concat(requests.map(({ bytes }) => bytes)),
      split: step.split,
      response: reply.bytes,
      kafka,
      rows,
    };
    const message = reply.frame && { api: reply.frame.api.name, version: reply.frame.version };
    return { result: "fail", reason: difference.reason, failure, ...message };
  }

  async #send(step: CheckStep, endpoint: Endpoint, requests: readonly Outgoing[]): Promise<BrokerReply | undefined> {
    const { links } = this.#shared;
    if (!step.frames && !step.background) return links.send(endpoint, requests);
    // After a login, SaslHandshake would start another one.
    const channel = await links.open(endpoint, step.api === "SaslHandshake" ? { login: false } : {});
    if (!step.background) return exchange(channel, requests, step.split).finally(() => channel.close());
    this.#waiting.push(channel);
    await channel.write(requests[0]!.bytes);
    return undefined;
  }

  #observe({ select, facts, only }: CheckStep, { frame, missing, fault }: BrokerReply, request: Body): Observation {
    const outcome = missing ? (missing.kind === "closed" ? "a closed connection" : "silence") : RESPONDED;
    if (!frame) return { rows: { [OUTCOME]: outcome }, paths: new Map() };
    const { struct } = defaultCatalog().layout(frame.api.response.name, frame.version);
    const body = (!fault && select?.(frame.body, this.#state)) || frame.body;
    const firstOffset = BigInt(request.topics?.[0]?.partitions?.[0]?.fetchOffset ?? 0);
    const { rows, paths } = observe(struct, body, this.#state, firstOffset);
    const kept = Object.fromEntries(Object.entries(rows).filter(([key]) => only?.test(key) ?? true));
    return { rows: { [OUTCOME]: outcome, ...kept, ...(!fault && facts?.(frame.body, this.#state)) }, paths };
  }
}

const NEEDS_WRITE: CheckOutcome = { result: "skipped", reason: "needs --write" };
const TOO_MANY_VALUES: CheckOutcome = { result: "skipped", reason: "the broker sent too many values to compare" };

const BROKER_GONE: Difference = {
  reason: "the broker stopped responding",
  field: undefined,
  byteOffset: undefined,
  row: OUTCOME,
  fault: undefined,
};

/** Returns the body of a response that can be read. */
function bodyOf({ fault, frame }: BrokerReply): Body | undefined {
  return fault ? undefined : frame?.body;
}

/** Whether sending the requests again wouldn't help. */
function isSettled(step: CheckStep, reply: BrokerReply | undefined, state: SeriesState): boolean {
  const response = reply && bodyOf(reply);
  if (!response || denialIn(response)) return true;
  return (step.isRefused || !isCold(response)) && (step.until?.(response, state) ?? true);
}

function absent({ api, versions }: Pick<CheckStep, "api" | "versions">): CheckOutcome {
  const range = versions ? ` v${versions[0]}${versions[1] === undefined ? " or later" : ` to v${versions[1]}`}` : "";
  return { result: "absent", reason: `the broker doesn't advertise ${api}${range}` };
}
