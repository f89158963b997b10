import type { Call, Fact } from "./facts.ts";
import { isInView, type View } from "./views.ts";

type Seen<Kind extends Fact["kind"]> = Fact & { kind: Kind; call: Call };

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** What happened to the logs of one partition name within the view of a capture. */
export class Truth {
  readonly #facts: (Fact & { call: Call })[];
  readonly #view: View;

  /** @param isWanted selects the facts of the partition */
  constructor(calls: readonly Call[], view: View, isWanted: (fact: Fact, call: Call) => boolean) {
    this.#view = view;
    this.#facts = calls
      .filter((call) => isInView(call, view))
      .flatMap((call) => call.facts.flatMap((fact) => (isWanted(fact, call) ? { ...fact, call } : [])));
  }

  get confirmed(): number {
    return sum([...this.#confirmed].map(({ length }) => length));
  }

  get unconfirmed(): number {
    return sum(this.#of("acks0").map(({ count }) => count));
  }

  /** How many confirmed records are lost, and for how many of them the view has proof. */
  get lost(): { all: number; proven: number } {
    const confirmed = this.#confirmed;
    const stored = this.#of("stored");
    const counts = [...new Set(stored.map(({ log }) => log))].flatMap((log) =>
      log.cuts.map(({ lost }, i) => {
        const own = lost.filter((batch) => confirmed.has(batch));
        const later = stored.filter((fact) => fact.log === log && fact.batch.cuts > i).map(({ batch }) => batch);
        const reused = own.filter((old) =>
          later.some((b) => b.offset < old.offset + old.length && old.offset < b.offset + b.length),
        );
        // A capture of all brokers has each write after the cut. So it can count all records, or knows that it can't.
        const proven = reused.length > 0 && this.#view.broker === undefined ? own : reused;
        return { all: sum(own.map(({ length }) => length)), proven: sum(proven.map(({ length }) => length)) };
      }),
    );
    return { all: sum(counts.map(({ all }) => all)), proven: sum(counts.map(({ proven }) => proven)) };
  }

  /** The highest offset that a response has shown since the log was last cut or created. Later records with acks=0 hide it. */
  get end(): number | undefined {
    const ends = this.#of("end");
    if (this.#of("acks0").some(({ call }) => ends.every((own) => own.call.end < call.start))) return undefined;
    const last = ends.toSorted((a, b) => a.log.topic.life - b.log.topic.life || a.cuts - b.cuts).at(-1);
    const current = ends.filter(({ log, cuts }) => log === last!.log && cuts === last!.cuts);
    return last && current.reduce((most, { offset }) => Math.max(most, offset), 0);
  }

  /** The responses that gave records to consumers. */
  get fetches(): Seen<"fetched">[] {
    return this.#of("fetched").filter(({ call }) => call.isHeard);
  }

  accepted(group: string): number {
    return sum(this.#of("accepted").map((fact) => (fact.group === group ? fact.count : 0)));
  }

  /** The last offset that the coordinator accepted or reported. */
  commit(group: string | undefined): Seen<"committed"> | undefined {
    return this.#of("committed").findLast(
      (fact) => fact.group === group && isInView(fact.sentIn ?? fact.call, this.#view),
    );
  }

  get #confirmed(): Set<Seen<"stored">["batch"]> {
    return new Set(this.#of("stored").flatMap(({ call, batch }) => (call.isHeard ? batch : [])));
  }

  #of<Kind extends Fact["kind"]>(kind: Kind): Seen<Kind>[] {
    return this.#facts.filter((fact): fact is Seen<Kind> => fact.kind === kind);
  }
}
