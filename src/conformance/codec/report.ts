import type { Catalog } from "../../core/catalog/index.ts";
import { getRule } from "../../core/rules/index.ts";
import { toHex } from "../../core/wire/index.ts";
import type { Reading } from "../../inspect/explanation/index.ts";
import {
  type AdapterOptions,
  AdapterReport,
  addMistakes,
  compilePatterns,
  LEFT_OUT,
  selectChecks,
  splitPatterns,
} from "../shared/index.ts";
import { formatVectorLines, type Vector, type VectorSet } from "../vectors/index.ts";
import { type CodecCause, findCauses } from "./describe-causes.ts";
import type { CodecResult } from "./result.ts";
import { runCodecChecks } from "./run-vectors.ts";

/** The results of a codec. */
export class CodecReport extends AdapterReport<CodecResult & { isIntended: boolean }> {
  readonly allChecks: readonly Vector[];
  readonly #catalog: Catalog;
  readonly #sets: readonly VectorSet[];
  readonly #flags: readonly string[];

  /** @param catalogFlags the flags that chose the schemas of the sets */
  constructor(options: AdapterOptions, catalog: Catalog, sets: readonly VectorSet[], catalogFlags: readonly string[]) {
    super(options);
    this.allChecks = sets.flatMap(({ vectors }) => vectors);
    this.#catalog = catalog;
    this.#sets = sets;
    this.#flags = catalogFlags;
  }

  /** Groups the failures and notes. */
  findCauses(): CodecCause[] {
    return findCauses(this.checks, (id) => this.formatRepeat("codec", id, this.#flags, this.options.command));
  }

  /** Selects vectors. None runs without the plain one of its set. */
  select(): { wanted: Set<Vector>; skipped: Set<Vector> } {
    const selected = selectChecks(this.allChecks, this.options);
    const [wanted, skipped] = [new Set(selected.wanted), new Set(selected.skipped)];
    const isSkipped = compilePatterns(splitPatterns(this.options.skip));
    for (const { vectors } of this.#sets)
      if (isSkipped(vectors[0]!.id)) for (const vector of vectors) if (wanted.delete(vector)) skipped.add(vector);
    return { wanted, skipped };
  }

  override async run(signal: AbortSignal): Promise<void> {
    try {
      await super.run(signal);
    } finally {
      if (!signal.aborted && this.checks.some(({ malformed }) => malformed))
        await addMistakes(this.#catalog, this.findCauses().map(addIntendedBytes));
    }
  }

  protected async runAdapter(signal: AbortSignal): Promise<void> {
    const { command, timeoutMs, jobs = 1, save } = this.options;
    const { wanted, skipped } = this.select();
    const isWanted = (vector: Vector): boolean => wanted.has(vector);
    const onResult = (result: CodecResult): void =>
      this.add({ isIntended: followsFailure(result), malformed: findMalformed(result), ...result }, wanted.size);
    await runCodecChecks(this.#sets, { command, timeoutMs, jobs, signal, isWanted, onResult });
    const deviation = { ...LEFT_OUT, symptom: "left-out" };
    for (const set of this.#sets)
      for (const vector of set.vectors)
        if (skipped.has(vector)) this.add({ id: vector.id, set, vector, size: 0, deviation, ...LEFT_OUT });
    const failed = this.checks.filter(({ result }) => result === "fail");
    save?.("failed.jsonl", failed.map(({ set, vector }) => formatVectorLines({ ...set, vectors: [vector] })).join(""));
  }

  protected listDetails(): object {
    const causes = this.findCauses();
    const causeIds = new Map(causes.flatMap(({ checks }) => checks.map(({ id }) => [id, checks[0].id])));
    const checks = this.checks.map(({ id, result, set, vector: { ruleId }, deviation }) => {
      const api = set.api?.name ?? set.schema;
      return { id, result, api, version: set.version, ruleId, reason: deviation?.reason, cause: causeIds.get(id) };
    });
    return { causes: causes.map(causeToJson), checks };
  }
}

/** Such a vector is skipped because it would only repeat a failure that the report has. */
function followsFailure({ deviation }: CodecResult): boolean {
  return deviation?.symptom === "plain-failed" || deviation?.symptom === "crashes";
}

function findMalformed({ id, set, deviation }: CodecResult): CodecResult["malformed"] {
  if (!deviation?.written || deviation.symptom === "tag-order") return undefined;
  const { type, schema: name, version, startsWithVersion: stored = false } = set;
  const reading: Reading = type === "records" ? { kind: "records" } : { kind: "message", name, version, stored };
  return { reading, bytes: deviation.written.bytes, source: "user", cause: id };
}

/** Returns the result that kwire searches for mistakes, with its vector's bytes. */
function addIntendedBytes({ checks: [smallest], bytes }: CodecCause): CodecResult {
  if (smallest.malformed) smallest.malformed.intended = bytes;
  return smallest;
}

function causeToJson(cause: CodecCause): object {
  const { checks, ruleId, story, bytes, field, byteOffset, messages, patterns, command } = cause;
  const [{ id, result, isKnown: known, deviation, mistakes }] = checks;
  const { text: rule, page } = getRule(ruleId);
  const { reason, written, stderr } = deviation!;
  const facts = { id, result, known, count: checks.length, reason, ruleId, rule, page, story };
  const evidence = { field, byteOffset, hex: toHex(bytes), written: written && toHex(written.bytes), stderr };
  return { ...facts, ...evidence, mistakes, messages, patterns, command };
}
