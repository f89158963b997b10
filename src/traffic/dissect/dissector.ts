import type { Catalog } from "../../core/catalog/index.ts";
import { type KnownApis, MemoryPool } from "../../core/conversation/index.ts";
import type { Endpoint } from "../capture/index.ts";
import { CopyNotes } from "./copy-notes.ts";
import type { ClientConnection, TrafficEvent } from "./exchange.ts";
import { FactFinder } from "./fact-finder.ts";
import { knownApisOf } from "./known-apis.ts";
import { MessageDecoder } from "./message-decoder.ts";
import { MistakeFinder } from "./mistake-finder.ts";
import { OwnTopics } from "./own-topics.ts";
import { TopicNames } from "./topic-names.ts";

/** Options for turning frames into events. */
export interface DissectOptions {
  catalog: Catalog;
  /**
   * Whether exchanges have their frames. `borrowed` ones are valid during the event, and cost a copy of each request.
   * `owned` ones stay valid, and cost a copy of each message. `passing` ones cost nothing, but those of a request are
   * only valid during its `request` event.
   */
  bytes?: "passing" | "borrowed" | "owned" | undefined;
  /** The content of a TLS key log. */
  keylog?: string | Uint8Array | undefined;
  /** Names that are already known. It gets the new ones too. */
  names?: TopicNames | undefined;
  /** Whether to name the IDs of Kafka's own topics by their records. Tables and filters of the command keep the IDs. */
  namesOwnTopics?: boolean | undefined;
  onEvent: (event: TrafficEvent) => void;
}

/** Turns the frames of many connections into one stream of events. The frames can come from a file or from sockets. */
export class Dissector {
  readonly options: DissectOptions;
  readonly names: TopicNames;
  readonly apis: KnownApis;
  readonly decoder: MessageDecoder;
  readonly mistakes: MistakeFinder;
  readonly facts: FactFinder;
  readonly notes: CopyNotes;
  readonly ownTopics: OwnTopics | undefined;
  /** Memory for the borrowed bytes of requests that wait. */
  readonly copies: MemoryPool = new MemoryPool();
  /** The memory of all requests that wait for a response. */
  waitingBytes = 0;
  exchangeCount = 0;
  /** While true, frames are only searched for the names of topic IDs. The events are incomplete from then on. */
  wantsOnlyNames = false;
  /** The tap's rule that hit the frames that are being read. */
  injected: string | undefined;
  #connectionCount = 0;

  constructor(options: DissectOptions) {
    this.options = options;
    this.names = options.names ?? new TopicNames();
    this.apis = knownApisOf(options.catalog);
    this.decoder = new MessageDecoder(options.catalog);
    this.mistakes = new MistakeFinder(options.catalog, this.decoder);
    this.facts = new FactFinder(options.catalog, this.names);
    this.notes = new CopyNotes(this.names);
    this.ownTopics = options.namesOwnTopics ? new OwnTopics(options.catalog, this.names) : undefined;
  }

  /** Reports a new connection. Make a `KafkaConnection` of it for its pieces. */
  open(client: Endpoint, broker: Endpoint, time: number, hasStart = true): ClientConnection {
    const connection = this.#connectionOf(client, broker, hasStart);
    this.options.onEvent({ kind: "opened", connection, time });
    return connection;
  }

  /** Reports that a client couldn't connect. */
  refuse(client: Endpoint, broker: Endpoint, time: number, how: "reset" | "silence"): void {
    this.options.onEvent({ kind: "refused", connection: this.#connectionOf(client, broker, true), time, how });
  }

  #connectionOf(client: Endpoint, broker: Endpoint, hasStart: boolean): ClientConnection {
    const id = ++this.#connectionCount;
    const connection: ClientConnection = {
      id,
      client,
      broker,
      hasStart,
      software: "",
      foreign: {},
      sentBytes: { client: 0, broker: 0 },
      missingBytes: 0,
      tcp: undefined,
    };
    this.notes.complete(connection);
    return connection;
  }
}
