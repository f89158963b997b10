import { KwireError } from "../../../core/error/index.ts";
import type { TypeLayout } from "../../../core/layout/index.ts";
import { counted } from "../../../core/text/index.ts";
import type { UnsetField } from "../../../inspect/edit/index.ts";
import { effectOf, type Outgoing, requestName } from "../../../live/client/index.ts";
import { shellWord } from "../../io/shell-word.ts";
import { UNBROKEN } from "../../io/style.ts";

/** A request can have thousands of partitions. */
const MAX_FLAGS = 100;
const PLACEHOLDERS: Partial<Record<TypeLayout["kind"], string>> = {
  bool: "BOOLEAN",
  string: "TEXT",
  uuid: "UUID",
  bytes: "BASE64",
  records: "BASE64",
  struct: "JSON",
};

/**
 * Refuses a request that would have a value which nobody has chosen.
 * @param isNegotiated whether kwire has chosen the version, so that a topic's name can take the place of its ID
 * @throws KwireError `usage` with the flag for each missing field
 */
export function rejectUnsetFields(request: Outgoing, unset: readonly UnsetField[], isNegotiated: boolean): void {
  if (unset.length === 0) return;
  const isChange = effectOf(request) !== undefined;
  const missing = unset.filter(({ isOnlyForChanges }) => isChange || !isOnlyForChanges);
  if (missing.length === 0) return;
  const name = requestName(request);
  const lines = [
    ...missing.slice(0, MAX_FLAGS).map((field) => formatFlag(field, isNegotiated)),
    missing.length > MAX_FLAGS && `and ${missing.length - MAX_FLAGS} more`,
    missing.some(({ type }) => type.kind === "records") && "To write records as JSON, see: kwire send --help",
    `For the meaning of the fields, run: kwire show ${name} --request`,
  ];
  const reason = `not sent: ${name} lacks ${counted(missing.length, "value")} that kwire can't choose for you. Add:`;
  throw new KwireError(reason, { code: "usage", hint: lines.filter(Boolean).join("\n  ") });
}

function formatFlag({ path, namePath, type }: UnsetField, isNegotiated: boolean): string {
  const assignment = namePath && isNegotiated ? `${namePath}=TEXT` : `${path}=${PLACEHOLDERS[type.kind] ?? "NUMBER"}`;
  return `${UNBROKEN}--set ${path.includes("[") ? shellWord(assignment) : assignment}`;
}
