import { errorCodes } from "../../core/messages/index.ts";
import type { AnyRequest, OfferedApi } from "./bodies.ts";
import type { NodeCall, RefusedField } from "./call.ts";

type Limits = { [Api in OfferedApi]?: (request: AnyRequest<Api>) => RefusedField | false };

const DEFAULTS = {
  "group.min.session.timeout.ms": 6000,
  "group.max.session.timeout.ms": 1_800_000,
  "transaction.max.timeout.ms": 900_000,
};
const DEFAULT_ASSIGNORS = ["uniform", "range"];

/** Each rule in the catalogue names its source. */
const LIMITS: Limits = {
  JoinGroup({ sessionTimeoutMs }) {
    const isShort = sessionTimeoutMs < DEFAULTS["group.min.session.timeout.ms"];
    if (!isShort && sessionTimeoutMs <= DEFAULTS["group.max.session.timeout.ms"]) return false;
    const setting = isShort ? "group.min.session.timeout.ms" : "group.max.session.timeout.ms";
    const fact = describeTimeout("sessionTimeoutMs", sessionTimeoutMs, setting);
    return { ruleId: "session-timeout-range", fact, errorCode: errorCodes.INVALID_SESSION_TIMEOUT };
  },

  InitProducerId({ transactionalId, transactionTimeoutMs }) {
    if (transactionalId === null || transactionTimeoutMs <= DEFAULTS["transaction.max.timeout.ms"]) return false;
    const fact = describeTimeout("transactionTimeoutMs", transactionTimeoutMs, "transaction.max.timeout.ms");
    return { ruleId: "transaction-timeout-range", fact, errorCode: errorCodes.INVALID_TRANSACTION_TIMEOUT };
  },

  ConsumerGroupHeartbeat({ serverAssignor }) {
    if (serverAssignor === null || DEFAULT_ASSIGNORS.includes(serverAssignor)) return false;
    const fact = '`serverAssignor` isn\'t "uniform" or "range". The broker\'s group.consumer.assignors must have it';
    return { ruleId: "server-assignor", fact, errorCode: errorCodes.UNSUPPORTED_ASSIGNOR };
  },
};

/** Finds a field that Kafka refuses with its default settings, but that a broker can allow. */
export function findExceededLimit(call: NodeCall): RefusedField | undefined {
  return LIMITS[call.api as OfferedApi]?.(call.decoded!.body as never) || undefined;
}

function describeTimeout(field: string, valueMs: number, setting: keyof typeof DEFAULTS): string {
  return `\`${field}\` is ${valueMs}. The broker's ${setting} must allow that, and is ${DEFAULTS[setting]} by default`;
}
