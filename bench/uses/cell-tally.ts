import type { NamedOutcome } from "../../src/conformance/broker/results/judge.ts";
import type { RealOutcome } from "../../test/e2e/clients/uses/real-clients.ts";

/** Counts the cells that are right, wrong and unclear. */
export class CellTally {
  readonly #counts = { right: 0, wrong: 0, unclear: 0 };

  /** Prints each cell that isn't right, with kwire's reason and the library's last errors. */
  add(title: string, cells: readonly NamedOutcome[], outcomes: readonly RealOutcome[]): void {
    for (const [index, { id, result, reason = "" }] of cells.entries()) {
      const { isFinished, errors } = outcomes[index]!;
      const isRight = result === (isFinished ? "pass" : "fail");
      const kind = result === "note" ? "unclear" : isRight ? "right" : "wrong";
      this.#counts[kind]++;
      if (isRight) continue;
      console.log(`${kind}: ${title}: ${id}, which ${isFinished ? "finishes" : "stops"}. ${reason}`);
      if (errors) console.log(`    ${JSON.stringify(errors)}`);
    }
  }

  toString(): string {
    const { right, wrong, unclear } = this.#counts;
    return `${right} cells are right, ${wrong} wrong and ${unclear} unclear.`;
  }
}
