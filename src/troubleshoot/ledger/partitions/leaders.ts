import type { StoredRange } from "./stored-ranges.ts";

/** What a broker has done as the leader of a partition. */
interface Leadership {
  /** Its first and its last batch since another broker had one. */
  first: StoredRange;
  last: StoredRange;
  /** The newest connection that had a batch. A broker that restarts only has newer ones. */
  connection: number;
}

const MAX_BROKERS = 8;
/** A broker that was replaced learns of that sooner. */
const ZOMBIE_SECONDS = 60;

/** The brokers that have given out the offsets of a partition. */
export class Leaders {
  /** How many offsets may have gone to batches whose offset the capture doesn't show. */
  unplaced = 0;
  readonly #leaderships = new Map<string, Leadership>();
  /** When each broker last got such a batch. */
  #unplacedAt: Map<string, number> | undefined;
  #current: Leadership | undefined;

  /** When the current leader got its first batch. */
  get since(): number | undefined {
    return this.#current?.first.sentAt;
  }

  /** Takes a batch that was stored. Returns whether two brokers give out offsets at once, each from its own log. */
  add(range: StoredRange): boolean {
    const own = this.#leaderships.get(range.broker);
    const current = this.#current;
    if (own && own === current) {
      if (range.sentAt >= own.last.sentAt) own.last = range;
      own.connection = Math.max(own.connection, range.connection);
      return false;
    }
    // The response of the old leader can come after those of the new one.
    const isLate = !!current && range.sentAt < current.first.sentAt;
    const isFork = !isLate && !!own && !!current && isSecondLeader(own, current, range);
    const leadership = { first: range, last: range, connection: range.connection };
    if (!isLate) this.#current = leadership;
    if (own ? !isLate : this.#leaderships.size < MAX_BROKERS) this.#leaderships.set(range.broker, leadership);
    return isFork;
  }

  /** Notes that a broker has said that it isn't the leader. */
  resign(broker: string): void {
    const own = this.#leaderships.get(broker);
    if (own) own.connection = -1;
  }

  /** Takes a batch that a broker may have stored without telling where, or the marker that follows a batch. */
  addUnplaced(broker: string, offsets: number, time: number): void {
    this.#unplacedAt ??= new Map();
    const known = this.#unplacedAt.get(broker);
    this.unplaced += offsets;
    if (known !== undefined || this.#unplacedAt.size < MAX_BROKERS)
      this.#unplacedAt.set(broker, Math.max(time, known ?? 0));
  }

  /** Whether such a batch may have gone to a new leader between two stored ones. */
  hasUnplacedBetween(before: StoredRange, after: StoredRange): boolean {
    for (const [broker, time] of this.#unplacedAt ?? []) {
      // Another broker may have led while the old one still went on.
      const since = broker === before.broker ? before.sentAt : before.sentAt - ZOMBIE_SECONDS;
      if (time >= since && (broker !== before.broker || broker === after.broker)) return true;
    }
    return false;
  }
}

/** Whether a broker that led before goes on with its own log, and not with a copy of the current leader's. */
function isSecondLeader(own: Leadership, current: Leadership, { start, sentAt, connection }: StoredRange): boolean {
  if (start < own.last.end || sentAt - own.last.sentAt > ZOMBIE_SECONDS) return false;
  const hasNotRestarted = connection <= own.connection;
  // Without such a conflict, a broker that has restarted is simply the next leader.
  const hasOffsetsOfOther = own.last.end > current.first.start;
  if (!hasOffsetsOfOther) return hasNotRestarted && start < current.last.end;
  return start === own.last.end || (hasNotRestarted && start !== current.last.end);
}
