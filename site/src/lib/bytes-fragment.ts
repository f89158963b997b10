import { type Subject, shareFragment } from "kafka-wire/internal/edit";

/** Returns the part of a workbench link after the `#`, for bytes without locks or a selected field. */
export function toWorkbenchFragment(subject: Subject, bytes: Uint8Array): string {
  return shareFragment({ doc: { subject, bytes, locks: [] }, select: undefined });
}
