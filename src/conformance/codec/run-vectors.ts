import { defaultCatalog } from "../../core/catalog/index.ts";
import { loadCodecs } from "../../core/compression/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { AdapterError } from "../shared/index.ts";
import {
  canTestEncoder,
  chooseVectorSets,
  describeInput,
  toPortableValue,
  type Vector,
  type VectorSample,
  type VectorSet,
} from "../vectors/index.ts";
import {
  CodecAdapter,
  type CodecAdapterOptions,
  type CodecInput,
  type CodecReplies,
  type CodecReply,
  type Crash,
} from "./codec-adapter.ts";
import { ReplyJudge } from "./reply-judge.ts";
import { type CodecResult, DAMAGED_TEXT, type Deviation, isInside } from "./result.ts";

/** After this many crashes with one kind of change, or a third as many hangs, the rest of that kind is skipped. */
const MAX_CRASHES_OF_KIND = 6;
const MAX_CRASHES = 100;
const CRASHES_PER_HANG = 3;
/** From these vectors, the judge learns how a codec treats the field. */
const TEACHING_CHANGES = ["tagged", "error"];

interface RunOptions extends CodecAdapterOptions {
  /** How many processes run at once. */
  jobs: number;
  isWanted(vector: Vector): boolean;
  onResult(result: CodecResult): void;
}

interface Question {
  vector: Vector;
  sample: VectorSample;
  input: CodecInput;
}

/**
 * Gives each wanted vector to the adapter. A set's plain vector always runs first, and is reported if it fails.
 * @throws AdapterError if the adapter doesn't keep its contract, or crashes too often
 */
export async function runCodecChecks(sets: readonly VectorSet[], options: RunOptions): Promise<void> {
  await loadCodecs();
  const queue = sets.filter(({ vectors }) => vectors.some(options.isWanted)).values();
  const crashes = new CrashBudget();
  const failure = new AbortController();
  const signal = AbortSignal.any([options.signal, failure.signal]);
  const work = async (): Promise<void> => {
    const adapter = new CodecAdapter({ ...options, signal });
    try {
      for (const set of queue) await new SetRun(set, adapter, crashes, options).run();
    } catch (error) {
      failure.abort(error);
    } finally {
      await adapter.stop();
    }
  };
  await Promise.all(Array.from({ length: options.jobs }, work));
  if (options.signal.aborted) throw new KwireError("interrupted", { code: "invalid-value" });
  signal.throwIfAborted();
}

/** Bounds the restarts. */
class CrashBudget {
  readonly #byKind = new Map<string, number>();
  #total = 0;

