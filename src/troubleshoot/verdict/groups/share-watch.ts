import { BoundedMap } from "../../../core/collections/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import { startOf } from "../../ledger/index.ts";

/** What the members of a share group have done in this test. Times are in seconds since 1970. */
export interface ShareActivity {
  /** When a member first sent a request. */
  since: number;
  firstFetchAt: number | undefined;
  /** Empty if all members joined in an earlier test. */
  subscribed: Set<string>;
  /** The longest lock that a broker has announced, in ms. */
  lockMs: number;
}

const MAX_GROUPS = 200;
const MAX_TOPICS = 1000;

/** Notes the share groups of one test. */
export class ShareWatch {
  readonly groups: BoundedMap<string, ShareActivity> = new BoundedMap(MAX_GROUPS);

  /** Takes ShareGroupHeartbeat, ShareFetch and ShareAcknowledge. */
  add(exchange: Exchange): void {
    const [group] = exchange.groups;
    if (group === undefined) return;
    const since = startOf(exchange);
    const activity = this.groups.at(group, () => ({
      since,
      firstFetchAt: undefined,
      subscribed: new Set(),
      lockMs: 0,
    }));
    for (const topic of bodiesOf(exchange, "ShareGroupHeartbeat").request?.subscribedTopicNames ?? [])
      if (activity.subscribed.size < MAX_TOPICS) activity.subscribed.add(topic);
    const { request, response } = bodiesOf(exchange, "ShareFetch");
    if (request) activity.firstFetchAt ??= since;
    activity.lockMs = Math.max(activity.lockMs, response?.acquisitionLockTimeoutMs ?? 0);
  }
}
