import { amount, capital, named } from "../../core/text/index.ts";
import { theBroker, theClient } from "../diagnosis/index.ts";
import { type Ledger, meaningOfReuse, type Sighting, transactionStateOf, type WriteTry } from "../ledger/index.ts";
import type { Send } from "./sightings.ts";
import type { StoryStep } from "./story.ts";

type Telling = Pick<StoryStep, "kind" | "tone" | "text">;

/** Of more tries, only the first ones and the last ones are told. */
const MAX_TRIES = 6;

const NO_RESPONSE: Readonly<Record<WriteTry["outcome"], string>> = {
  response: "The response doesn't say what became of it.",
  "acks-0": "",
  waiting: "The capture ends before the response.",
  "closed-by-broker": "The broker closed the connection without a response.",
  "closed-by-client": "The client closed the connection without a response.",
  "not-captured": "The capture lacks the response.",
  "no-response": "The broker didn't respond.",
};

/** Makes a step from a time in seconds. */
export function stepAt({ time, exchange }: Sighting, rest: Omit<StoryStep, "time" | "exchange">): StoryStep {
  return { time: Math.round(time * 1e6), exchange, ...rest };
}

/** Tells the tries to write a record, and how its transaction ended. */
export function writeSteps(sends: readonly Send[], ledger: Ledger): StoryStep[] {
  const steps: StoryStep[] = [];
  for (const [i, send] of sends.entries()) {
    const { batch, offset } = send;
    if (i >= MAX_TRIES / 2 && i < sends.length - MAX_TRIES / 2 && offset === undefined) continue;
    const { exchange, client, outcome } = batch;
    const text = sentText(batch, i, sends[i - 1]?.batch, ledger);
    steps.push(stepAt({ time: batch.sentAt, exchange }, { kind: "sent", tone: "ok", text, clientId: client.name }));
    if (outcome === "acks-0") continue;
    const result = resultOf(send, sends.slice(0, i), ledger);
    if (batch.injected !== undefined) result.text += ` The tap injected a fault: ${named("rule", batch.injected)}.`;
    steps.push(
      stepAt({ time: Number.isFinite(batch.endedAt) ? batch.endedAt : batch.sentAt, exchange }, { ...result, offset }),
    );
  }
  const last = sends.findLast(({ batch }) => batch.fate !== "not-stored")?.batch;
  if (last?.head.isTransactional) steps.push(transactionStep(last));
  return steps;
}

function sentText(batch: WriteTry, number: number, before: WriteTry | undefined, ledger: Ledger): string {
  const { client, broker, acks, head } = batch;
  const to = before?.broker === broker ? "" : ` to ${theBroker(broker, ledger)}`;
  if (before) return `${capital(theClient(client))} sent it again${to} (try ${amount(number + 1)}).`;
  const mode = head.isTransactional ? ", in a transaction" : head.producerId >= 0 ? " and idempotence" : "";
  return `${capital(theClient(client))} sent it${to}, with acks=${acks < 0 ? "all" : acks}${mode}.`;
}

function resultOf({ batch, index, offset }: Send, earlier: readonly Send[], ledger: Ledger): Telling {
  const { fate, heard, outcome } = batch;
  const error = errorOf(batch, ledger);
  if (fate === "not-stored") {
    const text = error ? `The broker rejected it with ${error}.` : "The broker had already closed the connection.";
    return { kind: "rejected", tone: "problem", text };
  }
  if (fate === "maybe") {
    const text = error ? `The broker responded with ${error}. It may still have written it.` : NO_RESPONSE[outcome];
    return { kind: "unconfirmed", tone: heard === "unknown" || heard === "waiting" ? "unknown" : "problem", text };
  }
  const isUnheard = heard === "nothing";
  const others = earlier.flatMap((send) => send.offset ?? []);
  const isDuplicate = offset !== undefined && others.length > 0 && !others.includes(offset);
  const place = offset === undefined ? "" : ` at offset ${amount(offset)}`;
  // Followers, and even consumers, can have the record before this response.
  let text = `The broker ${isDuplicate ? "wrote it again" : "confirmed it"}${place}.`;
  if (others.includes(offset!)) text = `The broker knew the retry, and confirmed offset ${amount(offset!)} again.`;
  if (error) text = `The broker responded with ${error}, so it already had the record.`;
  if (isUnheard) text += " The client had already closed the connection, and didn't get this response.";
  if (ledger.producers.deliveries.reusedSequences.has({ batch, index }))
    return {
      kind: "confirmed",
      tone: "problem",
      text: `${text} But it may have mistaken this batch for a retry of other records.`,
    };
  return { kind: "confirmed", tone: isDuplicate || isUnheard ? "problem" : "ok", text };
}

/** The name of the error in the response to a try. */
export function errorOf({ errorCode }: WriteTry, { catalog }: Ledger): string | undefined {
  return errorCode === 0 ? undefined : (catalog.findError(errorCode)?.name ?? `error ${errorCode}`);
}

/** Says how the transaction of a try has ended, if the capture has the EndTxn that did it. */
export function endingOf(batch: WriteTry): "committed" | "aborted" | undefined {
  const state = transactionStateOf(batch);
  return batch.transaction?.ending && (state === "committed" || state === "aborted") ? state : undefined;
}

function transactionStep(batch: WriteTry): StoryStep {
  const ending = endingOf(batch);
  if (!ending) {
    const text = "The capture doesn't show whether the producer committed the transaction.";
    return { time: undefined, exchange: undefined, kind: "transaction", tone: "unknown", text };
  }
  const text = `The producer ${ending} the transaction.`;
  return stepAt(batch.transaction!.ending!, {
    kind: "transaction",
    tone: ending === "committed" ? "ok" : "problem",
    text,
  });
}

/** Tells that the offset of a confirmed try went to another record, if the ledger has seen that. */
export function lossStep({ batch, offset }: Send, ledger: Ledger): StoryStep | undefined {
  // Each cluster gives out its own offsets.
  if (offset === undefined || ledger.cluster.topics.get(batch.partition.topic)?.isShared) return undefined;
  const reuse = ledger.producers.writes.reuses.find(
    ({ partition, first, last, successor }) =>
      partition.name === batch.partition.name &&
      Math.max(first.start, successor.start) <= offset &&
      offset < last.end &&
      batch.sentAt >= first.sentAt &&
      batch.sentAt < successor.sentAt &&
      batch.exchange !== successor.exchange,
  );
  if (!reuse) return undefined;
  const { start, confirmedAt: time, exchange } = reuse.successor;
  const fate = meaningOfReuse(reuse, ledger);
  const reasons = {
    lost: "The log was truncated, and this record with it.",
    deleted: "The topic was created again.",
    unclear: "The log was truncated or created again, or two brokers led it.",
  };
  const text = `Offsets from ${amount(start)} on went to other records. ${reasons[fate]}`;
  return stepAt({ time, exchange }, { kind: "lost", tone: fate === "lost" ? "problem" : "unknown", text, offset });
}
