import {
  CLIENT_SETTINGS,
  type ClientSettingName,
  type GroupProtocol,
  nameWithLimits,
  protocolsIn,
} from "../../../../causes/advice/index.ts";
import { hasTrait } from "../../../../causes/errors/index.ts";
import { causesOfError, likelyCauses } from "../../../../causes/situations/index.ts";
import type { Some } from "../../../../core/collections/index.ts";
import { errorCodes } from "../../../../core/messages/index.ts";
import { capital, listed, named } from "../../../../core/text/index.ts";
import { isFallback } from "../../../analysis/index.ts";
import { CLOSED, type ClientFailure, type Ledger, type SeenClient } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { mayBeStored } from "../../lookups.ts";
import { failurePicture } from "../../picture.ts";
import { failureText, messageText, theClient } from "../../words.ts";
import { isTooLarge, reasonOf } from "./reasons.ts";

/** What an error does to its client, the worst first. */
const EFFECTS = ["loses", "mayLose", "lasts", "stops", "recurs", "ended"] as const;
type Effect = (typeof EFFECTS)[number];

const SEQUELS: Partial<Record<Effect, string>> = {
  loses: "These records weren't stored, and a retry can't help.",
  mayLose: "The broker may have stored these records or not. Most producers don't retry this error.",
  recurs: "The client recovered each time.",
  ended: "Then the requests worked again.",
};

/** An error persists if it lasts this long and hasn't ended. A cluster notices a dead broker within 9 s by default. */
const LASTING_SECONDS = 10;
/** One that has ended counts if requests would have timed out in that time, by the default of `request.timeout.ms`. */
const ENDED_SECONDS = 30;
/** A client that has recovered is back at work by then. */
const RECOVERY_SECONDS = 5;
const MIN_RUNS = 4;
/** Without these, a client can't write or read. A tool can do without the answer to any other request. */
const NEEDED =
  /^(?:Produce|(?:Share)?Fetch|Metadata|FindCoordinator|(?:Join|Sync)Group|InitProducerId|ListOffsets)$|Heartbeat$|OffsetCommit$|Txn$/;

/** A client gets an error, and doesn't recover from it. Without a known cause, the advice is the catalogue's. */
export const persistentError: Check<ClientFailure> = {
  id: "persistent-error",
  find: ({ failures }) => [...failures.all.values()].filter((failure) => !isHarmless(failure)),
  // An expired login hits whichever request comes next.
  keyOf: ({ name, api, expiredSeconds }) => `${name} ${expiredSeconds === undefined ? api : "login"}`,
  describe(all, ledger) {
    const effect = EFFECTS.find((kind) => all.some((failure) => effectOf(failure, ledger) === kind));
    if (!effect) return undefined;
    const failures = all.filter((failure) => effectOf(failure, ledger) !== undefined) as Some<ClientFailure>;
    const failure = failures.find((own) => effectOf(own, ledger) === effect)!;
    const { name, api, broker, client, responses } = failure;
    const places = failures.flatMap(({ topic, group, transactionalId }) => topic ?? group ?? transactionalId ?? []);
    const clients = failures.map((own) => own.client.name);
    const error = ledger.catalog.findError(name);
    const advice = error && ledger.catalog.errorsOf(api).find((own) => own.error === error);
    const where = places.length > 0 ? `for ${placesText(failures)}` : `at ${broker}`;
    const quote = messageText(failures);
    const reason = reasonOf(failure, ledger);
    const situation = causesOfError(name);
    const protocols = protocolsIn(`${api} ${name}`);
    // Without evidence for one cause, the reader gets those that `explain` lists for this error.
    const causes = situation && !reason && !quote ? likelyCauses(situation, { ...client, protocols }) : [];
    const ownFix =
      quote && effect === "loses"
        ? "Change the records or the topic, so that the broker's message no longer applies."
        : reason?.fix;
    return {
      isNote: effect === "recurs" || effect === "ended",
      subjects: (places.length > 0 ? places : [broker]).concat(clients),
      affects:
        places.length > 0
          ? [...places, ...failures.flatMap(({ group, transactionalId }) => [group, transactionalId])]
          : clients,
      dependsOn: places.length > 0 ? [] : [broker],
      during: [responses.first, effect === "stops" ? ledger.end : responses.last],
      summary:
        effect === "stops"
          ? `${capital(theClient(client))} stopped after ${api} failed with ${name} ${where}`
          : `${api} ${responses.count === 1 || effect === "ended" ? "failed" : "keeps failing"} with ${name} ${where}`,
      details: [
        failureText(failures),
        quote,
        // The catalogue's text is the last resort.
        reason?.text ?? (quote ? undefined : advice?.cause.replaceAll("`", "")),
        causes.length > 0 ? `Likely causes: ${causes.join(" ").replaceAll("`", "")}` : undefined,
        SEQUELS[effect],
      ],
      fix: ownFix ?? withOwnNames(error?.about || advice?.action || fixOf(failure), client, protocols?.[0]),
      evidence: responses.evidence,
      situationId: situation?.id,
      picture: failurePicture(failures),
    };
  },
};

