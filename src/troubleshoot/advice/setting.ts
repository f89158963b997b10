/** A setting of one library, or of a broker. */
export interface Setting {
  name: string;
  /** A value that works, in the library's language. Without it and a `unit`, the advice is to remove the setting. */
  value?: string;
  /** Makes it an amount, whose value depends on the step. `duration` is Go's type: the numbers here are in ms. */
  unit?: "ms" | "duration" | "bytes" | "count";
  /** The default of an amount. `NO_LIMIT` if there is no limit by default. */
  default?: number;
  /** The highest amount that works without other changes. */
  highest?: number;
  /** The setting to use in a consumer, if the library has another one there. */
  inConsumer?: Setting;
  /** Where it must go, if the library ignores it elsewhere: `in each send()`. */
  place?: string;
  /** What the application must do for it to be safe, as a sentence. */
  condition?: string;
  /** Other settings that it needs. */
  requires?: readonly Requirement[];
  /** The name of a setting that needs the same amount. */
  alongWith?: string;
  /** The name of a setting that it must not exceed. */
  atMost?: string;
  /** The name of a setting that must not exceed it. */
  atLeast?: string;
  /** The name of a setting that it must stay below. */
  below?: string;
  /** The name of a setting that it must stay above. */
  above?: string;
  /** Whether requests have another setting's value where other libraries send this one. */
  isUnsent?: boolean;
}

/** A setting that another one needs. */
export interface Requirement extends Pick<Setting, "name" | "value"> {
  /** Whether lower values work too. */
  isMaximum?: boolean;
  /** Whether the library ignores the other setting without this one, instead of refusing it. */
  isSwitch?: boolean;
}

/** The default of an amount that isn't limited until you set it. */
export const NO_LIMIT: number = Number.POSITIVE_INFINITY;

/** Bytes in a mebibyte. */
export const MIB: number = 1024 * 1024;

/** The group protocols in which the broker has the session timeout, and not the client. */
export type BrokerSideProtocol = "consumer" | "share" | "streams";
