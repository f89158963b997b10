import { BoundedMap, highest } from "../../core/collections/index.ts";
import { named } from "../../core/text/index.ts";
import { isStep } from "../../traffic/analysis/index.ts";
import type { Exchange } from "../../traffic/dissect/index.ts";
import type { RowName, TestRun } from "./remarks.ts";
import { topicsOfGroup } from "./test-names.ts";
import type { Weighed } from "./weigh.ts";

/** A request that got an error. */
interface Refusal extends RowName {
  exchange: number;
  api: string;
  error: string;
}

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

  /** A Fetch request doesn't name its group, so a group also gets the refusals of its topics. */
  find({ kind, name }: RowName, run: TestRun): Refusal | undefined {
    const topics = kind === "group" ? topicsOfGroup(name, run) : [];
    const keys = [`${kind} ${name}`, ...topics.map((topic) => `topic ${topic}`)];
    return findLast(keys.map((key) => this.#last.get(key)));
  }

  #set(refusal: Refusal): void {
    const known = this.#last.at(`${refusal.kind} ${refusal.name}`, () => refusal);
    Object.assign(known, refusal);
  }
}

/** Names the last refused request of each row that hasn't passed. That is a fact, and needn't be the cause. */
export function addRefusals(weighed: Weighed, run: TestRun): Weighed {
  const refusals = weighed.rows.map((row) => (row.verdict === "passed" ? undefined : run.refusals.find(row, run)));
  const rows = weighed.rows.map((row, index) => {
    const refusal = refusals[index];
    if (!refusal) return row;
    return { ...row, detail: `${row.detail} Last refused: ${refusal.api}, with ${refusal.error}.` };
  });
  const last = findLast(refusals);
  if (!last) return weighed;
  const fact = `The last refused request for ${named(last.kind, last.name)} was ${last.api}, with ${last.error}.`;
  return { ...weighed, rows, reasons: [...weighed.reasons, fact] };
}

function findLast(refusals: readonly (Refusal | undefined)[]): Refusal | undefined {
  return highest(
    refusals.filter((refusal) => refusal !== undefined),
    ({ exchange }) => exchange,
  );
}
