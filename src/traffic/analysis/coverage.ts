import { defaultCatalog } from "../../core/catalog/index.ts";
import { counted, grouped } from "../../core/text/index.ts";
import type { Dissection, Exchange, ExchangeRow, Loss, TrafficEvent } from "../dissect/index.ts";
import { type Blindspot, faultOf, noteOf } from "./blindspot.ts";
import { isUnread } from "./failed.ts";
import { formatMicroseconds } from "./format-time.ts";
import { KnownAddresses } from "./known-addresses.ts";
import { MistakeCount } from "./mistake-count.ts";
import { flawText, someOf } from "./row-text.ts";
import { describeUnreadConnections } from "./unread-connections.ts";

/** What the caller knows about the traffic. */
export interface BlindspotOptions {
  /** The topic IDs whose names it has inferred. */
  matchedIds?: ReadonlySet<string>;
  /** The addresses of the user's filter. */
  address?: readonly string[] | undefined;
}

/** Further places are only counted. */
const MAX_LISTED = 5;
const MAX_NAMES = 10_000;

/** Keeps track of what couldn't be read, so that nothing is lost silently. */
export class Coverage {
  exchanges = 0;
  /** Fetches whose session began before the capture, and has named no topic since. */
  fetchesWithoutTopic = 0;
  #responses = 0;
  #notCaptured = 0;
  #withUnnamed = 0;
  #injected = 0;
  #damaged = 0;
  #hasUnknown = false;
  #lacksBuiltIn = false;
  #refusals = 0;
  readonly #unnamed = new Set<string>();
  readonly #refusing = new Set<string>();
  readonly #listed: string[] = [];
  readonly #addresses = new KnownAddresses();
  readonly #mistakes = new MistakeCount();
  readonly #needsNames: (exchange: Exchange) => boolean;

  /** @param needsNames whether it matters if the topic IDs of an exchange have no name */
  constructor(needsNames: (exchange: Exchange) => boolean = () => true) {
    this.#needsNames = needsNames;
  }

