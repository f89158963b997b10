import { METADATA_TOPIC } from "./record-decoder.ts";

/** What the name of a file in a broker's log folder says about it. */
export interface LogName {
  /** Undefined if no broker writes a file with this name. */
  kind: (typeof KINDS)[number][1] | undefined;
  /** The name without its folder, and without an ending such as `.deleted`. */
  base: string;
  /** Whether it has such an ending. It then isn't part of the log any longer, or not yet. */
  isTransient: boolean;
  /** The name of its folder: `orders-0`. */
  partition: string;
  /** Undefined if the file isn't in the folder of a partition. */
  topic: string | undefined;
}

const KINDS = [
  [/^\d{20}(?:\.log|-\d{10}\.checkpoint)$|^bootstrap\.checkpoint$/, "segment"],
  [/\.(?:time|txn)?index$/, "index"],
  [/\.snapshot$/, "producers"],
  [/-checkpoint$/, "checkpoint"],
  [/^(?:meta\.properties|partition\.metadata|quorum-state)$/, "properties"],
] as const;

/** Reads the last two parts of a path. */
export function parseLogName(path: string): LogName {
  const [name = "", partition = ""] = path.split(/[/\\]/).reverse();
  const base = name.replace(/\.(?:deleted|cleaned|swap|part)$/, "");
  const topic = base.endsWith(".checkpoint")
    ? METADATA_TOPIC
    : /^(.+)-\d{1,10}(?:\.\w{32}-(?:delete|future|stray))?$/.exec(partition)?.[1];
  return {
    kind: KINDS.find(([pattern]) => pattern.test(base))?.[1],
    base,
    isTransient: base !== name,
    partition,
    topic,
  };
}
