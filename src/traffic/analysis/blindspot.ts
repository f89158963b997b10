/** Each kind of blindspot, and whether it can hide what a client does. If it can, no check of the traffic passes. */
const HIDES_CLIENT = {
  /** The file ends early, or is damaged. */
  file: true,
  "link-type": true,
  limit: true,
  "lost-bytes": true,
  "one-direction": true,
  damaged: true,
  /** A wrong size or correlation ID, with which the other side can't find a message. */
  "framing-mistake": true,
  /** TLS that may carry Kafka. */
  tls: true,
  /** Bytes without a request, at an address that is known as a broker's. */
  "unidentified-at-broker": true,
  /** A copy that lacks single exchanges. */
  "some-exchanges": true,
  /** A copy of a capture that had one of these. */
  "unread-in-original": true,

  /** A copy of the clients that the user chose. */
  "some-clients": false,
  /** TLS of another protocol, or that the user's filter leaves out. */
  "other-tls": false,
  /** TLS on the port of HTTPS, whose handshake the capture lacks. */
  "tls-on-443": false,
  unidentified: false,
  /** Parts of exchanges, at the start and the end of every capture. */
  edges: false,
  // The checks of a diagnosis judge these.
  mistake: false,
  refused: false,
  "tls-refused": false,
  // These only add advice to another kind.
  "lost-packets": false,
  "newer-kafka": false,
  empty: false,
  // The exchanges are there, but some names or contents aren't.
  "topic-ids": false,
  "stand-ins": false,
  nat: false,
} as const;

/** A part of the traffic that couldn't be read: what, why, and what to do. */
export interface Blindspot {
  /** Such as `tls`, `lost-bytes` or `topic-ids`. */
  kind: keyof typeof HIDES_CLIENT;
  text: string;
  /** The first places. */
  details: string[];
  /** False if every capture of this kind has it, such as the exchanges that began before it. */
  isFault: boolean;
  /** Whether it can hide what a Kafka client does. */
  mayHideClient: boolean;
}

/** Returns a blindspot that fails a listing. */
export function faultOf(kind: Blindspot["kind"], text: string, details: string[] = []): Blindspot {
  return { ...noteOf(kind, text, details), isFault: true };
}

/** Returns a blindspot that a listing only mentions. */
export function noteOf(kind: Blindspot["kind"], text: string, details: string[] = []): Blindspot {
  return { kind, text, details, isFault: false, mayHideClient: HIDES_CLIENT[kind] };
}
