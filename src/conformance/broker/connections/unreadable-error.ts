import { KwireError } from "../../../core/error/index.ts";
import type { MalformedBytes } from "../../../inspect/malformed/index.ts";
import type { MistakeEvidence } from "../../shared/index.ts";

/** kwire can't read a response that it needs for the run itself. */
export class UnreadableError extends KwireError implements MistakeEvidence {
  readonly malformed: MalformedBytes | undefined;
  mistakes: MistakeEvidence["mistakes"];

  constructor(reason: string, location: string, malformed: MalformedBytes | undefined) {
    super(reason, { code: "malformed", location });
    this.malformed = malformed;
  }
}
