/** What a probe knows about a response, and its recording wouldn't show. */
export interface ProbeNote {
  /** Whether the connection has TLS or a login. */
  isSecured?: boolean | undefined;
  recordForms?: RecordForms | undefined;
}

/** What the records around a group's committed offset look like, without their content. */
export interface RecordForms {
  topic: string;
  partition: number;
  /** The committed offset. */
  offset: number;
  /** From there on, the first offset that can have a record for a read_committed consumer. */
  next: number;
  /** That record's timestamp, in seconds since 1970. */
  timestamp?: number | undefined;
  /** If all records before it have one form, that form and the first later record with another one. */
  odd?: OddRecord | undefined;
}

interface OddRecord {
  offset: number;
  form: string;
  usual: string;
  usualCount: number;
  /** Whether healthy topics have such changes: a tombstone, a new schema, a large value. */
  mayBeNormal?: boolean;
}

const MAX_FORM = 200;

/** Returns the valid parts of a note from a file. */
export function checkedProbeNote({ isSecured, recordForms }: ProbeNote): ProbeNote {
  return { isSecured: isSecured === true, recordForms: recordForms && isValid(recordForms) ? recordForms : undefined };
}

function isValid({ topic, partition, offset, next, timestamp = 0, odd }: RecordForms): boolean {
  const isForm = (form: unknown): boolean => typeof form === "string" && form.length <= MAX_FORM;
  const numbers = [partition, offset, next, timestamp, ...(odd ? [odd.offset, odd.usualCount] : [])];
  return typeof topic === "string" && numbers.every(Number.isFinite) && (!odd || [odd.form, odd.usual].every(isForm));
}
