import type { StructValue } from "../../core/layout/index.ts";
import { counted } from "../../core/text/index.ts";
import { readRecordsValue, type Vector, type VectorSample, type VectorSet } from "../vectors/index.ts";
import type { CodecReply } from "./codec-adapter.ts";
import { findDifferences, markSwaps, type ValueDifference } from "./differences.ts";
import { ForeignValues, isDamagedText } from "./foreign-value.ts";
import { DAMAGED_TEXT, type Deviation, stripIndexes } from "./result.ts";
import { hasChangedField, weighDifference } from "./weigh-difference.ts";

const SHOWN_ERROR_LENGTH = 300;
const SEVERITY: readonly Deviation["result"][] = ["fail", "note", "skipped"];
/** A codec that gets these wrong only gets this note. */
const TOLERATED: Partial<Record<Vector["change"], string>> = {
  "odd-bool": "The codec doesn't read it as true. Kafka only writes 0 and 1.",
  "real-fallback": "The codec doesn't fall back to v0, so the client that uses it must.",
};

/** Judges the replies to the vectors of one set, the plain vector's first. */
export class ReplyJudge {
  /** The first value of the plain vector that the codec may not have reached, if nothing shows that it has. */
  unreadPath: string | undefined;
  readonly #set: VectorSet;
  readonly #foreignValues = new ForeignValues();
  /** The fields with a note in the plain vector. The other vectors don't repeat it. */
  readonly #noted = new Set<string>();
  /** A codec may ignore a tagged field, but not lose only some of its values. */
  readonly #keptTags: string[] = [];

  constructor(set: VectorSet) {
    this.#set = set;
  }

  /** Returns the worst deviation, or undefined if the vector passes. */
  judge(vector: Vector, sample: VectorSample, reply: CodecReply, isSameBytes: boolean): Deviation | undefined {
    const worst = this.#findWorst(vector, sample, reply, isSameBytes);
    const reason = TOLERATED[vector.change];
    return reason && worst?.result === "fail" ? { result: "note", symptom: vector.change, reason } : worst;
  }

