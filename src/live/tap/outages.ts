import type { ArmedRule, RuleBook } from "../faults/index.ts";
import type { Ports } from "./ports.ts";
import { microseconds } from "./socket-link.ts";

const CHECK_MS = 20;

/** A connection that an outage can end. */
interface Victim {
  readonly isOpen: boolean;
  readonly clientId: string;
  nodeId(): number | undefined;
  cut(): void;
}

/** What outages need of their tap. */
export interface OutageOptions {
  rules: RuleBook;
  ports: Ports;
  links(): Iterable<Victim>;
  /** The brokers that a port leads to. An ID is undefined if the tap doesn't know it. */
  nodeIdsOf(port: string): (number | undefined)[];
  /** Runs again and again while a broker is down. */
  onOutage(time: number): void;
}

/**
 * Carries out the rules with `down`. A port only closes after its rule has hit a connection. Otherwise the tap couldn't
 * tell whether a client has met the outage.
 */
export class Outages {
  readonly #options: OutageOptions;
  #rules: ArmedRule[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(options: OutageOptions) {
    this.#options = options;
  }

  /** Whether a broker is down. If so, this counts as a hit. */
  refuses(nodeId: number | undefined, clientId = ""): boolean {
    const rules = this.#rulesFor(nodeId, microseconds());
    for (const rule of rules) rule.countHit(clientId);
    return rules.length > 0;
  }

  /** Call it when the rules have changed. */
  update(): void {
    this.#rules = this.#options.rules.list().filter(({ parsed }) => parsed.kind.isOutage);
    // It outlives the rules, because a port may need several tries to open again.
    // While all ports are closed, it keeps the process alive.
    if (this.#rules.length > 0) this.#timer ??= setInterval(() => this.#check(), CHECK_MS);
    if (this.#timer) this.#check();
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #check(): void {
    const { ports, links, nodeIdsOf, onOutage } = this.#options;
    const time = microseconds();
    if (this.#rules.some((rule) => rule.parsed.isInTime(time, rule.start)))
      for (const link of links()) if (link.isOpen && this.refuses(link.nodeId(), link.clientId)) link.cut();
    const isDown = (nodeId: number | undefined): boolean => this.#rulesFor(nodeId, time).some(({ hits }) => hits > 0);
    ports.setAccepting((name) => {
      const isClosed = nodeIdsOf(name).every(isDown);
      if (isClosed) onOutage(time);
      return !isClosed;
    });
  }

  #rulesFor(nodeId: number | undefined, time: number): ArmedRule[] {
    return this.#rules.filter((rule) => rule.selects(nodeId, time));
  }
}
