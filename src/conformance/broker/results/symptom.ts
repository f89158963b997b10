import { defaultCatalog } from "../../../core/catalog/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { counted } from "../../../core/text/index.ts";
import type { ReplyFault } from "../connections/exchange.ts";
import type { Body, Rows } from "../model/check.ts";
import { nameErrorKind } from "../model/error-names.ts";
import { isInvalidRequest } from "../model/plan.ts";
import { describeFact } from "./fact-texts.ts";
import {
  type CheckFailure,
  type CheckResult,
  CRASHED,
  HAS_SETTING,
  HAS_WAITED,
  isErrorRow,
  LISTS_API,
  MISSING_VERSIONS,
  nameError,
  nameField,
  OUTCOME,
  RESPONDED,
  SERVED,
  SILENT,
} from "./judge.ts";
import { showsLoss } from "./lost-data.ts";
import type { UseSymptom } from "./obstacle.ts";

/** What a broker's fault does, from the worst down. */
export const BROKER_HARMS = [
  "crash",
  "open-access",
  "unreadable",
  "refused",
  "wrong-data",
  "wrong-error",
  "invalid-request",
  // Only the uses have these.
  "missing-api",
  "unclear",
] as const;

/** One of {@link BROKER_HARMS}. */
export type BrokerHarm = (typeof BROKER_HARMS)[number];

/** What is wrong in a failed check, apart from names, times, versions and positions. */
export interface FailureSymptom {
  harm: BrokerHarm;
  /** Failures with the same key count as one cause. */
  key: string;
  /** Follows the name of the API: `returns CORRUPT_MESSAGE`. */
  text: string;
  /** The last part of a wrong field's path, or else `earlyResponse`, `lateResponse`, `fact` or a rule's ID. */
  field?: string;
  /** Whether it only says that a field differs, which may have nothing to do with the check's rule. */
  isPlainValue?: true;
  /** The names of both errors, if those differ. */
  errors?: { expected: string; got: string };
  /** Whether something that the broker has confirmed is gone, repeated or changed. */
  losesData?: boolean;
}

/** For these rules, a field is only how a check sees that something hasn't happened. */
const OMISSIONS: Readonly<Record<string, string>> = {
  "abort-after-timeout": "a transaction is still open after its timeout",
  "expire-session": "a silent member stays after its session timeout",
  "expire-rebalance": "a member stays after the rebalance timeout",
  "move-leader": "a reassignment hasn't finished",
  "auto-creation": "a missing topic doesn't get created",
};

/** The field of a symptom if a check only compares some fields of an entry, and the entry isn't there. */
export const MISSING_ENTRY = "entry";
/** The field of a symptom if a log has fewer offsets than records were written. */
export const SHORT_LOG = "short-log";
/** The key of a broker that serves one connection at a time. */
export const ONE_CONNECTION = "one connection";

const MISSING_RESPONSES = { closed: "closes the connection", silent: "gets no response" };

/** Any other error leaves it open whether something has happened. */
const ERRORS_OF_OMISSIONS: readonly (number | undefined)[] = [errorCodes.NONE, errorCodes.REBALANCE_IN_PROGRESS];

/** Describes a failed check. */
export function findSymptom({ api, failure, request }: CheckResult): FailureSymptom {
  const { setting } = failure!;
  if (setting) return { harm: "wrong-data", key: setting, text: `responds as Kafka does with \`${setting}\`` };
  const symptom = describeDifference(api ?? failure!.step.api, failure!, request?.body);
  // Bad bytes and contradictions have nothing to do with the request being invalid.
  const isReaction = !failure!.fault && !failure!.relation;
  return isInvalidRequest(failure!.step) && isReaction && symptom.harm !== "crash"
    ? { ...symptom, harm: "invalid-request" }
    : symptom;
}

