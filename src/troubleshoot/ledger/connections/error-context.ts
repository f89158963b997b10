import type { Catalog } from "../../../core/catalog/index.ts";
import { presentFields } from "../../../core/layout/index.ts";
import { bodiesOf, type Exchange, hasSecret } from "../../../traffic/dissect/index.ts";

interface ErrorEntry {
  errorCode?: number;
  errorMessage?: string | null;
  recordErrors?: { batchIndexErrorMessage: string | null }[];
}

const MAX_MESSAGE = 300;

/** Returns the transactional ID that a request is about. Its field has several names, but one entity type. */
export function transactionalIdIn(exchange: Exchange): string | undefined {
  const { layout, value } = exchange.sent;
  if (!layout || exchange.flaws.length > 0) return undefined;
  const search = bodiesOf(exchange, "FindCoordinator").request;
  if (search?.keyType === 1) return search.key ?? search.coordinatorKeys?.[0];
  const field = presentFields(layout.struct).find(({ schema }) => schema.entityType === "transactionalId");
  const id = field && value[field.key];
  return typeof id === "string" && id !== "" ? id : undefined;
}

/** Returns the broker's first message for each error code. It is empty if a message could quote a secret of the request. */
export function messagesIn(catalog: Catalog, { sent, received, flaws }: Exchange): Map<number, string> {
  const messages = new Map<number, string>();
  if (received && flaws.length === 0) collect(received.value, messages);
  if (messages.size > 0 && hasSecret(catalog, sent)) messages.clear();
  return messages;
}

function collect(value: object, messages: Map<number, string>): void {
  const { errorCode, errorMessage, recordErrors } = value as ErrorEntry;
  // If records are invalid, the batch's message only lists theirs.
  const message = recordErrors?.[0]?.batchIndexErrorMessage ?? errorMessage;
  // A slice would keep the whole string in memory.
  if (errorCode && message && !messages.has(errorCode))
    messages.set(errorCode, [...message.slice(0, MAX_MESSAGE)].join(""));
  for (const list of Object.values(value))
    if (Array.isArray(list) && typeof list[0] === "object") for (const entry of list) collect(entry, messages);
}
