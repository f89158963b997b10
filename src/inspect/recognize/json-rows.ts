import type { JsonObject } from "../../core/codec/index.ts";
import { type Verdict, verdictOf } from "../explanation/index.ts";

/** The rows of kwire's tables: some of their keys, what they are, and the command that shows their bytes. */
const ROWS: readonly (readonly [keys: string, title: string, command: string])[] = [
  ["number apiName requestBytes", "Exchange from kwire capture or kwire tap", "kwire capture FILE --tree NUMBER"],
  ["file position baseOffset", "Batch from kwire log", "kwire log FILE --tree OFFSET"],
  ["offset timestamp sequence headers", "Record from kwire log or kwire capture", "kwire log FILE --tree OFFSET"],
  ["json remaining canonical", "Line from kwire decode --lines", "kwire decode NAME VERSION --body FILE"],
];

/** Says what a row of `--ndjson` or `--lines` is. Undefined for other JSON. */
export function findRowVerdict(json: JsonObject): Verdict | undefined {
  const [, title, command] = ROWS.find(([keys]) => keys.split(" ").every((key) => key in json)) ?? [];
  if (title === undefined) return undefined;
  const why = "This JSON is a row of a table, and doesn't have the original bytes.";
  return {
    ...verdictOf("foreign", "certain", title, [why], [`To see the bytes, run: ${command}`]),
    identity: "table-row",
  };
}
