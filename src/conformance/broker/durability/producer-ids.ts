import { DurabilityFault } from "../results/durability-fault.ts";

/** Remembers the producer IDs of all checks, because a broker can give one check's ID to another. */
export class ProducerIds {
  readonly #holders = new Map<bigint, string | symbol>();
  /** The first ID that was given out again, since the last restart. */
  #reusedId: bigint | undefined;

  /** Returns whether no other producer has the ID. Those with the same transactional ID share one. */
  add(producerId: bigint, transactionalId: string | null): boolean {
    const holder = transactionalId ?? Symbol();
    const isNew = (this.#holders.get(producerId) ?? holder) === holder;
    this.#holders.set(producerId, holder);
    if (!isNew) this.#reusedId ??= producerId;
    return isNew;
  }

  noteRestart(): void {
    this.#reusedId = undefined;
  }

  /** @throws DurabilityFault if two producers have got the same ID */
  compare(): void {
    if (this.#reusedId !== undefined) throw describeReuse(this.#reusedId);
  }
}

/** Makes the fault of an ID that two producers have. */
export function describeReuse(producerId: bigint): DurabilityFault {
  return new DurabilityFault({
    title: "a new producer gets the ID of an earlier one",
    found: `InitProducerId returns ID ${producerId}, which it has already given to another producer of this run.`,
    expected: "Kafka returns a new ID, so that it doesn't take new batches for retries.",
  });
}
