// A library can crash on a value that Kafka never sends. An imitation wouldn't, so it looks up what the library did.
import {
  findLibraryOutcome,
  isSentByKafka,
  type LibraryOutcome,
  type Oddity,
} from "../../../core/library-outcomes/index.ts";
import type { Body } from "../model/check.ts";
import type { ApplicationStep } from "../results/application-steps.ts";
import { blame, type UseCall, type UseProblem } from "./problem.ts";

/** For each thing that a script can miss, the fields that hide it if they are empty or negative. */
const HIDING_FIELDS: Readonly<Record<string, readonly string[]>> = {
  nodeId: ["brokers", "nodeId", "leaderId"],
  topics: ["topics", "name"],
  partitions: ["groupId", "topics", "name", "partitions", "partitionIndex"],
  partitionResponses: ["responses", "name", "partitionResponses", "index"],
  resultsByPartition: ["resultsByTopicV3AndBelow", "name", "resultsByPartition"],
  metadata: ["metadata"],
  protocolType: ["protocolType", "protocolName"],
};

/** The first response with an odd value in some field. */
interface OddSighting {
  path: string;
  field: string;
  oddity: Oddity;
  outcome: LibraryOutcome | undefined;
  call: UseCall;
  step: ApplicationStep | undefined;
}

/** Collects the null, empty and negative values of one use, and judges them by the real library's recorded outcomes. */
export class OddValues {
  /** The step that the use is in. */
  step: ApplicationStep | undefined;
  readonly #library: string;
  readonly #use: string;
  readonly #sightings = new Map<string, OddSighting>();
  /** The fields that have had an ordinary value too. */
  readonly #ordinaryPaths = new Set<string>();

  constructor(library: string, use: string) {
    this.#library = library;
    this.#use = use;
  }

  /** Notes the values of a response without an error. */
  add(call: UseCall, body: Body): void {
    for (const [path, oddity] of classifyFields(dropUnread(call, body), call.api)) {
      if (!oddity) this.#ordinaryPaths.add(path);
      if (!oddity || this.#sightings.has(`${path} ${oddity}`) || isSentByKafka(path, oddity)) continue;
      const outcome = findLibraryOutcome(path, oddity, this.#library, this.#use);
      const field = path.split(".").at(-1)!;
      this.#sightings.set(`${path} ${oddity}`, { path, field, oddity, outcome, call, step: this.step });
    }
  }

  /** Whether a script only misses something because of a value with which the real library has finished. */
  excuses({ details: { api, symptom } }: UseProblem): boolean {
    if (symptom?.kind !== "value") return false;
    return [...this.#sightings.values()].some(
      ({ call, field, oddity, outcome }) =>
        outcome === "finishes" &&
        call.api === api &&
        oddity !== "null" &&
        HIDING_FIELDS[symptom.field]?.includes(field),
    );
  }

  /** Returns the first value with which the real library didn't finish. */
  findStop(): UseProblem | undefined {
    const isStop = ({ path, outcome = "finishes" }: OddSighting): boolean =>
      outcome === "stopsAtOne" || (outcome !== "finishes" && !this.#ordinaryPaths.has(path));
    const sighting = [...this.#sightings.values()].find(isStop);
    const effect = sighting?.outcome === "wrongResult" ? "gives the library a wrong result" : "stops the library";
    return sighting && blameValue(sighting, "stops", `which ${effect}`);
  }

  /** Without a stop, returns the first value that might still be one. The script itself has looked for wrong results. */
  findDoubt(): UseProblem | undefined {
    const sighting = [...this.#sightings.values()].find(({ outcome }) => outcome === undefined || outcome === "stops");
    return sighting && blameValue(sighting, "unclear", "unlike Kafka");
  }
}

/** Leaves out the parts of a response that a library doesn't look at. */
function dropUnread({ api, request }: UseCall, body: Body): Body {
  // Some brokers list all topics for a client that only wants the brokers.
  if (api === "Metadata" && (request?.body as Body)?.topics?.length === 0) return { ...body, topics: [] };
  if (api !== "CreateTopics") return body;
  return { ...body, topics: body.topics.map((topic: Body) => (isDescribed(topic) ? topic : { name: topic.name })) };
}

/** Whether CreateTopics claims to describe a new topic. Only then does Java read its settings. */
export function isDescribed(topic: Body | undefined): boolean {
  return topic !== undefined && !topic.topicConfigErrorCode && topic.numPartitions !== -1;
}

function blameValue({ call, field, oddity, step }: OddSighting, cell: UseProblem["cell"], ending: string): UseProblem {
  const text = `returns ${oddity === "empty" ? "an" : "a"} ${oddity} \`${field}\`, ${ending}`;
  return blame(call, cell, text, { symptom: { kind: "value", field }, step });
}

/** Yields the path of each field and list entry, with its oddity if it has one. */
export function* classifyFields(value: unknown, path: string): Iterable<[path: string, oddity: Oddity | undefined]> {
  const oddity = classify(value);
  // A list of negative numbers isn't an ordinary value.
  if (oddity || !Array.isArray(value)) yield [path, oddity];
  if (oddity || typeof value !== "object" || value instanceof Uint8Array) return;
  for (const [key, inner] of Object.entries(value as Body))
    if (key !== "unknownTaggedFields") yield* classifyFields(inner, Array.isArray(value) ? path : `${path}.${key}`);
}

function classify(value: unknown): Oddity | undefined {
  if (value === null) return "null";
  if (typeof value === "number" || typeof value === "bigint") return value < 0 ? "negative" : undefined;
  return (value as { length?: number } | undefined)?.length === 0 ? "empty" : undefined;
}
