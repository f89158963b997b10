import type { Catalog } from "../../../core/catalog/index.ts";
import { BoundedMap } from "../../../core/collections/index.ts";
import { readConsumerMember } from "../../../core/protocol/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import { Occurrences, type Sighting, sightingOf, startOf } from "../measures/occurrences.ts";

/** A subscription or an assignment that doesn't have the fields of the version in its first bytes. */
export interface MemberMisfit {
  version: number;
  /** The older version whose fields it has. Undefined if it fits none. */
  fieldsOf: number | undefined;
}

/** What a client gets from the other members of a classic group, and whether it goes on with that. */
export interface Handover {
  client: SeenClient;
  group: string;
  /** The JoinGroup or SyncGroup response that it hasn't acted on yet. */
  pending: Handout | undefined;
  /** The responses after which it left, or joined again as the leader without assigning. */
  refused: { first: Handout; times: Occurrences; inARow: number } | undefined;
  /** The last such response. */
  last: Handout;
}

/** The subscriptions that a leader got, or the malformed assignment that a member got. */
export interface Handout extends Sighting {
  /** The member that got it. */
  memberId: string;
  of: "subscription" | "assignment";
  /** The first malformed one, and the member whose subscription or assignment that is. */
  misfit?: MemberMisfit;
  about?: string;
}

const MAX_ENTRIES = 20_000;
const MAX_MEMBERS = 100;
const MAX_MEMBER_ID = 300;

/** Follows the bytes that members write for each other. The broker passes them on without reading them. */
export class Handovers {
  readonly all: BoundedMap<string, Handover> = new BoundedMap(MAX_ENTRIES);
  readonly #catalog: Catalog;

  constructor(catalog: Catalog) {
    this.#catalog = catalog;
  }

  /**
   * Takes an exchange that a member has with its coordinator.
   * @param isConsumer whether the member has joined with the consumer protocol
   */
  add(exchange: Exchange, client: SeenClient, group: string, memberId: string, isConsumer: boolean): void {
    const { apiName } = exchange;
    const key = `${client.key} ${group}`;
    const known = this.all.get(key);
    if (known?.pending && isNextOf(known.pending, exchange)) act(known, exchange);
    const handout = isConsumer && exchange.errors.length === 0 ? this.#handoutIn(exchange, kept(memberId)) : undefined;
    const isMember =
      apiName === "Heartbeat" || (apiName === "SyncGroup" && exchange.outcome === "response" && !handout);
    if (known?.refused && isMember && exchange.errors.length === 0) known.refused.inARow = 0;
    if (!handout) return;
    const own = this.all.at(key, () => ({ client, group, pending: undefined, refused: undefined, last: handout }));
    own.pending = handout;
    own.last = handout;
  }

  #handoutIn(exchange: Exchange, memberId: string): Handout | undefined {
    const members = bodiesOf(exchange, "JoinGroup").response?.members ?? [];
    for (const other of members.slice(0, MAX_MEMBERS)) {
      const misfit = other.memberId === memberId ? undefined : misfitIn(this.#catalog, "Subscription", other.metadata);
      if (misfit) return { ...sightingOf(exchange), memberId, of: "subscription", misfit, about: kept(other.memberId) };
    }
    if (members.length > 0) return { ...sightingOf(exchange), memberId, of: "subscription" };
    const synced = bodiesOf(exchange, "SyncGroup").response;
    const misfit = synced && misfitIn(this.#catalog, "Assignment", synced.assignment);
    return misfit && { ...sightingOf(exchange), memberId, of: "assignment", misfit, about: memberId };
  }
}

/** Returns undefined if a subscription or an assignment is well formed. */
export function misfitIn(
  catalog: Catalog,
  role: "Subscription" | "Assignment",
  bytes: Uint8Array,
): MemberMisfit | undefined {
  const highest = catalog.findMessage(`ConsumerProtocol${role}`)?.validVersions.highest ?? -1;
  const version = (bytes[0]! << 8) | bytes[1]!;
  // A newer version may have fields that kwire doesn't know.
  if (bytes.length < 2 || version > highest) return undefined;
  const fieldsOf = readConsumerMember(catalog, role, bytes)?.layout.version;
  return fieldsOf === version ? undefined : { version, fieldsOf };
}

/** A slice would keep the whole string in memory. */
function kept(memberId: string): string {
  return memberId.length > MAX_MEMBER_ID ? [...memberId.slice(0, MAX_MEMBER_ID)].join("") : memberId;
}

/** Consumers can share a client ID, so only the member ID shows who sends a request. */
function isNextOf({ memberId }: Handout, exchange: Exchange): boolean {
  const senders = bodiesOf(exchange, "LeaveGroup").request?.members ?? [exchange.sent.value];
  return senders.some((own) => own.memberId === memberId);
}

/** Takes the member's next request to the coordinator. */
function act(handover: Handover, exchange: Exchange): void {
  const first = handover.pending!;
  const { apiName } = exchange;
  handover.pending = undefined;
  if (apiName !== "LeaveGroup" && !(apiName === "JoinGroup" && first.of === "subscription")) return;
  handover.refused ??= { first, times: new Occurrences(), inARow: 0 };
  const { refused } = handover;
  if (refused.inARow++ === 0) refused.first = first;
  refused.times.addAt(startOf(exchange), exchange.number);
}
