import { defaultCatalog } from "../../../core/catalog/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { hasTrait } from "../../../core/error-traits/index.ts";
import type { ApiName } from "../../../core/messages/index.ts";
import { ZERO_UUID } from "../../../core/wire/index.ts";
import type { ApiVersionsBody } from "../../../live/client/index.ts";
import { type Endpoint, endpointOf } from "../../../traffic/capture/index.ts";
import { KEY_TYPES } from "../../shared/index.ts";
import type { Body } from "../check.ts";
import { needsTopicId } from "../request-frame.ts";
import { ImitatedConnection } from "./connection.ts";
import { findOddValue } from "./odd-values.ts";
import { persist, UseProblem } from "./problem.ts";
import type { ClientHabit, WireProfile } from "./profile.ts";
import type { UseStage } from "./stage.ts";
import { chooseVersion, listSharedVersions } from "./versions.ts";

/** A broker, as a response names it. The address that the user gave has no node ID. */
export interface BrokerNode {
  nodeId?: number;
  endpoint: Endpoint;
}

interface CallOptions {
  /** Whether the script handles the errors after which a member joins again. */
  isMember?: boolean;
  highestVersion?: number | undefined;
  /** Requests with different purposes have different connections. */
  purpose?: "group" | "fetch";
}

/** A response, and a function that makes the problem for something that it lacks. */
export interface CallResult {
  body: Body;
  /** Its first error code, or 0. */
  errorCode: number;
  version: number;
  lacks(what: string, retry?: "later"): UseProblem;
  /** Makes the problem for a response that is in the client's `stopsAt`. */
  stops(text: string): UseProblem;
}

/** Some clients repeat these after any error, and others give up. */
const FORGIVEN_APIS: readonly ApiName[] = ["Fetch", "ListOffsets"];
/** A consumer can read and commit before it acts on its first heartbeat. */
const HEARTBEAT_ERROR = "Heartbeat.errorCode";
const MAX_PARTITIONS = 1000;

/** Sends requests in the versions and with the values of a client. It knows one topic. */
export class ImitatedClient {
  readonly stage: UseStage;
  readonly profile: WireProfile;
  /** The name of its topic, group and transactional ID. */
  readonly name: string;
  topicId: string = ZERO_UUID;
  /** Its ID in its group, if it has one. */
  memberId = "";
  /** The first problem that the imitation recovered from, but that might stop the real client. */
  doubt: UseProblem | undefined;
  readonly #role: "producer" | "consumer" | "admin";
  readonly #clientId: string;
  readonly #connections = new Map<string, ImitatedConnection>();
  /** Like a real client, it keeps its leaders and its coordinator until a step fails. */
  #known: { partitions?: { leader: BrokerNode; leaderEpoch: number }[]; coordinator?: BrokerNode } = {};
  #advertised: ApiVersionsBody | undefined;
  #clusterId: string | null = null;
  #isClosed = false;

  constructor(
    stage: UseStage,
    profile: WireProfile,
    name: string,
    role: "producer" | "consumer" | "admin",
    number = 1,
  ) {
    this.stage = stage;
    this.profile = profile;
    this.name = name;
    this.#role = role;
    const { usual, consumer = usual } = profile.clientIds;
    this.#clientId = role === "consumer" ? consumer.replace("{group}", `${name}-${number}`) : usual;
  }

  has(habit: ClientHabit): boolean {
    return this.profile.habits.includes(habit);
  }

  /** Whether both the client and the broker have a version of an API. */
  shares(api: ApiName): boolean {
    return listSharedVersions(this.profile, this.stage.links.advertised, api).length > 0;
  }

