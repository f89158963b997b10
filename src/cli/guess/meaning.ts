import type { KnownName } from "../../core/names/index.ts";
import type { FieldName, PageSubject } from "../../inspect/specification/index.ts";

/** One thing that a name can mean. */
export interface Meaning extends KnownName {
  /** The arguments of the command that shows it. */
  command: readonly string[];
  /** Writes its text. Missing if its command has a page for it. */
  render?: () => string;
  /** Set for an API or a message. */
  subject?: PageSubject;
  /** The release that added an error. */
  since?: string | undefined;
  field?: FieldName;
}
