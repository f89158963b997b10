import { toHex } from "../../../core/wire/index.ts";
import { lengthBytes } from "../fixes.ts";
import type { Attempt } from "./attempt.ts";
import { type ByteChange, measureGrowth } from "./change.ts";
import { type MovedPart, RIGHT_ENCODER } from "./encoder.ts";
import { describeWays } from "./mistake-text.ts";
import type { RecordsField } from "./records-field.ts";
import { replayAttempt, type WrittenPart } from "./replay.ts";
import type { SearchTask } from "./search.ts";
import { findSimplest } from "./simplest.ts";
import { Skimmer } from "./skimmer.ts";
import { readTags } from "./tag-ways.ts";
import { readNothing, type Way } from "./way.ts";

const NO_BYTES = new Uint8Array(0);

/** Turns an attempt into the changes that correct its bytes. */
export class Corrector {
  readonly #bytes: Uint8Array;
  readonly #correctRecords: (field: RecordsField) => ByteChange[];
  /** The wrong ways in the tagged fields so far. */
  readonly #tagWays = new Set<Way>();
  /** What each way lacks. Its places share those bytes, because there can be many. */
  readonly #missingBytes = new Map<Way, Uint8Array>();

  constructor(bytes: Uint8Array, correctRecords: (field: RecordsField) => ByteChange[]) {
    this.#bytes = bytes;
    this.#correctRecords = correctRecords;
  }

  /** Returns the changes in order. */
  correct(task: SearchTask, attempt: Attempt): ByteChange[] {
    const written = replayAttempt(attempt, task.bytes);
    const texts = describeWays(attempt, task.parts);
    const movedValues = new Map(attempt.encoder.moves.flatMap((move) => this.#findMovedValues(move, written)));
    for (const { missing, extra } of attempt.encoder.moves.filter((move) => this.#losesValues(move, written)))
      for (const way of [missing, extra])
        texts.set(way, `${texts.get(way)} Its values differ, and the fix keeps only one.`);
    return written.flatMap((entry) => {
      const { way, at, take } = entry;
      const { kind, type } = way.part;
      const mistake = texts.get(way);
      if (kind === "tags" && take.count > 0) return this.#correctTags(task, entry, mistake);
      if (kind === "field" && type?.kind === "records" && take.count > 0)
        return this.#correctRecords({ type, at, start: take.contentStart, end: take.end, mistake });
      return {
        at,
        remove: take.contentStart - at,
        insert: movedValues.get(entry) ?? this.#correctPart(entry),
        mistake,
        isUnexplained: way.flaw?.kind === "extra" || way.flaw?.kind === "trailing",
      };
    });
  }

  #correctPart({ way, at, take }: WrittenPart): Uint8Array {
    if (!way.correct) return NO_BYTES;
    if (way.read !== readNothing) return way.correct(this.#bytes.subarray(at, take.contentStart), take.count);
    if (!this.#missingBytes.has(way)) this.#missingBytes.set(way, way.correct(NO_BYTES, 0));
    return this.#missingBytes.get(way)!;
  }

  /** A field that has moved into or out of an array has more or fewer values than places. */
  #findMovedValues({ missing, extra }: MovedPart, written: readonly WrittenPart[]): [WrittenPart, Uint8Array][] {
    const sources = written.filter(({ way }) => way === extra);
    const targets = written.filter(({ way }) => way === missing);
    if (!sources[0] || !targets[0]) return [];
    const comesEarly = sources[0].at <= targets[0].at;
    let index = 0;
    return targets.map((target) => {
      while (index + 1 < sources.length && sources[comesEarly ? index + 1 : index]!.at < target.at) index++;
      return [target, this.#bytes.slice(sources[index]!.at, sources[index]!.take.end)];
    });
  }

  #losesValues(move: MovedPart, written: readonly WrittenPart[]): boolean {
    if (move.missing.part.owner === move.extra.part.owner) return false;
    const kept = new Set(this.#findMovedValues(move, written).map(([, value]) => toHex(value)));
    const isLost = ({ way, at, take }: WrittenPart): boolean =>
      way === move.extra && !kept.has(toHex(this.#bytes.subarray(at, take.end)));
    return kept.size > 0 && written.some(isLost);
  }

  #correctTags(task: SearchTask, { way, at }: WrittenPart, mistake: string | undefined): ByteChange[] {
    const known = way.part.tagged!;
    return readTags(task.bytes, at, known, way.flaw)!.flatMap(({ tag, sizeAt, start, end }) => {
      const parts = known.get(tag);
      const changes = parts ? this.#correctValue({ ...task, parts, start, end }) : [];
      // A compact length is the number plus one.
      const insert = lengthBytes(1, end - start + measureGrowth(changes) - 1);
      return mistake || measureGrowth(changes) !== 0
        ? [{ at: sizeAt, remove: start - sizeAt, insert, mistake }, ...changes]
        : changes;
    });
  }

  #correctValue(task: SearchTask): ByteChange[] {
    const { bytes, budget, parts, start, end } = task;
    if (new Skimmer(bytes, RIGHT_ENCODER, budget).read(parts, start) === end) return [];
    const [attempt] = findSimplest({ ...task, knownWays: this.#tagWays }).attempts;
    return attempt ? this.correct(task, attempt) : [];
  }
}
