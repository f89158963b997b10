import { serverSetting, setting } from "../advice/setting-text.ts";
import { groupsOf, type IncidentCheck } from "../finding.ts";
import type { Failed } from "../model/failures.ts";
import type { Transaction } from "../model/producers.ts";
import { failurePicture } from "../picture.ts";
import { failureText, who } from "../words.ts";

interface ProducerFencedFacts {
  failures: Failed;
  transaction: Transaction | undefined;
  rival: Transaction["starts"][number] | undefined;
}

const ERRORS = /^(?:PRODUCER_FENCED|INVALID_PRODUCER_EPOCH)$/;

/** A producer has lost its transactional ID to another one, or to a timeout. */
export const producerFenced: IncidentCheck<ProducerFencedFacts> = {
  id: "producer-fenced",
  explains: ERRORS,
  *find({ failures, producers }) {
    for (const own of groupsOf(
      failures.named(ERRORS).filter(({ transactionalId }) => transactionalId),
      ({ transactionalId }) => transactionalId,
    )) {
      const [{ transactionalId, client, responses }] = own;
      const transaction = producers.transactions.get(transactionalId!);
      const wrote = producers.all.get(client.key)?.requests.first ?? responses.first;
      // A second producer with the same client ID starts after the first one has written.
      const rival = transaction?.starts.findLast(
        (start) => start.time <= responses.last && start.time > (start.client === client ? wrote : client.first),
      );
      yield { failures: own, transaction, rival };
    }
  },
  describe: ({ failures, failures: [{ transactionalId, client, responses }], transaction, rival }) => ({
    subjects: [transactionalId, rival?.client.name, client.name],
    summary: rival
      ? `Two producers use the transactional ID ${transactionalId}`
      : `${client.name} has lost the transactional ID ${transactionalId}`,
    details: [
      rival
        ? `${who(rival.client)} started with it while ${client.name} was running.`
        : "Another producer may have the same ID, or the transaction may have timed out.",
      failureText(failures),
    ],
    fix: `Give each instance its own value for ${setting(client, "transactional.id")}.${rival ? "" : ` If each has one, raise ${setting(client, "transaction.timeout.ms", transaction?.timeoutMs)}, up to the broker's ${serverSetting("transaction.max.timeout.ms")}.`}`,
    evidence: responses.evidence.concat(rival?.exchange ?? []),
    fields: ["errorCode", "transactionalId"],
    picture: failurePicture(failures),
  }),
};
