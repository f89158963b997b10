import { KwireError } from "../../core/error/index.ts";
import { type ApiName, errorCodes, newTopicId } from "../../core/messages/index.ts";
import { ZERO_UUID } from "../../core/wire/index.ts";
import { type Channel, effectOf, type Outgoing, outgoingOf } from "../../live/client/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";
import { type Body, type CheckSeries, type CheckStep, findSplit, type MakeFrame, type SeriesState } from "./check.ts";
import { createTraces, noteChanges, noteRequest, type Traces } from "./clean-up.ts";
import { denialIn, isCold, roleOf } from "./cluster.ts";
import { type BrokerReply, exchange, readableBodyOf, readReply } from "./exchange.ts";
import { type CheckResult, type EarlierStep, hasPassed } from "./judge.ts";
import { type CheckAttempt, type CheckOutcome, judgeAttempt } from "./judge-attempt.ts";
import { FIRST_FAIR_SUITE, FIRST_THOROUGH_SUITE } from "./plan.ts";
import { needsTopicId, requestFrame } from "./request-frame.ts";
import type { RunContext } from "./run-context.ts";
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
/** Real clients let a Fetch request wait, most of them for 500 ms. That would make a run much longer. */
const FETCH_WAIT_MS = 50;

/** Runs the steps of one series. */
export class SeriesRun {
  readonly traces: Traces & { state: SeriesState };
  readonly #shared: RunContext;
  readonly #series: CheckSeries;
  readonly #state: SeriesState;
  readonly #waiting: { channel: Channel; requests: readonly Outgoing[] }[] = [];
  readonly #changingSteps: EarlierStep[] = [];
  /** The result of all remaining steps. */
  #rest: CheckOutcome | undefined;
  /** The result of the steps that need the topic, if it can't be created. */
  #withoutTopic: CheckOutcome | undefined;
  #hasIds = true;

  constructor(shared: RunContext, series: CheckSeries, name: string) {
    this.#shared = shared;
    this.#series = series;
    const traces = createTraces(name);
    const named = (suffix: string): string => {
      traces.topics.add(`${name}-${suffix}`);
      return `${name}-${suffix}`;
    };
    this.#state = {
      name,
      named,
      missing: named("missing"),
      topicId: newTopicId(),
      mayWrite: shared.links.target.write,
      maxWaitMs: shared.suite >= FIRST_FAIR_SUITE ? FETCH_WAIT_MS : 0,
      // Earlier than any timestamp of the broker, but too recent for retention.
      time: Date.now() - 60_000,
      memberId: "",
      secondMemberId: "",
      generation: -1,
      producerId: -1n,
      producerEpoch: -1,
    };
    this.traces = { ...traces, state: this.#state };
  }

  /** Whether the remaining steps send nothing. */
  get hasStopped(): boolean {
    return this.#rest !== undefined;
  }

