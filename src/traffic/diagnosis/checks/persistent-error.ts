import { CLIENT_SETTINGS, type ClientSettingName } from "../advice/client-settings.ts";
import { setting } from "../advice/setting-text.ts";
import { type Description, groupsOf, type IncidentCheck } from "../finding.ts";
import type { SeenClient } from "../model/clients.ts";
import type { ClientFailure, Failed } from "../model/failures.ts";
import type { TrafficModel } from "../model/model.ts";
import { failurePicture } from "../picture.ts";
import { failureText, listed } from "../words.ts";
import { authFailed } from "./auth-failed.ts";
import { notAuthorized } from "./not-authorized.ts";
import { notEnoughReplicas } from "./not-enough-replicas.ts";
import { offsetReset } from "./offset-reset.ts";
import { producerFenced } from "./producer-fenced.ts";
import { rebalanceStorm } from "./rebalance-storm.ts";
import { unknownTopic } from "./unknown-topic.ts";

interface PersistentErrorFacts {
  failures: Failed;
  catalog: TrafficModel["catalog"];
}

/** An error persists if it lasts this long and hasn't ended. A cluster notices a dead broker within 9 s by default. */
const LASTING_SECONDS = 10;
/** One that has ended counts if requests would have timed out in that time, by the default of `request.timeout.ms`. */
const ENDED_SECONDS = 30;
/** Steps of the protocol, and answers that a tool may poll for. */
const HARMLESS =
  /^(?:MEMBER_ID_REQUIRED|REBALANCE_IN_PROGRESS|REPLICA_NOT_AVAILABLE|TOPIC_ALREADY_EXISTS|ELECTION_NOT_NEEDED)$/;
/** A producer recovers from these by itself, although it can't just retry. */
const SEQUENCE_ERRORS = /SEQUENCE_NUMBER|UNKNOWN_PRODUCER_ID/;

/** Makes the check for all errors that persist and that no other check explains. Its advice is the catalogue's. */
export function persistentError(others: readonly IncidentCheck[]): IncidentCheck<PersistentErrorFacts> {
  return {
    id: "persistent-error",
    causes: [unknownTopic, offsetReset, rebalanceStorm, producerFenced, authFailed, notAuthorized, notEnoughReplicas],
    find({ failures, catalog }) {
      const open = [...failures.all.values()].filter(
        ({ name }) => !HARMLESS.test(name) && !others.some(({ explains }) => explains?.test(name)),
      );
      const lasting = open.filter((failure) => persists(failure, catalog.findError(failure.name)?.retriable ?? true));
      return groupsOf(lasting, ({ name, api }) => `${name} ${api}`).map((own) => ({ failures: own, catalog }));
    },
    describe,
  };
}

function persists({ name, api, run, longestSeconds, responses }: ClientFailure, isRetriable: boolean): boolean {
  if (api === "Metadata" && name === "UNKNOWN_TOPIC_OR_PARTITION") return false;
  if (api === "ApiVersions" && name === "UNSUPPORTED_VERSION") return false;
  const isInRun = run !== undefined && run.count >= 3;
  const isLasting = isInRun && responses.last - run.start >= LASTING_SECONDS;
  if (isLasting || longestSeconds >= ENDED_SECONDS) return true;
  const isRepeated = responses.count >= 3 && responses.seconds >= 1;
  if (isRetriable || !isRepeated) return false;
  // Each rejected batch is lost, also if others get through.
  const losesRecords = api === "Produce" && !SEQUENCE_ERRORS.test(name);
  return isInRun || losesRecords;
}

function describe({ failures, catalog }: PersistentErrorFacts): Description {
  const [{ name, api, broker, client, responses }] = failures;
  const places = failures.flatMap(({ topic, group, transactionalId }) => topic ?? group ?? transactionalId ?? []);
  const clients = failures.map(({ client }) => client.name);
  const error = catalog.findError(name);
  const advice = error && catalog.errorsOf(api).find((own) => own.error === error);
  const fix =
    error?.about ||
    advice?.action ||
    (error
      ? `Run kwire errors ${error.code}.`
      : "Read the broker's log. It closes a connection if the client hasn't logged in, or if a request is malformed, too large or of an unknown version.");
  return {
    subjects: (places.length > 0 ? places : [broker]).concat(clients),
    affects:
      places.length > 0
        ? [...places, ...failures.flatMap(({ group, transactionalId }) => [group, transactionalId])]
        : clients,
    summary: `${api} keeps failing with ${name} ${places.length > 0 ? `for ${listed(places)}` : `at ${broker}`}`,
    details: [failureText(failures), advice?.cause.replaceAll("`", "")],
    fix: withOwnNames(fix, client),
    evidence: responses.evidence,
    page: error ? `errors/#${error.name}` : "troubleshoot/",
    picture: failurePicture(failures),
  };
}

/** The catalogue has Java's names for settings, in backticks. */
function withOwnNames(advice: string, client: SeenClient): string {
  return advice.replace(/`([^`]*)`/g, (_, code: string) =>
    Object.hasOwn(CLIENT_SETTINGS, code) ? setting(client, code as ClientSettingName) : code,
  );
}
