import { closestNames } from "../../core/catalog/index.ts";
import type { ExchangeRow } from "../dissect/index.ts";
import { clientNameOf } from "./client-name.ts";
import type { Filter } from "./filter-kinds.ts";

/** The filters that take names, and where an exchange has such names. */
const KINDS = [
  { key: "topic", word: "topic", namesIn: (row: ExchangeRow) => row.topics },
  { key: "group", word: "group", namesIn: (row: ExchangeRow) => row.groups },
  { key: "clientId", word: "client ID", namesIn: (row: ExchangeRow) => [clientNameOf(row)] },
] as const;

const MAX_NAMES = 20_000;
/** Longer names aren't typed by hand. */
const MAX_LENGTH = 255;

/** Finds what was meant by the topics, groups and client IDs of a filter that no exchange has. */
export class NearNames {
  #searches: ((typeof KINDS)[number] & { wanted: readonly string[]; seen: Set<string> })[];

  constructor(filter: Filter) {
    this.#searches = KINDS.flatMap((kind) => {
      const wanted = filter[kind.key];
      return wanted ? [{ ...kind, wanted, seen: new Set<string>() }] : [];
    });
  }

  /** Notes the names of an exchange. The search for a kind of name ends when one of the filter's is there. */
  add(row: ExchangeRow): void {
    for (const search of this.#searches)
      for (const name of search.namesIn(row)) {
        if (search.wanted.includes(name)) this.#searches = this.#searches.filter((other) => other !== search);
        else if (search.seen.size < MAX_NAMES && name.length <= MAX_LENGTH) search.seen.add(name);
      }
  }

  /** Returns a question for each name that has a similar one: "Did you mean topic `refunds`?" */
  questions(): string[] {
    const questions = this.#searches.flatMap(({ word, wanted, seen }) =>
      wanted.flatMap((name) =>
        closestNames(name, [...seen])
          .filter((near) => !/\p{Cc}/u.test(near))
          .slice(0, 1)
          .map((near) => `Did you mean ${word} \`${near}\`?`),
      ),
    );
    return [...new Set(questions)];
  }
}
