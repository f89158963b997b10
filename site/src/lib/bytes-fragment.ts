import { type Subject, shareFragment } from "../../../src/inspect/edit/index.ts";

/** Returns the part of a workbench link after the `#`, for bytes without locks or a selected field. */
export function toWorkbenchFragment(subject: Subject, bytes: Uint8Array): string {
  return shareFragment({ doc: { subject, bytes, locks: [] }, select: undefined });
}
