import { BoundedMap, PairMap } from "../../../core/collections/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { type AcknowledgementBatch, SHARE_CHECKS } from "../../../core/rules/index.ts";
import { acknowledgementCodesIn, type Bodies, bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import { addSpan, type Span } from "../connections/gaps.ts";
import { isUnheard, Occurrences, startOf, timeOf } from "../measures/occurrences.ts";
import type { Partition } from "../partitions/partition.ts";
import type { Partitions } from "../partitions/partitions.ts";
import type { Readers } from "./fetches.ts";
import { lockEndOf } from "./share-messages.ts";
import type { SharedRecords } from "./shared-records.ts";

/** What a member of a share group did wrong. */
export type ShareMisstep =
  | { kind: "invalid-request"; rule: string; field: string; fact: string }
  | { kind: "wrong-epoch"; epoch: number; previousEpoch: number; previousApi: string }
  | { kind: "session-not-reopened"; epoch: number; errorCode: number }
  | { kind: "past-acquired" | "not-acquired" | "gap-skipped" | "never-acknowledged"; offset: number }
  | { kind: "acknowledged-late"; offset: number; lateSeconds: number };

/** The missteps of one kind that a client made in a share group. */
export interface ShareBreach {
  client: SeenClient;
  group: string;
  /** The first one, and its partition if it has one. */
  first: ShareMisstep;
  partition: Partition | undefined;
  /** The error codes with which the broker refused them. */
  codes: Set<number>;
  requests: Occurrences;
}

/** The latest exchange of a member with one broker. */
interface SessionStep {
  connection: number;
  missingBytes: number;
  api: string;
  epoch: number;
  /** Undefined if the member got no response. */
  code: number | undefined;
  endedAt: number;
  /** How many responses in a row have said that the session is gone. */
  refusals: number;
  /** When the session was opened. 0 if that wasn't seen. */
  openedAt: number;
}

/** What one member has had of a partition. Unlike {@link SharedRecords}, it outlasts deliveries to other members. */
interface Holding {
  /** The acquired offsets. If there are many spans, they cover more than that. */
  acquired: Span[];
  /** The first offset that it got on its first delivery. Higher ones can't have been acquired before the capture. */
  knownFrom: number;
  /** Of its latest acquisition. */
  broker: string;
  acquiredAt: number;
  /** When its last lock ends. */
  lockedUntil: number;
  hasAcknowledged: boolean;
}

/** One partition in an exchange of a member. */
interface Entry {
  exchange: Exchange;
  memberId: string;
  openedAt: number;
  holding: Holding;
  shared: SharedRecords | undefined;
}

type ShareRequest = NonNullable<Bodies<"ShareFetch" | "ShareAcknowledge">["request"]>;

const MAX_ENTRIES = 20_000;
const MAX_EPOCH = 2 ** 31 - 1;
const GAP = 0;
/** A lock begins before its response is sent, so a record can come again this much too early. */
const LOCK_SLACK_SECONDS = 0.5;
/** A client with several requests in flight can't react to the first refusal. */
const MAX_REFUSALS = 3;
const SESSION_ERRORS: ReadonlySet<number | undefined> = new Set([
  errorCodes.SHARE_SESSION_NOT_FOUND,
  errorCodes.INVALID_SHARE_SESSION_EPOCH,
]);

/**
 * Finds where members of share groups break the protocol's rules. If a map is full, it finds less, but nothing wrong.
 * @source Kafka 4.4.0: `SharePartitionManager`, `SharePartition.acknowledge`
 */
export class ShareBreaches {
  readonly all: BoundedMap<string, ShareBreach> = new BoundedMap(MAX_ENTRIES);
  /** The clients that have acknowledged a gap. */
  readonly gapSenders: WeakSet<SeenClient> = new WeakSet();
  readonly #sessions = new BoundedMap<string, SessionStep>(MAX_ENTRIES);
  readonly #holdings = new PairMap<Partition, string, Holding>(MAX_ENTRIES);
  readonly #partitions: Partitions;
  readonly #readers: Readers;

  constructor(partitions: Partitions, readers: Readers) {
    this.#partitions = partitions;
    this.#readers = readers;
  }

  /** Takes ShareFetch and ShareAcknowledge, before the readers do. */
  add(exchange: Exchange, client: SeenClient): void {
    const fetch = bodiesOf(exchange, "ShareFetch");
    const { request, response } = fetch.request ? fetch : bodiesOf(exchange, "ShareAcknowledge");
    const { groupId: group, memberId } = request ?? {};
    // Kafka takes no longer member ID than a UUID.
    if (!request || !group || !memberId || memberId.length > 36 || exchange.connection.leftOut === "exchanges") return;
    const noted = new Set<Occurrences>();
    const note = (first: ShareMisstep | undefined, code = 0, partition?: Partition): void => {
      if (!first) return;
      const key = `${"rule" in first ? first.rule : first.kind} ${client.key} ${group}`;
      const make = (): ShareBreach => ({
        client,
        group,
        first,
        partition,
        codes: new Set(),
        requests: new Occurrences(),
      });
      const { codes, requests } = this.all.at(key, make);
      if (code !== 0) codes.add(code);
      if (!noted.has(requests)) requests.add(exchange);
      noted.add(requests);
    };
    const sessionKey = `${memberId} ${exchange.broker} ${group}`;
    const previous = this.#sessions.get(sessionKey);
    const step = stepOf(exchange, request, response?.errorCode, previous);
    this.#sessions.delete(sessionKey);
    if (step.epoch >= 0) this.#sessions.at(sessionKey, () => step);
    note(findInvalidValue(request, [], step.code) ?? findSessionMisstep(exchange, step, previous), step.code);

    const entryOf = (partition: Partition): Entry => ({
      exchange,
      memberId,
      openedAt: step.openedAt,
      holding: this.#holdings.at(partition, memberId, createHolding),
      shared: this.#readers.shared.get(partition, group),
    });
    const lockedUntil = lockEndOf(response, timeOf(exchange));
    const codeOf = acknowledgementCodesIn(exchange);
    for (const topic of request.topics)
      for (const { partitionIndex, acknowledgementBatches: batches } of topic.partitions) {
        if (batches.length === 0) continue;
        const partition = this.#partitions.at(topic, partitionIndex);
        const entry = entryOf(partition);
        const code = codeOf(topic.topicId, partitionIndex);
        const misstep = code === 0 ? findSkippedGap(batches, entry) : findInvalidValue(request, batches, code);
        note(misstep ?? (step.code === 0 ? findUnheldOffset(batches, code, entry) : undefined), code, partition);
        if (batches.some(({ acknowledgeTypes }) => acknowledgeTypes.includes(GAP))) this.gapSenders.add(client);
        entry.holding.hasAcknowledged = true;
        if (request.isRenewAck && code === 0) entry.holding.lockedUntil = lockedUntil;
      }
    for (const topic of fetch.response?.responses ?? [])
      for (const { partitionIndex, acquiredRecords } of topic.partitions) {
        if (acquiredRecords.length === 0) continue;
        const partition = this.#partitions.at(topic, partitionIndex);
        const entry = entryOf(partition);
        const { holding } = entry;
        note(findExpiredDelivery(Number(acquiredRecords[0]!.firstOffset), entry), 0, partition);
        for (const { firstOffset, lastOffset, deliveryCount } of acquiredRecords) {
          addSpan(holding.acquired, Number(firstOffset), Number(lastOffset) + 1);
          if (deliveryCount === 1) holding.knownFrom = Math.min(holding.knownFrom, Number(firstOffset));
        }
        // Without the length of the lock, nothing shows that it has expired.
        if (response!.acquisitionLockTimeoutMs)
          Object.assign(holding, { broker: exchange.broker, acquiredAt: timeOf(exchange), lockedUntil });
      }
  }
}

function createHolding(): Holding {
  const knownFrom = Number.POSITIVE_INFINITY;
  return { acquired: [], knownFrom, broker: "", acquiredAt: 0, lockedUntil: 0, hasAcknowledged: false };
}

function stepOf(
  exchange: Exchange,
  { shareSessionEpoch: epoch }: ShareRequest,
  code: number | undefined,
  previous: SessionStep | undefined,
): SessionStep {
  return {
    connection: exchange.connection.id,
    missingBytes: exchange.connection.missingBytes,
    api: exchange.apiName!,
    epoch,
    code: isUnheard(exchange) ? undefined : code,
    endedAt: timeOf(exchange),
    refusals: SESSION_ERRORS.has(code) ? (previous?.refusals ?? 0) + 1 : 0,
    openedAt: epoch === 0 ? startOf(exchange) : (previous?.openedAt ?? 0),
  };
}

function findInvalidValue(
  request: ShareRequest,
  batches: readonly AcknowledgementBatch[],
  code: number | undefined,
): ShareMisstep | undefined {
  for (const { rule, field, error, describe } of code ? SHARE_CHECKS : []) {
    const fact = errorCodes[error] === code && describe(request, batches);
    if (fact) return { kind: "invalid-request", rule, field, fact };
  }
  return undefined;
}

/** Only judges a request that follows a response on the same connection. Otherwise, the member may not know its epoch. */
function findSessionMisstep(
  exchange: Exchange,
  { connection, missingBytes, epoch, code }: SessionStep,
  previous: SessionStep | undefined,
): ShareMisstep | undefined {
  if (epoch <= 0 || previous?.connection !== connection || previous.missingBytes !== missingBytes) return undefined;
  if (previous.endedAt > startOf(exchange)) return undefined;
  if (SESSION_ERRORS.has(previous.code) && (epoch === previous.epoch || previous.refusals >= MAX_REFUSALS))
    return { kind: "session-not-reopened", epoch, errorCode: previous.code! };
  const isRefused = code === errorCodes.INVALID_SHARE_SESSION_EPOCH;
  if (!isRefused || previous.code !== 0 || epoch === (previous.epoch % MAX_EPOCH) + 1) return undefined;
  return { kind: "wrong-epoch", epoch, previousEpoch: previous.epoch, previousApi: previous.api };
}

/** Says why the broker refused acknowledgements that are well formed. */
function findUnheldOffset(
  batches: readonly AcknowledgementBatch[],
  code: number | undefined,
  entry: Entry,
): ShareMisstep | undefined {
  const { exchange, holding, shared, memberId, openedAt } = entry;
  if (code !== errorCodes.INVALID_RECORD_STATE && code !== errorCodes.INVALID_REQUEST) return undefined;
  for (const { firstOffset, lastOffset } of batches) {
    const [first, last] = [Math.max(Number(firstOffset), holding.knownFrom), Number(lastOffset)];
    const offset = holding.acquired.find(([start, end]) => start <= first && first < end)?.[1] ?? first;
    if (offset <= last) return { kind: offset === last && offset > first ? "past-acquired" : "not-acquired", offset };
  }
  if (code !== errorCodes.INVALID_RECORD_STATE || !isInSession(entry)) return undefined;
  for (const { firstOffset } of batches) {
    const offset = Number(firstOffset);
    const range = shared?.at(offset);
    const isOwn = range?.memberId === memberId && range.state === "acquired" && range.deliveredAt >= openedAt;
    const lateSeconds = startOf(exchange) - (isOwn ? range : holding).lockedUntil;
    if (lateSeconds > 0) return { kind: "acknowledged-late", offset, lateSeconds };
  }
  return undefined;
}

/** Finds a gap that came with the record after it, and that the member leaves out when it acknowledges that record. */
function findSkippedGap(
  batches: readonly AcknowledgementBatch[],
  { shared, memberId }: Entry,
): ShareMisstep | undefined {
  for (const [i, { firstOffset }] of batches.entries()) {
    const offset = Number(firstOffset) - 1;
    const gap = shared?.at(offset);
    if (!gap?.isGap || gap.state !== "acquired" || gap.memberId !== memberId) continue;
    const isCovered = batches[i - 1]?.lastOffset === firstOffset - 1n;
    if (!isCovered && shared!.at(offset + 1)?.deliveredAt === gap.deliveredAt) return { kind: "gap-skipped", offset };
  }
  return undefined;
}

/** Finds a record that comes again to a member that has never acknowledged anything, after its lock expired. */
function findExpiredDelivery(offset: number, entry: Entry): ShareMisstep | undefined {
  const { exchange, holding, shared, memberId, openedAt } = entry;
  const earlier = shared?.at(offset);
  if (holding.hasAcknowledged || !isInSession(entry) || earlier?.memberId !== memberId || earlier.isGap)
    return undefined;
  const hasExpired = earlier.deliveredAt >= openedAt && timeOf(exchange) > earlier.lockedUntil - LOCK_SLACK_SECONDS;
  return hasExpired ? { kind: "never-acknowledged", offset } : undefined;
}

/** A new session or another leader ends all locks, however long they had left. */
function isInSession({ exchange, holding, openedAt }: Entry): boolean {
  return holding.broker === exchange.broker && holding.acquiredAt >= openedAt;
}
