import type { ArmedRule, RuleBook } from "../../live/faults/index.ts";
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

/** An outage that a request has started. */
interface Started {
  /** On the bootstrap port, the tap may only learn it during the outage. */
  nodeId(): number | undefined;
  /** In microseconds since 1970. */
  end: number;
  ruleId: number;
}

/** What outages need of their tap. */
export interface OutageOptions {
  rules: RuleBook;
  ports: Ports;
  links(): Iterable<Victim>;
  /** The brokers that a port leads to. An ID is undefined if the tap doesn't know it. */
  nodeIdsOf(port: string): (number | undefined)[];
  /** Runs again and again while a port is closed. */
  onOutage(time: number): void;
}

/**
 * Carries out the rules with `down` and `outage=`. A port only closes after its rule has hit a connection. Otherwise
 * the tap couldn't tell whether a client has met the outage.
 */
export class Outages {
  readonly #options: OutageOptions;
  #rules: ArmedRule[] = [];
  #started: Started[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(options: OutageOptions) {
    this.#options = options;
  }

  /** Whether a broker is down. If so, this counts as a hit of `down`. */
  refuses(nodeId: number | undefined, clientId = ""): boolean {
    const rules = this.#rulesFor(nodeId, microseconds());
    for (const rule of rules) rule.countHit(clientId);
    return rules.length > 0 || this.#hasStarted(nodeId);
  }

  /** Takes a broker down for a time, or until its rule is removed. */
  start(nodeId: Started["nodeId"], ms: number, ruleId: number): void {
    this.#started.push({ nodeId, end: microseconds() + ms * 1000, ruleId });
    this.update();
  }

  /** Call it when the rules have changed. */
  update(): void {
    const all = this.#options.rules.list();
    this.#started = this.#started.filter((outage) => all.some(({ id }) => id === outage.ruleId));
    this.#rules = all.filter(({ parsed }) => parsed.kind.isOutage);
    // It outlives the rules, because a port may need several tries to open again.
    // While all ports are closed, it keeps the process alive.
    if (this.#rules.length + this.#started.length > 0) this.#timer ??= setInterval(() => this.#check(), CHECK_MS);
    if (this.#timer) this.#check();
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #check(): void {
    const { ports, links, nodeIdsOf, onOutage } = this.#options;
    const time = microseconds();
    this.#started = this.#started.filter(({ end }) => end > time);
    if (this.#started.length > 0 || this.#rules.some((rule) => rule.parsed.isInTime(time, rule.start)))
      for (const link of links()) if (link.isOpen && this.refuses(link.nodeId(), link.clientId)) link.cut();
    const isDown = (nodeId: number | undefined): boolean =>
      this.#hasStarted(nodeId) || this.#rulesFor(nodeId, time).some(({ hits }) => hits > 0);
    ports.setAccepting((name) => {
      const isClosed = nodeIdsOf(name).every(isDown);
      if (isClosed) onOutage(time);
      return !isClosed;
    });
  }

  #hasStarted(nodeId: number | undefined): boolean {
    return this.#started.some((outage) => outage.nodeId() === nodeId);
  }

  #rulesFor(nodeId: number | undefined, time: number): ArmedRule[] {
    return this.#rules.filter((rule) => rule.selects(nodeId, time));
  }
}
