import { type Some, sumOf } from "../../../../core/collections/index.ts";
import { amount, amountOf, capital, named } from "../../../../core/text/index.ts";
import type { Damage, Ledger, SeenDamage } from "../../../ledger/index.ts";
import type { FindingId } from "../../../situations/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theBroker, theClient, theClients } from "../../words.ts";

/** Damage with its origin: the write that stored a fetched batch, or else the damage itself. */
interface TracedDamage extends SeenDamage {
  origin: SeenDamage;
}

/** The field that has the wrong value. */
const FIELDS: Readonly<Record<Damage["kind"], string>> = {
  magic: "magic",
  length: "batchLength",
  truncated: "batchLength",
  compression: "attributes",
  crc: "crc",
  count: "recordsCount",
  records: "records",
};
const AFTER_REFUSAL: readonly FindingId[] = ["persistent-error", "dropped-writes"];
const AFTER_FETCH: readonly FindingId[] = ["stuck-consumer", "unread-records"];

/** A client or a broker sends a record batch that Kafka's code can't read. */
export const damagedBatch: Check<TracedDamage> = {
  id: "damaged-batch",
  *find({ damage }) {
    for (const write of damage.sent.values()) yield { ...write, origin: write };
    for (const fetch of damage.fetched.values()) {
      const write = damage.sent.of(fetch.partition).find(({ crc, errorCode }) => crc === fetch.crc && errorCode === 0);
      yield { ...fetch, origin: write ?? fetch };
    }
  },
  keyOf: ({ origin }) => (origin.direction === "request" ? origin.client : origin.broker),
  describe(all, ledger) {
    const [first] = all;
    const { direction, client, broker, partition, damage, messages } = first;
    const isWrite = direction === "request";
    const senderDamage = all.filter((entry) => entry.direction === direction);
    const fetches = all.filter((entry) => entry.direction === "response");
    const topics = all.map((entry) => (ledger.twins.get(entry.partition) ?? entry.partition).topic);
    const clients = all.map((entry) => entry.client.name);
    const count = sumOf(senderDamage, (entry) => entry.messages.count);
    const sender = isWrite ? theClient(client) : theBroker(broker, ledger);
    const isRefused = all.some(({ errorCode }) => errorCode !== 0);
    return {
      subjects: [isWrite ? client.name : broker, ...topics, ...clients],
      affects: topics,
      leadsTo: [...(isRefused ? AFTER_REFUSAL : []), ...(fetches.length > 0 ? AFTER_FETCH : [])],
      during: [messages.first, ledger.end],
      summary: `${capital(sender)} sent ${count === 1 ? "a damaged batch" : "damaged batches"} for ${named("topic", topics)}`,
      details: [
        `${count === 1 ? "The batch" : `That happened ${amount(count)} times. The first batch`}, in ${named("partition", partition.name)}, ${describeDamage(damage)}.`,
        isWrite && describeResponse(all, ledger),
        fetches.length > 0 &&
          `${capital(theClients(fetches.map((entry) => entry.client)))} fetched ${count === 1 ? "it" : "such batches"}. A consumer fails there, unless it skips that check.`,
      ],
      fix: isWrite
        ? "Correct the client's encoder. If the traffic has passed a proxy, check that too."
        : "Check the partition's folder on the broker with kwire log FOLDER --deep. If the files are sound, correct the broker's Fetch, or a proxy in front of it.",
      evidence: all.flatMap((entry) => entry.messages.evidence),
      isEvidenceInRecords: true,
      fields: [FIELDS[damage.kind]],
      picture: countPicture("Messages with a damaged batch", partition.name, messages),
    };
  },
};

/** Completes "The batch". */
function describeDamage(damage: Damage): string {
  switch (damage.kind) {
    case "magic":
      return `has the unknown magic ${damage.value}`;
    case "length":
      return `has the impossible length ${damage.value}`;
    case "truncated":
      return "is shorter than its length says";
    case "compression":
      return `has the unknown compression type ${damage.value}`;
    case "crc":
      return "has a CRC that doesn't match its bytes";
    case "count":
      return `has a count of ${amountOf(damage.value, "record")}, but ${amountOf(damage.offsetCount, "offset")}`;
    case "records":
      return `doesn't ${damage.isCompressed ? "decompress to" : "have"} exactly the ${amountOf(damage.value, "valid record")} that its header counts`;
  }
}

function describeResponse(all: Some<TracedDamage>, { catalog }: Ledger): string | false {
  const accepted = all.find(({ isAccepted }) => isAccepted)?.damage;
  // Kafka doesn't check the length of a compressed record.
  if (accepted?.kind === "records" && accepted.isCompressed) return "The broker accepted the write.";
  if (accepted) return "The broker accepted the write, although Kafka refuses such a batch.";
  const { errorCode } = all.find((entry) => entry.errorCode !== 0) ?? all[0];
  return errorCode !== 0 && `The broker responded with ${catalog.findError(errorCode)?.name ?? errorCode}.`;
}
