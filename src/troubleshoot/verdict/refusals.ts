import { BoundedMap, highest } from "../../core/collections/index.ts";
import { named } from "../../core/text/index.ts";
import { isStep } from "../../traffic/analysis/index.ts";
import type { Exchange } from "../../traffic/dissect/index.ts";
import type { RowName, TapReport } from "./tap-report.ts";

/** A request that got an error. */
interface Refusal extends RowName {
  exchange: number;
  api: string;
  error: string;
}

type Described = Pick<TapReport, "rows" | "reasons">;

const MAX_NAMES = 20_000;

/** Keeps the last refused request of each topic and group. */
export class Refusals {
  readonly #last = new BoundedMap<string, Refusal>(MAX_NAMES);

  add(exchange: Exchange): void {
    const { number, apiName, errors, topics, groups, injected } = exchange;
    for (const error of errors) {
      if (!apiName || (injected === undefined && isStep(exchange, error) && !apiName.endsWith("Commit"))) continue;
      const facts = { exchange: number, api: apiName, error: error.name };
      const ownGroups = error.group === undefined ? groups : [error.group];
      // The error of a commit is about its group, although it's next to a topic.
      if (ownGroups.length > 0) for (const name of ownGroups) this.#set({ kind: "group", name, ...facts });
      else for (const name of error.topic ? [error.topic] : topics) this.#set({ kind: "topic", name, ...facts });
    }
  }

  /**
   * Names the last refused request of each row that hasn't passed. That is a fact, and needn't be the cause.
   * @param topicsOf a Fetch request doesn't name its group, so a group also gets the refusals of its topics
   */
  describe({ rows, reasons }: Described, topicsOf: (group: string) => string[]): Described {
    const refusals = rows.map(({ kind, name, verdict }) => {
      if (verdict === "passed") return undefined;
      const topics = kind === "group" ? topicsOf(name) : [];
      return findLast(
        [`${kind} ${name}`, ...topics.map((topic) => `topic ${topic}`)].map((key) => this.#last.get(key)),
      );
    });
    const last = findLast(refusals);
    if (!last) return { rows, reasons };
    return {
      reasons: [
        ...reasons,
        `The last refused request for ${named(last.kind, last.name)} was ${last.api}, with ${last.error}.`,
      ],
      rows: rows.map((row, index) => {
        const refusal = refusals[index];
        return refusal ? { ...row, detail: `${row.detail} Last refused: ${refusal.api}, with ${refusal.error}.` } : row;
      }),
    };
  }

  #set(refusal: Refusal): void {
    const known = this.#last.at(`${refusal.kind} ${refusal.name}`, () => refusal);
    Object.assign(known, refusal);
  }
}

function findLast(refusals: readonly (Refusal | undefined)[]): Refusal | undefined {
  return highest(
    refusals.filter((refusal) => refusal !== undefined),
    ({ exchange }) => exchange,
  );
}
