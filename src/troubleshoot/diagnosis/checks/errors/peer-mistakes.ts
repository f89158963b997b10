import { groupsOf, type Some, sumOf } from "../../../../core/collections/index.ts";
import { type LengthKind, type Mistake, mistakeText } from "../../../../core/mistakes/index.ts";
import { amountOf, capital, listed } from "../../../../core/text/index.ts";
import type { Call, Ledger, SeenMistake } from "../../../ledger/index.ts";
import type { Check, Description } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theBroker, theClient } from "../../words.ts";

/** A mistake in the requests or responses of one API. */
interface Mistaken extends SeenMistake {
  call: Call;
}

const MAX_EXAMPLES = 3;
/** What each length counts, and the key of its field. */
const LENGTHS: Readonly<Record<LengthKind, { counts: string; field?: string }>> = {
  frame: { counts: "the size of a frame, count only its header and body", field: "size" },
  string: { counts: "the length of a string, count only its bytes" },
  bytes: { counts: "the length of a bytes field, count only its content" },
  records: { counts: "the length of a records field, count only its batches", field: "records" },
  batch: { counts: "batchLength, count from partitionLeaderEpoch to the end of the batch", field: "batchLength" },
  message: { counts: "messageSize, count from the CRC to the end of the message", field: "messageSize" },
  record: { counts: "the length of a record, count from its attributes to the end of its headers", field: "length" },
};

/** A response has the body for the oldest request that waits, but not its correlation ID. */
export const wrongCorrelationId: Check<Mistaken> = {
  id: "wrong-correlation-id",
  find: (ledger) => mistakesOf("wrong-correlation-id", ledger),
  keyOf: senderOf,
  describe: (all, ledger) => ({
    ...factsOf(all, ledger, "with a wrong correlation ID", [
      "A client can't match such a response to its request. It closes the connection, or waits until it times out.",
    ]),
    fix: "In the broker, or in a proxy in front of it, copy the 4 bytes of each request's correlation ID into its response.",
    fields: ["correlationId"],
  }),
};

/** A response doesn't fit the version of its request, but another one. */
export const wrongResponseVersion: Check<Mistaken> = {
  id: "wrong-response-version",
  find: (ledger) => mistakesOf("wrong-response-version", ledger),
  keyOf: senderOf,
  describe: (all, ledger) => ({
    ...factsOf(all, ledger, "in the wrong version", [
      "A response doesn't say its version. So the client decodes the response in the version of the request, and fails or gets wrong values.",
    ]),
    fix: "In the broker, or in a proxy in front of it, encode each response in the version of its request. In ApiVersions, offer only the versions that the broker or proxy can encode.",
  }),
};

/** A length is too high by its own bytes. */
export const lengthCountsItself: Check<Mistaken> = {
  id: "length-counts-itself",
  find: (ledger) => mistakesOf("length-counts-itself", ledger),
  keyOf: senderOf,
  describe(all, ledger) {
    const kinds = new Set(all.flatMap(({ first }) => ("of" in first ? first.of : [])));
    const lengths = [...kinds].map((kind) => LENGTHS[kind]);
    const [writer, reader] = all[0].first.direction === "request" ? ["client", "broker"] : ["broker", "client"];
    const effect = kinds.has("frame")
      ? `The ${reader} waits for 4 more bytes, or takes them from the next message.`
      : `The ${reader} reads beyond the end of the field, so it rejects the bytes or waits for the rest.`;
    return {
      ...factsOf(all, ledger, "with a length that counts itself", [effect]),
      fix: [`Correct the ${writer}'s encoder.`, ...lengths.map(({ counts }) => `For ${counts}.`)].join(" "),
      fields: lengths.flatMap(({ field }) => field ?? []),
    };
  },
};

function* mistakesOf(kind: Mistake["kind"], { calls }: Ledger): Generator<Mistaken> {
  for (const call of calls.all.values())
    for (const seen of call.mistakes ?? []) if (seen.first.kind === kind) yield { ...seen, call };
}

function senderOf({ call, first }: Mistaken): unknown {
  return first.direction === "request" ? call.client : call.broker;
}

/** @param how completes "sent 3 Fetch responses" */
function factsOf(all: Some<Mistaken>, ledger: Ledger, how: string, effects: string[]): Omit<Description, "fix"> {
  const [{ call, first, messages }] = all;
  const isRequest = first.direction === "request";
  const sender = isRequest ? theClient(call.client) : theBroker(call.broker, ledger);
  const apis = [...new Set(all.map((own) => own.call.api))];
  const clients = all.map((own) => own.call.client.name);
  // A message can have several mistakes, which all count for the same call.
  const counts = groupsOf(all, (own) => own.call);
  const count = sumOf(counts, (own) => own.reduce((most, seen) => Math.max(most, seen.messages.count), 0));
  const what = apis.length === 1 ? `${call.api} ${first.direction}` : first.direction;
  return {
    subjects: isRequest ? clients : [call.broker, ...clients],
    affects: [...clients, ...all.map((own) => own.call.group ?? own.call.topic)],
    during: [
      all.reduce((time, own) => Math.min(time, own.messages.first), messages.first),
      all.reduce((time, own) => Math.max(time, own.messages.last), messages.last),
    ],
    summary: `${capital(sender)} sent ${amountOf(count, what)} ${how}`,
    details: [
      ...all.slice(0, MAX_EXAMPLES).map((own) => `${own.call.api}: ${mistakeText(own.first)}`),
      all.length > MAX_EXAMPLES && apis.length > 1 && `The mistake occurs in ${listed(apis)}.`,
      ...effects,
    ],
    evidence: all.flatMap((own) => own.messages.evidence),
    picture: countPicture(`Messages ${how}`, call.api, messages),
  };
}
