import { hasOwnSize } from "../../core/protocol/index.ts";
import { BATCH } from "../../core/records/index.ts";
import { amountOf } from "../../core/text/index.ts";
import { type Verdict, verdictOf } from "../explanation/index.ts";
import { findFraming } from "./compare-framings.ts";
import { hasRequestHeader } from "./framing.ts";

/** A higher offset is an address in memory. */
const MAX_OFFSET = 1 << 20;
/** A shorter dump can start with its own size by chance. */
const MIN_SIZE = 10;

/**
 * Replaces the verdicts on a dump that doesn't start at offset 0, unless its bytes show that a message starts there.
 * That happens in the dump of a packet, a stream or a file.
 */
export function checkFirstOffset(verdicts: readonly Verdict[], dump: Uint8Array, firstOffset = 0): readonly Verdict[] {
  if (firstOffset === 0 || firstOffset > MAX_OFFSET || showsStart(verdicts[0]!, dump)) return verdicts;
  const fault = `The first ${amountOf(firstOffset, "byte")} ${firstOffset === 1 ? "is" : "are"} missing: the dump starts at offset 0x${firstOffset.toString(16)}.`;
  const advice =
    "Paste the dump from offset 0. If the message does start here, choose its framing. The command has --frame, --no-size-prefix and --body for that.";
  return [{ ...verdictOf("message", "likely", "Part of a message", [], [advice]), faults: [fault] }];
}

function showsStart(verdict: Verdict, dump: Uint8Array): boolean {
  const { kind, certainty, faults, decoded } = verdict;
  if (faults.length === 0) return certainty !== "unknown";
  if (!decoded || decoded.bytes.length < MIN_SIZE) return false;
  const startsWithBatch = decoded.bytes.length === dump.length && dump[BATCH.magic.at] === 2;
  if (kind === "records") return startsWithBatch && Number(decoded.root.value) > 0;
  return (
    hasOwnSize(decoded.bytes) ||
    (findFraming(verdict) === "frame" && hasRequestHeader(verdict) && certainty === "certain")
  );
}
