import { KwireError } from "../../core/error/index.ts";
import { keyText, type SchemaKey, type SchemaSource } from "../../core/payload/index.ts";
import { HttpThread } from "./http-thread.ts";
import { lookUp } from "./lookup.ts";
import { type Asking, Outage, PATIENCE, type Patience, RegistryApi, type RegistryState } from "./registry-api.ts";
import type { RegistryTarget } from "./registry-target.ts";

/** Other bytes can look like a schema ID. After this many unknown ones, they probably all do. */
const MAX_MISSES = 200;
/** Keys that are numbers must not use up the misses of all topics. */
const MAX_MISSES_IN_SUBJECT = 20;
const MAX_CHARACTERS = 32 << 20;
/** About the memory of an entry, besides its text. */
const ENTRY_SIZE = 1000;

/** A Schema Registry. It is asked once for each ID and subject, and not at all after it has failed. */
export class Registry {
  /** Says how the registry failed. Once this is set, kwire sends it no more requests. */
  outage: string | undefined;
  /** Says that a schema may be from the wrong context. */
  doubt: string | undefined;
  readonly #state: RegistryState;
  readonly #patience: Patience;
  readonly #http = new HttpThread();
  readonly #found = new Map<string, SchemaSource | KwireError | undefined>();
  /** Each schema by its JSON, so that subjects share it. */
  readonly #sources = new Map<string, SchemaSource>();
  /** The number of misses of each subject. It's -Infinity once the subject has had a schema. */
  readonly #misses = new Map<string | undefined, number>();
  #missCount = 0;
  #size = 0;
  #slowMs = 0;
  #hasContexts: boolean | undefined;

  /** @param targets the servers of one registry. The next one is asked if one fails. */
  constructor(targets: readonly RegistryTarget[], patience: Patience = PATIENCE) {
    this.#state = { targets, current: 0, hasWorked: false };
    this.#patience = patience;
  }

  /** Whether {@link find} returns without a request. */
  knows(key: SchemaKey): boolean {
    return this.outage !== undefined || this.#found.has(keyText(key)) || this.#hasGivenUp(key);
  }

  /**
   * Returns a schema; undefined if the registry doesn't have it, or has failed. It blocks for a new key.
   * @throws KwireError `schema`
   */
  find(key: SchemaKey): SchemaSource | undefined {
    const lookup = this.#lookUp(key);
    for (let step = lookup.next(); !step.done;) step = lookup.next(this.#http.getNow(step.value));
    const found = this.#found.get(keyText(key));
    if (found instanceof KwireError) throw found;
    if (this.#found.has(keyText(key)) || !this.#hasGivenUp(key)) return found;
    const reason = `the registry lacks ${MAX_MISSES_IN_SUBJECT} schemas of subject ${JSON.stringify(key.subject)}, so it isn't asked for more`;
    throw new KwireError(reason, { code: "schema" });
  }

  /** Gets a schema for {@link find} without blocking. */
  async load(key: SchemaKey): Promise<void> {
    const lookup = this.#lookUp(key);
    for (let step = lookup.next(); !step.done;) step = lookup.next(await this.#http.get(step.value));
  }

  get #name(): string {
    return `the registry at ${this.#state.targets.map(({ url }) => url.slice(0, -1)).join(", ")}`;
  }

  #hasGivenUp({ subject }: SchemaKey): boolean {
    return subject !== undefined && this.#misses.get(subject) === MAX_MISSES_IN_SUBJECT;
  }

  *#lookUp(key: SchemaKey): Asking<void> {
    if (this.knows(key)) return;
    const api = new RegistryApi(this.#state, this.#patience);
    const start = performance.now();
    try {
      const found = yield* lookUp(api, key, () => this.#askForContexts(api));
      if (found && !found.isCertain) yield* this.#checkContexts(api, key);
      this.#keep(key, found && this.#shared(found.source));
    } catch (error) {
      if (error instanceof Outage) this.outage = `${this.#name} can't be used: ${error.message}`;
      else if (error instanceof KwireError) this.#keep(key, error);
      else throw error;
    }
    const { slowMs, totalMs } = this.#patience;
    const tookMs = performance.now() - start;
    if (tookMs > slowMs) this.#slowMs += tookMs;
    if (this.#slowMs > totalMs)
      this.outage ??= `${this.#name} is slow: it took more than ${totalMs / 1000} s in all, so it isn't asked for more`;
  }

  *#checkContexts(api: RegistryApi, { id }: SchemaKey): Asking<void> {
    const { url } = this.#state.targets[this.#state.current]!;
    if (yield* this.#askForContexts(api))
      this.doubt ??= `schema ${id} may be the wrong one: the registry has several contexts, and no topic's subject chose one. kwire used the default context. For another, pass --registry ${url}contexts/.NAME`;
  }

  /** Whether kwire has to choose among several contexts. The registry is asked once. */
  *#askForContexts(api: RegistryApi): Asking<boolean> {
    if (this.#state.targets[this.#state.current]!.url.includes("/contexts/")) return false;
    if (this.#hasContexts === undefined) {
      const contexts = yield* api.getOptional("contexts");
      this.#hasContexts = Array.isArray(contexts) && contexts.some((context) => context !== ".");
    }
    return this.#hasContexts;
  }

  #shared(source: SchemaSource): SchemaSource {
    const json = JSON.stringify(source);
    if (!this.#sources.has(json)) {
      this.#sources.set(json, source);
      this.#size += json.length;
    }
    return this.#sources.get(json)!;
  }

  #keep(key: SchemaKey, found: SchemaSource | KwireError | undefined): void {
    const isMiss = found === undefined || found instanceof KwireError;
    this.#found.set(keyText(key), found);
    this.#misses.set(key.subject, isMiss ? (this.#misses.get(key.subject) ?? 0) + 1 : Number.NEGATIVE_INFINITY);
    this.#size += ENTRY_SIZE;
    if (isMiss && ++this.#missCount === MAX_MISSES)
      this.outage = `${this.#name} lacks ${MAX_MISSES} schemas, so it isn't asked for more`;
    if (this.#size > MAX_CHARACTERS) this.outage = `${this.#name} gave 32 MiB, so it isn't asked for more`;
  }
}
