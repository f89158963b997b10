import { defaultCatalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { type ApiName, errorCodes, newTopicId } from "../../core/messages/index.ts";
import { ZERO_UUID } from "../../core/wire/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";
import { type Channel, effectOf, type Outgoing, outgoingOf } from "../client/index.ts";
import { BYTES_RULE, ruleOf } from "./checks/rules.ts";
import { noteSuccess, type Traces } from "./clean-up.ts";
import { type Cluster, denialIn, isCold, roleOf } from "./cluster.ts";
import { exchange, type Reply } from "./exchange.ts";
import type { Expectations } from "./expectations.ts";
import { type CheckResult, differenceOf, OUTCOME, RESPONDED } from "./judge.ts";
import type { Links } from "./links.ts";
import { errorCodesIn, type Observation, observe } from "./observe.ts";
import { needsTopicId, requestFrame } from "./request-frame.ts";
import type { Body, MakeFrame, Scenario, State, Step } from "./scenario.ts";
import { sentText } from "./sent-text.ts";

/** Kafka 4 has removed the versions below these. Only the level `bytes` sends them. */
const FIRST_VERSIONS: Partial<Record<ApiName, number>> = {
  Produce: 3,
  Fetch: 4,
  ListOffsets: 1,
  OffsetCommit: 2,
  OffsetFetch: 1,
};
/** After this many timeouts, the other checks of an API are skipped. */
const MAX_SILENCES = 2;

/** What the scenarios of a run share. */
export interface Shared {
  links: Links;
  cluster: Cluster;
  expectations: Expectations;
  /** How many versions to go below the highest. */
  versionsBack: number;
  silences: Map<ApiName, number>;
  /** Why topics can't be created. */
  noTopics?: string;
  /** Why the run can't go on. */
  death?: KwireError;
}

type Verdict = Omit<CheckResult, "id">;

/** Runs the steps of one scenario. */
export class ScenarioRun {
  readonly traces: Traces;
  readonly #shared: Shared;
  readonly #scenario: Scenario;
  readonly #state: State;
  readonly #waiting: Channel[] = [];
  /** The result of all remaining steps. */
  #rest: Verdict | undefined;
  /** The result of the steps that need the topic, if it can't be created. */
  #withoutTopic: Verdict | undefined;
  #hasIds = true;

  constructor(shared: Shared, scenario: Scenario, name: string) {
    this.#shared = shared;
    this.#scenario = scenario;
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

  /** Finds out whether the scenario can run, and creates its topic. */
  async prepare(): Promise<void> {
    const { cluster, links } = this.#shared;
    const { id, steps, topic, feature } = this.#scenario;
    const lacking = steps.find((step) => step.vital && this.#versionOf(step) === undefined);
    if (lacking) this.#rest = absent(lacking);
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
      const topicId = await this.#shared.cluster.createTopic(this.#state.name);
      this.traces.created.add(this.#state.name);
      if (topicId !== ZERO_UUID) this.#state.topicId = topicId;
      else this.#hasIds = this.#scenario.topic === "wanted";
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      this.traces.apis.add("CreateTopics");
      this.#shared.noTopics = `cannot create a topic: ${error.reason}`;
    }
  }

  async run(usual: Step): Promise<CheckResult> {
    const step = [usual, ...(usual.alternatives ?? [])].find((one) => this.#versionOf(one) !== undefined) ?? usual;
    const id = `${this.#scenario.id}/${step.name}`;
    const version = this.#versionOf(step);
    if (version === undefined) return { id, ...(step.outcome ?? absent(step)), api: step.api };
    const withoutTopic = step.needsNoTopic ? undefined : this.#withoutTopic;
    const verdict = step.outcome ?? this.#rest ?? withoutTopic ?? (await this.#check(id, step, version));
    if (step.vital && verdict.result !== "pass")
      this.#rest ??= verdict.result === "fail" ? { result: "skipped", reason: `${id} failed` } : verdict;
    return { id, ...(!step.frames && !step.outcome && { api: step.api, version }), ...verdict };
  }

  /** Closes the connections of background steps. */
  close(): void {
    for (const channel of this.#waiting) channel.close();
  }

  #versionOf({ api, versions: [first, last = Infinity] = [FIRST_VERSIONS[api] ?? 0] }: Step): number | undefined {
    const versions = this.#shared.links
      .versionsOf(api)
      .filter((version) => version >= first && version <= last && (this.#hasIds || !needsTopicId(api, version)));
    return versions[this.#scenario.oldest ? 0 : Math.max(0, versions.length - 1 - this.#shared.versionsBack)];
  }

  async #check(id: string, step: Step, version: number): Promise<Verdict> {
    const { links, cluster, silences, expectations } = this.#shared;
    const body = step.body(this.#state, version);
    const make: MakeFrame = ({ api = step.api, header, ...own } = {}) => {
      const usual = api === step.api ? version : (links.versionsOf(api)[0] ?? 0);
      return requestFrame(api, own.version ?? usual, { ...links.nextHeader(), ...header }, own.body ?? body);
    };
    const requests = (step.frames?.(make) ?? [make()]).map(outgoingOf);
    if (!links.target.write && !step.isProbe && requests.some(effectOf)) return NEEDS_WRITE;
    if (!step.frames && (silences.get(step.api) ?? 0) >= MAX_SILENCES)
      return { result: "skipped", reason: `the broker didn't respond to earlier ${step.api} requests` };
    this.traces.apis.add(step.api);
    const role = roleOf(step.api, body);
    const isBytes = this.#scenario.id === "bytes";
    // At the level `bytes`, any error code is fine. It only waits for the APIs that should succeed.
    const waits =
      links.target.write && (!isBytes || /^(?:Produce|InitProducerId|Offset(?:Commit|Fetch))$/.test(step.api));
    let endpoint = links.target.endpoint;
    const reply = await cluster.patiently(
      async () => {
        endpoint = await cluster.find(role, this.#state.name);
        return this.#send(step, endpoint, requests);
      },
      (one) =>
        !waits ||
        !one?.frame ||
        !!one.fault ||
        !!denialIn(one.frame.body) ||
        (!isCold(one.frame.body) && (step.until?.(one.frame.body) ?? true)),
    );
    if (!reply) return { result: "pass" };
    if (reply.missing?.kind === "silent" && !step.frames) silences.set(step.api, (silences.get(step.api) ?? 0) + 1);
    const response = reply.fault ? undefined : reply.frame?.body;
    const denial = response && denialIn(response);
    if (denial) return { result: "skipped", reason: `no permission: ${denial}` };
    if (this.#scenario.optional && response?.errorCode === errorCodes.UNSUPPORTED_VERSION)
      return { result: "absent", reason: `${step.api} is turned off` };
    if (response && errorCodesIn(response).length === 0) noteSuccess(this.traces, step.api, body);
    if (response) Object.assign(this.#state, step.keep?.(response));
    const seen = this.#observe(step, reply, body);
    const [recordedId, recordedVersion] = step.recordedAs ?? [id, version];
    const recorded = expectations(recordedId, recordedVersion, seen.rows);
    // At the level `bytes`, any response is right, even in a version that neither recorded release has.
    const outcomes = [RESPONDED, ...recorded.map(({ rows }) => rows[OUTCOME]!)].map((one) => ({ [OUTCOME]: one }));
    const expected = isBytes ? outcomes : recorded.map(({ rows }) => rows);
    let difference = differenceOf(reply, seen, expected);
    const death = reply.frame ? undefined : await links.deathOf(endpoint);
    if (death) {
      const reason = `the broker stopped responding after ${id}: ${death}`;
      this.#shared.death = new KwireError(reason, { code: "invalid-value", location: endpoint.text });
      seen.rows[OUTCOME] = "no broker";
      difference = {
        reason: "the broker stopped responding",
        field: undefined,
        byteOffset: undefined,
        row: OUTCOME,
        fault: undefined,
      };
    }
    if (!difference)
      return expected.length > 0
        ? { result: "pass" }
        : { result: "skipped", reason: "no response of Kafka is recorded" };
    // Only the checks with their own frames are about the order of responses.
    const isUnreadable = difference.fault === "layout" || (difference.fault === "order" && !step.frames);
    const failure = {
      ...difference,
      sent: sentText(requests, step.split),
      rule: isUnreadable ? BYTES_RULE : ruleOf(this.#scenario.id, step.name),
      address: endpoint.text,
      request: Buffer.concat(requests.map(({ bytes }) => bytes)),
      split: step.split,
      response: reply.bytes,
      kafka: recorded[0],
      rows: seen.rows,
    };
    const message = reply.frame && { api: reply.frame.api.name, version: reply.frame.version };
    return { result: "fail", reason: difference.reason, failure, ...message };
  }

  async #send(step: Step, endpoint: Endpoint, requests: readonly Outgoing[]): Promise<Reply | undefined> {
    const { links } = this.#shared;
    if (!step.frames && !step.background) return links.send(endpoint, requests);
    // After a login, SaslHandshake would start another one.
    const channel = await links.open(endpoint, step.api === "SaslHandshake" ? { login: false } : {});
    if (!step.background) return exchange(channel, requests, step.split).finally(() => channel.close());
    this.#waiting.push(channel);
    await channel.write(requests[0]!.bytes);
    return undefined;
  }

  #observe({ select, facts, only }: Step, { frame, missing, fault }: Reply, request: Body): Observation {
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

const NEEDS_WRITE: Verdict = { result: "skipped", reason: "needs --write" };

function absent({ api, versions }: Step): Verdict {
  const range = versions ? ` v${versions[0]}${versions[1] === undefined ? " or later" : ` to v${versions[1]}`}` : "";
  return { result: "absent", reason: `the broker doesn't advertise ${api}${range}` };
}