  /** Returns the level of a feature that the broker has told this client, or 0. */
  findFeatureLevel(feature: string): number {
    return (
      (this.#advertised as Body)?.finalizedFeatures?.find(({ name }: Body) => name === feature)?.maxVersionLevel ?? 0
    );
  }

  /** Repeats a step until it succeeds, or its problem lasts. */
  persist<Result>(step: () => Promise<Result>): Promise<Result> {
    const forget = (error: unknown): never => {
      this.#known = {};
      throw error;
    };
    return persist(this.stage.clock, () => step().catch(forget));
  }

  /**
   * Sends one request.
   * @throws UseProblem if the response is missing, or has an error that the script doesn't expect
   */
  async call(node: BrokerNode, api: ApiName, request: Body, options: CallOptions = {}): Promise<CallResult> {
    const { isMember = false, highestVersion = Infinity, purpose } = options;
    const connection = await this.#connect(node, purpose);
    const isUsable = (version: number): boolean =>
      version <= highestVersion && (this.topicId !== ZERO_UUID || !needsTopicId(api, version));
    const version = chooseVersion(this.profile, this.#advertised!, api, isUsable);
    const response = await connection.send(api, version, request);
    // A request for all topics also returns topics that this client didn't create.
    const body = request.topics === null ? { ...response, topics: response.topics.filter(this.isOwnTopic) } : response;
    const errorCode = this.#judge(api, version, body, { isMember, isListing: request.topics === null });
    const lacks = (what: string, retry?: "later"): UseProblem =>
      new UseProblem("unclear", `${api} v${version} lacks ${what}`, { api, version, ...(retry && { retry }) });
    const stops = (text: string): UseProblem => new UseProblem("stops", `${api} v${version} ${text}`, { api, version });
    return { body, errorCode, version, lacks, stops };
  }

  readonly isOwnTopic = ({ name, topic = name, topicId }: Body): boolean =>
    topic === undefined || topic === null ? topicId === this.topicId : topic === this.name;

  /** Asks the first broker for metadata. `null` lists all topics. */
  async askMetadata(topics: readonly string[] | null): Promise<CallResult> {
    const kind = topics?.length ? this.#role : "list";
    const allowAutoTopicCreation = kind !== "admin" && this.profile.autoCreates.includes(kind);
    const request = { topics: topics?.map((name) => ({ name })) ?? null, allowAutoTopicCreation };
    // In v0, an empty list asks for all topics.
    const isV0 = listSharedVersions(this.profile, this.stage.links.advertised, "Metadata")[0] === 0;
    const result = await this.call(this.#bootstrap, "Metadata", isV0 && !topics ? { topics: [] } : request);
    this.#clusterId = result.body.clusterId ?? null;
    return result;
  }

  async findController(): Promise<BrokerNode> {
    const metadata = await this.askMetadata(this.has("listsAllTopics") ? null : []);
    const { brokers, controllerId } = metadata.body;
    const isListed = brokers.some(({ nodeId }: Body) => nodeId === controllerId);
    if (!isListed && this.profile.stopsAt.includes("unknownController"))
      throw metadata.stops("doesn't name one of its brokers as the controller");
    return findNode(metadata, controllerId ?? brokers[0]?.nodeId, "the controller");
  }

  /** Returns the partitions of its topic in order, each with its leader. */
  async findPartitions(leastCount = 1): Promise<{ leader: BrokerNode; leaderEpoch: number }[]> {
    if (this.#known.partitions && this.#known.partitions.length >= leastCount) return this.#known.partitions;
    const metadata = await this.askMetadata([this.name]);
    const topic = metadata.body.topics.find(this.isOwnTopic);
    if (!(topic?.partitions.length >= leastCount)) throw metadata.lacks("the topic's partitions", "later");
    if (topic.partitions.length > MAX_PARTITIONS)
      throw new UseProblem("unclear", `the topic has over ${MAX_PARTITIONS} partitions, which is too many for kwire`);
    this.topicId = topic.topicId ?? ZERO_UUID;
    this.#known.partitions = topic.partitions.map((_: Body, index: number) => {
      const partition = topic.partitions.find(({ partitionIndex }: Body) => partitionIndex === index);
      if (!partition) throw metadata.lacks(`partition ${index}`);
      const leaderEpoch = this.has("sendsLeaderEpochs") ? (partition.leaderEpoch ?? -1) : -1;
      return { leader: findNode(metadata, partition.leaderId, "the partition's leader"), leaderEpoch };
    });
    return this.#known.partitions!;
  }

  async findCoordinator(type: keyof typeof KEY_TYPES): Promise<BrokerNode> {
    if (this.#known.coordinator) return this.#known.coordinator;
    const request = { keyType: KEY_TYPES[type], key: this.name, coordinatorKeys: [this.name] };
    const result = await this.call(this.#bootstrap, "FindCoordinator", request);
    if (type === "transaction" && result.version === 0) throw result.lacks("the key type that a transaction needs");
    const { coordinators } = result.body;
    const entry = coordinators ? coordinators.find(({ key }: Body) => key === this.name) : result.body;
    this.#known.coordinator = toNode(result, entry, "the coordinator");
    return this.#known.coordinator;
  }

  close(): void {
    this.#isClosed = true;
    for (const connection of this.#connections.values()) connection.close();
  }

  get #bootstrap(): BrokerNode {
    return { endpoint: this.stage.links.target.endpoint };
  }

  #judge(api: ApiName, version: number, body: Body, { isMember = false, isListing = false } = {}): number {
    // A client can list a topic that has an error.
    const ofListing = isListing ? ["Metadata.topics.errorCode"] : [];
    const ignored = [...this.profile.ignoredErrors, HEARTBEAT_ERROR, ...ofListing];
    const heededCode = findErrorCode(body, api, ignored);
    const errorCode = heededCode || findErrorCode(body, api, []);
    if (errorCode === 0) {
      // Clients only log what LeaveGroup returns.
      const odd = api !== "LeaveGroup" && findOddValue(api, body);
      if (odd) this.doubt ??= new UseProblem("unclear", `${api} v${version}: ${odd}, unlike Kafka's`, { api, version });
    }
    if (errorCode === 0 || (isMember && hasTrait(errorCode, "joinsAgain"))) return errorCode;
    const { name = `error ${errorCode}`, retriable } = defaultCatalog().findError(errorCode) ?? {};
    if (hasTrait(errorCode, "notAuthorized")) throw new UseProblem("skipped", `no permission: ${name}`);
    const reason = `${api} v${version} returns ${name}`;
    const isForgiven = !retriable && FORGIVEN_APIS.includes(api);
    if (isForgiven) this.doubt ??= new UseProblem("unclear", `${reason} for a while`, { api, version });
    const details = { api, version, ...((retriable || isForgiven) && { retry: "later" as const }) };
    throw new UseProblem(heededCode ? "stops" : "unclear", reason, details);
  }

  async #connect({ nodeId, endpoint }: BrokerNode, purpose: string | undefined): Promise<ImitatedConnection> {
    const key = `${nodeId} ${endpoint.text} ${purpose}`;
    const known = this.#connections.get(key);
    if (known && !known.isBroken) return known;
    const { links, clock } = this.stage;
    await this.stage.expectSameCluster(endpoint);
    const channel = await links.open(endpoint).catch((error) => {
      if (!(error instanceof KwireError)) throw error;
      const place = nodeId === undefined ? endpoint.text : `${endpoint.text}, which the broker advertises`;
      throw new UseProblem("stops", `the client can't connect to ${place}: ${error.reason}`, { retry: "reconnect" });
    });
    const connection = new ImitatedConnection(channel, this.profile, this.#clientId, clock);
    this.#connections.set(key, connection);
    if (this.#isClosed) connection.close();
    if (this.#advertised && this.has("asksVersionsOnce")) return connection;
    const habit = this.#role === "admin" ? "adminNamesNode" : "namesNode";
    const namesNode = this.has(habit) && (nodeId ?? -1) >= 0 && this.#clusterId;
    const [, highest] = this.profile.versions.ApiVersions!;
    const advertised = await connection.askVersions(highest, namesNode ? { clusterId: this.#clusterId, nodeId } : {});
    if (advertised.errorCode !== 0) connection.close();
    this.#judge("ApiVersions", highest, { errorCode: advertised.errorCode });
    this.#advertised = advertised;
    return connection;
  }
}

function findNode(metadata: CallResult, nodeId: number, role: string): BrokerNode {
  const entry = metadata.body.brokers.find((broker: Body) => broker.nodeId === nodeId);
  return toNode(metadata, entry, role);
}

function toNode({ lacks }: CallResult, entry: Body | undefined, role: string): BrokerNode {
  if (!entry?.host || !(entry.port > 0 && entry.port < 65536)) throw lacks(`the address of ${role}`, "later");
  return { nodeId: entry.nodeId, endpoint: endpointOf(entry.host, entry.port) };
}

/** Returns the first error code in a response, or 0. An error in a topic's settings doesn't fail CreateTopics. */
function findErrorCode(value: unknown, path: string, ignoredPaths: readonly string[]): number {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return 0;
  const { errorCode, partitionErrorCode } = value as Body;
  const findInside = ([key, inner]: [string, unknown]): number =>
    findErrorCode(inner, Array.isArray(value) ? path : `${path}.${key}`, ignoredPaths);
  const ownCode = ignoredPaths.includes(`${path}.errorCode`) ? 0 : errorCode || partitionErrorCode;
  return ownCode || (Object.entries(value).map(findInside).find(Boolean) ?? 0);
}
