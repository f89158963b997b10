import type { RecordValue } from "../../core/records/index.ts";
import type { ScriptedLog } from "../cluster/index.ts";
import type { CheckState } from "./check-state.ts";
import type { AdapterEvent } from "./contract.ts";
import { listChanges, type RecordChange, toContent } from "./record-content.ts";

type RecordEvent = Extract<AdapterEvent, { event: "record" }>;

/** Finds the records that a consumer delivers in the logs, and judges their properties. */
export class DeliveredContent {
  readonly #state: CheckState;
  /** By how much the last reported offset was too high. */
  #shift = 0n;

  constructor(state: CheckState) {
    this.#state = state;
  }

  /** Returns a record's true offset. That is the reported one, unless the content belongs to another record. */
  findOffset(log: ScriptedLog, event: RecordEvent): bigint {
    const reported = BigInt(event.offset);
    // A changed value may equal another record's by chance.
    if (this.#state.flaws.has("value")) return reported - this.#shift;
    const bytes = Buffer.from(event.value ?? "", "hex");
    const records = log.batches.flatMap((batch) => batch.records);
    const sameValue = records.filter(({ value }) => bytes.equals(value ?? new Uint8Array()));
    const offsets = sameValue.map(({ offset }) => offset);
    if (offsets.includes(reported - this.#shift)) return reported - this.#shift;
    if (offsets.includes(reported)) this.#shift = 0n;
    else if (offsets.length === 1 && bytes.length > 0) {
      const claimed = records.find(({ offset }) => offset === reported - this.#shift);
      const hasWrongValue = claimed && countMatches(claimed, event) > countMatches(sameValue[0]!, event);
      if (!hasWrongValue) this.#shift = reported - offsets[0]!;
    }
    return reported - this.#shift;
  }

  /** @param describe makes a reason from the words after “was delivered” */
  judge(
    { name: partition }: ScriptedLog,
    record: RecordValue,
    event: RecordEvent,
    describe: (fact: string) => string,
  ): void {
    const content = toContent(record);
    if (this.#state.lacks.has("timestamps")) content.timestamp = event.timestamp;
    const changes: RecordChange[] = listChanges(content, event);
    const shift = BigInt(event.offset) - record.offset;
    if (shift !== 0n)
      changes.push({ property: "delivered-offset", deviation: `${shift}`, text: `the offset ${BigInt(event.offset)}` });
    const subject = { offsets: [record.offset] };
    for (const { property, deviation, text } of changes)
      this.#state.addFlaw(property, { reason: describe(` with ${text}`), partition, subject }, deviation);
  }
}

/** Counts which of its key and its timestamp a delivery has from a record. Another flaw may have changed either. */
function countMatches(record: RecordValue, event: RecordEvent): number {
  const { key, timestamp } = toContent(record);
  return Number(key === event.key) + Number(timestamp === event.timestamp);
}
