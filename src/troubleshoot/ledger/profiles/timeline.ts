import type { Span } from "../connections/gaps.ts";
import { Occurrences } from "../measures/occurrences.ts";

/** What happens to a client, apart from what other parts of the ledger keep. */
export type HappeningKind =
  | "joined"
  | "led"
  | "gained"
  | "lost"
  | "unassigned"
  | "back"
  | "ahead"
  | "resumed"
  | "slow"
  | "reset"
  | "closed"
  | "dropped"
  | "silent"
  | "not-fetching";

/** Something that happened to a client, with all its repeats. */
export interface Happening {
  kind: HappeningKind;
  /** Its group, topic or broker. */
  subject: string;
  partitions: Set<number>;
  times: Occurrences;
  /** The range of its generations, offsets or seconds. */
  low: number;
  high: number;
  /** The offset that its first seek has left. */
  from: number;
  /** For its first events: the time in which no exchange may be missing, or the event isn't proven. */
  premises?: Span[];
}

/** What all timelines together may still keep. */
export interface Room {
  left: number;
}

const MAX_HAPPENINGS = 50;
const MAX_PREMISES = 8;
/** A happening costs as much as this many partitions or characters. */
const HAPPENING_SIZE = 100;

/** What happened to one client. Repeats are folded, so it stays small. */
export class Timeline {
  readonly happenings: Map<string, Happening> = new Map();
  /** How many events found no room. */
  omitted = 0;
  readonly #room: Room;

  constructor(room: Room) {
    this.#room = room;
  }

  /**
   * Returns the happening that an event belongs to, and widens its range. Undefined if there is no room for a new one.
   * @param variant keeps events of the same kind and subject apart
   */
  at(kind: HappeningKind, subject: string, value = 0, variant = ""): Happening | undefined {
    const key = `${kind} ${variant} ${subject}`;
    const happening = this.happenings.get(key) ?? this.#add(key, kind, subject, value);
    if (!happening) return undefined;
    happening.low = Math.min(happening.low, value);
    happening.high = Math.max(happening.high, value);
    return happening;
  }

  addPartition({ partitions }: Happening, index: number): void {
    if (partitions.has(index)) return;
    if (this.#room.left-- > 0) partitions.add(index);
    else this.omitted++;
  }

  addPremise(happening: Happening, from: number, to: number): void {
    happening.premises ??= [];
    if (happening.premises.length === MAX_PREMISES) return;
    happening.premises.push([from, to]);
    this.#room.left -= 2;
  }

  #add(key: string, kind: HappeningKind, subject: string, value: number): Happening | undefined {
    if (this.happenings.size >= MAX_HAPPENINGS || this.#room.left <= 0) {
      this.omitted++;
      return undefined;
    }
    const times = new Occurrences();
    const happening = { kind, subject, partitions: new Set<number>(), times, low: value, high: value, from: 0 };
    this.#room.left -= HAPPENING_SIZE + key.length;
    this.happenings.set(key, happening);
    return happening;
  }
}