  /** Finds out whether the series can run, and creates its topics. */
  async prepare(): Promise<void> {
    const { cluster, links } = this.#shared;
    const { steps, topic, neighbours } = this.#series;
    this.#rest = await this.#findObstacle();
    const sendsAnything = steps.some((step) => !step.outcome && this.#versionOf(step) !== undefined);
    if (this.#rest || !links.target.write || links.isController || !sendsAnything) return;
    if (topic && !this.#shared.noTopics) await this.#createTopics();
    if (topic === "needed" && this.#shared.noTopics)
      this.#withoutTopic = { result: "skipped", reason: this.#shared.noTopics };
    if (!neighbours) return;
    this.#state.neighbours = await cluster.findNeighbours(neighbours, this.#state.name);
    if (this.#state.neighbours.length === 0)
      this.#rest = { result: "skipped", reason: "kwire found no other names with the same coordinator" };
  }

  async #findObstacle(): Promise<CheckOutcome | undefined> {
    const { cluster, links, suite } = this.#shared;
    const { id, steps, topic, feature, settings, partitionCount, needsLogin, needsSecondBroker } = this.#series;
    const changesCluster = topic === "needed" || id.startsWith("behaviour");
    if (changesCluster && links.isController) return { result: "absent", reason: "needs a broker, not a controller" };
    const lacking = steps.filter((step) => step.stopsSeries && this.#versionOf(step) === undefined);
    // The steps before it can still run. But a broker without transactions needn't accept a transactional ID.
    const obstacle = lacking.find(({ api }) => suite < FIRST_FAIR_SUITE || api.includes("Txn"));
    if (obstacle) return this.#describeAbsence(obstacle);
    if ((settings || partitionCount) && links.versionsOf("CreateTopics").length === 0)
      return this.#describeAbsence({ api: "CreateTopics" });
    if (feature && (await cluster.levelOf(feature[0])) < feature[1])
      return { result: "absent", reason: `the feature ${feature[0]} is below ${feature[1]}` };
    if (needsLogin && !links.target.login) return { result: "absent", reason: "needs a port with a SASL login" };
    if (needsSecondBroker && !cluster.hasSeveralBrokers) return NEEDS_SECOND_BROKER;
    return changesCluster && !links.target.write ? NEEDS_WRITE : undefined;
  }

  async #createTopics(): Promise<void> {
    const { cluster } = this.#shared;
    const { settings, partitionCount = 1, needsSecondTopic } = this.#series;
    const { name } = this.#state;
    const onCreated = (topic: string): void => void this.traces.created.add(topic);
    try {
      const topicId = await cluster.createTopic(name, { settings, partitionCount, hasOneLeader: true, onCreated });
      if (topicId !== ZERO_UUID) this.#state.topicId = topicId;
      else this.#hasIds = this.#series.topic === "wanted";
      this.#state.hasExtraPartitions = cluster.hasExtraPartitions(name);
      if (partitionCount > 1 && !(await cluster.awaitOneLeader(name, partitionCount)))
        this.#rest = { result: "absent", reason: `needs ${partitionCount} partitions with the same leader` };
      if (!needsSecondTopic) return;
      const secondTopic = await cluster.createTopicNextTo(name, (end) => this.#state.named(`second${end}`), onCreated);
      if (secondTopic) this.#state.secondTopic = secondTopic;
      else this.#rest = { result: "absent", reason: "needs two topics with the same leader" };
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      this.traces.apis.add("CreateTopics");
      const reason = `cannot create a topic: ${error.reason}`;
      // A broker that refuses a setting or several partitions may still create other topics.
      if (settings || partitionCount > 1) this.#withoutTopic = { result: "skipped", reason };
      else this.#shared.noTopics = reason;
    }
  }

  async run(usual: CheckStep): Promise<CheckResult> {
    const alternatives = (usual.alternatives ?? []).map((changes) => ({ ...usual, ...changes }));
    const step = [usual, ...alternatives].find((choice) => this.#versionOf(choice) !== undefined) ?? usual;
    const id = `${this.#series.id}/${step.name}`;
    const version = this.#versionOf(step);
    if (version === undefined) {
      if (step.stopsSeries) this.#rest ??= this.#describeAbsence(step);
      return { id, ...(step.outcome ?? this.#describeAbsence(step)), api: step.api };
    }
    const withoutTopic = step.needsNoTopic ? undefined : this.#withoutTopic;
    const startTime = performance.now();
    const verdict: CheckOutcome = step.outcome ?? this.#rest ?? withoutTopic ?? (await this.#check(id, step, version));
    this.#state.previousRequestTime = startTime;
    const { relation, hasDoneItsWork } = verdict.failure ?? {};
    const canGoOn = relation || (hasDoneItsWork && this.#shared.suite >= FIRST_THOROUGH_SUITE);
    if (step.stopsSeries && !hasPassed(verdict) && !canGoOn)
      this.#rest ??= verdict.result === "fail" ? { result: "skipped", reason: `${id} failed`, blockedBy: id } : verdict;
    return { id, ...(step.connection?.kind !== "frames" && !step.outcome && { api: step.api, version }), ...verdict };
  }

  /** Closes the connections of background steps. */
  close(): void {
    for (const { channel } of this.#waiting) channel.close();
  }

  /** Only names the versions if the broker has other ones, so that a missing API is one reason. */
  #describeAbsence({ api, versions }: Pick<CheckStep, "api" | "versions">): CheckOutcome {
    const [first, last] = (this.#shared.links.versionsOf(api).length > 0 && versions) || [];
    const end = last === undefined ? " or later" : last === first ? "" : ` to v${last}`;
    return {
      result: "absent",
      reason: `the broker doesn't advertise ${api}${first === undefined ? "" : ` v${first}${end}`}`,
    };
  }

  #versionOf({ api, versions: [first, last = Infinity] = [FIRST_VERSIONS[api] ?? 0] }: CheckStep): number | undefined {
    const versions = this.#shared.links
      .versionsOf(api)
      .filter((version) => version >= first && version <= last && (this.#hasIds || !needsTopicId(api, version)));
    return versions[this.#series.oldest ? 0 : Math.max(0, versions.length - 1 - this.#shared.versionsBack)];
  }

  async #check(id: string, step: CheckStep, version: number): Promise<CheckOutcome> {
    const lack = step.findMissingFeature?.(this.#state);
    if (lack) return { result: "absent", reason: lack };
    const isAwaited = step.connection?.kind === "awaited";
    if (isAwaited && this.#waiting.length === 0) return { result: "skipped", reason: "its request wasn't sent" };
    const body = step.body(this.#state);
    const requests = isAwaited ? this.#waiting.at(-1)!.requests : this.#requestsOf(step, version, body);
    const skipped = this.#skipOf(step, requests);
    if (skipped) return skipped;
    noteRequest(this.traces, step.api, body);
    const { endpoint, reply } = await this.#sendUntilSettled(step, body, requests);
    const earlierSteps = [...this.#changingSteps];
    this.#noteChangingStep(step, requests, reply);
    if (!reply) return { result: "pass" };
    const [series, state] = [this.#series, this.#state];
    const attempt: CheckAttempt = { id, series, state, step, version, body, requests, endpoint, reply, earlierSteps };
    const response = readableBodyOf(reply);
    if (response) noteChanges(this.traces, step.api, body, response);
    const declined = this.#declineIn(attempt);
    if (declined) return declined;
    this.#learnFrom(attempt);
    const exemption = response && step.findExemption?.(response, this.#state);
    return exemption ? { result: "absent", reason: exemption } : judgeAttempt(this.#shared, attempt);
  }

  /** Only the steps of a behaviour depend on each other. A request that is refused as a whole changes nothing. */
  #noteChangingStep(step: CheckStep, requests: readonly Outgoing[], reply: BrokerReply | undefined): void {
    const isRefused = Boolean(reply && readableBodyOf(reply)?.errorCode);
    const isNew = step.connection?.kind !== "awaited";
    if (this.#series.id.startsWith("behaviour") && isNew && !isRefused && requests.some(effectOf))
      this.#changingSteps.push({ name: step.name, sent: sentText(requests, undefined) });
  }

  #requestsOf(step: CheckStep, version: number, body: Body): Outgoing[] {
    const { links } = this.#shared;
    const make: MakeFrame = ({ api = step.api, header, ...own } = {}) => {
      const usual = api === step.api ? version : (links.versionsOf(api)[0] ?? 0);
      return requestFrame(api, own.version ?? usual, { ...links.nextHeader(), ...header }, own.body ?? body);
    };
    const frames = step.connection?.kind === "frames" ? step.connection.frames(make, version) : [make()];
    return frames.map((bytes) => outgoingOf(bytes));
  }

  /** Returns the result of a check whose requests must not be sent. */
  #skipOf({ api, sendTo, connection }: CheckStep, requests: readonly Outgoing[]): CheckOutcome | undefined {
    const { links, cluster, silences } = this.#shared;
    if (sendTo === "wrong-broker" && !cluster.hasSeveralBrokers) return NEEDS_SECOND_BROKER;
    const hasFrames = connection?.kind === "frames";
    const maySendAnything = links.target.write || (hasFrames && connection.isProbe);
    if (!maySendAnything && requests.some(effectOf)) return NEEDS_WRITE;
    if ((silences.get(api) ?? 0) >= MAX_SILENCES && !hasFrames)
      return { result: "skipped", reason: `the broker didn't respond to earlier ${api} requests` };
    return undefined;
  }

  /** Repeats the requests while the broker isn't ready for them. A background step has no reply. */
  #sendUntilSettled(
    step: CheckStep,
    body: Body,
    requests: readonly Outgoing[],
  ): Promise<{ endpoint: Endpoint; reply: BrokerReply | undefined }> {
    const { links, cluster } = this.#shared;
    const shouldSucceed = this.#series.id !== "bytes" || SUCCEED_AS_BYTES.includes(step.api);
    const canRepeat = step.connection?.kind !== "awaited" && step.connection?.kind !== "login";
    const waits = links.target.write && shouldSucceed && canRepeat;
    return cluster.patiently(
      async () => {
        const endpoint = await this.#findBroker(step, body);
        return { endpoint, reply: await this.#send(step, endpoint, requests) };
      },
      ({ reply }) => !waits || isSettled(step, reply, this.#state),
      step.wait?.extraMs,
    );
  }

  async #findBroker({ api, sendTo }: CheckStep, body: Body): Promise<Endpoint> {
    const { cluster } = this.#shared;
    if (typeof sendTo === "function") return cluster.findNode(sendTo(this.#state));
    // Other checks report a Metadata request that fails.
    if (sendTo === "new-leader") await cluster.describe(this.#state.name).catch(() => {});
    const responsible = await cluster.find(roleOf(api, body), this.#state.name);
    return (sendTo === "wrong-broker" && cluster.findOther(responsible)) || responsible;
  }

  /** Returns the result of a check that the broker isn't set up for. */
  #declineIn({ step, reply }: CheckAttempt): CheckOutcome | undefined {
    const response = readableBodyOf(reply);
    const denial = response && denialIn(response);
    if (denial) return { result: "skipped", reason: `no permission: ${denial}` };
    const isTurnedOff = this.#series.optional && response?.errorCode === errorCodes.UNSUPPORTED_VERSION;
    return isTurnedOff ? { result: "absent", reason: `${step.api} is turned off` } : undefined;
  }

  /** Notes what later steps need. */
  #learnFrom({ step, reply }: CheckAttempt): void {
    const { silences } = this.#shared;
    if (reply.missing?.kind === "silent" && !step.connection) silences.set(step.api, (silences.get(step.api) ?? 0) + 1);
    const response = readableBodyOf(reply);
    if (response) Object.assign(this.#state, step.keep?.(response, this.#state));
  }

  async #send(step: CheckStep, endpoint: Endpoint, requests: readonly Outgoing[]): Promise<BrokerReply | undefined> {
    const { links } = this.#shared;
    const { api, connection } = step;
    if (!connection) return links.send(endpoint, requests);
    if (connection.kind === "awaited") {
      const { channel } = this.#waiting.pop()!;
      return readReply(channel, requests).finally(() => channel.close());
    }
    // After a login, SaslHandshake would start another one.
    const skipsLogin = connection.kind === "login" || api === "SaslHandshake";
    const channel = await links.open(endpoint, skipsLogin ? { login: false } : {});
    if (connection.kind === "background") {
      this.#waiting.push({ channel, requests });
      await channel.write(requests[0]!.bytes);
      return undefined;
    }
    try {
      const loginFacts = connection.kind === "login" && (await connection.insteadOfLogin(channel, links.target.login!));
      return { ...(await exchange(channel, requests, findSplit(step))), ...(loginFacts && { loginFacts }) };
    } finally {
      channel.close();
    }
  }
}

const NEEDS_WRITE: CheckOutcome = { result: "skipped", reason: "needs --write" };
const NEEDS_SECOND_BROKER: CheckOutcome = { result: "absent", reason: "needs a second broker" };

/** Whether sending the requests again wouldn't help. */
function isSettled(step: CheckStep, reply: BrokerReply | undefined, state: SeriesState): boolean {
  const response = reply && readableBodyOf(reply);
  if (!response || denialIn(response)) return true;
  return (step.expectsRefusal || !isCold(response)) && (step.until?.(response, state) ?? true);
}
