import type { RecordContent } from "../../core/payload/index.ts";
import { amount, capital, listed, named, times } from "../../core/text/index.ts";
import { isIdempotent, type Ledger } from "../ledger/index.ts";
import type { Copy, ReadTeller } from "./read-steps.ts";
import type { Read } from "./sightings.ts";
import type { RecordStory, StoryStep } from "./story.ts";
import type { Trail } from "./trails.ts";
import { endingOf, errorOf, lossStep, writeSteps } from "./write-steps.ts";

/** Makes the story of a record from its sightings. */
export function storyOf(content: RecordContent, trail: Trail, ledger: Ledger, reads: ReadTeller): RecordStory {
  const { sends, places } = trail;
  const partition = places.find((place) => place.partition.hasName)?.partition ?? trail.partition;
  const losses = new Map(sends.flatMap((send) => lossStep(send, ledger) ?? []).map((step) => [step.offset, step]));
  const isAborted =
    sends.some(({ batch }) => batch.fate === "stored" && endingOf(batch) === "aborted") ||
    places.some((place) => place.reads.some(({ kind }) => kind === "dropped"));
  const offsets = [...new Set([...sends, ...places].flatMap(({ offset }) => offset ?? []))].sort((a, b) => a - b);
  const copies = offsets.map(
    (offset): Copy => ({
      partition: trail.partition,
      offset,
      places: places.filter((place) => place.offset === offset),
      sentAt: sends[0]?.batch.sentAt,
      broker: sends.find((send) => send.offset === offset)?.batch.broker,
      isVoid: isAborted || losses.has(offset),
    }),
  );
  const steps = [
    ...writeSteps(sends, ledger),
    ...losses.values(),
    ...copies.flatMap((copy) => reads.stepsOf(copy, copies.length > 1 ? `the copy at ${amount(copy.offset)}` : "it")),
  ];
  const timed = steps.filter(({ time }) => time !== undefined).sort((a, b) => a.time! - b.time!);
  return {
    ...content,
    topic: partition.topic,
    partition: partition.index,
    offsets,
    time: Math.round(1e6 * (sends[0]?.batch.sentAt ?? places[0]!.seenAt)),
    timestamp: (places[0] ?? sends[0]!).timestamp,
    verdict: summaryOf(trail, offsets, steps, isAborted, ledger),
    steps: [...timed, ...steps.filter(({ time }) => time === undefined)],
  };
}

function summaryOf(
  { sends, places }: Trail,
  offsets: number[],
  steps: StoryStep[],
  isAborted: boolean,
  ledger: Ledger,
): string {
  const lost = steps.filter(({ kind, tone }) => kind === "lost" && tone === "problem").map(({ offset }) => offset);
  const kept = offsets.filter((offset) => !lost.includes(offset));
  const at = (own: number[]): string => `at offset${own.length > 1 ? "s" : ""} ${listed(own.map(amount))}`;
  if (offsets.length === 0) return isAborted ? "Aborted with its transaction." : unplacedSummary(sends, ledger);
  if (kept.length === 0) return `Lost. The broker confirmed it ${at(offsets)}, and then the log was truncated.`;
  if (isAborted) return `Written ${at(kept)}, but its transaction was aborted.`;
  if (steps.some(({ kind, offset }) => kind === "lost" && kept.includes(offset!)))
    return `Written ${at(kept)}, but that offset later went to another record.`;
  const stored = sends.filter(({ batch }) => batch.fate === "stored");
  if (stored.length > 0 && stored.every((send) => ledger.producers.deliveries.reusedSequences.has(send)))
    return `Confirmed ${at(kept)}, but it may be lost. Other records had the same sequence number.`;
  const count = kept.length > 1 ? ` ${times(kept.length)},` : "";
  const isOpen = steps.some(({ kind, tone }) => kind === "transaction" && tone === "unknown");
  const doubt =
    (mayHaveMoreCopies(sends, offsets) ? " Another try may have written it too." : "") +
    (isOpen ? " The capture has no commit of its transaction." : "");
  return `${sends.length > 0 ? "Written" : "Found"}${count} ${at(kept)}.${doubt} ${readSummary(steps, places)}`;
}

/** Without idempotence, each try that wasn't rejected can have an offset of its own. */
function mayHaveMoreCopies(sends: Trail["sends"], offsets: readonly number[]): boolean {
  const tries = sends.filter(({ batch }) => batch.fate !== "not-stored" && !isIdempotent(batch));
  return tries.some(({ offset }) => offset === undefined) && tries.length > offsets.length;
}

function unplacedSummary(sends: Trail["sends"], ledger: Ledger): string {
  const batches = sends.map(({ batch }) => batch);
  const { acks } = batches.at(-1)!;
  const error = errorOf(batches.at(-1)!, ledger);
  if (batches.some(({ fate }) => fate === "stored")) return "Written, but the response has no offset.";
  if (batches.every(({ fate }) => fate === "not-stored"))
    return `Not written. ${error ? `The broker rejected it with ${error}` : "The broker had closed the connection"}.`;
  return `Sent${acks === 0 ? " with acks=0" : ""}. The capture doesn't show whether it was written.`;
}

function readSummary(steps: readonly StoryStep[], places: Trail["places"]): string {
  const fetches = steps.filter(({ kind }) => kind === "fetched");
  const passed = steps.flatMap(({ kind, group }) => (kind === "committed" ? group! : []));
  if (fetches.length === 0)
    return passed.length === 0
      ? "The capture has no fetch of it by a consumer."
      : `The capture has no fetch of it, but ${named("group", passed)} committed past it.`;
  const groups = [...new Set(fetches.flatMap(({ group }) => group ?? []))];
  const clients = fetches.flatMap(({ group, clientId }) => (group === undefined ? clientId! : []));
  const confirmed = places.flatMap(({ reads }) => reads).filter((read) => !read.refusal && !read.isUnconfirmed);
  const sharing = (kind: Read["kind"]): string[] =>
    groups.filter((group) => confirmed.some((read) => read.kind === kind && read.shareGroup === group));
  const endings = [
    ["committed", "group", groups.filter((group) => passed.includes(group))],
    ["accepted", "share group", sharing("accepted")],
    ["rejected", "share group", sharing("rejected")],
  ] as const;
  const open = groups.filter((group) => !endings.some(([, , done]) => done.includes(group)));
  const others = [
    ...(open.length > 0 ? [named("group", open)] : []),
    ...(clients.length > 0 ? [named("client", clients)] : []),
  ];
  const sentences = [];
  // A fetch has no group if several share its client ID.
  const unsure = passed.filter((group) => !groups.includes(group));
  for (const [verb, kind, done] of endings)
    if (done.length > 0) sentences.push(`Fetched and ${verb} by ${named(kind, done)}.`);
  if (others.length > 0) sentences.push(`Fetched by ${others.join(" and ")}.`);
  if (unsure.length > 0) sentences.push(`${capital(named("group", unsure))} committed past it.`);
  return sentences.join(" ");
}