  #findWorst(vector: Vector, { value }: VectorSample, reply: CodecReply, isSameBytes: boolean): Deviation | undefined {
    if (value === undefined) return reply.error === undefined ? judgeAcceptance(vector, isSameBytes) : undefined;
    if (reply.error !== undefined && this.#set.schema === "ProduceRequest" && vector.fieldType?.kind === "records")
      return { result: "note", symptom: "no-records", reason: "The codec rejects that. A producer must send records." };
    if (reply.error !== undefined) {
      const error = reply.error.slice(0, SHOWN_ERROR_LENGTH);
      const reason = `The codec rejects ${reply.needsValue ? "a valid value" : "valid bytes"}: ${error}`;
      return { result: "fail", symptom: error.replace(/\d+/g, "N"), reason };
    }
    if (
      vector.change === "tagged" &&
      reply.hex !== undefined &&
      hasChangedField(this.#set, vector, this.#set.read(Buffer.from(reply.hex, "hex")).value)
    )
      this.#keptTags.push(stripIndexes(vector.path));
    const deviations = [
      ...(reply.value === undefined ? [] : this.#judgeValue(vector, value, reply)),
      ...(reply.hex === undefined || isSameBytes ? [] : this.#judgeBytes(vector, value, Buffer.from(reply.hex, "hex"))),
    ].filter(
      ({ result, path = "" }) => result !== "note" || path === vector.path || !this.#noted.has(stripIndexes(path)),
    );
    if (reply.encodeError !== undefined) {
      const refusal = reply.needsValue ? "refuses to write the value" : "reads the bytes, but refuses to write them";
      const reason = `The codec ${refusal}: ${reply.encodeError.slice(0, SHOWN_ERROR_LENGTH)}`;
      deviations.push({
        result: reply.value === undefined ? "skipped" : "note",
        symptom: reason.replace(/\d+/g, "N"),
        reason,
      });
    }
    if (vector.change === "plain") for (const { path = "" } of deviations) this.#noted.add(stripIndexes(path));
    return deviations.sort((a, b) => SEVERITY.indexOf(a.result) - SEVERITY.indexOf(b.result))[0];
  }

  #judgeValue(vector: Vector, expected: StructValue, { value, hex }: CodecReply): Deviation[] {
    const deviations = markSwaps(this.#foreignValues.compare(vector, expected, value)).flatMap((difference) =>
      isDamagedText(difference.actual, difference.expected)
        ? judgeDamagedText(difference.path, hex !== undefined)
        : (weighDifference(this.#set, vector, difference, "value") ?? []),
    );
    if (Object.keys(expected).every((key) => key === "unknownTaggedFields")) return deviations;
    const reason = "kwire can't find the field in the adapter's value. Give it Kafka's name.";
    const [path] = vector.change === "plain" ? this.#foreignValues.listMissing(expected) : [];
    // A round trip shows that the codec has read the values that its adapter leaves out.
    if (path && hex === undefined && this.#set.type !== "records")
      this.unreadPath = this.#foreignValues.findUnreadEnd(expected);
    if (hex === undefined && !this.#foreignValues.shows(this.#set.type === "records" ? "records.value" : vector.path))
      deviations.push({ result: "skipped", symptom: "not-shown", reason });
    else if (path)
      deviations.push({
        result: "note",
        symptom: `not-shown ${this.#set.schema} ${stripIndexes(path)}`,
        reason: "kwire can't find this value. The codec dropped, converted or misread it.",
        path,
      });
    return deviations;
  }

  #judgeBytes(vector: Vector, expected: StructValue, bytes: Uint8Array): Deviation[] {
    const { value, end, error } = this.#set.read(bytes);
    if (error) {
      const written = { bytes, byteOffset: error.byteOffset ?? end };
      const reason = `Kafka can't read what the codec wrote: ${error.reason}.`;
      return [{ result: "fail", symptom: "unreadable", reason, path: error.path, written }];
    }
    const hasSurplus = end < bytes.length && vector.change !== "newer-version" && vector.change !== "partial-batch";
    // If bytes are left, the values before them may be misread.
    const deviations = hasSurplus
      ? [judgeSurplus(bytes, end)]
      : markSwaps([...findDifferences(expected, value)]).flatMap((difference) => {
          const deviation = weighDifference(this.#set, vector, difference, "hex", this.#keptTags);
          if (deviation?.result !== "fail" || !hasBrokenBatch(difference)) return deviation ?? [];
          return { ...deviation, written: { bytes, byteOffset: this.#set.locate(bytes, difference.path) ?? 0 } };
        });
    const byteOffset = ["all-tags", "unknown-tag"].includes(vector.change)
      ? this.#set.locateUnorderedTag?.(bytes)
      : undefined;
    if (byteOffset !== undefined) {
      const reason = "The codec wrote a tag that is lower than the one before it.";
      deviations.unshift({ result: "fail", symptom: "tag-order", reason, written: { bytes, byteOffset } });
    }
    return deviations;
  }
}

function judgeSurplus(bytes: Uint8Array, end: number): Deviation {
  const reason = `The codec wrote ${counted(bytes.length - end, "byte")} after the end of the message.`;
  return { result: "fail", symptom: "surplus", reason, written: { bytes, byteOffset: end } };
}

function hasBrokenBatch({ path, actual }: ValueDifference): boolean {
  if (!path.endsWith(".records") || !(actual instanceof Uint8Array)) return false;
  const { error, end } = readRecordsValue(actual);
  return error !== undefined || end < actual.length;
}

/** With a round trip, the written bytes show whether the codec has lost anything, or only the adapter. */
function judgeDamagedText(path: string, hasRoundTrip: boolean): Deviation {
  const reason =
    "The value has U+FFFD in place of bytes that aren't UTF-8. Keep them as bytes, and print them as hex or base64.";
  return { result: hasRoundTrip ? "note" : "fail", symptom: DAMAGED_TEXT, reason, path };
}

/** A reader may be more lenient than Kafka's. But no encoder may write half a message. */
function judgeAcceptance({ change }: Vector, isSameBytes: boolean): Deviation {
  if (isSameBytes && (change === "invalid-truncated" || change === "invalid-count"))
    return {
      result: "fail",
      symptom: "echo",
      reason: "The adapter returned the truncated bytes unchanged. Does it decode them?",
    };
  return { result: "note", symptom: change, reason: "The codec accepts bytes that Kafka rejects." };
}
