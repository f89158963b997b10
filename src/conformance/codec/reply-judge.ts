import type { StructValue } from "../../core/layout/index.ts";
import { counted } from "../../core/text/index.ts";
import type { Vector, VectorSample, VectorSet } from "../vectors/index.ts";
import type { CodecReply } from "./codec-adapter.ts";
import { findDifferences } from "./differences.ts";
import { ForeignValues } from "./foreign-value.ts";
import { type Deviation, stripIndexes } from "./result.ts";
import { hasChangedField, weighDifference } from "./weigh-difference.ts";

const SHOWN_ERROR_LENGTH = 300;
const SEVERITY: readonly Deviation["result"][] = ["fail", "note", "skipped"];

/** Judges the replies to the vectors of one set, the plain vector's first. */
export class ReplyJudge {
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
    if (vector.change !== "odd-bool" || worst?.result !== "fail") return worst;
    return {
      result: "note",
      symptom: vector.change,
      reason: "The codec doesn't read it as true. Kafka only writes 0 and 1.",
    };
  }

  #findWorst(vector: Vector, { value }: VectorSample, reply: CodecReply, isSameBytes: boolean): Deviation | undefined {
    if (value === undefined) return reply.error === undefined ? judgeAcceptance(vector, isSameBytes) : undefined;
    if (reply.error !== undefined && this.#set.schema === "ProduceRequest" && vector.fieldType?.kind === "records")
      return { result: "note", symptom: "no-records", reason: "The codec rejects that. A producer must send records." };
    if (reply.error !== undefined) {
      const error = reply.error.slice(0, SHOWN_ERROR_LENGTH);
      return { result: "fail", symptom: error.replace(/\d+/g, "N"), reason: `The codec rejects valid bytes: ${error}` };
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
      const reason = `The codec reads the bytes, but refuses to write them: ${reply.encodeError.slice(0, SHOWN_ERROR_LENGTH)}`;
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
    const deviations = this.#foreignValues
      .compare(vector, expected, value)
      .flatMap((difference) => weighDifference(this.#set, vector, difference, "value") ?? []);
    if (Object.keys(expected).length === 0) return deviations;
    const reason = "kwire can't find the field in the adapter's value. Give it Kafka's name.";
    const [path] = vector.change === "plain" ? this.#foreignValues.listMissing(expected) : [];
    if (hex === undefined && !this.#foreignValues.shows(this.#set.type === "records" ? "records.value" : vector.path))
      deviations.push({ result: "skipped", symptom: "not-shown", reason });
    else if (path)
      deviations.push({
        result: "note",
        symptom: "not-shown",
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
    const deviations = [...findDifferences(expected, value)].flatMap(
      (difference) => weighDifference(this.#set, vector, difference, "hex", this.#keptTags) ?? [],
    );
    if (end < bytes.length && vector.change !== "newer-version" && vector.change !== "partial-batch") {
      const reason = `The codec wrote ${counted(bytes.length - end, "byte")} after the end of the message.`;
      deviations.push({ result: "fail", symptom: "surplus", reason, written: { bytes, byteOffset: end } });
    }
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
