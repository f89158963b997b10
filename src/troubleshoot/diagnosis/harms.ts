// What can happen to a record on its way into the log. `diagnose` and the tap's verdict both name it from here.

import { defaultCatalog } from "../../core/catalog/index.ts";
import { hasTrait } from "../../core/error-traits/index.ts";
import { amountOf, capital, listed, named } from "../../core/text/index.ts";
import { AWAIT_SENDS, assignment, behaviourOf, change, findSetting } from "../advice/index.ts";
import type { SeenClient, WriteTry } from "../ledger/index.ts";
import { theClient } from "./words.ts";

/** The records of one client and topic that have the same harm. */
export interface HarmedRecords {
  client: SeenClient;
  topic: string;
  count: number;
  /** Whether more records may have that harm. */
  isMinimum?: boolean;
  /** False if the traffic doesn't show what the broker did. */
  isCertain: boolean;
}

/** The keys are those of `records` in the tap's report. */
export const HARMS = {
  lost: { id: "lost-writes", label: "lost" },
  givenUp: { id: "dropped-writes", label: "given up" },
  writtenTwice: { id: "duplicates", label: "written twice" },
  reordered: { id: "reordered-writes", label: "reordered" },
} as const;

/** A kind of harm to records. */
export type Harm = keyof typeof HARMS;

/** Says in one line what has happened to records. */
export function harmSummary(harm: Harm, { client, topic: name, count, isMinimum, isCertain }: HarmedRecords): string {
  const who = capital(theClient(client));
  const records = `${isMinimum ? "at least " : ""}${amountOf(count, "record")}`;
  const topic = named("topic", name);
  switch (harm) {
    case "lost":
      return `${who} lost ${records} for ${topic}`;
    case "givenUp":
      return `${who} ${isCertain ? "gave" : "may have given"} up ${records} for ${topic}`;
    case "writtenTwice":
      return isCertain
        ? `${who} wrote ${records} to ${topic} more than once`
        : `${who} may have written duplicates to ${topic}`;
    case "reordered":
      return `${who} wrote ${records} to ${topic} out of order`;
  }
}

/** Says how to turn idempotence on in a client's library. */
export function idempotenceFix(client: SeenClient): string {
  const { library } = client;
  const own = findSetting(client, "enable.idempotence");
  if (!library || !own) return `Turn idempotence on in ${theClient(client)}, if its library has it. It needs acks=all.`;
  const needs = own.requires?.map((other) =>
    other.value === undefined ? `no ${other.name}` : assignment(library, other) + (other.isMaximum ? " or less" : ""),
  );
  const sentences = [
    `${capital(change(client, "enable.idempotence"))} in ${theClient(client)}.`,
    needs && `Idempotence needs ${listed(needs)}.`,
    own.condition,
  ];
  return sentences.filter(Boolean).join(" ");
}

/** Says what to do if a producer uses a sequence number again for other records. */
export function adviseOnReusedSequence(client: SeenClient): string {
  const newProducer = "After a send has failed, close the producer and create a new one.";
  return behaviourOf(client).mixesUpSends ? `${AWAIT_SENDS} ${newProducer}` : newProducer;
}

/** A rejection is an error about the batch itself, which no retry avoids. */
export function isRejected({ heard, errorCode }: WriteTry): boolean {
  const isFinal = defaultCatalog().findError(errorCode)?.retriable === false;
  return heard === "error" && isFinal && !hasTrait(errorCode, "badSequence");
}

/** Says what to do about records that a broker rejected for good. */
export function adviseOnRejection(client: SeenClient): string {
  return `A retry doesn't help with this error. Remove its cause, and handle the errors that the producer reports in ${theClient(client)}.`;
}
