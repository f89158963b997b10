import { amount, amountOf, capital, duration, named } from "../../../../core/text/index.ts";
import type { TransactionalProducer } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

const MIN_ABORTS = 3;
/** A rebalance can cause several aborts in a shorter time. */
const MIN_SECONDS = 5;

/** A producer aborts most of its transactions. */
export const abortedTransactions: Check<TransactionalProducer> = {
  id: "aborted-transactions",
  role: "symptom",
  find: ({ producers }) =>
    [...producers.transactions.all.values()].filter(
      ({ client, aborted, committed }) =>
        client &&
        aborted.count >= MIN_ABORTS &&
        aborted.seconds >= MIN_SECONDS &&
        aborted.count > since(committed, aborted.first),
    ),
  describe([{ id, client, aborted, committed, abortedRecords, abortedTopic }], { gaps }) {
    const commits = since(committed, aborted.first);
    const unseenSeconds = gaps.secondsIn({ client: client!, work: "writes", from: aborted.first, to: aborted.last });
    return {
      // An application may abort on purpose, as long as it gets some work done.
      isNote: commits > 0 || unseenSeconds > aborted.seconds / aborted.count,
      subjects: [id, client!.name, abortedTopic],
      during: [aborted.first, aborted.last],
      summary: `${capital(theClient(client!))} aborts ${commits > 0 ? "most of " : ""}its transactions`,
      details: [
        `${who(client!)} aborted ${amountOf(aborted.count, "transaction")} with ${named("transactional ID", id)} in ${duration(aborted.seconds)}, and committed ${commits === 0 ? "none" : amount(commits)} since the first abort.`,
        `Consumers with read_committed never get the ${amountOf(abortedRecords, "record")} in the aborted transactions. Other consumers do.`,
      ],
      fix: "Look in the application's log for the error that makes it abort.",
      evidence: aborted.evidence,
      picture: countPicture("Aborted transactions", id, aborted, "committed"),
    };
  },
};

/** How many transactions were committed after a time. */
function since({ count, series }: TransactionalProducer["committed"], time: number): number {
  return count - series.valueBy(time);
}
