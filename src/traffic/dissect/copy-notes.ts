import type { ClientConnection } from "./exchange.ts";
import { checkedProbeNote, type ProbeNote } from "./probe-note.ts";
import type { TopicNames } from "./topic-names.ts";

/** Begins the comment of a packet. JSON follows. */
const PREFIX = "kwire capture --write: ";
const MAX_CONNECTIONS = 20_000;
const SIDES = ["client", "broker"] as const;

type Side = (typeof SIDES)[number];

/** What a copy of a capture says about the traffic that it lacks. As JSON, a note must fit into 950 bytes. */
export interface CopyNote {
  /** Filters have left out whole clients, or single exchanges. */
  leftOut?: ClientConnection["leftOut"];
  /** Whether keys and values were overwritten. */
  hasStandIns?: boolean | undefined;
  /** Whether the original had unread traffic that can hide a client. */
  hadUnreadTraffic?: boolean;
  /** In the recording of a probe, on the packet that ends a response. */
  probe?: ProbeNote;
  topicId?: string;
  topic?: string;
  /** The client and the broker of the connection that the following properties describe. */
  connection?: [client: string, broker: string];
  software?: string | undefined;
  /** The sides that began with TLS that wasn't read. */
  tls?: Side[] | undefined;
  tlsAlert?: ClientConnection["tlsAlert"];
  /** How often TCP has sent bytes of a side again so far, and when it last did. Only such a note comes after the start. */
  resends?: { by: Side; count: number; time: number };
}

/** Returns the comment of a packet that has a note. */
export function commentOf(note: CopyNote): string {
  return PREFIX + JSON.stringify(note);
}

/** Reads the notes in the copies that `kwire capture --write` makes. */
export class CopyNotes {
  leftOut: CopyNote["leftOut"];
  hasStandIns = false;
  hadUnreadTraffic = false;
  /** Waits for its response. */
  probe: ProbeNote | undefined;
  readonly #names: TopicNames;
  /** The notes on connections that are about to open, by their addresses. */
  readonly #announced = new Map<string, CopyNote>();
  /** The latest connections that were announced. */
  readonly #opened = new Map<string, ClientConnection>();

  constructor(names: TopicNames) {
    this.#names = names;
  }

  /** Takes the comment of a packet. Comments that aren't valid notes are ignored. */
  read(comment: string): void {
    const note = comment.startsWith(PREFIX) ? parse(comment.slice(PREFIX.length)) : {};
    const { leftOut, topicId, topic, connection, resends } = note;
    this.hasStandIns ||= note.hasStandIns === true;
    this.hadUnreadTraffic ||= note.hadUnreadTraffic === true;
    if (note.probe) this.probe = checkedProbeNote(note.probe);
    if (leftOut === "exchanges") this.leftOut = leftOut;
    else if (leftOut === "clients") this.leftOut ??= leftOut;
    if (isText(topicId) && topicId.length === 22 && isText(topic)) this.#names.learn(topicId, topic);
    if (!Array.isArray(connection) || !connection.every(isText)) return;
    const key = connection.join(" ");
    if (!resends) return keep(this.#announced, key, note);
    const sender = SIDES.includes(resends.by) && this.#opened.get(key)?.tcp?.[resends.by];
    if (sender && Number.isSafeInteger(resends.count) && Number.isFinite(resends.time))
      Object.assign(sender, { resends: resends.count, lastResend: resends.time });
  }

  /** Adds what the notes say to a new connection. */
  complete(connection: ClientConnection): void {
    if (this.#announced.size === 0) return;
    const key = `${connection.client.text} ${connection.broker.text}`;
    const { software, tls, tlsAlert } = this.#announced.get(key) ?? {};
    this.#announced.delete(key);
    keep(this.#opened, key, connection);
    connection.leftOut = this.leftOut;
    if (isText(software)) connection.software = software;
    for (const side of SIDES) if (Array.isArray(tls) && tls.includes(side)) connection.foreign[side] = "TLS";
    if (tlsAlert && SIDES.includes(tlsAlert.by) && isText(tlsAlert.name) && /^\w+$/.test(tlsAlert.name))
      connection.tlsAlert = { by: tlsAlert.by, name: tlsAlert.name };
  }
}

/** Sets a value. A full map starts again, empty. */
function keep<Value>(map: Map<string, Value>, key: string, value: Value): void {
  if (map.size === MAX_CONNECTIONS) map.clear();
  map.set(key, value);
}

function parse(json: string): CopyNote {
  try {
    return JSON.parse(json) ?? {};
  } catch {
    return {};
  }
}

function isText(value: unknown): value is string {
  return typeof value === "string";
}
