import { highest } from "../../../../core/collections/index.ts";
import { hasTrait } from "../../../../core/error-traits/index.ts";
import { errorCodes } from "../../../../core/messages/index.ts";
import { amount, capital, named } from "../../../../core/text/index.ts";
import type { ServerAmountName } from "../../../advice/index.ts";
import { adjustServer, command } from "../../../advice/index.ts";
import type { ClientFailure } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { mayBeStored } from "../../lookups.ts";
import { failurePicture } from "../../picture.ts";
import { failureText, messageText, theClient } from "../../words.ts";
import { spanOf } from "./failure-span.ts";

/**
 * The setting that each error is about.
 * @source UnifiedLog.append
 */
const LIMITS: Record<number, ServerAmountName> = {
  [errorCodes.MESSAGE_TOO_LARGE]: "max.message.bytes",
  [errorCodes.RECORD_LIST_TOO_LARGE]: "segment.bytes",
};

/** A broker rejects batches because of their size. */
export const recordTooLarge: Cause<ClientFailure> = {
  id: "record-too-large",
  fits: ({ code }) => hasTrait(code, "tooLarge"),
  keyOf: ({ client, topic }) => `${topic} ${client.name}`,
  describe(failures, ledger) {
    const { partitions, producers } = ledger;
    const known = failures.map(({ client }) => producers.all.get(client.key)?.tooLarge);
    // The producer has split each such batch, and the parts were stored.
    if (known.every((tries) => tries?.length === 0) && failures.every(({ isWhole }) => isWhole)) return undefined;
    const largest = highest(known.flat(), (write) => write?.head.size ?? 0)?.head;
    // The limit is for the batch. Unless a batch has one record, each of its records may fit.
    const mayFit = largest !== undefined && known.flat().every((write) => write?.head.count !== 1);
    const [{ topic, client }] = failures;
    const limits = [...new Set(failures.map(({ code }) => LIMITS[code]!))];
    // The new limit is left to the reader: a broker that compresses a batch again checks another size than was sent.
    const target = { ...client, topic: partitions.nameOf(topic) };
    return {
      subjects: [topic, client.name],
      during: spanOf(failures, ledger),
      summary: `${capital(theClient(client))} sends ${mayFit ? "batches" : "records"} that are too large for ${topic === undefined ? "the broker" : named("topic", topic)}`,
      details: [
        failureText(failures),
        messageText(failures),
        `These records ${failures.some((own) => mayBeStored(own, ledger)) ? "may not be" : "weren't"} stored.${largest ? ` One batch had ${amount(largest.size)} bytes${mayFit ? ` in ${amount(largest.count)} records` : ""}.` : ""}`,
      ],
      fix: `Send smaller ${mayFit ? "batches and records" : "records"}, or ${adjustServer("raise", limits[0]!, limits.slice(1))} of the topic.`,
      commands: limits.map((setting) => topic && command("setTopicSetting", { ...target, setting })),
      evidence: failures[0].responses.evidence,
      picture: failurePicture(failures),
    };
  },
};