  add(event: TrafficEvent): void {
    if (event.kind === "refused" && event.how === "reset" && ++this.#refusals < MAX_NAMES)
      this.#refusing.add(event.connection.broker.text);
    if (event.kind !== "exchange") return;
    const row = event.exchange;
    this.exchanges++;
    this.#addresses.add(row);
    if (row.injected !== undefined) this.#injected++;
    if (row.outcome === "response") this.#responses++;
    if (row.outcome === "not-captured") this.#notCaptured++;
    if (row.sessionTopics?.length === 0 && !row.connection.hasStart) this.fetchesWithoutTopic++;
    if (row.unnamedTopics.length > 0 && this.#needsNames(row)) this.addUnnamed(row);
    if (row.mistakes.length > 0) this.#mistakes.add(row);
    if (row.flaws.length === 0) return;
    for (const flaw of row.flaws.filter((flaw) => isUnread(row, flaw))) {
      this.#hasUnknown ||= flaw.kind === "unknown";
      this.#lacksBuiltIn ||= flaw.kind === "unknown" && isBuiltIn(row);
      this.addDamage(row, flawText(flaw));
    }
  }

  /** Reports the topic IDs of an exchange that have no name. */
  addUnnamed({ unnamedTopics }: ExchangeRow): void {
    if (unnamedTopics.length > 0) this.#withUnnamed++;
    for (const id of unnamedTopics) if (this.#unnamed.size < MAX_NAMES) this.#unnamed.add(id);
  }

  /** Reports that a part of an exchange couldn't be read or written. */
  addDamage({ number }: ExchangeRow, reason: string): void {
    if (++this.#damaged <= MAX_LISTED) this.#listed.push(`exchange ${number}: ${reason}`);
  }

  /** Accounts for every packet and byte. */
  sum({ capture, counts }: Dissection): string {
    const { packets, otherPackets } = capture.counts;
    const parts = [`${grouped(counts.frames)} in Kafka messages`, `${grouped(counts.notRead)} not read`];
    for (const [what, count] of counts.foreign) parts.push(`${grouped(count)} in ${what}`);
    const others = otherPackets > 0 ? ` (${otherPackets} without a TCP segment)` : "";
    const injected = this.#injected > 0 ? ` (${this.#injected} with a fault that the tap injected)` : "";
    const found = `${counted(this.exchanges, "exchange")}${injected} in ${counted(packets, "packet")}${others}`;
    return `${found}. TCP data: ${grouped(counts.total)} bytes = ${parts.join(" + ")}.`;
  }

  /** Lists what couldn't be read, the faults first. */
  blindspots(dissection: Dissection, { matchedIds = new Set(), address }: BlindspotOptions = {}): Blindspot[] {
    const found = [
      ...inPackets(dissection),
      ...describeUnreadConnections(dissection, this.#addresses, address),
      ...this.#inExchanges(dissection, matchedIds),
    ];
    return found.sort((a, b) => Number(b.isFault) - Number(a.isFault));
  }

  *#inExchanges({ counts }: Dissection, matchedIds: ReadonlySet<string>): Generator<Blindspot> {
    for (const { text, details, isFault } of this.#mistakes.notes())
      yield isFault ? faultOf("framing-mistake", text, details) : noteOf("mistake", text, details);
    if (this.#damaged > 0) {
      const more = this.#damaged > MAX_LISTED ? [`and ${this.#damaged - MAX_LISTED} more`] : [];
      yield faultOf(
        "damaged",
        `${counted(this.#damaged, "message")} couldn't be read completely. Use --tree NUMBER to see why:`,
        [...this.#listed, ...more],
      );
    }
    if (this.#lacksBuiltIn)
      yield noteOf(
        "newer-kafka",
        "Your schemas lack messages that the built-in ones have. To use both, replace --schemas with --add-schemas.",
      );
    else if (this.#hasUnknown)
      yield noteOf(
        "newer-kafka",
        "To read the messages of a newer Kafka or a fork, pass its schemas with --add-schemas.",
      );
    if (this.#notCaptured > 0 && counts.missing + counts.droppedConnections === 0) {
      const what =
        this.#responses === 0
          ? "No request has a response."
          : `The capture lacks ${counted(this.#notCaptured, "response")}.`;
      yield faultOf("one-direction", `${what} Check that your capture filter includes both directions.`);
    }
    const unnamed = [...this.#unnamed].filter((id) => !matchedIds.has(id));
    // Exchanges aren't counted for each ID.
    const where = unnamed.length === this.#unnamed.size ? `, in ${counted(this.#withUnnamed, "exchange")}` : "";
    if (unnamed.length > 0)
      yield noteOf(
        "topic-ids",
        `${counted(unnamed.length, "topic ID")} had no name${where}. Filter by the ID, or capture for 5 minutes into a file: clients ask for names that often.`,
        [someOf(unnamed, MAX_LISTED)],
      );
    if (this.#refusals > 0)
      yield noteOf(
        "refused",
        `${counted(this.#refusals, "attempt")} to connect got a reset, at ${someOf([...this.#refusing], MAX_LISTED)}.`,
      );
    else if (this.exchanges === 0 && counts.total === 0)
      yield noteOf("empty", "The capture has no TCP data. Check its interface and its filter.");
  }
}

function isBuiltIn({ apiKey, apiVersion }: ExchangeRow): boolean {
  return defaultCatalog().findHeaderVersion("request", apiKey, apiVersion) !== undefined;
}

function* inPackets({ capture, counts, dissector }: Dissection): Generator<Blindspot> {
  const { leftOut } = dissector.notes;
  if (leftOut)
    yield noteOf(`some-${leftOut}`, `This file is a filtered copy: it has only some ${leftOut} of a capture.`);
  if (dissector.notes.hadUnreadTraffic)
    yield noteOf(
      "unread-in-original",
      "This file is a copy of a capture that couldn't be read completely. Check the original.",
    );
  if (dissector.notes.hasStandIns)
    yield noteOf("stand-ins", "This file is a copy whose keys and values were overwritten.");
  const { losses, unread, missing, atEdges, droppedConnections } = counts;
  if (losses.length > 0) {
    const rest = losses.reduce((left, loss) => left - loss.unread - loss.missing, unread + missing);
    const cause =
      missing > 0
        ? `The capture is missing ${grouped(missing)} bytes: packets were dropped or truncated.`
        : "Some bytes weren't read: they aren't Kafka messages, or no request waits for them.";
    yield faultOf("lost-bytes", cause, [
      ...losses.map(lossText),
      ...(rest > 0 ? [`and ${grouped(rest)} bytes in other connections`] : []),
    ]);
    if (missing > 0)
      yield noteOf("lost-packets", "To lose less, run tcpdump with -s 0 -B 65536 and a filter for the broker's port.");
  }
  for (const link of capture.counts.unknownLinks)
    yield faultOf("link-type", `Packets of link type ${link} can't be read.`);
  if (capture.tooDeep > 0)
    yield faultOf(
      "limit",
      `${counted(capture.tooDeep, "packet")} had too many nested tunnels. Capture closer to the broker.`,
    );
  if (capture.copies > 0)
    yield noteOf(
      "nat",
      `${counted(capture.copies, "connection")} appeared again with other addresses (NAT). Each counts once, with the addresses seen first.`,
    );
  if (droppedConnections > 0)
    yield faultOf(
      "limit",
      `${counted(droppedConnections, "connection")} didn't fit into memory, so exchanges may be missing. Split the capture by host.`,
    );
  if (atEdges > 0)
    yield noteOf(
      "edges",
      `${grouped(atEdges)} bytes belong to exchanges that began before the capture or didn't finish in it. That is normal.`,
    );
}

function lossText({ from, to, time, unread, missing, what }: Loss): string {
  const amounts = [
    missing > 0 && `${grouped(missing)} bytes missing`,
    unread > 0 && `${grouped(unread)} bytes not read`,
  ];
  const since = Number.isNaN(time) ? "" : `, first at ${formatMicroseconds(time)}`;
  return `${from.text} > ${to.text}: ${amounts.filter(Boolean).join(", ")}${since}${what === undefined ? "" : `: ${what}`}`;
}
