import { duration, times } from "../../../core/text/index.ts";
import type { Point } from "../../ledger/index.ts";

/** What the traffic shows of one client ID on one host. */
export interface ClientProfile {
  /** The client ID, or the host if it has none. */
  name: string;
  host: string;
  /** The library's name, with its version if the client has told it. Null if the traffic doesn't show it. */
  library: string | null;
  groups: string[];
  /** The topics that it writes, reads or is assigned. A topic whose name isn't known appears as its ID. */
  topics: string[];
  /** The settings in its latest requests, under Java's names. */
  settings: Record<string, string | number | boolean>;
  /** Its writing and its reading. A client that does neither has one entry for its other requests. */
  work: ClientWork[];
  /** What happened to it, in order. Repeats are one event. */
  events: ClientEvent[];
  /** How many more events there were than kwire keeps. */
  omittedEvents: number;
}

/** One kind of work of a client. A number is null if the traffic doesn't show it. */
export interface ClientWork {
  role: "producer" | "consumer" | "other";
  /** How long it did this work, without the time that the capture lacks. */
  seconds: number;
  requests: number;
  /** The records that were confirmed or fetched. One that it sent or got again counts again. */
  records: number;
  /** The averages of its Produce requests, or of the Fetch responses that have records. */
  recordsPerMessage: number | null;
  bytesPerMessage: number | null;
  /** The most requests that waited at one broker at the same time. */
  mostInFlight: number | null;
  /** The median time from a record's timestamp until it was sent or fetched. */
  recordAgeMs: number | null;
  /** TCP's fastest round trip to the broker that gets most requests. */
  roundTripMs: number | null;
  /**
   * Estimates where its time went, in seconds. `networkOrBroker` is the wait for responses that the capture can't divide.
   * `records` is the wait for new records. In the time of `itself`, it had no request waiting: it was busy or idle.
   */
  time: Record<"network" | "broker" | "networkOrBroker" | "quota" | "rebalance" | "records" | "itself", number> | null;
  /** The part of `time` that limits it, and why. Null if the traffic proves no limit. */
  limit: { by: "network" | "broker" | "networkOrBroker" | "quota" | "rebalance" | "itself"; text: string } | null;
}

/** Something that happened to a client once or several times. */
export interface ClientEvent {
  kind: "join" | "leave" | "partitions" | "seek" | "error" | "delay" | "close" | "silence";
  /** Text for people, with names in backticks. */
  text: string;
  count: number;
  /** The first and the last time, in seconds since the traffic began. */
  first: number;
  last: number;
  /** The number of the first exchange that shows it. */
  exchange: number;
}

/** An event with some of its times, for a timeline. */
export interface ShownEvent extends ClientEvent {
  marks: Point[];
  /** Whether healthy clients have it all the time. It is the first to be left out. */
  isRoutine: boolean;
}

/** A profile with what people see of it. */
export interface ShownProfile extends ClientProfile {
  title: string;
  facts: [label: string, text: string][];
  events: ShownEvent[];
}

/** Leaves out what is only for people. */
export function toProfile({ title: _, facts: _facts, events, ...profile }: ShownProfile): ClientProfile {
  return { ...profile, events: events.map(({ marks: _marks, isRoutine: _isRoutine, ...event }) => event) };
}

/** Adds the repeats to the text of an event: `7 times from 3.0 s to 58 s`. */
export function eventText({ text, count, first, last }: ClientEvent): string {
  if (count === 1) return text;
  return `${text}, ${times(count)}${last - first < 1 ? "" : ` from ${duration(first)} to ${duration(last)}`}`;
}