function isHarmless({ code, api }: ClientFailure): boolean {
  return hasTrait(code, "harmless") || isFallback(api, code);
}

function effectOf(failure: ClientFailure, ledger: Ledger): Effect | undefined {
  const { catalog, end, brokers } = ledger;
  const { code, name, api, client, run, runs, longestSeconds, responses, isWhole } = failure;
  // A topic that exists by now was created on first use.
  if (api === "Metadata" && code === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) return undefined;
  if (failsRecords(failure, ledger)) return mayBeStored(failure, ledger) ? "mayLose" : "loses";
  // A broker that restarts gets this until its old session ends, and tries again.
  const isEarlyRestart = code === errorCodes.DUPLICATE_BROKER_REGISTRATION;
  const isRetriable = name === CLOSED || isEarlyRestart || (catalog.findError(name)?.retriable ?? true);
  const isInRun = run !== undefined && run.count >= 3;
  if ((isInRun && responses.last - run.start >= LASTING_SECONDS) || longestSeconds >= ENDED_SECONDS) return "lasts";
  if (!isRetriable && isInRun && responses.seconds >= 1) return "lasts";
  // The client may have gone on at a broker that isn't in the capture, unless the error is final.
  const isWatched = end - responses.last >= RECOVERY_SECONDS && !client.hasGaps && brokers.all.has(failure.broker);
  // The last commit of a consumer that closes fails if the group has just rebalanced.
  const isLateCommit = api.endsWith("Commit") && hasTrait(code, "memberOutdated");
  const isFinal = !isRetriable && isWhole && NEEDED.test(api) && !isLateCommit;
  if (isFinal && run && isWatched && client.lastWork < run.start + 1) return "stops";
  if (hasTrait(code, "passing")) return undefined;
  const hasExpired = name === CLOSED && failure.expiredSeconds !== undefined;
  if (hasExpired || (runs >= MIN_RUNS && responses.seconds >= LASTING_SECONDS)) return "recurs";
  return longestSeconds >= LASTING_SECONDS ? "ended" : undefined;
}

/** The producer gives up each such batch, also if others get through. In a transaction, the application writes it again. */
function failsRecords(failure: ClientFailure, { catalog }: Ledger): boolean {
  const { code, name, api, isWhole, transactionalId } = failure;
  const isFinal = isWhole && catalog.findError(name)?.retriable === false && !hasTrait(code, "badSequence");
  return (isFinal || isTooLarge(failure)) && api === "Produce" && transactionalId === undefined;
}

function placesText(failures: readonly ClientFailure[]): string {
  const topics = failures.flatMap(({ topic }) => topic ?? []);
  const groups = failures.flatMap(({ topic, group }) => (topic === undefined && group) || []);
  const ids = failures.flatMap(
    ({ topic, group, transactionalId }) => ((topic ?? group) === undefined && transactionalId) || [],
  );
  const kinds = Object.entries({ topic: topics, group: groups, "transactional ID": ids });
  return listed(kinds.flatMap(([kind, names]) => (names.length > 0 ? named(kind, names) : [])));
}

function fixOf({ code, name }: ClientFailure): string {
  if (name !== CLOSED) return `Run kwire errors ${code}.`;
  return "Read the broker's log. It closes a connection if the client hasn't logged in, or if a request is malformed, too large or of an unknown version. A proxy may close it too.";
}

/** The catalogue has Java's names for settings, in backticks. */
function withOwnNames(advice: string, client: SeenClient, protocol: GroupProtocol | undefined): string {
  return advice.replace(/`([^`]*)`/g, (_, code: string) =>
    Object.hasOwn(CLIENT_SETTINGS, code)
      ? nameWithLimits(client, code as ClientSettingName, undefined, protocol)
      : code,
  );
}