/** Describes what has stopped a use, with the key that a check with the same fault has. */
export function findObstacleSymptom(api: string, symptom: UseSymptom): FailureSymptom {
  switch (symptom.kind) {
    case "missing-api":
      return createSymptom(api, "missing-api", "is missing");
    case "one-connection":
      return { ...createSymptom(api, "refused", "serves one connection at a time"), key: ONE_CONNECTION };
    case "crash": {
      const suspects = symptom.suspects.length > 0 ? `after ${symptom.suspects.join(" or ")}` : "during the uses";
      return { harm: "crash", key: "crash in uses", text: `stopped ${suspects}` };
    }
    case "unreachable":
      return { ...createSymptom(api, "wrong-data", "returns an address that doesn't work"), field: "port" };
    case "closed":
    case "silent":
      return createSymptom(api, "refused", MISSING_RESPONSES[symptom.kind]);
    case "unreadable":
      return describeFault(api, symptom.fault);
    case "error":
      return describeError(api, "", "NONE", symptom.error);
    case "value":
      return {
        ...createSymptom(api, "wrong-data", `returns the wrong \`${symptom.field}\``),
        field: symptom.field,
        losesData: symptom.losesData === true,
      };
  }
}

/** Describes a crash with one suspect. */
export function findCrashSymptom(api: string): FailureSymptom {
  return createSymptom(api, "crash", "was the last request before the broker stopped");
}

function createSymptom(api: string, harm: BrokerHarm, text: string): FailureSymptom {
  return { harm, key: `${api} ${text}`, text };
}

function describeFault(api: string, fault: ReplyFault["kind"], spareBytes?: Uint8Array): FailureSymptom {
  if (fault === "order") return { harm: "unreadable", key: "order", text: "gets the wrong correlation ID" };
  if (spareBytes)
    return {
      harm: "unreadable",
      key: `${api} spare`,
      text: `returns ${counted(spareBytes.length, "byte")} after its last field`,
    };
  return createSymptom(api, "unreadable", `returns ${fault === "layout" ? "bytes" : "records"} that don't decode`);
}

/** Whether a failure is about a number that is below Kafka's. */
export function isTooLow({ row = "", rows, kafka }: CheckFailure): boolean {
  return Number(rows[row]) < Number(kafka?.rows[row]);
}

