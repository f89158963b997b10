import type { Some } from "../../../../core/collections/index.ts";
import { hasTrait } from "../../../../core/error-traits/index.ts";
import { errorCodes } from "../../../../core/messages/index.ts";
import { METADATA_TOPIC } from "../../../../core/protocol/index.ts";
import { capital, listed, named } from "../../../../core/text/index.ts";
import { isFallback } from "../../../../traffic/analysis/index.ts";
import {
  CLIENT_SETTINGS,
  type ClientSettingName,
  type GroupProtocol,
  nameWithLimits,
  protocolsIn,
} from "../../../advice/index.ts";
import { CLOSED, type ClientFailure, type SeenClient } from "../../../ledger/index.ts";
import { causesOfError, likelyCauses } from "../../../situations/index.ts";
import type { Check } from "../../check.ts";
import { failurePicture } from "../../picture.ts";
import { failureText, messageText, theClient } from "../../words.ts";
import { EFFECTS, type Effect, effectOf } from "./error-effects.ts";
import { reasonOf } from "./reasons.ts";
import { isShareBreach } from "./share-breaches.ts";

const SEQUELS: Partial<Record<Effect, string>> = {
  loses: "These records weren't stored, and a retry can't help.",
  mayLose: "The broker may have stored these records despite the error. Most producers don't retry this error.",
  recurs: "Other requests worked in between.",
  ended: "The requests succeeded again later.",
  refused: "No later request of that kind got a response.",
};

/** A client gets an error, and doesn't recover from it. Without a known cause, the advice is the catalogue's. */
export const persistentError: Check<ClientFailure> = {
  id: "persistent-error",
  find: (ledger) =>
    [...ledger.failures.all.values()].filter((failure) => !isHarmless(failure) && !isShareBreach(failure, ledger)),
  // An expired login hits whichever request comes next.
  // The metadata log has other causes than a partition.
  keyOf: ({ name, api, topic, expiredSeconds }) =>
    expiredSeconds === undefined ? `${name} ${api} ${topic === METADATA_TOPIC}` : `${name} login`,
  describe(all, ledger) {
    const effect = EFFECTS.find((kind) => all.some((failure) => effectOf(failure, ledger) === kind));
    if (!effect) return undefined;
    const failures = all.filter((failure) => effectOf(failure, ledger) !== undefined) as Some<ClientFailure>;
    const failure = failures.find((own) => effectOf(own, ledger) === effect)!;
    const { code, name, api, broker, client, responses } = failure;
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
    const isOpen = (!reason || reason.isOpen) && !quote;
    const causes = situation && isOpen ? likelyCauses(situation, { ...client, protocols }) : [];
    const isCoordinatorDown = code === errorCodes.COORDINATOR_NOT_AVAILABLE;
    const isQuoted = quote && effect === "loses";
    const ownFix =
      reason?.fix ??
      (isQuoted ? "Change the records or the topic, so that the broker's error message no longer applies." : undefined);
    const stockFix = noteFor(api, error?.about) || advice?.action || `Run kwire errors ${code}.`;
    return {
      isNote: effect === "recurs" || effect === "ended" || effect === "refused",
      subjects: (places.length > 0 ? places : [broker]).concat(
        clients,
        name === CLOSED && effect === "stops" ? (failure.requestTopic ?? []) : [],
      ),
      affects:
        places.length > 0
          ? [...places, ...failures.flatMap(({ group, transactionalId }) => [group, transactionalId])]
          : clients,
      // A member joins again after each failed SyncGroup.
      leadsTo: api === "SyncGroup" && isCoordinatorDown ? ["rebalance-storm"] : [],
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
      fix: ownFix ?? withOwnNames(stockFix, client, protocols?.[0]),
      commands: reason?.commands ?? [],
      evidence: responses.evidence,
      situationId: reason?.situationId ?? situation?.id,
      picture: failurePicture(failures),
    };
  },
};

function isHarmless({ code, api }: ClientFailure): boolean {
  return hasTrait(code, "harmless") || isFallback(api, code);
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

/** The note on an error code also covers its use for telemetry, which says nothing about other requests. */
function noteFor(api: string, note = ""): string {
  return api.includes("Telemetry") ? note : note.replace(/ For telemetry, [^.]{1,200}\./g, "");
}

/** The catalogue has Java's names for settings, in backticks. */
function withOwnNames(advice: string, client: SeenClient, protocol: GroupProtocol | undefined): string {
  return advice.replace(/`([^`]*)`/g, (_, code: string) =>
    Object.hasOwn(CLIENT_SETTINGS, code)
      ? nameWithLimits(client, code as ClientSettingName, undefined, protocol)
      : code,
  );
}