  isSpent(set: VectorSet, vector: Vector): boolean {
    return (this.#byKind.get(nameKind(set, vector)) ?? 0) >= MAX_CRASHES_OF_KIND;
  }

  spend(set: VectorSet, vector: Vector, { isHang, stderr }: Crash): void {
    const kind = nameKind(set, vector);
    const cost = isHang ? CRASHES_PER_HANG : 1;
    this.#byKind.set(kind, (this.#byKind.get(kind) ?? 0) + cost);
    this.#total += cost;
    if (this.#total >= MAX_CRASHES)
      throw new AdapterError(
        'the adapter crashed or hung too often. Catch errors, and reply with "error" or "absent"',
        vector.id,
        stderr,
      );
  }
}

function nameKind({ schema }: VectorSet, { change, fieldType }: Vector): string {
  return `${change} ${change === "plain" ? schema : fieldType?.kind}`;
}

class SetRun {
  readonly #set: VectorSet;
  readonly #adapter: CodecAdapter;
  readonly #crashes: CrashBudget;
  readonly #options: RunOptions;
  readonly #judge: ReplyJudge;

  constructor(set: VectorSet, adapter: CodecAdapter, crashes: CrashBudget, options: RunOptions) {
    this.#set = set;
    this.#adapter = adapter;
    this.#crashes = crashes;
    this.#options = options;
    this.#judge = new ReplyJudge(set);
  }

  async run(): Promise<void> {
    const { isWanted, onResult } = this.#options;
    const wanted = this.#set.vectors.slice(1).filter(isWanted);
    const plain = await this.#askAlone(makeQuestion(this.#set, this.#set.vectors[0]!));
    if (isWanted(plain.vector) || plain.result === "fail") onResult(plain);
    if (plain.result === "pass" || plain.result === "note") {
      const isNeeded = (vector: Vector): boolean =>
        isWanted(vector) ||
        // A recorded vector can differ from the plain one in any field.
        (TEACHING_CHANGES.includes(vector.change) &&
          wanted.some(({ path, writer }) => writer || isInside(path, vector.path)));
      return this.#askAll(this.#set.vectors.slice(1).filter(isNeeded));
    }
    // The other vectors would only repeat that result.
    const deviation =
      plain.result === "fail" ? skip("plain-failed", "The plain vector of this version failed.") : plain.deviation;
    for (const vector of wanted) onResult(this.#toResult(vector, deviation?.result ?? "absent", deviation));
  }

  async #askAll(vectors: readonly Vector[]): Promise<void> {
    const questions = vectors.map((vector) => makeQuestion(this.#set, vector));
    const sent = questions.filter(({ vector }) => !this.#crashes.isSpent(this.#set, vector));
    const { replies, crash } = await this.#ask(sent);
    // A process that ends can lose replies that it has made, so its other vectors are repeated one by one.
    const suspect = sent.find(({ input }) => input.id === crash?.id);
    const results: CodecResult[] = [];
    for (const question of questions) {
      const reply = replies.get(question.input.id);
      if (reply) results.push(this.#judgeReply(question, reply));
      else
        results.push(
          crash?.isHang && question === suspect ? this.#judgeCrash(question, crash) : await this.#askAlone(question),
        );
    }
    if (crash && suspect && !results.some(({ deviation }) => deviation?.stderr)) {
      const reason = `${crash.reason} at or after this vector, but not when it got the vectors one by one`;
      results[questions.indexOf(suspect)] = this.#judgeCrash(suspect, { ...crash, reason });
    }
    await this.#markMisreadings(results);
    for (const result of results) if (this.#options.isWanted(result.vector)) this.#options.onResult(result);
  }

  /** A codec that rejects the plain vector without its last byte has read all of it, and only leaves values out. */
  async #markMisreadings(results: readonly CodecResult[]): Promise<void> {
    const { unreadPath } = this.#judge;
    // A codec that has lost its place can't damage exactly the expected text.
    const failures = results.filter(
      ({ result, deviation }) => result === "fail" && deviation!.symptom !== DAMAGED_TEXT,
    );
    const truncated = this.#set.vectors.find(({ change }) => change === "invalid-truncated");
    if (!unreadPath || !truncated || failures.length === 0) return;
    const { replies } = await this.#ask([makeQuestion(this.#set, truncated)]);
    if (replies.get(truncated.id)?.value === undefined) return;
    for (const failure of failures) failure.unreadPath = unreadPath;
  }

  async #askAlone(question: Question): Promise<CodecResult> {
    if (this.#crashes.isSpent(this.#set, question.vector))
      return this.#toResult(
        question.vector,
        "skipped",
        skip("crashes", "Similar vectors crashed or hung the adapter."),
      );
    const { replies, crash } = await this.#ask([question]);
    if (!crash) return this.#judgeReply(question, replies.get(question.input.id)!);
    if (!this.#adapter.hasReplied) await this.#requireAnyReply(question.input.id);
    return this.#judgeCrash(question, crash);
  }

  /** Sends the bytes, and then the values that the adapter asks for. */
  async #ask(questions: readonly Question[]): Promise<CodecReplies> {
    const { replies, crash } = await this.#adapter.ask(questions.map(({ input }) => input));
    const valueInputs: CodecInput[] = [];
    for (const { vector, sample, input } of questions.filter(({ vector }) => replies.get(vector.id)?.needsValue)) {
      replies.delete(input.id);
      if (canTestEncoder(vector)) valueInputs.push({ ...input, hex: undefined, value: toPortableValue(sample.value!) });
      else replies.set(input.id, { absent: true });
    }
    if (crash) return { replies, crash };
    const encoded = await this.#adapter.ask(valueInputs);
    for (const [id, reply] of encoded.replies) replies.set(id, { ...reply, needsValue: true });
    return { replies, crash: encoded.crash };
  }

  /** Tells an adapter that never works from a codec that fails on the first vector. */
  async #requireAnyReply(id: string): Promise<void> {
    const messages = [this.#set.api?.name === "ApiVersions" ? "HeartbeatResponse:0" : "ApiVersionsResponse:0"];
    const control = chooseVectorSets(defaultCatalog(), { messages })[0]!;
    const { crash } = await this.#adapter.ask([makeQuestion(control, control.vectors[0]!).input]);
    if (!crash) return;
    const advice = crash.isHang ? ". It must flush its output after each line" : ", before its first reply";
    throw new AdapterError(`the adapter ${crash.reason}${advice}`, id, crash.stderr);
  }

  #judgeReply({ vector, sample, input }: Question, reply: CodecReply): CodecResult {
    if (reply.absent) return this.#toResult(vector, "absent");
    const deviation = this.#judge.judge(vector, sample, reply, reply.hex === input.hex);
    return this.#toResult(vector, deviation?.result ?? "pass", deviation, sample.bytes.length);
  }

  #judgeCrash({ vector, sample }: Question, crash: Crash): CodecResult {
    this.#crashes.spend(this.#set, vector, crash);
    const reason = `The adapter ${crash.reason}.`;
    return this.#toResult(
      vector,
      "fail",
      { result: "fail", symptom: reason, reason, stderr: crash.stderr },
      sample.bytes.length,
    );
  }

  #toResult(vector: Vector, result: CodecResult["result"], deviation?: Deviation, size = 0): CodecResult {
    return { id: vector.id, set: this.#set, vector, result, deviation, size };
  }
}

function makeQuestion(set: VectorSet, vector: Vector): Question {
  const sample = vector.makeSample();
  const { buffer, byteOffset, length } = sample.bytes;
  const hex = Buffer.from(buffer, byteOffset, length).toString("hex");
  return { vector, sample, input: { id: vector.id, ...describeInput(set, length), hex } };
}

function skip(symptom: string, reason: string): Deviation {
  return { result: "skipped", symptom, reason };
}