function describeDifference(api: string, failure: CheckFailure, request: Body | undefined): FailureSymptom {
  const { rows, row = "", fault, relation, kafka, step, culprit } = failure;
  const outcome = rows[OUTCOME];
  const isAwaited = step.connection?.kind === "awaited";
  const ofApi = (harm: BrokerHarm, text: string): FailureSymptom => createSymptom(api, harm, text);
  if (failure.hasOtherSuspects)
    return { harm: "crash", key: "crash", text: "was among the last requests before the broker stopped" };
  if (outcome === CRASHED) return findCrashSymptom(api);
  if (row === SERVED) return ofApi("open-access", "is served without a valid login");
  if (failure.isUnwanted) return createSymptom("Produce", "unreadable", "responds to a request with acks=0");
  if (fault)
    return { ...describeFault(api, fault, failure.spareBytes), losesData: fault === "content" && api === "Fetch" };
  if (culprit) return createSymptom(culprit.api, "wrong-data", culprit.text);
  if (row === OUTCOME && outcome === RESPONDED)
    return ofApi("wrong-error", "leaves the connection open, where Kafka closes it");
  if (row === OUTCOME && outcome === SILENT && isAwaited)
    return { ...ofApi("wrong-data", "waits on after Kafka would respond"), field: "lateResponse" };
  if (row === OUTCOME) {
    const harm = (kafka?.rows[OUTCOME] ?? RESPONDED) === RESPONDED ? "refused" : "wrong-error";
    return ofApi(harm, MISSING_RESPONSES[outcome === SILENT ? "silent" : "closed"]);
  }
  if (!relation && !(row in rows))
    return { ...ofApi("wrong-data", "leaves out an entry that Kafka returns"), field: MISSING_ENTRY };
  const errorCode = defaultCatalog().findError(nameError(rows[row] ?? ""))?.code;
  const isStillMissing = step.rule === "auto-creation" && errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
  const isInconclusive = isErrorRow(row) && !ERRORS_OF_OMISSIONS.includes(errorCode) && !isStillMissing;
  const omission = failure.isOverdue && !isInconclusive && OMISSIONS[step.rule];
  if (omission) return { harm: "wrong-data", key: step.rule, text: `shows that ${omission}`, field: step.rule };
  if (isErrorRow(row) && kafka?.rows[row] && rows[row]) {
    const [expected, got] = [nameError(kafka.rows[row]), nameError(rows[row])];
    const symptom = describeError(api, step.rule, expected, got);
    const innerError = expected === "NONE" && findInnerError(kafka.rows, row);
    if (!innerError) return symptom;
    const text = `returns ${got} for all entries at once, where Kafka gives each ${innerError}`;
    return { ...symptom, harm: "wrong-error", text, errors: { expected: innerError, got } };
  }
  const field = nameField(row);
  const isPosition = ["records", "highWatermark", "lastStableOffset", "abortedTransactions"].includes(field);
  const hasFewerRecords = Object.keys(rows).some(
    (key) => key.endsWith(".records.length") && Number(rows[key]) < Number(kafka?.rows[key]),
  );
  if ((isAwaited && hasFewerRecords && isPosition) || (row === HAS_WAITED && rows[row] === "false"))
    return { ...ofApi("wrong-data", "responds without waiting for enough records"), field: "earlyResponse" };
  if (row === LISTS_API) return { ...ofApi("wrong-data", `doesn't list ${step.neededApi}`), field: step.rule };
  if (row === MISSING_VERSIONS) return { ...ofApi("wrong-data", `doesn't list ${rows[row]}`), field: step.rule };
  if (row === HAS_SETTING) return ofApi("refused", "leaves out a broker setting that tools need");
  if (row.startsWith("(")) {
    if (row === HAS_WAITED)
      return { ...ofApi("wrong-data", "waits where Kafka responds at once"), field: "lateResponse" };
    return { ...ofApi("wrong-data", describeFact(api, row)), field: "fact" };
  }
  if (field === "baseOffset" && step.rule === "store-once" && failure.surplusRecords! > 0)
    return { ...ofApi("wrong-data", "stores a repeated batch again"), field: step.rule, losesData: true };
  // The end of the log confirms that the offset isn't just misreported. But a missing marker isn't a lost record.
  const mayLackMarker = failure.earlierSteps.some(({ api: earlierApi }) => earlierApi.endsWith("Txn"));
  if (field === "baseOffset" && failure.surplusRecords! < 0 && isTooLow(failure) && !mayLackMarker)
    return {
      ...ofApi("wrong-data", "accepts more records than it gives offsets to"),
      field: SHORT_LOG,
      losesData: true,
    };
  const wrongValue = failure.isNull ? "null for" : "the wrong";
  const text = `returns ${row.endsWith(".length") ? "the wrong number of" : wrongValue} \`${field}\``;
  return {
    ...ofApi(relation?.isUnreadable ? "unreadable" : "wrong-data", text),
    field,
    isPlainValue: true,
    losesData: !relation?.isUnreadable && showsLoss(api, failure, request),
  };
}

/** Returns the error that all entries below an error code have, if they share one. */
function findInnerError(rows: Rows, outerRow: string): string | undefined {
  const path = outerRow.slice(0, outerRow.lastIndexOf(".") + 1);
  const innerRows = Object.keys(rows).filter((row) => row !== outerRow && row.startsWith(path) && isErrorRow(row));
  const names = new Set(innerRows.map((row) => nameError(rows[row]!)));
  return names.size === 1 && !names.has("NONE") ? [...names][0] : undefined;
}

function describeError(api: string, rule: string, expected: string, got: string): FailureSymptom {
  const errors = { expected, got };
  if (expected === "NONE") return { harm: "refused", key: `${api} ${got}`, text: `returns ${got}`, errors };
  if (got === "NONE")
    return {
      harm: "wrong-error",
      key: `${rule} ${nameErrorKind(expected)}`,
      text: `succeeds, where Kafka returns ${expected}`,
      errors,
    };
  return { harm: "wrong-error", key: got, text: `returns ${got} instead of ${expected}`, errors };
}
