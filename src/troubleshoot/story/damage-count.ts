import { counted } from "../../core/text/index.ts";
import type { Exchange } from "../../traffic/dissect/index.ts";
import { BatchChecker } from "../ledger/index.ts";
import { carriedRecordsOf } from "./carried-records.ts";

/** Counts the exchanges with a damaged batch. With only a wrong CRC, its records can still be listed and searched. */
export class DamageCount {
  readonly #checker = new BatchChecker(0);
  #count = 0;
  #firstNumber = 0;

  /** It needs the bytes of the request. */
  add(exchange: Exchange): void {
    const carried = carriedRecordsOf(exchange) ?? [];
    const isDamaged = carried.some(({ bytes, isSent = false }) => this.#checker.findDamage(bytes, isSent));
    if (isDamaged && this.#count++ === 0) this.#firstNumber = exchange.number;
  }

  /** Returns the warning, or undefined if no batch was damaged. */
  describe(): string | undefined {
    if (this.#count === 0) return undefined;
    const subject = `${counted(this.#count, "exchange")} ${this.#count === 1 ? "has" : "have"}`;
    return `${subject} a damaged batch, whose records may be wrong. Use --tree ${this.#firstNumber} --records to see why.`;
  }
}
