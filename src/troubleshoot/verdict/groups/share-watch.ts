import { BoundedMap, PairMap } from "../../../core/collections/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import { isUnheard, type SeenClient, startOf } from "../../ledger/index.ts";

/** What the members of a share group have done in this test. Times are in seconds since 1970. */
export interface ShareActivity {
  /** When a member first sent a request. */
  since: number;
  firstFetchAt: number | undefined;
  subscribed: Set<string>;
  /** The longest lock that a broker has announced, in ms. */
  lockMs: number;
  /** The most ShareFetch requests in a row that a client sent to a broker without getting their records. */
  longestBlindness: Blindness;
}

/** `lost` counts requests without a response. `spoiled` also counts those whose response got an injected error. */
type Blindness = Record<"lost" | "spoiled", number>;

const MAX_GROUPS = 200;
const MAX_TOPICS = 1000;
const MAX_SESSIONS = 20_000;

/** Notes the share groups of one test. */
export class ShareWatch {
  readonly groups: BoundedMap<string, ShareActivity> = new BoundedMap(MAX_GROUPS);
  readonly #blindness = new PairMap<SeenClient, string, Blindness>(MAX_SESSIONS);

  /** Takes ShareGroupHeartbeat, ShareFetch and ShareAcknowledge. */
  add(exchange: Exchange, client: SeenClient): void {
    const [group] = exchange.groups;
    if (group === undefined) return;
    const activity = this.groups.at(group, () => ({
      since: startOf(exchange),
      firstFetchAt: undefined,
      subscribed: new Set(),
      lockMs: 0,
      longestBlindness: { lost: 0, spoiled: 0 },
    }));
    for (const topic of bodiesOf(exchange, "ShareGroupHeartbeat").request?.subscribedTopicNames ?? [])
      if (activity.subscribed.size < MAX_TOPICS) activity.subscribed.add(topic);
    const { request, response } = bodiesOf(exchange, "ShareFetch");
    if (!request) return;
    activity.firstFetchAt ??= startOf(exchange);
    activity.lockMs = Math.max(activity.lockMs, response?.acquisitionLockTimeoutMs ?? 0);
    const blindness = this.#blindness.at(client, `${exchange.broker} ${group}`, () => ({ lost: 0, spoiled: 0 }));
    const { longestBlindness: longest } = activity;
    if (!response || isUnheard(exchange)) {
      longest.lost = Math.max(longest.lost, ++blindness.lost);
      blindness.spoiled++;
    } else if (exchange.errors.length === 0) Object.assign(blindness, { lost: 0, spoiled: 0 });
    else if (exchange.injected !== undefined) blindness.spoiled++;
    longest.spoiled = Math.max(longest.spoiled, blindness.spoiled);
  }
}
